/** Crowds without a keeper, in which some phones cannot link with each other. */
import assert from 'node:assert/strict';
import type { Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import { PeerConnection } from './platform/web-rtc.ts';
import { until } from './sleep-stories.ts';
import { type Story, unkept } from './story.ts';

/** The offers and answers of all tabs in so many ms. */
async function connectionsIn(ms: number): Promise<number> {
  const { setLocalDescription } = PeerConnection.prototype;
  let count = 0;
  PeerConnection.prototype.setLocalDescription = function (...description) {
    count++;
    return setLocalDescription.apply(this, description);
  };
  await sleep(ms);
  PeerConnection.prototype.setLocalDescription = setLocalDescription;
  return count;
}

export const crowdStories: Readonly<Record<string, Story>> = {
  '[CROWD-15] [CROWD-16] [NET-21] a crowd behind NATs stops dialling, and outlasts its only relay': unkept(
    async (world) => {
      const [first, last] = [await world.found(), world.addDevice()];
      const behindNats = Array.from({ length: 11 }, () => world.addDevice());
      for (const { connection } of behindNats)
        connection.reaches = (other) => other === first.connection || other === last.connection;
      world.onlooker.excuse(120_000);
      const relay = await world.open(first);
      const pages: Page[] = [];
      for (const device of [...behindNats, last]) pages.push(await world.open(device));
      await sleep(150_000);
      const connections = await connectionsIn(30_000);
      assert.ok(connections <= pages.length, `${connections} new connections`);

      await relay.tab.close();
      const edit = await (pages.at(-2) ?? assert.fail()).add();
      await until('all phones show the edit', 10_000, () => pages.every(({ shown }) => shown.has(edit)));
    },
  ),
};
