/**
 * Browsers that differ from a current Chromium or lack something, and pages that forbid something. WebKitGTK has
 * Safari's engine without WebRTC, so its nodes are alone, or meet without a server.
 */
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';
import { test as base, pageFolder, skip } from '../support/fixtures.ts';
import { lackingPrograms, WebKit } from '../support/webkit.ts';

const test = base.extend<{ webkit: WebKit }, { address: string }>({
  address: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const root = fileURLToPath(new URL('../..', import.meta.url));
      const server = await serveBuilds({ this: await bundleLibrary(root) }, pageFolder());
      await use(addressOf(server, 'this'));
      await server.close();
    },
    { scope: 'worker' },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  webkit: async ({}, use) => {
    const lacking = lackingPrograms();
    if (lacking.length > 0) return skip(`needs ${lacking.join(' and ')}`);
    await using webkit = await WebKit.start();
    await use(webkit);
  },
});

/** Runs in the page: opens a store that meets no other node. Returns the id of its node. */
async function open(room: string): Promise<string> {
  for (let tries = 0; !('library' in globalThis) && tries < 500; tries++)
    await new Promise((resolve) => setTimeout(resolve, 20));
  const none = () => undefined;
  const transport = {
    start: none,
    introduced: async () => [],
    dial: none,
    send: none,
    links: () => [],
    signaling: () => 'open' as const,
    cut: none,
    heal: none,
    rejected: () => ({}),
    stop: none,
  };
  const { json, openStore } = library;
  const options = { room, signaling: `ws://${location.host}/`, codec: json() };
  globalThis.tabring = await openStore({ ...options, ports: { transport } });
  return tabring.view().self.id;
}

const put = async (value: string): Promise<string> => (await tabring.update('key', () => value)).quorum;
const get = async (): Promise<unknown[]> => (await tabring.get('key')).values;
const alarms = (): string[] => tabring.view().alarms.map(({ code }) => code);

test('[ID-1] a page from the back/forward cache is still its node, and has what another page wrote meanwhile', {
  tag: '@ci',
}, async ({ webkit, address }) => {
  await webkit.goto(address);
  const id = await webkit.evaluate(open, 'back');
  await webkit.evaluate(put, 'before');
  await webkit.goto(`${address}&next`);
  expect(await webkit.evaluate(open, 'back')).toBe(id);
  await webkit.evaluate(put, 'meanwhile');
  await webkit.back();
  // The browser kept the page, so it has not opened the store again.
  expect(await webkit.evaluate(() => tabring.view().self.id)).toBe(id);
  await expect.poll(() => webkit.evaluate(get)).toEqual(['meanwhile']);
  expect(await webkit.evaluate(put, 'after')).toBe('met');
  expect(await webkit.evaluate(alarms)).toEqual([]);
});

test('[ID-4] a page from the back/forward cache stops if another tab has its node', { tag: '@ci' }, async ({
  webkit,
  address,
}) => {
  await webkit.goto(address);
  const id = await webkit.evaluate(open, 'taken');
  await webkit.evaluate(put, 'before');
  await webkit.goto(`${address}&next`);
  const first = await webkit.newTab();
  await webkit.goto(address);
  expect(await webkit.evaluate(open, 'taken')).toBe(id);
  const second = await webkit.newTab();
  await webkit.toTab(first);
  await webkit.back();
  await expect.poll(() => webkit.evaluate(alarms)).toContain('taken');
  await webkit.toTab(second);
  expect(await webkit.evaluate(put, 'after')).toBe('met');
});

test('[ID-1] in a room with a long name in another script, a reloaded tab is the same node, and two tabs are two', async ({
  webkit,
  address,
}) => {
  const room = '部屋'.repeat(64);
  await webkit.goto(address);
  const id = await webkit.evaluate(open, room);
  for (let load = 0; load < 2; load++) {
    await webkit.goto(`${address}&load=${load}`);
    expect(await webkit.evaluate(open, room)).toBe(id);
  }
  await webkit.newTab();
  await webkit.goto(address);
  expect(await webkit.evaluate(open, room)).not.toBe(id);
});

/** Runs in the page: opens a store that meets the other tabs of this browser. */
async function openWithoutServer(room: string): Promise<void> {
  for (let tries = 0; !('library' in globalThis) && tries < 500; tries++)
    await new Promise((resolve) => setTimeout(resolve, 20));
  globalThis.tabring = await library.openStore({ room, signaling: false, join: 'now', codec: library.json() });
}

test('[SIG-30] two WebKit tabs share a room without a server', async ({ webkit, address }) => {
  await webkit.goto(address);
  await webkit.evaluate(openWithoutServer, 'two');
  await webkit.evaluate(put, 'first');
  const first = await webkit.newTab();
  await webkit.goto(address);
  await webkit.evaluate(openWithoutServer, 'two');
  await expect.poll(() => webkit.evaluate(get)).toEqual(['first']);
  await webkit.evaluate(put, 'second');
  await webkit.toTab(first);
  await expect.poll(() => webkit.evaluate(get)).toEqual(['second']);
  expect(await webkit.evaluate(() => tabring.view().links.map(({ state }) => state))).toEqual(['open']);
});

test('a WebKit without WebRTC says so on the page, and what to do', async ({ webkit, address }) => {
  await webkit.goto(new URL('/', address).href);
  const text = (): Promise<string> =>
    webkit.evaluate(() => document.querySelector('tb-app')?.shadowRoot?.querySelector('main')?.textContent ?? '');
  await expect.poll(text).toContain('This browser has no WebRTC');
});

const lacks = {
  RTCPeerConnection: ['no WebRTC', 'kein WebRTC'],
  indexedDB: ['does not let this page store data', 'lässt diese Seite nichts speichern'],
  WebSocket: ['too old', 'zu alt'],
  'AbortSignal.timeout': ['too old', 'zu alt'],
  'Array.prototype.findLast': ['too old', 'zu alt'],
  'Array.prototype.toSorted': ['too old', 'zu alt'],
};

for (const [path, [english = '', german = '']] of Object.entries(lacks))
  test(`a browser without ${path} says so, in English and German`, async ({ page, address }) => {
    await page.addInitScript((path) => {
      const names = path.split('.');
      const last = names.pop() ?? '';
      let owner: object = globalThis;
      for (const name of names) owner = Reflect.get(owner, name);
      Object.defineProperty(owner, last, { value: undefined, configurable: true });
    }, path);
    await page.goto(new URL('/', address).href);
    const main = page.locator('main');
    await expect(main).toContainText(english);
    await page.getByRole('button', { name: 'Deutsch' }).click();
    await expect(main).toContainText(german);
  });

test('[SIG-3] a page whose policy forbids its signaling server gets an error that says what to add', async ({
  page,
  address,
  server,
}) => {
  await page.goto(address);
  await page.waitForFunction(() => 'library' in globalThis);
  const signaling = server.url.replace('http', 'ws');
  const opening = page.evaluate(
    (signaling) => library.openStore({ room: 'forbidden', signaling }).then(() => 'open', String),
    signaling,
  );
  expect(await opening).toContain(`add ${signaling.replace(/\/$/, '')} to its connect-src`);
});
