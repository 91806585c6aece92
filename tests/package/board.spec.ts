/** examples/board in real tabs, used only through its page. */
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, expect, type Locator, type Page } from '@playwright/test';
import { createSealedSecret } from '../../src/index.ts';
import { type RingTab, test } from '../../src/testing/playwright.ts';
import { add, cardsOf, packedCommand } from './board.ts';
import { buildBoard } from './builds.ts';
import { project } from './pack.ts';
import { whenCached } from './phone.ts';
import { serveFolder } from './serve.ts';

let board: string;
test.beforeAll(async () => {
  board = await buildBoard();
});

const peopleOf = (page: Page): Locator => page.getByRole('list', { name: 'Who is here' }).getByRole('listitem');
const cardAt = ({ page }: RingTab, at: number): Locator => cardsOf(page).getByRole('listitem').nth(at);
const press = (tab: RingTab, at: number, name: string) => cardAt(tab, at).getByRole('button', { name }).click();

/** Each card as a line: its check mark, its title, and its likes. Runs in the page. */
const linesIn = (list: Element): string[] =>
  [...list.children].map((card) => {
    const [done, title] = card.querySelectorAll<HTMLInputElement>('input, textarea');
    return `[${done?.checked ? 'x' : ' '}] ${title?.value} ${card.querySelector('button')?.textContent}`;
  });

/** Waits until each tab shows these cards, and has receipts for all its edits. */
async function expectCards(tabs: readonly RingTab[], lines: readonly string[]): Promise<void> {
  for (const { page } of tabs) {
    await expect.poll(() => cardsOf(page).evaluate(linesIn), { timeout: 60_000 }).toEqual(lines);
    await expect(cardsOf(page)).toHaveAttribute('aria-busy', 'false');
  }
}

async function expectPeople(tabs: readonly RingTab[]): Promise<void> {
  for (const { page } of tabs) await expect(peopleOf(page)).toHaveCount(tabs.length, { timeout: 60_000 });
}

test('six tabs of the board end equal after typing, a cut, an offline reload of a visitor, and a late tab', {
  tag: '@ci',
}, async ({ ring }) => {
  test.setTimeout(300_000);
  await using served = await serveFolder(board);
  const errors: string[] = [];
  const prepare = async (page: Page): Promise<void> => {
    page.setDefaultTimeout(60_000);
    page.on('pageerror', (error) => errors.push(String(error)));
  };
  const url = `${served.url}/#/r/~kitchen?s=${createSealedSecret()}`;
  const open = async (): Promise<RingTab> => (await ring.open(1, { url, prepare }))[0];
  const [ada, ben, third, fourth, fifth] = [await open(), await open(), await open(), await open(), await open()];
  await ring.agreed(60_000);
  const visitor = await open();
  expect(await visitor.store.evaluate((store) => store.view().members.map(({ id }) => id))).not.toContain(visitor.id);

  await test.step('all tabs see each other, and each card', async () => {
    await ada.page.getByLabel('Your name').fill('Ada');
    await expectPeople(ring.tabs);
    await expect(peopleOf(visitor.page).filter({ hasText: 'Ada' })).toHaveCount(1);
    for (const title of ['buy tea', 'rum', 'salt']) await add(ada, title);
    await expectCards(ring.tabs, ['[ ] buy tea ♥ 0', '[ ] rum ♥ 0', '[ ] salt ♥ 0']);
  });

  await test.step('a title keeps its caret and its letters while all other tabs like its card', async () => {
    const field = cardAt(ben, 0).getByLabel('Title');
    await field.focus();
    await field.evaluate((input: HTMLInputElement) => input.setSelectionRange(4, 4));
    const likes = ring.tabs.filter((tab) => tab !== ben).map((tab) => press(tab, 0, 'Like'));
    await Promise.all([ben.page.keyboard.type('fine green ', { delay: 30 }), ...likes]);
    await expectCards(ring.tabs, ['[ ] buy fine green tea ♥ 5', '[ ] rum ♥ 0', '[ ] salt ♥ 0']);
  });

  await test.step('the edits of both sides of a cut stay', async () => {
    const [here, there] = [
      [ada, third, visitor],
      [ben, fourth, fifth],
    ];
    await ring.cut(here, there);
    await expectPeople(here);
    await expectPeople(there);
    await cardAt(ada, 1).getByLabel('Title').fill('dark rum');
    await press(ada, 1, 'Like');
    await press(ada, 2, 'Delete');
    await cardAt(ben, 1).getByLabel('Done').check();
    await press(ben, 1, 'Like');
    await press(ben, 1, 'Move up');
    await expectCards([ada], ['[ ] buy fine green tea ♥ 5', '[ ] dark rum ♥ 1']);
    await expectCards([ben], ['[x] rum ♥ 1', '[ ] buy fine green tea ♥ 5', '[ ] salt ♥ 0']);
    await ring.heal();
    await expectCards(ring.tabs, ['[x] dark rum ♥ 2', '[ ] buy fine green tea ♥ 5']);
    await expectPeople(ring.tabs);
  });

  await test.step('a visitor has its cards and its edits after reloads without a network', async () => {
    const { page } = visitor;
    const reload = async (): Promise<void> => {
      await page.reload();
      await expect(cardsOf(page)).toHaveClass('offline');
    };
    await whenCached(page);
    await ring.offline(visitor);
    await reload();
    await expectCards([visitor], ['[x] dark rum ♥ 2', '[ ] buy fine green tea ♥ 5']);
    await add(visitor, 'honey');
    await press(visitor, 0, 'Delete');
    await press(visitor, 0, 'Like');
    await expectCards([visitor], ['[ ] buy fine green tea ♥ 6', '[ ] honey ♥ 0']);
    await reload();
    await expectCards([visitor], ['[ ] buy fine green tea ♥ 6', '[ ] honey ♥ 0']);
    await expectPeople([ada, ben, third, fourth, fifth]);
    await cardAt(ada, 1).getByLabel('Done').check();
    await ring.online(visitor);
  });

  await test.step('a late tab shows what all others show', async () => {
    await open();
    await expectCards(ring.tabs, ['[x] buy fine green tea ♥ 6', '[ ] honey ♥ 0']);
    await expectPeople(ring.tabs);
    for (const { page } of ring.tabs) await expect(cardsOf(page)).toHaveClass('live');
    await ring.closeTab(ada);
    await expectPeople(ring.tabs);
  });
  expect(errors).toEqual([]);
});

/** So many cards that each device owns only some of them. */
const titles = Array.from({ length: 12 }, (_, at) => `card ${at}`);
const lineOf = (title: string, likes = 0): string => `[ ] ${title} ♥ ${likes}`;

async function addAll(tab: RingTab, all: readonly string[]): Promise<void> {
  for (const title of all) {
    await add(tab, title);
    await expect(cardAt(tab, -1).getByLabel('Title')).toHaveValue(title);
    await expect(tab.page.getByLabel('New card')).toHaveValue('');
  }
}

test('[HOLD-3] cards, likes and a delete travel along a chain of five devices that meet in pairs', async ({ ring }) => {
  await using served = await serveFolder(board);
  const url = `${served.url}/#/r/~chain?s=${createSealedSecret()}`;
  const visit = (device: BrowserContext) => ring.openIn(device, { url });
  let carrier = await visit(await ring.newContext());
  const others: RingTab[] = [];
  for (let count = 0; count < 4; count++) others.push(await visit(await ring.newContext()));
  await add(carrier, 'rum');
  await expectCards(ring.tabs, [lineOf('rum')]);
  for (const tab of others) await ring.closeTab(tab);

  await press(carrier, 0, 'Delete');
  await addAll(carrier, titles);
  const linesWith = (likes: number) => titles.map((title, at) => lineOf(title, at === 0 ? likes : 0));
  for (const [likes, { page }] of others.entries()) {
    const next = await visit(page.context());
    await expectCards([carrier, next], linesWith(likes));
    for (const tab of [carrier, next]) await ring.closeTab(tab);
    carrier = await visit(page.context());
    await expectCards([carrier], linesWith(likes));
    await press(carrier, 0, 'Like');
  }
  await expectCards([carrier], linesWith(4));
});

for (const fate of ['deleted', 'restored from a backup'])
  test(`[HOLD-3] [KEEP-4] a keeper whose folder was ${fate} is whole after one visit of one tab`, {
    tag: '@ci',
  }, async ({ ring }) => {
    const folder = await mkdtemp(join(project(), 'keeper-'));
    const [rooms, backup] = [join(folder, 'rooms'), join(folder, 'backup')];
    const command = packedCommand();
    const options = ['--static', board, '--keep', rooms];
    await using first = await command.serve(options);
    // A browser finds its databases only at the same port.
    const restart = () => command.serve(options, { PORT: new URL(first.url).port });
    const url = `${first.url}/#/r/~board?s=${createSealedSecret()}`;
    const visit = async (device?: BrowserContext) => ring.openIn(device ?? (await ring.newContext()), { url });
    const closeWhenKept = async (tab: RingTab, lines: readonly string[]): Promise<void> => {
      await expectCards([tab], lines);
      await tab.store.evaluate((store) => store.keep());
      await ring.closeTab(tab);
    };

    let writer = await visit();
    await addAll(writer, ['rum', 'tea']);
    await closeWhenKept(writer, [lineOf('rum'), lineOf('tea')]);
    await first.stop('SIGTERM');
    await cp(rooms, backup, { recursive: true });

    await using second = await restart();
    writer = await visit(writer.page.context());
    const [other, another, reader] = [await visit(), await visit(), await visit()];
    await press(writer, 1, 'Like');
    await press(writer, 0, 'Delete');
    await addAll(writer, titles);
    const lines = [lineOf('tea', 1), ...titles.map((title) => lineOf(title))];
    for (const tab of [reader, other, another, writer]) await closeWhenKept(tab, lines);
    await second.stop('SIGTERM');
    await rm(rooms, { recursive: true });
    if (fate !== 'deleted') await cp(backup, rooms, { recursive: true });

    await using _third = await restart();
    await closeWhenKept(await visit(reader.page.context()), lines);
    const fresh = await visit();
    await expectCards([fresh], lines);
    await expect(cardsOf(fresh.page)).toHaveClass('live');
  });
