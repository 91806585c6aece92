/** The speed of one WebRTC link between two pages, without a store. */
import { rm } from 'node:fs/promises';
import { figure, test } from '../e2e/support/fixtures.ts';
import { buildTransportPage } from '../e2e/support/transport-page/build.ts';
import { startServer } from '../signaling-server/server.ts';

const sender = 'aaaaaaaaaaaa';
const echo = 'bbbbbbbbbbbb';

test('round trips, echoes and bulk over one link', async ({ browser }) => {
  const dist = await buildTransportPage();
  const server = await startServer({ dist });
  const open = async (id: string) => {
    const page = await browser.newPage();
    await page.goto(server.url);
    await page.evaluate(([id, ...both]) => harness.start('room', id, both), [id, sender, echo] as const);
    await page.evaluate(() => harness.connected(1));
    return page;
  };
  try {
    const [page] = await Promise.all([open(sender), open(echo)]);
    // The first round trips warm the code up.
    await page.evaluate((peer) => harness.roundTrips(peer, 200), echo);
    const trips = await page.evaluate((peer) => harness.roundTrips(peer, 1000), echo);
    figure(`round trip of 300 bytes: p50 ${trips.p50} ms, p99 ${trips.p99} ms`);
    const echoes = await page.evaluate((peer) => harness.echoesPerSecond(peer, 20_000, 256), echo);
    figure(`${echoes} echoes a second, with 256 under way`);
    const bulk = await page.evaluate((peer) => harness.bulkPerSecond(peer, 16), echo);
    figure(`bulk: ${bulk} MB/s, with the echo of the last MiB`);
  } finally {
    await server.close();
    await rm(dist, { recursive: true });
  }
});
