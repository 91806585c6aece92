/** Each template as `tabring init` of the packed package makes it: its own test, its development server, and its build. */
import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { applyUpdateV2, Doc, encodeStateAsUpdate } from 'yjs';
import { templates } from '../../cli/init/templates.ts';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';
import { add } from './board.ts';
import { unpackRelease } from './builds.ts';
import { run, runWith } from './empty.ts';
import { root } from './pack.ts';
import { asPhone, badgeOf, choose, misfitsOf, press, whenCached } from './phone.ts';
import { serving } from './serving.ts';
import { behindStrictHost } from './strict-host.ts';
import { start, test } from './templates.ts';

/** `prepare` gives a page the size of a phone, and makes it add its warnings and errors to `complaints`. */
function listen() {
  const complaints: string[] = [];
  const prepare = async (page: Page): Promise<void> => {
    await asPhone(page);
    page.on('pageerror', (error) => complaints.push(String(error)));
    page.on('console', (message) => {
      if (['warning', 'error'].includes(message.type())) complaints.push(message.text());
    });
  };
  return { complaints, prepare };
}

/** A busy machine makes Vite's bundler remark on its own speed. */
const withoutTimings = (warnings: string): string => warnings.replace(/^.*\[\w+_TIMINGS\][\s\S]*/m, '').trim();

/** The list also has a search. */
const passedIn = (template: string): string => (template === 'list' ? '2 passed' : '1 passed');

const invitation = /#\/r\/~\w+-\w+\?check=\w+&s=sealed\.[\w-]+$/;

/** Runs in the page. */
async function iconWidths({ href }: HTMLLinkElement): Promise<number[]> {
  const { icons }: { icons: { src: string }[] } = await (await fetch(href)).json();
  const images = icons.map(async ({ src }) => createImageBitmap(await (await fetch(new URL(src, href))).blob()));
  return (await Promise.all(images)).map(({ width }) => width);
}

const long = 'Two bags of that smoky tea from the Donaudampfschifffahrtsgesellschaftskapitän';

async function addDeleteAndUndo(page: Page): Promise<void> {
  await page.getByLabel(/^New (item|card)$/).fill(long);
  for (const name of ['Add', 'Delete']) await press(page, name);
  await expect(page.getByRole('checkbox')).toHaveCount(0);
  expect(await misfitsOf(page)).toEqual([]);
  await press(page, 'Undo');
}

/** For each template: what its user does, and a selector of the result. */
const uses: Record<string, readonly [use: (page: Page) => Promise<void>, result: string]> = {
  list: [addDeleteAndUndo, `li:has-text("${long}")`],
  board: [addDeleteAndUndo, `[data-text="${long}"]`],
  poll: [(page) => page.getByRole('radio').first().check(), 'text=1 voted'],
  bot: [(page) => press(page, 'Roll'), 'li:has-text("2d6")'],
  notes: [
    async (page) => {
      await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex');
      await page.getByRole('textbox', { name: 'Notes' }).fill(long);
      await press(page, 'Undo');
      await expect(page.getByText(long)).toHaveCount(0);
      await press(page, 'Redo');
    },
    `text=${long}`,
  ],
};

for (const template of Object.keys(templates))
  test(`${template}: its test passes, it fits a phone, and only development has the inspector`, {
    tag: template === 'board' ? '@ci' : '@all',
  }, async ({ init, ring }) => {
    const folder = await init(template);
    const { complaints, prepare } = listen();

    await test.step('npm run dev, and npm test without a keeper beside it', async () => {
      using server = await serving(folder, 'npm', 'run', '-s', 'dev', '--', '--host', '127.0.0.1', '--port', '0');
      const [{ page }] = await ring.open(1, { url: server.url, prepare });
      await expect(page).toHaveURL(invitation);
      await expect(page.getByRole('button', { name: 'Tabring inspector' })).toBeVisible();
      await ring.close();
      expect([server.warnings(), complaints]).toEqual(['', []]);

      const { stdout } = await runWith(
        { CHROMIUM: lightLaunchOptions.executablePath, TABRING_KEEPER: 'off' },
        folder,
        'npm',
        'test',
      );
      expect(stdout).toContain(passedIn(template));
    });

    await test.step('npm run build, and npm start below a path with a strict security policy', async () => {
      const { stderr } = await runWith({}, folder, 'npm', 'run', '-s', 'build');
      expect(withoutTimings(stderr)).toBe('');
      using started = await serving(folder, 'npm', 'start', '--', '--port', '0');
      using server = await behindStrictHost(started.url);
      const [{ page }] = await ring.open(1, { url: server.url, prepare });
      await expect(page).toHaveURL(invitation);
      await expect(page.getByRole('status')).toHaveText('Saved on this device');
      await expect.poll(() => page.workers().length).toBe(1);
      expect(await page.evaluate(() => customElements.get('tabring-inspector') !== undefined)).toBe(false);

      const [use, result = ''] = uses[template] ?? [];
      await use?.(page);
      await expect(page.locator(result)).toBeVisible();
      expect(await misfitsOf(page)).toEqual([]);
      await whenCached(page);
      expect(await page.evaluate('tabring.view().signaling')).toBe('open');
      // CodeMirror tries a <style> first.
      expect(complaints).toEqual(template === 'notes' ? [expect.stringContaining('inline style')] : []);

      await page.evaluate('tabring.close()');
      await page.context().setOffline(true);
      await page.goto(server.url);
      await expect(page.locator(result)).toBeVisible();
      expect(await page.locator('link[rel=manifest]').evaluate(iconWidths)).toEqual([192, 512, 512]);
    });
  });

function testProject(folder: string, ...options: string[]) {
  const machine = {
    CHROMIUM: lightLaunchOptions.executablePath,
  };
  return runWith(machine, folder, 'npm', 'test', '--', ...options);
}

/** Runs the project's test from a changed copy. */
async function testChanged(folder: string, change: (source: string) => string) {
  const copy = join(folder, 'tests/changed.spec.js');
  await writeFile(copy, change(await readFile(join(folder, 'tests/partition.spec.js'), 'utf8')));
  return testProject(folder, 'changed').finally(() => rm(copy));
}

for (const template of Object.keys(templates)) {
  test(`${template}: its test passes with a keeper`, { tag: template === 'board' ? '@ci' : '@all' }, async ({
    init,
  }) => {
    const folder = await init(template);
    expect((await testProject(folder)).stdout).toContain(passedIn(template));
    expect(await readdir(join(folder, 'node_modules/.vite-tests/tabring-rooms/rooms'))).not.toEqual([]);
  });

  test(`${template}: its test fails without the cut, and reports its faults`, async ({ init }) => {
    const withoutCut = (source: string) => source.replace('await ring.cut(', 'console.log("no cut"); void (');
    await expect(testChanged(await init(template), withoutCut)).rejects.toThrow(/no cut.*tabring-faults.*1 failed/s);
  });
}

for (const template of ['list', 'board', 'poll', 'bot', 'notes'])
  test(`${template} of 2.0.0 builds, and passes its tests`, { tag: template === 'list' ? '@ci' : '@all' }, async ({
    installed,
  }) => {
    test.slow(template === 'list', 'it also runs the samples of the guide');
    const release = await mkdtemp(join(installed, 'release-'));
    await unpackRelease('templates', release);
    const folder = join(release, template);
    await mkdir(join(folder, 'node_modules'));
    await run(folder, 'npm', 'run', 'build');
    if (template === 'list') {
      // The guide's samples for real tabs go on where the template's test ends.
      await unpackRelease('guide', release);
      for (const name of ['two-phones', 'faults', 'play'])
        await appendFile(
          join(folder, 'tests/partition.spec.js'),
          await readFile(join(release, `tests/package/app/${name}.txt`), 'utf8'),
        );
    }
    expect((await testProject(folder)).stdout).toContain(template === 'list' ? '6 passed' : '1 passed');
  });

test("the guide's two phones pass with the list", async ({ init }) => {
  const phones = await readFile(join(root, 'tests/package/app/two-phones.txt'), 'utf8');
  const { stdout } = await testChanged(await init('list'), (source) => source.replace(/^test\(.*/ms, phones));
  expect(stdout).toContain('1 passed');
});

test("the guide's network faults pass with the list", async ({ init }) => {
  const faults = await readFile(join(root, 'tests/package/app/faults.txt'), 'utf8');
  const { stdout } = await testChanged(await init('list'), (source) => source.replace(/^test\(.*/ms, faults));
  expect(stdout).toContain('2 passed');
});

test("the guide's steps pass in real tabs of the list", async ({ init }) => {
  const play = await readFile(join(root, 'tests/package/app/play.txt'), 'utf8');
  const { stdout } = await testChanged(await init('list'), (source) => source.replace(/^test\(.*/ms, () => play));
  expect(stdout).toContain('1 passed');
});

test('[SEC-3] the address of the list invites to its room, even after the secret was replaced', async ({
  init,
  ring,
}) => {
  const folder = await init('list');
  using server = await start(folder);
  const [one] = await ring.open(1, { url: server.url });
  const first = one.page.url();
  const [two] = await ring.open(1, { url: first });
  await ring.agreed();
  await one.store.evaluate((store) => store.rotate());
  await expect.poll(() => two.page.url()).not.toBe(first);
  await expect(one.page).toHaveURL(two.page.url());
  const [three] = await ring.open(1, { url: two.page.url() });
  await ring.agreed();

  await test.step('text stays text, and a deleted item goes in all tabs', async () => {
    await one.page.getByLabel('New item').fill('<b>tea</b>');
    await one.page.keyboard.press('Enter');
    await three.page.getByRole('listitem').filter({ hasText: '<b>tea</b>' }).getByLabel('Delete').click();
    for (const { page } of ring.tabs) await expect(page.getByRole('listitem')).toHaveCount(0);
  });

  await test.step('a cut invitation opens only a room that the browser has, and the bare address the last room', async () => {
    const [stranger, page] = [await (await ring.newContext()).newPage(), await two.page.context().newPage()];
    for (const each of [stranger, page]) await each.goto(two.page.url().slice(0, -1));
    await expect(badgeOf(stranger)).toContainText('ask for the whole link');
    await expect(page).toHaveURL(two.page.url());
    await page.goto(server.url);
    await expect(page).toHaveURL(two.page.url());
  });
});

test('the test of a template finds a Chromium on the PATH, or says how to get one', async ({ init }) => {
  const folder = await init('list');
  const script = "import('./playwright.config.js').then((config) => console.log(config.default.use.launchOptions))";
  const machine = { CHROMIUM: '', PATH: folder, PLAYWRIGHT_BROWSERS_PATH: folder };
  const load = (more = {}) => runWith({ ...machine, ...more }, folder, process.execPath, '--eval', script);
  await writeFile(join(folder, 'chromium'), '');
  expect((await load()).stdout).toContain(join(folder, 'chromium'));
  await expect(load({ CHROMIUM: 'none' })).rejects.toThrow(/no Chromium at none.*npx playwright install chromium/s);
});

test('[YJS-1] the notes take over a text of 1.0.0, keep it through a reload, and can be removed', {
  tag: '@ci',
}, async ({ init, ring }) => {
  const folder = await init('notes');
  using server = await start(folder);
  const { complaints, prepare } = listen();
  const [{ page, store }] = await ring.open(1, { url: `${server.url}/`, prepare });
  const notes = page.getByRole('textbox', { name: 'Notes' });
  const old = new Doc();
  old.getText().insert(0, '<b>tea</b>');
  await store.evaluate((store, bytes) => store.put('notes', Uint8Array.from(bytes)), [...encodeStateAsUpdate(old)]);
  await expect(notes).toHaveText('<b>tea</b>');
  await store.evaluate((store) => store.delete('notes'));
  await page.reload();
  await expect(notes).toHaveText('<b>tea</b>');
  await expect(page.getByRole('status')).toHaveText('Saved on this device');

  await choose(page, 'Remove from this device', 'Log out', 'Lose the changes');
  await expect(page.locator('body')).toContainText('The room was removed from this device');
  expect(complaints).toEqual([]);
});

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Notes' });

/** Without the cursors of other tabs. */
const linesOf = (page: Page): Promise<string[]> =>
  page.locator('.cm-line').evaluateAll((lines) =>
    lines.map((line) => {
      const copy = line.cloneNode(true) as Element;
      for (const cursor of copy.querySelectorAll('.cm-ySelectionCaret')) cursor.remove();
      return copy.textContent;
    }),
  );

const asLaptop = (page: Page): Promise<void> => page.setViewportSize({ width: 1280, height: 720 });

async function append(page: Page, words: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+End');
  await page.keyboard.type(words);
}

test('[YJS-14] a deleted note keeps the words that another device types offline, before or after the delete', {
  tag: '@ci',
}, async ({ init, ring }) => {
  using server = await start(await init('notes'));
  const { complaints, prepare } = listen();
  const [laptop] = await ring.open(1, { url: `${server.url}/`, prepare });
  const [phone] = await ring.open(1, { url: laptop.page.url(), prepare });
  await ring.agreed();
  await asLaptop(laptop.page);
  await press(phone.page, 'All notes');
  for (const { page } of ring.tabs) await page.getByText('Trash', { exact: true }).click();

  for (const title of ['Typed first', 'Deleted first']) {
    await press(laptop.page, 'New note');
    await laptop.page.getByLabel('Title').fill(title);
    await append(laptop.page, 'Tent.');
    await press(phone.page, title);
    await expect.poll(() => linesOf(phone.page)).toEqual(['Tent.']);

    await ring.cut([laptop], [phone]);
    if (title === 'Typed first') await append(phone.page, ' Code 4711.');
    await press(laptop.page, 'Delete');
    if (title === 'Deleted first') await append(phone.page, ' Code 4711.');
    await laptop.page.locator('#trash').getByRole('button', { name: title, exact: true }).click();
    await expect(laptop.page.getByRole('button', { name: 'Delete permanently' })).toBeDisabled();

    await ring.heal();
    for (const { page } of ring.tabs) {
      await expect(page.getByText('This note is in the trash')).toBeVisible();
      await expect.poll(() => linesOf(page)).toEqual(['Tent. Code 4711.']);
    }
    await expect(
      laptop.page.getByRole('button', { name: `${title} Edits arrived after it was deleted` }),
    ).toBeVisible();
    expect(await misfitsOf(phone.page)).toEqual([]);
    for (const name of ['Restore', 'All notes']) await press(phone.page, name);
    await expect(laptop.page.locator('#trash li')).toHaveCount(0);
  }

  await test.step('Undo brings the text back, and a permanent delete follows a question', async () => {
    for (const name of ['Delete', 'Undo delete']) await press(laptop.page, name);
    await expect.poll(() => linesOf(laptop.page)).toEqual(['Tent. Code 4711.']);
    await press(laptop.page, 'Delete');
    await laptop.page.locator('#trash button').click();
    for (const name of ['Delete permanently', 'Cancel', 'Delete permanently', 'Delete for everyone'])
      await press(laptop.page, name);
    for (const { page } of ring.tabs) await expect(page.locator('li button span')).toHaveCount(2);
    const keys = await phone.store.evaluate(async (store) => {
      const all: string[] = [];
      for await (const key of store.keys({ prefix: 'yjs/' })) all.push(key);
      return all;
    });
    expect(keys.filter((key) => key.endsWith('/deleted-1'))).toHaveLength(1);
  });
  expect(complaints).toEqual([]);
});

test('no editor keeps a deleted text, and a text without an item is in the trash', { tag: '@ci' }, async ({
  init,
  ring,
}) => {
  using server = await start(await init('notes'));
  const [laptop] = await ring.open(1, { url: `${server.url}/` });
  const [phone] = await ring.open(1, { url: laptop.page.url() });
  await ring.agreed();
  await append(laptop.page, 'Tent.');
  await expect.poll(() => linesOf(phone.page)).toEqual(['Tent.']);

  await test.step('the item goes, and the text stays', async () => {
    await laptop.store.evaluate((store) => store.delete('note/notes'));
    await phone.page.getByText('Trash', { exact: true }).click();
    for (const name of ['Tent. Recovered text', 'Restore']) await press(phone.page, name);
    await expect(laptop.page.locator('#notes li')).toHaveText(['Tent.']);
  });

  await test.step('the text goes, and the item stays', async () => {
    // The keys of `deleteDocument`, in the worst order: the editor opens anew while the text is still there.
    await laptop.store.evaluate((store) => store.bytes.put('yjs/notes/deleted-1', new Uint8Array()));
    await laptop.store.evaluate(async (store) => {
      for await (const key of store.keys({ prefix: 'yjs/notes/' }))
        if (!key.endsWith('deleted-1')) await store.delete(key);
    });
    await expect(phone.page.getByText('was deleted permanently')).toBeVisible();
    await expect(editorOf(phone.page)).not.toContainText('Tent.');
  });
});

test('of 30 notes, a new one is in view, and a double click deletes one', async ({ init, ring }) => {
  using server = await start(await init('notes'));
  const [{ page }] = await ring.open(1, { url: `${server.url}/` });
  await expect(editorOf(page)).toBeVisible();
  for (let count = 1; count < 30; count++) await press(page, 'New note');
  for (const part of [page.locator('[aria-current=true]'), editorOf(page)])
    await expect(part).toBeInViewport({ ratio: 0.9 });
  await page.getByRole('button', { name: 'Delete', exact: true }).dblclick();
  await expect(page.locator('#trash li')).toHaveCount(1);

  await asPhone(page);
  await page.getByRole('button', { name: 'New note' }).dblclick();
  await expect(page.locator('#notes li')).toHaveCount(30);
  await expect(page.getByRole('navigation')).toBeHidden();
  await page.getByRole('button', { name: 'Delete', exact: true }).dblclick();
  await expect(page.locator('#trash li')).toHaveCount(2);
  await expect(page.getByRole('button', { name: 'Undo delete' })).toBeVisible();
});

for (const template of ['list', 'board'])
  test(`${template}: a blank title is refused, and a double click presses once`, async ({ init, ring }) => {
    using server = await start(await init(template));
    const [{ page }] = await ring.open(1, { url: `${server.url}/` });
    const items = page.getByRole('checkbox');
    for (const title of ['tea', '  ', 'rum', 'salt']) {
      await page.getByLabel(/^New (item|card)$/).fill(title);
      await press(page, 'Add');
      if (title !== '  ') await expect(page.getByLabel(/^New (item|card)$/)).toHaveValue('');
    }
    await expect(items).toHaveCount(3);
    await page.getByRole('button', { name: 'Delete' }).first().dblclick();
    await expect(page.locator('#undo')).toContainText('Deleted “tea”');
    await expect(items).toHaveCount(2);
    await test.step('each quick click on Undo counts', async () => {
      const undo = page.getByRole('button', { name: 'Undo' });
      await page.getByRole('button', { name: 'Delete' }).first().click();
      await expect(items).toHaveCount(1);
      await expect(undo).toBeFocused();
      await undo.dblclick();
      await expect(items).toHaveCount(3);
    });
    await page.getByRole('button', { name: 'Room', exact: true }).dblclick();
    await expect(page.getByRole('dialog')).toBeVisible();
    if (template === 'list') return;

    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Like' }).first().dblclick();
    await expect(page.getByRole('button', { name: 'Like (2)' })).toBeVisible();
    const field = page.getByLabel('Title').first();
    await field.focus();
    for (const text of ['r', ' ']) await field.fill(text);
    await field.blur();
    await expect(field).toHaveValue('tea');
  });

test('bot: each quick click on Roll counts', async ({ init, ring }) => {
  using server = await start(await init('bot'));
  const [{ page }] = await ring.open(1, { url: `${server.url}/` });
  await page.getByRole('button', { name: 'Roll', exact: true }).dblclick();
  await expect(page.locator('li:has-text("2d6")')).toHaveCount(2);
});

test('the list edits the text of an item, while another device checks it', async ({ init, ring }) => {
  using server = await start(await init('list'));
  const { complaints, prepare } = listen();
  const [ada] = await ring.open(1, { url: `${server.url}/`, prepare });
  const [ben] = await ring.open(1, { url: ada.page.url(), prepare });
  await ring.agreed();
  const field = ada.page.getByRole('textbox', { name: 'Title' });
  const titleOf = (page: Page) => page.locator('li label');
  await ada.page.getByLabel('New item').fill('tea');
  await press(ada.page, 'Add');

  await press(ada.page, 'Edit');
  await field.fill(' ');
  await field.press('Enter');
  await expect(field).toBeFocused();
  await field.fill('green tea');
  await ben.page.getByRole('checkbox').check();
  await expect(ada.page.locator('[type=checkbox]')).toBeChecked();
  expect(await misfitsOf(ada.page)).toEqual([]);
  await field.press('Enter');
  await expect(titleOf(ben.page)).toHaveText('green tea');
  await expect(ada.page.getByRole('button', { name: 'Edit' })).toBeFocused();

  for (const [text, key, title] of [
    ['rum', 'Escape', 'green tea'],
    ['', 'Tab', 'green tea'],
    ['black tea', 'Tab', 'black tea'],
  ] as const) {
    await press(ada.page, 'Edit');
    await field.fill(text);
    await field.press(key);
    await expect(field).toBeHidden();
    for (const { page } of ring.tabs) await expect(titleOf(page)).toHaveText(title);
  }

  await press(ada.page, 'Edit');
  await press(ben.page, 'Delete');
  await expect(ada.page.getByText('deleted elsewhere')).toBeVisible();
  await field.press('Enter');
  await expect(ada.page.getByRole('listitem')).toHaveCount(0);
  expect(complaints).toEqual([]);
});

test('the poll refuses a blank question, and counts one vote for all tabs of a device', async ({ init, ring }) => {
  using server = await start(await init('poll'));
  const [one] = await ring.open(1, { url: `${server.url}/` });
  const two = await ring.openIn(one.page.context(), { url: one.page.url() });
  await ring.agreed();
  const counts = one.page.locator('fieldset strong');
  await two.page.getByRole('radio', { name: 'Too slow' }).check();
  await expect(counts).toHaveText(['1', '0', '0']);
  await one.page.getByRole('radio', { name: 'Too fast' }).check();
  await expect(two.page.getByRole('radio', { name: 'Too fast' })).toBeChecked();
  await expect(counts).toHaveText(['0', '0', '1']);
  const [guest] = await ring.open(1, { url: one.page.url() });
  for (const { page } of [guest, one, two]) await expect(page.getByText('1 voted, 2 here')).toBeVisible();

  await test.step('a vote under the id of a tab counts, until that tab votes again', async () => {
    const script = `tabring.get('vote/' + tabring.view().self.zone)
      .then(({ values }) => tabring.put('vote/' + tabring.view().self.id, values[0]))`;
    await one.page.evaluate(script);
    await expect(counts).toHaveText(['0', '0', '2']);
    await one.page.getByRole('radio', { name: 'Just right' }).check();
    await expect(counts).toHaveText(['0', '1', '0']);
  });

  await one.page.getByText('Ask a new question').click();
  for (const [question, choices] of [
    ['  ', 'Yes'],
    ['Rum?', ' \n '],
    [' Tea? ', 'Yes'],
  ] as const) {
    await expect(one.page.locator('#question')).toHaveText('How is the pace today?');
    await one.page.getByRole('textbox', { name: 'Question' }).fill(question);
    await one.page.getByRole('textbox', { name: 'Choices' }).fill(choices);
    await press(one.page, 'Ask');
  }
  await expect(two.page.locator('#question')).toHaveText('Tea?');
});

test('[YJS-1] the notes store what they show, whatever line ends a text has', async ({ init, ring }) => {
  using server = await start(await init('notes'));
  const [{ page, store }] = await ring.open(1, { url: `${server.url}/` });
  const stored = async (): Promise<string> => {
    const updates = await store.evaluate(async (store) => {
      const all: number[][] = [];
      for await (const key of store.keys({ prefix: 'yjs/notes/' }))
        for (const value of (await store.bytes.get(key)).values) all.push([...value]);
      return all;
    });
    const doc = new Doc();
    for (const update of updates) applyUpdateV2(doc, Uint8Array.from(update));
    return doc.getText().toString();
  };
  const imported = new Doc();
  imported.getText().insert(0, 'tea\r\nmilk\r\nrum\rrice');
  await store.evaluate(
    (store, bytes) => store.put('notes', Uint8Array.from(bytes)),
    [...encodeStateAsUpdate(imported)],
  );
  await expect.poll(() => linesOf(page)).toEqual(['tea', 'milk', 'rum', 'rice']);
  expect(await stored()).toBe('tea\r\nmilk\r\nrum\rrice');

  await append(page, ' cakes');
  for (const key of ['Home', 'Enter', 'ControlOrMeta+Home', 'End', 's']) await page.keyboard.press(key);
  const lines = ['teas', 'milk', 'rum', '', 'rice cakes'];
  await expect.poll(async () => (await stored()).split(/\r\n?|\n/)).toEqual(lines);
  expect(await linesOf(page)).toEqual(lines);
  await page.reload();
  await expect.poll(() => linesOf(page)).toEqual(lines);
});

for (const [template, button] of [
  ['board', 'Move down'],
  ['notes', 'Delete'],
] as const)
  test(`${template}: the badge reports a lost title, and no internal field`, async ({ init, ring }) => {
    using server = await start(await init(template));
    const [ada] = await ring.open(1, { url: `${server.url}/` });
    const [ben] = await ring.open(1, { url: ada.page.url() });
    await ring.agreed();
    if (template === 'board') for (const title of ['tea', 'milk']) await add(ada, title);
    else await ada.page.getByLabel('Title').fill('milk');
    await expect(ben.page.getByLabel('Title').last()).toHaveValue('milk');
    await ring.cut([ada], [ben]);
    for (const [{ page }, text] of [
      [ada, 'gin'],
      [ben, 'rum'],
    ] as const) {
      await page.getByLabel('Title').first().fill(text);
      if (template === 'notes') await page.getByRole('textbox', { name: 'Notes' }).pressSequentially(text);
      await page.getByRole('button', { name: button, exact: true }).first().click();
    }
    await ring.heal();
    await ring.converged();
    await expect(badgeOf(ada.page).locator('dt')).toHaveText(['Yours (title)', 'Now (title)']);
  });
