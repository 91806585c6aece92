/**
 * Tabs open while the signaling server is away, or while it shows tabs that never answer. They find each other, and leave
 * nothing behind.
 */
import { expect } from '@playwright/test';
import { createSecret } from '../../src/room/secret/keys.ts';
import { TestClient } from '../../src/server/test-client.ts';
import { figure, test } from '../support/fixtures.ts';
import type { Tab } from '../support/tab.ts';

// Without the server, the page comes from its service worker.
test.use({ serviceWorkers: 'allow' });

/** Notes when the page begins to listen to the other tabs of its browser. */
function noteListening(): void {
  const Native = BroadcastChannel;
  globalThis.BroadcastChannel = class extends Native {
    constructor(name: string) {
      super(name);
      performance.mark('listening');
    }
  };
}

/** How many ms after the later of two tabs began to listen this one saw the other in its ring. */
const metAfter = ({ page }: Tab): Promise<number> =>
  page.evaluate(async () => {
    const isAlone = () => tabring.view().members.filter(({ status }) => status === 'up').length < 2;
    while (isAlone()) await new Promise((resolve) => setTimeout(resolve, 5));
    return Math.round(performance.now() - (performance.getEntriesByName('listening').at(-1)?.startTime ?? 0));
  });

test('[SIG-7] without the server, two new tabs of a browser become one ring, also after a reload', async ({
  cluster,
  server,
}) => {
  const context = await cluster.newContext({ scripts: [noteListening] });
  const page = await context.newPage();
  await page.goto(server.url);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
  await page.close();
  await server.close();

  const url = `${server.url}/#/r/~${cluster.room}/cart/main?s=${createSecret()}`;
  const tabs = await Promise.all([cluster.openIn(context, { url }), cluster.openIn(context, { url })]);
  const [first, second] = tabs;
  const met = await Promise.all(tabs.map(metAfter));
  await cluster.agreed();
  await first.put('key', 'value');
  expect((await second.get('key')).values).toEqual(['value']);

  const idBefore = second.id;
  await cluster.reload(second);
  expect(second.id).toBe(idBefore);
  figure(`without the server two tabs met in ${Math.min(...met)} ms, and ${await metAfter(second)} ms after a reload`);
  await cluster.agreed();
  expect((await second.put('key', 'new')).acks).toHaveLength(2);
});

test('a room that is left while it opens leaves no socket, no worker and no database', async ({ cluster }) => {
  const [other] = await cluster.open(1);
  const page = await (await cluster.newContext()).newPage();
  const sockets: { closed: boolean }[] = [];
  page.on('websocket', (socket) => {
    const state = { closed: false };
    sockets.push(state);
    socket.on('close', () => {
      state.closed = true;
    });
  });
  await page.goto(cluster.shop.replace(/#.*/, '#/r/first/cart/main'));
  await page.evaluate(async (room) => {
    for (let at = 0; at < 12; at++) {
      location.hash = `#/r/${at % 3 === 0 ? room : `left-${at}`}/cart/main`;
      await new Promise((resolve) => setTimeout(resolve, at * 5));
    }
    Reflect.deleteProperty(globalThis, 'tabring');
    location.hash = '#/r/last/cart/main';
  }, cluster.room);
  await page.waitForFunction(() => 'tabring' in globalThis && tabring.view().members.length > 0);
  await cluster.until(async () => {
    expect(sockets.filter(({ closed }) => !closed)).toHaveLength(1);
    expect(page.workers()).toHaveLength(1);
    const locks = await page.evaluate(async () => (await navigator.locks.query()).held?.map(({ name }) => name));
    expect(locks).toHaveLength(1);
  });
  const { links } = await other.view();
  expect(links.filter(({ state }) => state === 'open')).toEqual([]);
});

/** Adds presences that never answer, with ids all over the alphabet. Returns how to end them. */
async function silentPresences(url: string, room: string, count: number): Promise<() => void> {
  const digits = 'abcdefghijklmnopqrstuvwxyz234567';
  const idOf = (at: number) => digits.charAt(at % 32) + digits.charAt((7 * at + Math.floor(at / 32)) % 32).repeat(11);
  const clients = Array.from({ length: count }, (_, at) => TestClient.join(url, room, idOf(at)));
  const joined = await Promise.all(clients);
  for (const client of joined) expect((await client.hear()).type).toBe('welcome');
  return () => {
    for (const client of joined) client.socket.terminate();
  };
}

test('[MEM-27] presences that never answer keep no tab from the others, and no tab founds a ring apart', async ({
  cluster,
  server,
}) => {
  await cluster.open(2);
  await cluster.agreed();
  const end = await silentPresences(server.url, cluster.room, 60);
  const from = performance.now();
  const [third] = await cluster.open(1);
  figure(`with 60 presences that never answer the third tab was open after ${Math.round(performance.now() - from)} ms`);
  await cluster.agreed();
  await third?.put('key', 'value');
  // A link that breaks is made again, too.
  await third?.page.reload();
  cluster.tabs = cluster.tabs.filter((tab) => tab !== third);
  if (third !== undefined) await cluster.adopt(third.page);
  const again = await cluster.agreed();
  figure(`after a reload all were one ring again in ${again} ms`);
  for (const tab of cluster.tabs) expect((await tab.get('key')).values).toEqual(['value']);
  end();
});

test('[MEM-27] a tab that meets only presences that never answer founds its ring', async ({ cluster, server }) => {
  const end = await silentPresences(server.url, cluster.room, 3);
  const from = performance.now();
  const [tab] = await cluster.open(1);
  const took = performance.now() - from;
  figure(`alone with presences that never answer a tab was open after ${Math.round(took)} ms`);
  expect(took).toBeGreaterThan(10_000);
  expect((await tab?.view())?.members).toHaveLength(1);
  end();
});
