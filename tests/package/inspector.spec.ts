/** `tabring/inspector` in pages of other applications. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { problemsOf } from '../../e2e/support/accessibility.ts';
import { type Collection, createSealedSecret } from '../../src/index.ts';
import { type RingTab, test } from '../../src/testing/playwright.ts';
import { packedCommand } from './board.ts';
import { run } from './empty.ts';
import { bundled } from './inspected-page.ts';
import { project, root } from './pack.ts';
import { asPhone } from './phone.ts';
import { serveFolder } from './serve.ts';

declare global {
  /** Of app/inspector.js. */
  var inspectedTodos: Collection<{ title: string; done?: boolean }>;
  var unmount: () => void;
}

const markup = '<img src=x onerror=alert(1)>';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const launcher = (page: Page) => page.getByRole('button', { name: /^Tabring inspector/ });
const status = (page: Page) => page.getByTestId('inspector-status');
const tableRows = (page: Page) => page.getByTestId('keys').locator('tbody').getByRole('row');

const keysOf = ({ store }: RingTab): Promise<string[]> =>
  store.evaluate(async (store) => {
    const keys: string[] = [];
    for await (const key of store.keys()) keys.push(key);
    return keys;
  });

const cutLinksOf = ({ store }: RingTab): Promise<number> =>
  store.evaluate((store) => store.view().links.filter(({ state }) => state === 'cut').length);

const putText = ({ store }: RingTab, key: string, text: string) =>
  store.evaluate((store, { key, text }) => store.put(key, new TextEncoder().encode(text)), { key, text });

/** Everything of the page that the inspector must leave alone. */
const surroundingsOf = (page: Page) =>
  page.evaluate(() => ({
    address: location.href,
    history: history.length,
    globals: Object.keys(globalThis).filter((name) => !name.startsWith('__')),
    symbols: Object.getOwnPropertyNames(Symbol),
    markup: document.documentElement.outerHTML,
    sheets: document.adoptedStyleSheets.length,
    // A further key may change the order of the others.
    storage: [localStorage, sessionStorage].map((storage) =>
      Object.keys(storage)
        .filter((name) => !name.startsWith('tabring-inspector/'))
        .sort(),
    ),
    violations: Reflect.get(globalThis, 'violations'),
  }));

test('under a strict policy, the floating panel shows any value as text, and leaves its page alone', {
  tag: '@ci',
}, async ({ ring }) => {
  await using served = await serveFolder(project());
  const url = `${served.url}/inspector.html#strict`;
  const [one, other] = await ring.open(2, { url });
  await ring.agreed();
  const { page } = one;
  await putText(other, markup, markup);
  await other.store.evaluate((store) => store.put('binary', new Uint8Array(200_000).fill(255)));
  await other.page.evaluate((title) => inspectedTodos.set('1', { title }), markup);
  const before = await surroundingsOf(page);
  expect(await page.evaluate(() => customElements.get('tabring-frame'))).toBeUndefined();

  await launcher(page).click();
  await expect(status(page)).toContainText('2 tabs');
  await test.step('an item is a row of its table, and an edit of it reaches the other tab', async () => {
    await tableRows(page).getByText(markup).click();
    await expect(page.getByTestId('fields')).toContainText(markup);
    await button(page, 'Edit').click();
    await page.getByLabel('The item as JSON').fill('{"title": "tea"}');
    await button(page, 'Save').click();
    await expect.poll(() => other.page.evaluate(() => inspectedTodos.get('1'))).toEqual({ title: 'tea' });
    await button(page, 'Back to the list').click();
  });

  await button(page, 'All keys').click();
  const rows = page.getByTestId('keys').getByRole('listitem');
  await expect(rows.locator('.what')).toHaveText([`${markup} ${markup}`, 'binary 200 kB', 'todo/1 {"title": "tea"}']);
  await expect(rows.first()).toHaveCSS('text-transform', 'none');
  await expect(rows.first().locator('bdi').first()).toHaveCSS('font-size', '13px');
  await rows.first().getByRole('button').click();
  await expect(page.getByTestId('ring-sentence')).toContainText(`${markup} belongs to`);
  await expect(page.getByTestId('versions')).toContainText(markup);
  await expect(page.locator('img')).toHaveCount(0);

  await test.step('offline, the tab also cuts off a tab that joins; online, one sibling is kept', async () => {
    await button(page, 'Go offline').click();
    await expect(launcher(page)).toHaveText('Tabring inspector: offline');
    await ring.open(1, { url });
    await expect.poll(() => cutLinksOf(one)).toBe(2);
    expect((await putText(one, markup, 'written offline')).acks).toEqual([one.id]);
    await button(page, 'Go online').click();
    await expect(page.getByTestId('versions')).toContainText('2 concurrent versions');
    await page
      .getByTestId('versions')
      .getByRole('listitem')
      .filter({ hasText: 'written offline' })
      .getByRole('button')
      .click();
    await expect(page.getByTestId('versions').getByRole('listitem')).toHaveText([/written offline/]);
  });

  await test.step('each panel opens, and none offers faults for the room', async () => {
    await button(page, 'Write').click();
    await expect(page.getByTestId('life')).toContainText('This tab saves');
    await button(page, 'Log').click();
    await expect(page.getByTestId('latencies')).toBeVisible();
    await button(page, 'Links').click();
    await expect(page.getByTestId('links')).toBeVisible();
    await button(page, 'Faults, settings, files').click();
    await expect(page.getByText('Cut single connections')).toBeVisible();
    await expect(page.getByRole('button', { name: /Split|Pause|Kill/ })).toHaveCount(0);
    await button(page, 'Files').click();
    await button(page, 'Save to a file').click();
    await expect(page.getByTestId('room-file-end')).toContainText('Saved 3 keys.');
  });

  await test.step('an alarm is shown', async () => {
    for (let at = 0; at < 25; at++) await putText(one, 'binary', 'sibling');
    await expect(page.getByTestId('inspector-alarm').filter({ hasText: 'many versions' })).toBeVisible();
  });

  expect(await surroundingsOf(page)).toEqual({ ...before, violations: [] });
  expect(await keysOf(one)).toEqual([markup, 'binary', 'todo/1']);
  const defined = page.locator(':defined').evaluateAll((all) => all.map(({ localName }) => localName));
  expect((await defined).filter((name) => name.includes('-') && !name.startsWith('tabring-'))).toEqual([]);

  await test.step('Escape closes the drawer, then the panel, and removing the panel ends its cuts', async () => {
    await button(page, 'Go offline').click();
    await button(page, 'Faults').press('Escape');
    await expect(page.getByTestId('ring-sentence')).toBeVisible();
    expect(await problemsOf(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(launcher(page)).toBeFocused();
    await expect(status(page)).toBeHidden();
    expect(await cutLinksOf(one)).toBe(2);
    await page.evaluate(() => unmount());
    await expect(launcher(page)).toHaveCount(0);
    expect(await cutLinksOf(one)).toBe(0);
  });
});

test('among 10,000 keys, the list begins with the unsynced ones, and says where each key is', async ({ ring }) => {
  await using served = await serveFolder(project());
  const [one, other] = await ring.open(2, { url: `${served.url}/inspector.html#where` });
  await ring.agreed();
  const { page } = one;
  await one.store.evaluate(async (store) => {
    const entries = Array.from({ length: 10_000 }, (_, at) => [`key/${at}`, Uint8Array.of(65)] as const);
    for await (const outcome of store.putMany(entries)) if (outcome.status === 'rejected') throw outcome.reason;
  });
  await launcher(page).click();
  await button(page, 'All keys').click();
  const summary = page.getByTestId('unsynced-keys');
  const rows = page.getByTestId('keys').getByRole('listitem');
  const devices = page.getByTestId('devices').getByRole('listitem');
  await expect(summary).toHaveText('All changes from this device are also on another one.');
  await expect(rows).toHaveCount(20);
  await expect(rows.first().locator('.node')).toHaveCount(2);
  await expect(devices).toHaveText([/this device/, /connected directly/]);

  await other.page.close();
  await expect(devices.last()).toContainText('last seen less than a minute ago');
  await putText(one, 'tea', 'green');
  await one.store.evaluate(async (store) =>
    store.delete('key/7', await store.get('key/7').then(({ context }) => ({ context }))),
  );
  const expectAlone = async () => {
    await expect(summary).toHaveText(/Only on this device: 2 keys\s*No other device is online/);
    await expect(rows.nth(0)).toHaveText(/key\/7\s+a deletion\s+not synced.*\(you\)\s*$/s);
    await expect(rows.nth(1)).toHaveText(/tea\s+green\s+not synced.*\(you\)\s*$/s);
    await expect(rows.nth(2)).toHaveText(/key\/0\s+A\s+\w+ \d+ \(you\)\s+and another device/);
    await expect(devices.last()).toContainText('last seen');
  };
  await expectAlone();
  await page.reload();
  await expectAlone();
  expect(await problemsOf(page)).toEqual([]);
});

test('a docked panel covers no button of its page, and gives the page back as it was', async ({ page }) => {
  await using served = await serveFolder(project());
  await page.goto(`${served.url}/inspector.html#dock`);
  await page.evaluate(() => {
    const places = [
      'float: right',
      'display: block; margin: 2000px 0 0 auto',
      'position: fixed; right: 0; bottom: 70px',
    ];
    for (const place of places) {
      const button = Object.assign(document.createElement('button'), { textContent: 'Own' });
      button.style.cssText = place;
      document.querySelector('main')?.append(button);
    }
  });
  const covered = () =>
    button(page, 'Own').evaluateAll(
      (all) =>
        all.filter((own) => {
          own.scrollIntoView({ block: 'nearest' });
          const { x, y, width, height } = own.getBoundingClientRect();
          return document.elementFromPoint(x + width / 2, y + height / 2) !== own;
        }).length,
    );
  await expect(launcher(page)).toBeVisible();
  const { markup, sheets } = await surroundingsOf(page);
  await launcher(page).click();
  await expect(status(page)).toBeVisible();
  expect(await covered()).toBeGreaterThan(0);
  await button(page, 'Dock').click();
  for (const [width, height] of [
    [1280, 800],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    expect(await covered(), `at ${width} px`).toBe(0);
    for (const part of [status(page), button(page, 'Undock')]) await expect(part).toBeInViewport({ ratio: 1 });
  }
  await launcher(page).click();
  expect(await surroundingsOf(page)).toMatchObject({ markup, sheets });
  await launcher(page).click();
  await expect(button(page, 'Undock')).toBeVisible();
  await page.evaluate(() => unmount());
  expect((await surroundingsOf(page)).sheets).toBe(0);
});

test('a file and a document are one row each, a value is whole, and the badge shows the upload', async ({ ring }) => {
  await using served = await serveFolder(await bundled('inspector-of-files.js'));
  const [one] = await ring.open(1, { url: served.url, prepare: asPhone });
  const { page } = one;
  const note = `${'Boil the water. '.repeat(12)}Drink.`;
  await putText(one, 'note', note);
  await putText(one, 'novel', `${'tea '.repeat(10_000)}The end.`);
  await page.evaluate('fill()');
  const upload = page.getByRole('progressbar', { name: 'Sending receipt.jpg' });
  await expect(upload).toHaveAttribute('max', '600000');
  await launcher(page).click();
  await expect(tableRows(page)).toHaveText([/recipes\/tea\s+tea tea/]);
  await button(page, 'All keys').click();
  const rows = page.getByTestId('keys').getByRole('listitem');
  await expect(rows.locator('.what')).toHaveText([
    `note ${note}`,
    'novel 40 kB',
    'receipt.jpg file, 600 kB',
    /^recipes\/tea Yjs document, 400/,
  ]);
  expect(await page.getByText(note).evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await expect(rows.locator('.unsynced')).toHaveCount(4);

  await ring.open(1, { url: served.url });
  await expect(upload).toBeHidden();
  await expect(rows.locator('.node')).toHaveCount(8);
  await rows.filter({ hasText: 'novel' }).getByRole('button').click();
  await button(page, 'Show more').click();
  await expect(page.getByTestId('versions')).toContainText('The end.');
  await button(page, 'Back to the list').click();
  await rows.filter({ hasText: 'recipes' }).getByRole('button').click();
  await expect(page.getByTestId('fields')).toContainText('tea tea tea');
  await expect(page.getByTestId('holders').locator('.node')).toHaveCount(2);
});

test('a table of 20,000 items renders few rows, sorts, searches, and works by keyboard', async ({ ring }) => {
  await using served = await serveFolder(project());
  const [{ page, store }] = await ring.open(1, { url: `${served.url}/inspector.html#many` });
  await store.evaluate(async (store) => {
    const entryAt = (at: number) => [`todo/${at}`, new TextEncoder().encode(`{"title": "Cup ${at}"}`)] as const;
    for await (const outcome of store.putMany(Array.from({ length: 20_000 }, (_, at) => entryAt(at))))
      if (outcome.status === 'rejected') throw outcome.reason;
  });
  await launcher(page).press('Enter');
  const [count, rows, focused] = [page.getByTestId('row-count'), tableRows(page), page.locator('tr:focus-within')];
  await expect(count).toHaveText('20,000 items');
  await button(page, 'title').dblclick();
  await expect(page.locator('th[aria-sort=descending]')).toContainText('title');
  await button(page, 'title').press('Enter');
  await expect(rows.nth(2)).toHaveText(/Cup 2\s*$/);
  expect(await rows.count()).toBeLessThan(40);
  for (const [key, title] of [
    ['Tab', 'Cup 0'],
    ['End', 'Cup 19999'],
    ['ArrowUp', 'Cup 19998'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(focused).toContainText(title);
  }
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'todo/19998' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(focused).toContainText('Cup 19998');

  await page.getByRole('searchbox').fill('cup 12345');
  await expect(count).toHaveText('1 of 20,000 items');
  expect(await problemsOf(page)).toEqual([]);
  await rows.getByRole('button').press('Enter');
  for (const name of ['Delete', 'Yes, delete', 'Back to the list']) await button(page, name).press('Enter');
  await expect(count).toHaveText('0 of 19,999 items');
});

test('in a kept room, the inspector explains an offline edit, its conflict, a photo and a path', async ({ ring }) => {
  const rooms = await mkdtemp(join(project(), 'rooms-'));
  await using served = await packedCommand().serve([
    '--static',
    await bundled('inspector-of-kept-room.js'),
    '--keep',
    rooms,
  ]);
  const url = `${served.url}/#${createSealedSecret()}`;
  const visit = async () => (await ring.openIn(await ring.newContext(), { url })).page;
  const [page, other, third] = [await visit(), await visit(), await visit()];
  const titleIn = (page: Page) => page.evaluate(() => inspectedTodos.get('1')?.title);
  const fields = page.getByTestId('fields');
  await other.evaluate('addTodoWithPhoto()');
  await launcher(page).click();
  await expect(status(page)).toHaveText('3 tabs and the keeper connected');
  await page.getByRole('searchbox').fill('tea');
  await tableRows(page).click();

  await test.step('a photo is fetched only at a press', async () => {
    await expect(fields.getByTestId('holders')).toContainText('Keeper');
    await expect(fields.getByTestId('holders')).not.toContainText('(you)');
    await page.getByRole('button', { name: 'Load the image' }).click();
    await expect(fields.getByRole('img')).toHaveJSProperty('naturalWidth', 64);
    await expect(fields.getByTestId('holders')).toContainText('(you)');
  });

  await test.step('the view and the cut survive a reload, also before the inspector has loaded', async () => {
    await button(page, 'Go offline').click();
    await page.evaluate(() => inspectedTodos.patch('1', { title: 'green tea', done: true }));
    await other.evaluate(() => inspectedTodos.patch('1', { title: 'black tea' }));
    await page.evaluate(() => sessionStorage.setItem('mountsLate', 'true'));
    await page.reload();
    await page.waitForFunction(`globalThis.tabring?.view().links.filter(({ state }) => state === 'cut').length === 3`);
    await page.evaluate('mount()');
    await expect(page.getByTestId('why-unsynced')).toContainText('The inspector keeps this tab offline');
    expect([await titleIn(page), await other.evaluate(() => inspectedTodos.get('1')?.done)]).toEqual([
      'green tea',
      undefined,
    ]);
    await button(page, 'Go online').click();
    await expect(fields).toContainText(
      /won\s+"black tea"\s+\w+ \d+.*lost\s+"green tea"\s+\w+ \d+ \(you\).*later timestamp/s,
    );
    await expect(page.getByTestId('clock')).toContainText('#');
    expect(await problemsOf(page)).toEqual([]);
  });

  await test.step('a write goes through the keeper, and no link is a fault', async () => {
    await expect(status(page)).toHaveText('3 tabs and the keeper connected');
    await button(page, 'Links').click();
    await expect(page.getByTestId('links-summary')).toContainText('hear each other');
    await button(page, 'Write').click();
    await page.evaluate(() => inspectedTodos.patch('1', { title: 'mint tea' }));
    await expect(page.getByTestId('life').getByText('Sent to').first()).toContainText('(through Keeper)');
    await third.close();
    await button(page, 'Links').click();
    await expect(page.getByTestId('devices')).toContainText('not reached');
    await expect(page.getByTestId('links').locator('td[data-state]')).toHaveText(
      Array(6).fill(/direct|through the server/),
    );
    await button(page, 'Tabs').click();
    await expect(page.getByRole('row', { name: 'Keeper' })).toContainText('every key');
  });

  for (const name of ['Data', 'Back to the list']) await button(page, name).click();
  await expect(page.getByRole('searchbox')).toHaveValue('tea');
});

test("the inspector's button covers no button of a bar, or of a list that fills a phone", async ({ page }) => {
  await using served = await serveFolder(project());
  await asPhone(page);
  await page.goto(`${served.url}/inspector.html#spot`);
  for (const style of ['position: fixed; right: 0; bottom: 0; height: 60px', 'width: 100%; height: 2000px']) {
    const own = await page.locator('main').evaluateHandle((main, cssText) => {
      const own = Object.assign(document.createElement('button'), { textContent: 'Own' });
      own.style.cssText = cssText;
      return main.appendChild(own);
    }, style);
    const isApart = (one: Element, other: Element): boolean => {
      const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
      return a.bottom <= b.top || b.bottom <= a.top;
    };
    await expect.poll(() => launcher(page).evaluate(isApart, own)).toBe(true);
  }
  await launcher(page).click();
  await expect(status(page)).toBeInViewport();
});

test('with roomFaults, a split reaches a tab whose panel is closed', async ({ ring }) => {
  await using served = await serveFolder(project());
  const [one, other] = await ring.open(2, { url: `${served.url}/inspector.html?faults#faults` });
  await ring.agreed();
  await expect(other.page.locator('tabring-frame')).toBeAttached();
  await launcher(one.page).click();
  await button(one.page, 'Faults, settings, files').click();
  await one.page.getByLabel('How long the split lasts').selectOption('no limit');
  await button(one.page, 'Split in two halves').click();
  for (const { page } of [one, other]) await expect(launcher(page)).toHaveText('Tabring inspector: cut off');
  await button(one.page, 'Go online').click();
  for (const { page } of [one, other]) await expect(launcher(page)).toHaveText('Tabring inspector');
});

for (const [version, folder] of [
  [18, 'tests/package/node_modules'],
  [19, 'node_modules'],
] as const) {
  test(`in React ${version}, the element follows a store that comes late, is replaced and closes`, async ({ page }) => {
    const alias = { react: join(root, folder, 'react'), 'react-dom': join(root, folder, 'react-dom') };
    await using served = await serveFolder(await bundled('inspector-in-react.tsx', alias));
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await page.goto(served.url);
    const inline = page.locator('#inline');
    await button(page, 'Write a note').click();
    await expect(inline.getByTestId('keys').locator('.what')).toHaveText('note of first "tea"');
    await expect(launcher(page)).toHaveCount(1);
    expect(await inline.evaluate((element) => Reflect.get(element, 'roomFaults'))).toBe(false);
    await button(page, 'Change the room').click();
    await expect(inline).toContainText('Nothing is stored yet.');
    await button(page, 'Write a note').click();
    await expect(inline.getByTestId('keys').locator('.what')).toHaveText('note of second "tea"');
    await button(page, 'Close the store').click();
    await expect(inline).toContainText(/The store is closed|Waiting for a store/);
    expect(errors).toEqual([]);
  });
}

test('a server may import the inspector, which does nothing there', async () => {
  const script = `const { mountInspector } = await import('tabring/inspector'); console.log(typeof mountInspector({}));`;
  expect(await run(project(), process.execPath, '--input-type=module', '--eval', script)).toBe('function\n');
});
