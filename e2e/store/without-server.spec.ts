/** Pages on a host that has no signaling server: `signaling: false`, and the error without it. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type BrowserContext, test as base, expect, type Page } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import type { StoreOptions } from '../../src/index.ts';
import { createSecret } from '../../src/room/secret/keys.ts';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { Firefox } from '../support/firefox.ts';
import { skip } from '../support/fixtures.ts';

interface FileServer {
  readonly origin: string;
  /** The page. */
  readonly url: string;
  /** All other addresses that were asked for. */
  readonly asked: string[];
  /** The status of the answers to those. */
  status: number;
}

const test = base.extend<{ files: FileServer }, { html: string }>({
  /** A page of one file, which also loads from the disk. */
  html: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const code = JSON.stringify(await bundleLibrary(fileURLToPath(new URL('../..', import.meta.url))));
      const module = `URL.createObjectURL(new Blob([${code.replaceAll('<', '\\x3c')}], { type: 'text/javascript' }))`;
      const head = '<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">';
      await use(
        `${head}<script>globalThis.loaded = import(${module}).then((all) => { globalThis.library = all; });</script>`,
      );
    },
    { scope: 'worker' },
  ],
  files: async ({ html }, use) => {
    const server = createServer(({ url = '' }, response) => {
      if (url !== '/page.html') files.asked.push(url);
      response.writeHead(url === '/page.html' ? 200 : files.status, { 'Content-Type': 'text/html' }).end(html);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const files: FileServer = { origin, url: `${origin}/page.html`, asked: [], status: 404 };
    await use(files);
    server.close().closeAllConnections();
  },
});

async function load(page: Page, url: string): Promise<Page> {
  await page.goto(url);
  await page.evaluate('loaded');
  return page;
}

const newTab = async (context: BrowserContext, url: string): Promise<Page> => load(await context.newPage(), url);

/** Returns 'open', or the error. */
const open = (page: Page, options: Pick<StoreOptions<unknown>, 'secret'> & { signaling?: string | false }) =>
  page.evaluate(async (options) => {
    try {
      globalThis.tabring = await library.openStore({ room: 'kitchen', codec: library.json(), ...options });
      return 'open';
    } catch (error) {
      return String(error);
    }
  }, options);

const put = (page: Page, key: string, value: string) =>
  page.evaluate(([key, value]) => tabring.put(key, value), [key, value] as const);

const expectValues = (page: Page, key: string, values: readonly string[]) =>
  expect.poll(() => page.evaluate(async (key) => (await tabring.get(key)).values.toSorted(), key)).toEqual(values);

async function agreed(pages: readonly Page[]): Promise<void> {
  const membersUp = () => tabring.view().members.filter(({ status }) => status === 'up').length;
  for (const page of pages) await expect.poll(() => page.evaluate(membersUp)).toBe(pages.length);
}

test('[SIG-30] offline tabs that open at once form a ring, and one of them comes back after a reload', async ({
  context,
  files,
}) => {
  await context.addInitScript(() => {
    for (const name of ['WebSocket', 'RTCPeerConnection']) Reflect.deleteProperty(globalThis, name);
  });
  const pages = await Promise.all([newTab(context, files.url), newTab(context, files.url), newTab(context, files.url)]);
  const [one, two, three] = pages;
  const options = { signaling: false, secret: createSecret() } as const;
  await context.setOffline(true);
  expect(await Promise.all(pages.map((page) => open(page, options)))).toEqual(['open', 'open', 'open']);
  await agreed(pages);
  await put(one, 'list', 'tea');
  await expectValues(two, 'list', ['tea']);
  const before = await three.evaluate(() => tabring.view());
  expect(before.signaling).toBe('off');
  expect(before.alarms.map(({ code }) => code)).not.toContain('signaling');

  await context.setOffline(false);
  await open(await load(three, files.url), options);
  await agreed(pages);
  await expectValues(three, 'list', ['tea']);
  expect(files.asked).toEqual([]);
});

test('[SIG-30] data without a server joins a room that exists at another host', async ({ browser, context, files }) => {
  const server = await startServer({ origins: [files.origin] });
  const signaling = server.url.replace('http', 'ws');
  const elsewhere = await browser.newContext();
  try {
    const member = await newTab(elsewhere, files.url);
    await open(member, { signaling });
    await put(member, 'list', 'rum');
    await member.evaluate(() => tabring.configure({ heirAfterMs: 1000 }));
    // This browser has a node of the served room too. Its tab opens one of the two, and takes over the other one.
    const page = await newTab(context, files.url);
    await open(page, { signaling });
    await agreed([member, page]);
    await open(await load(page, files.url), { signaling: false });
    await put(page, 'list', 'tea');
    await expectValues(page, 'list', ['tea']);

    await open(await load(page, files.url), { signaling });
    for (const each of [member, page]) await expectValues(each, 'list', ['rum', 'tea']);
  } finally {
    await elsewhere.close();
    await server.close();
  }
});

test('[SYNC-2] [SYNC-5] the writes of two tabs are unsynced until another browser has them, through reloads', async ({
  browser,
  context,
  files,
}) => {
  const expectUnsynced = (page: Page, keys: readonly string[]) =>
    expect.poll(() => page.evaluate(() => [...library.openSync(tabring).keys()].sort())).toEqual(keys);
  const saved = (page: Page) => page.evaluate(() => library.openSync(tabring).snapshot().saved);
  const [one, two] = [await newTab(context, files.url), await newTab(context, files.url)];
  for (const page of [one, two]) await open(page, { signaling: false });
  await agreed([one, two]);
  await put(one, 'list', 'tea');
  await expectUnsynced(two, ['list']);
  await one.close();
  await put(two, 'cart', 'rum');
  await open(await load(two, files.url), { signaling: false });
  await expectUnsynced(two, ['cart', 'list']);

  const server = await startServer({ origins: [files.origin] });
  const signaling = server.url.replace('http', 'ws');
  const elsewhere = await browser.newContext();
  try {
    await open(await load(two, files.url), { signaling });
    await expectUnsynced(two, ['cart', 'list']);
    await open(await newTab(elsewhere, files.url), { signaling });
    await two.evaluate(() => library.openSync(tabring).whenSynced());
    await elsewhere.close();
    await open(await load(two, files.url), { signaling });
    await expect.poll(() => saved(two)).toBe('devices');
  } finally {
    await elsewhere.close();
    await server.close();
  }
});

test(
  'a host without a signaling server is named, but not one whose server is away',
  { tag: '@all' },
  async ({ context, files, html }, info) => {
    const named =
      /^SignalingError: there is no signaling server at .*signaling: false.*tabring serve.*Cloudflare Workers/;
    const page = await newTab(context, files.url);
    for (const status of [404, 405, 200]) {
      files.status = status;
      expect(await open(await load(page, files.url), {})).toMatch(named);
    }
    files.status = 502;
    expect(await open(await load(page, files.url), {})).toBe('open');
    // That node is a member now, and opens whatever the host answers.
    files.status = 404;
    expect(await open(await load(page, files.url), {})).toBe('open');
    const alarm = () => page.evaluate(() => tabring.view().alarms.find(({ code }) => code === 'signaling')?.message);
    await expect.poll(alarm).toMatch(/^there is no signaling server/);

    const file = info.outputPath('page.html');
    await writeFile(file, html);
    const fromDisk = await Promise.all([
      newTab(context, pathToFileURL(file).href),
      newTab(context, pathToFileURL(file).href),
    ]);
    expect(await open(fromDisk[0], {})).toMatch(named);
    for (const each of fromDisk) expect(await open(each, { signaling: false })).toBe('open');
    await agreed(fromDisk);
  },
);

test('[SIG-30] two documents of Firefox form a ring without a server', { tag: '@all' }, async ({ files }) => {
  const reason = Firefox.unavailable();
  if (reason !== undefined) return skip(reason);
  await using firefox = await Firefox.start();
  await firefox.goto(files.url);
  await firefox.evaluate(`(async () => {
    const frame = Object.assign(document.createElement('iframe'), { src: location.href });
    await new Promise((resolve) => document.body.appendChild(frame).addEventListener('load', resolve));
    globalThis.stores = await Promise.all([window, frame.contentWindow].map(async (each) => {
      await each.loaded;
      return each.library.openStore({ room: 'kitchen', signaling: false, codec: each.library.json() });
    }));
    await stores[0].put('list', 'tea');
    return true;
  })()`);
  await expect.poll(() => firefox.evaluate("stores[1].get('list').then(({ values }) => values)")).toEqual(['tea']);
  expect(files.asked).toEqual([]);
});
