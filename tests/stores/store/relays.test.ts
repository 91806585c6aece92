import { expect, test, vi } from 'vitest';
import type { TransportPort } from '../../../src/api/ports.ts';
import { idOf, open, optionsOn, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** A transport that has a link to one node only. */
function linkedOnlyTo(only: string, inner: TransportPort): TransportPort {
  return {
    introduced: inner.introduced,
    dial: inner.dial,
    send: inner.send,
    signaling: inner.signaling,
    cut: inner.cut,
    heal: inner.heal,
    rejected: inner.rejected,
    stop: inner.stop,
    links: () => inner.links().filter(({ peer, state }) => peer === only || state === 'cut'),
    start: (self, handlers) =>
      inner.start(self, {
        ...handlers,
        up: (peer) => peer === only && handlers.up(peer),
        down: (peer, saidGoodbye) => peer === only && handlers.down(peer, saidGoodbye),
      }),
  };
}

async function star() {
  const hub = new MemoryHub();
  const kept = await open(hub);
  const openTab = () => {
    const transport = linkedOnlyTo(idOf(kept), hub.transport());
    return open(hub, undefined, { ports: { ...optionsOn(hub).ports, transport } });
  };
  return { kept, a: await openTab(), b: await openTab() };
}

test('[RELAY-1] the view names the relay of each peer without a link, and puts reach all owners', async () => {
  const { kept, a, b } = await star();
  await until(() => a.view().relayed !== undefined);
  expect(a.view().relayed).toEqual([{ peer: idOf(b), via: idOf(kept) }]);
  expect(kept.view()).not.toHaveProperty('relayed');
  expect(await within(a.put('cart', ['tea'], { w: 3 }))).toMatchObject({ quorum: 'met', hinted: [] });
});

test('a cut at one end separates two tabs that a relay connects, until it is healed', async () => {
  const { a, b } = await star();
  await until(() => a.view().relayed !== undefined && b.view().relayed !== undefined);
  a.faults.cut([idOf(b)]);
  for (const store of [a, b]) {
    const { acks } = await within(store.put('cart', ['tea'], { w: 3 }));
    expect(acks).toHaveLength(2);
  }
  await vi.advanceTimersByTimeAsync(10_000);
  expect([a.view().relayed, b.view().relayed]).toEqual([undefined, undefined]);
  a.faults.heal();
  await until(() => a.view().relayed !== undefined && b.view().relayed !== undefined, 3000);
});
