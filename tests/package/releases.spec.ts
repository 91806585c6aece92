/** The service worker of `tabring/vite` on hosts that lag, rewrite and ask for logins. The page is tiny, and has no store. */
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { OutgoingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { test as base, expect, type Page } from '@playwright/test';
import { lookup } from 'mrmime';
import { check } from '../../cli/check/check.ts';
import { project } from './pack.ts';
import { whenCached } from './phone.ts';
import { serve } from './serve.ts';

type Answer = string | { status: number; headers?: OutgoingHttpHeaders; body?: string };
type Files = Record<string, string>;

/** The page's title names the release of its HTML, and that of its script. */
async function release(name: string, more: Files = {}): Promise<Files> {
  const folder = mkdtempSync(join(project(), 'release-'));
  const files = {
    'index.html': `<!doctype html><title>${name}</title><script type="module" src="main.js"></script>`,
    'main.js': `document.title += '${name}'; navigator.serviceWorker.register('offline.js');`,
    'lazy.js': `export default '${name}';`,
    [`lazy-${name}.js`]: `export default '${name}';`,
    'config.js': name,
    'icon.png': name,
    ...more,
  };
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  const { writeServiceWorker } = await import(join(project(), 'node_modules/tabring/lib/cli/vite.js'));
  writeServiceWorker(folder);
  return Object.fromEntries(readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
}

interface Host {
  url: string;
  /** Served in each folder. */
  files: Record<string, Answer | undefined>;
  /** Answers in place of the files. */
  proxy?: ((url: URL) => Answer | Promise<Answer> | undefined) | undefined;
}

const test = base.extend<{ host: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  host: async ({}, use) => {
    const host: Host = { url: '', files: await release('A') };
    await using server = await serve(async (request, response) => {
      const url = new URL(request.url ?? '', host.url);
      const name = url.pathname.split('/').at(-1) || 'index.html';
      const found = (await host.proxy?.(url)) ?? host.files[name] ?? { status: 404 };
      const { status, headers = {}, body } = typeof found === 'string' ? { status: 200, body: found } : found;
      response.writeHead(status, { 'content-type': lookup(name) ?? 'text/html', ...headers }).end(body);
    });
    host.url = `${server.url}/app/`;
    await use(host);
  },
});

async function visit(page: Page, url: string): Promise<string> {
  await page.goto(url);
  await whenCached(page);
  return page.title();
}

/** Asks the server for its build, and returns whether the browser has that build afterwards. */
const updates = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    await registration?.update();
    const worker = registration?.installing ?? registration?.waiting ?? registration?.active;
    while (worker && !['activated', 'redundant'].includes(worker.state))
      await new Promise((resolve) => worker.addEventListener('statechange', resolve));
    return worker?.state !== 'redundant';
  });

const lazyParts = (page: Page, name: string) =>
  page.evaluate(`Promise.all(['./lazy.js', './lazy-${name}.js'].map(async (url) => (await import(url)).default))`);

const isStored = (page: Page, url: string): Promise<boolean> =>
  page.evaluate(async (url) => (await caches.match(url, { ignoreSearch: true })) !== undefined, url);

const textAt = (page: Page, url: string): Promise<string> =>
  page.evaluate(async (url) => (await fetch(url)).text(), url);

async function verdictOnBuild({ url }: Host): Promise<string | undefined> {
  for await (const { subject, verdict } of check(new URL(url))) if (subject === 'build') return verdict;
  return undefined;
}

const rewritten = (html = ''): string => `${html.replaceAll('"', '')}<script>/* ${Math.random()} */</script>`;
const toLogin = { status: 302, headers: { location: '/login' } };

test('a build is installed whole or not at all, also from a host that rewrites', {
  tag: '@ci',
}, async ({ page, host }) => {
  const [a, b] = [await release('A'), await release('B')];
  await visit(page, host.url);
  // In the order of the downloads, since a verified file is not asked for again.
  for (const fault of [
    { 'config.js': a['config.js'] },
    { 'config.js': { status: 200, headers: { 'content-type': 'text/html' }, body: 'Log in' } },
    { 'icon.png': a['icon.png'] },
    { 'index.html': rewritten(a['index.html']) },
    { 'index.html': toLogin, login: 'Log in' },
    { 'lazy-B.js': undefined },
    { 'lazy-B.js': b['index.html'] },
    { 'main.js': a['main.js'] },
    { 'main.js': b['main.js']?.slice(0, 20) },
  ]) {
    host.files = { ...b, ...fault };
    expect(await updates(page), JSON.stringify(fault)).toBe(false);
  }
  expect(await verdictOnBuild(host)).toBe('FAIL');
  expect(await visit(page, host.url)).toBe('AA');

  const c = await release('C');
  const html = { status: 200, headers: { vary: '*' }, body: rewritten(c['index.html']) };
  host.files = { ...c, 'index.html': html, 'icon.png': 'compressed again', 'config.js': 'edited' };
  host.proxy = ({ pathname, search }) => {
    if (pathname.endsWith('index.html')) return { status: 308, headers: { location: './' } };
    return pathname.endsWith('main.js') && search === '' ? a['main.js'] : undefined;
  };
  await expect.poll(() => updates(page)).toBe(true);
  host.proxy = undefined;
  expect(await verdictOnBuild(host)).toBe('ok');
  expect(await isStored(page, 'lazy-B.js')).toBe(false);
  host.files = {};
  expect(await visit(page, host.url)).toBe('CC');
  expect(await textAt(page, 'config.js')).toBe('edited');
});

test('reloads mend a broken release, and open tabs keep their files', async ({ page, context, host }) => {
  const a = await release('A', { 'main.js': 'throw new Error()' });
  host.files = a;
  await page.goto(host.url);
  await page.evaluate(() => navigator.serviceWorker.register('offline.js'));
  await whenCached(page);
  const [old, other] = [await context.newPage(), await context.newPage()];
  await visit(old, host.url);
  host.files = await release('B');
  await expect.poll(() => visit(other, host.url), { intervals: [2000] }).toBe('BB');
  host.files = await release('C');
  await expect.poll(async () => (await updates(other)) && visit(other, host.url)).toBe('CC');

  host.files = {};
  const tools = await context.newCDPSession(page);
  await tools.send('ServiceWorker.enable');
  await tools.send('ServiceWorker.stopAllWorkers');
  expect(await lazyParts(old, 'A')).toEqual(['A', 'A']);
  expect(await page.evaluate("import('./lazy-A.js').then((part) => part.default)")).toBe('A');
  expect(await lazyParts(other, 'C')).toEqual(['C', 'C']);

  await test.step('a rollback is a release too', async () => {
    host.files = a;
    await expect.poll(async () => (await updates(other)) && visit(other, host.url)).toBe('A');
  });
});

test('files go with their last tab, and an application in a subfolder keeps its own', async ({
  page,
  context,
  host,
}) => {
  await visit(page, host.url);
  await page.goto(`${host.url}inner/`);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.scriptURL.includes('inner'));
  const [a, b] = [host.files, await release('B')];
  host.proxy = ({ pathname }) => (pathname.includes('inner') ? { status: 502 } : undefined);
  await visit(page, host.url);
  host.files = { ...a, ...b };
  await expect.poll(async () => (await updates(page)) && visit(page, host.url)).toBe('BB');
  await context.serviceWorkers().at(-1)?.evaluate('{ const later = Date.now() + 60_000; Date.now = () => later; }');
  await expect.poll(() => page.reload().then(() => isStored(page, 'lazy-A.js'))).toBe(false);
  expect(await visit(page, `${host.url}inner/`)).toBe('AA');
  expect(await lazyParts(page, 'A')).toEqual(['A', 'A']);
});

test('deleted files come back unmixed, and a full device keeps its build', async ({ page, context, host }) => {
  const evict = (url: string) =>
    page.evaluate(async (url) => {
      for (const name of await caches.keys()) await (await caches.open(name)).delete(url, { ignoreSearch: true });
    }, url);
  await visit(page, host.url);
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  expect(await visit(page, host.url)).toBe('AA');
  await expect.poll(() => isStored(page, 'main.js')).toBe(true);
  await evict('main.js');
  host.files = await release('B');
  expect(await visit(page, host.url)).toBe('BB');
  await expect.poll(async () => (await updates(page)) && isStored(page, 'lazy-B.js')).toBe(true);

  const { usage = 0 } = await page.evaluate(() => navigator.storage.estimate());
  const tools = await context.newCDPSession(page);
  const limit = (quotaSize: number) =>
    tools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize });
  await limit(usage + 300_000);
  host.files = await release('C', { 'video.txt': 'x'.repeat(1e6) });
  expect(await updates(page)).toBe(false);
  host.files = {};
  await expect.poll(() => isStored(page, 'lazy-C.js')).toBe(false);
  await limit(1);
  expect(await visit(page, host.url)).toBe('BB');
});

test('only a login and its callback pass the stored page', async ({ page, host }) => {
  await visit(page, host.url);
  const titleAt = (query: string) => page.goto(host.url + query).then(() => page.title());
  const form = '<title>Log in</title>';
  for (const answer of [toLogin, form, { status: 401, body: form }]) {
    host.proxy = ({ pathname }) => (pathname === '/login' ? form : answer);
    expect([await titleAt('?fbclid=1'), await titleAt('?tabring-login')]).toEqual(['AA', 'Log in']);
  }
  host.proxy = () => ({ status: 302, headers: { location: './', 'set-cookie': 'user=1' } });
  expect([await titleAt('?code=1&state=2'), await page.evaluate('document.cookie')]).toEqual(['AA', 'user=1']);
  for (const answer of [{ status: 502 }, (await release('B'))['index.html']]) {
    host.proxy = () => answer;
    expect(await titleAt('?tabring-login')).toBe('AA');
  }
  expect(await textAt(page, '?tabring-login')).toContain('<title>B');

  await test.step('a start address does not wait for a silent line, and a late answer still logs in', async () => {
    host.proxy = ({ search }) =>
      search
        ? page.waitForURL(/token/).then(() => ({ status: 302, headers: { location: './', 'set-cookie': 'user=2' } }))
        : undefined;
    await page.goto(`${host.url}?token=1`, { timeout: 9000 });
    await expect.poll(() => page.evaluate('document.cookie')).toBe('user=2');
  });
});
