/** The badge on a phone, without a menu: an edit that has lost, and texts that fit. */
import { expect, type Page } from '@playwright/test';
import { build } from 'esbuild';
import { test } from '../../src/testing/playwright.ts';
import { project } from './pack.ts';
import { asPhone, badgeOf, misfitsOf, press } from './phone.ts';
import { serve } from './serve.ts';

const html = `<!doctype html><meta name="color-scheme" content="light dark">
<body style="margin: 16px; font-family: system-ui"><tabring-badge></tabring-badge>
<script type="module" src="/page.js"></script>`;

/** `pretend` changes the sync state that the badge gets. */
const contents = `
import { openCollection, openStore, openSync } from 'tabring';
import 'tabring/elements';
const store = await openStore({ room: 'kitchen', signaling: '/' });
const badge = document.querySelector('tabring-badge');
badge.store = store;
globalThis.pretend = (change) => {
  const snapshot = () => ({ ...openSync(store).snapshot(), saving: false, ...change });
  const sync = () => ({ snapshot, subscribe: (listener) => (listener(snapshot()), () => {}) });
  const internals = { ...store['~internals'], sync };
  badge.store = new Proxy(store, {
    get: (_, name) => (name === '~internals' ? internals : typeof store[name] === 'function' ? store[name].bind(store) : store[name]),
  });
  return badge.updateComplete.then(() => badge.updateComplete);
};
globalThis.list = await openCollection(store, 'list/');
globalThis.tabring = store;`;

async function servePage() {
  const stdin = { contents, resolveDir: project() };
  const { outputFiles } = await build({ stdin, bundle: true, format: 'esm', write: false });
  return serve(({ url }, response) => {
    response.writeHead(200, { 'Content-Type': `text/${url === '/' ? 'html' : 'javascript'}; charset=utf-8` });
    response.end(url === '/' ? html : outputFiles[0]?.text);
  });
}

const cardOf = (page: Page) => badgeOf(page).locator('[part=card]');
const valuesOf = (page: Page) => cardOf(page).locator('dt, dd');
const itemsOf = (page: Page) => page.evaluate('[...list.snapshot().items.values()]');

test('the user whose value has lost sees both, and takes hers back or accepts the other', async ({ ring }) => {
  await using server = await servePage();
  const [ada, ben] = await ring.open(2, { url: `${server.url}/`, prepare: asPhone });
  await ring.agreed();
  const ids = ['a', 'b', 'c', 'd'];
  for (const id of ids) await ada.page.evaluate(`list.set('${id}', { title: 'tea', count: 1, at: 0 })`);
  await expect.poll(() => itemsOf(ben.page)).toHaveLength(4);
  await ring.cut([ada], [ben]);
  for (const id of ids) await ada.page.evaluate(`list.patch('${id}', { title: '<b>gin ${id}', count: 2, at: 1 })`);
  for (const id of ids) await ben.page.evaluate(`list.patch('${id}', { title: 'rum ${id}', count: 3, at: 2 })`);
  await ring.heal();
  await expect(cardOf(ada.page)).toContainText('Your edit of “rum a” was overwritten');
  await expect.poll(() => ben.page.evaluate('list.snapshot().conflicted')).toEqual(ids);
  await expect(cardOf(ben.page)).toHaveCount(0);

  await press(ada.page, 'Later');
  await expect(cardOf(ada.page)).toHaveCount(0);
  await press(ada.page, 'Show');
  await expect(cardOf(ada.page)).toBeVisible();
  await ada.page.reload();
  await expect(cardOf(ada.page)).toBeVisible();
  await badgeOf(ada.page).evaluate((badge) =>
    Object.assign(badge, { labelField: (field: string) => field !== 'at' && { count: 'Amount' }[field] }),
  );
  await expect(valuesOf(ada.page)).toHaveCount(8);
  const shown = (await valuesOf(ada.page).allTextContents()).join('|');
  expect(shown).toContain('Yours (title)|<b>gin a|Now (title)|rum a');
  expect(shown).toContain('Yours (Amount)|2|Now (Amount)|3');
  expect(await misfitsOf(ada.page)).toEqual([]);
  await press(ada.page, 'Use mine');
  await expect(cardOf(ada.page)).toContainText('“rum b”');

  await ada.page.evaluate(() => document.documentElement.setAttribute('lang', 'de'));
  await expect(cardOf(ada.page)).toContainText('Deine Änderung an „rum b“');
  expect(await misfitsOf(ada.page)).toEqual([]);
  for (const name of ['Andere behalten', 'Andere in allen 2 Einträgen behalten']) await press(ada.page, name);
  await expect(cardOf(ada.page)).toHaveCount(0);
  const kept = ['b', 'c', 'd'].map((id) => ({ title: `rum ${id}`, count: 3, at: 2 }));
  await expect.poll(() => itemsOf(ben.page)).toEqual([{ title: '<b>gin a', count: 2, at: 2 }, ...kept]);
  await expect.poll(() => ben.page.evaluate('list.conflicts("d")')).toEqual({ at: [1] });
  await expect(cardOf(ben.page)).toHaveCount(0);
});

const statuses = ['device', 'devices', 'server'].flatMap((saved) => [
  { saved, freshness: 'current' },
  { saved, freshness: 'receiving' },
  { saved, freshness: 'stale', heardAt: Date.UTC(2020, 11, 28) },
  { saved, freshness: 'stale', heardAt: undefined },
]);
const problems = [{}, { reach: 'offline' }, { server: 'down' }, { slowDisk: true }, { waiting: true }];
const cards = [{ server: 'login' }, { server: 'refused' }, { lost: true }];

for (const lang of ['en', 'de'])
  test(`at 360 px, each status and notice is whole, and none moves the page (${lang})`, async ({ ring }) => {
    await using server = await servePage();
    const [{ page }] = await ring.open(1, { url: `${server.url}/`, prepare: asPhone });
    await page.evaluate((lang) => document.documentElement.setAttribute('lang', lang), lang);
    const misfits = new Set<string>();
    const texts = new Set<string>();
    for (const problem of [...problems, ...cards])
      for (const status of statuses) {
        await page.evaluate((state) => Reflect.get(globalThis, 'pretend')(state), { ...status, ...problem });
        const { text, fits } = await badgeOf(page).evaluate(measure);
        texts.add(text);
        if (!fits) misfits.add(text);
      }
    expect(texts.size).toBeGreaterThan(60);
    expect([...misfits]).toEqual([]);
  });

/** Runs in the page. It first puts off a card. */
async function measure(badge: HTMLElement) {
  const all = (selector: string) => [...(badge.shadowRoot?.querySelectorAll<HTMLElement>(selector) ?? [])];
  all('[part=card] button').at(-1)?.click();
  await Reflect.get(badge, 'updateComplete');
  const isCut = all('.lines, span, .inline').some(
    (part) => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1,
  );
  const text = `${badge.textContent} | ${all('.inline')[0]?.textContent}`;
  return { text, fits: !isCut && badge.offsetHeight === 52 };
}
