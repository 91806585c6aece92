/** Tabs that the signaling server shows to each other, and that no network connects. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';

/** Simulates a network that lets only relays through, and has none. */
function onlyRelays(): void {
  const Native = RTCPeerConnection;
  globalThis.RTCPeerConnection = class extends Native {
    constructor(configuration?: RTCConfiguration) {
      super({ ...configuration, iceTransportPolicy: 'relay' });
    }
  };
}

test('[NET-6] [PUT-4] two tabs that cannot be linked say so, and that a write is saved on one tab', async ({
  cluster,
}) => {
  const tabs = await cluster.open(2, { url: cluster.shop, scripts: [onlyRelays] });
  for (const tab of tabs) {
    const { quorum, acks } = await tab.put('key', tab.id);
    expect({ quorum, acks }).toEqual({ quorum: 'under', acks: [tab.id] });
    expect((await tab.get('key')).quorum).toBe('under');
  }
  for (const tab of tabs) {
    await cluster.until(async () => {
      const alarm = (await tab.view()).alarms.find(({ code }) => code === 'no-links');
      expect(alarm?.message).toMatch(/^This browser offers no address.*Another tab is in this room.*TURN/);
    });
    await expect(tab.page.getByTestId('health')).not.toHaveAttribute('data-level', 'good');
  }
});
