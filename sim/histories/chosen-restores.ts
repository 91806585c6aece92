/**
 * Members restore parts of two backups: alone, at once, or while one is offline.
 *
 *   `invented`   each restored thing is as in a backup that a member has chosen, and a photo is stored once ([BACK-3], [BACK-7]).
 *                If another member corrects a word meanwhile, each editor offers that version, and can go back to it ([BACK-10])
 *   `unchosen`   the preview lists just what differs, and all that no member has chosen stays as it was
 */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { chunkKey } from '../../src/core/file-keys.ts';
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { exportRoom, importRoom, restoreRoom } from '../../src/index.ts';
import { type Content, Cookbook } from './cookbook.ts';
import { fork, oneOf, type Scene } from './events.ts';
import type { Log } from './log.ts';
import type { Page } from './page.ts';
import { sleep, until } from './platform/clock.ts';
import { waitMs } from './rescue-steps.ts';

interface Backup {
  readonly lines: string[];
  readonly content: Content;
}

/** In ms. Enough for a write to cross the slowest connection twice. */
const settleMs = 2000;

const inTab = async <T>({ tab }: Page, work: () => Promise<T>): Promise<T> =>
  (await tab.do(work)) ?? assert.fail(`${tab.name} has ended`);

async function linesOf({ store }: Page): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of exportRoom(store)) lines.push(line);
  return lines;
}

export async function restoreChosen(scene: Scene): Promise<void> {
  const { world, random } = scene;
  world.log.note('-- members restore what they choose');
  const devices = fork(scene).random.shuffle(world.devices).slice(0, 2);
  const pages = await Promise.all(devices.map((device) => world.open(device, world.invitation)));
  const books = await Promise.all(pages.map((page) => inTab(page, () => Cookbook.open(page, 'cookbook'))));
  const [ada = assert.fail('the room has no device'), ben = ada] = books;
  const settle = async (): Promise<void> => {
    if (ada !== ben) await Promise.all(pages.map((page) => world.synced(page)));
    await sleep(settleMs);
    if (!(await until(() => isDeepStrictEqual(ada.content, ben.content), waitMs)))
      world.log.report('same-text', `two tabs show ${JSON.stringify([ada.content, ben.content])}`);
  };
  const editSome = async ({ page }: Cookbook, edits: (() => unknown)[]): Promise<void> => {
    for (const edit of edits.filter(() => random.chance(0.5))) await page.tab.do(async () => edit());
  };
  const backUp = async ({ page, content }: Cookbook) => ({ content, lines: await inTab(page, () => linesOf(page)) });

  const photo = await inTab(ada.page, () => ada.fill());
  await settle();
  const first = await backUp(ada);
  await editSome(ben, ben.corrections(2));
  await settle();
  const second = await backUp(ben);
  await editSome(ada, [...ada.corrections(7), ...ada.deletions(photo)]);
  await settle();

  const before = ada.content;
  const restorers = books.slice(0, oneOf(random, 1, 2, 2));
  const choices = await Promise.all(restorers.map((book) => choose(fork(scene), book, oneOf(random, first, second))));
  if (random.chance(0.5)) ben.page.tab.device.connection.state = 'offline';
  await Promise.all(choices.map(({ restore }) => restore()));
  ben.page.tab.device.connection.state = 'up';
  await settle();

  for (const [key, now] of Object.entries(ada.content)) {
    const wanted = choices.flatMap(({ wanted }) => wanted[key] ?? []);
    world.log.count(wanted.length > 0 ? 'restored thing' : 'unchosen thing');
    if (wanted.length === 0 && now !== before[key])
      world.log.report('unchosen', `${key} was ${before[key]}, and is ${now}`);
    if (wanted.length > 0 && !isOneOf(wanted, now))
      world.log.report('invented', `${key} is ${now}, not ${wanted.join(' or ')}`);
  }
  await ben.page.tab.do(() => checkPhoto(world.log, ben, photo));
  if (ada !== ben) await restoreBesideCorrection(scene, ada.page, ben.page);
  await world.pass(1);
}

async function restoreBesideCorrection({ world, random }: Scene, one: Page, other: Page): Promise<void> {
  const open = (page: Page) => inTab(page, () => Cookbook.open(page, 'scales'));
  const weigh = (book: Cookbook, grams: string) => book.page.tab.do(async () => book.weigh(grams));
  const expectIn = async (books: Cookbook[], wanted: Content): Promise<void> => {
    await Promise.all(books.map(({ page }) => world.synced(page)));
    await sleep(settleMs);
    if (await until(() => books.every(({ content }) => isDeepStrictEqual(content, wanted)), waitMs)) return;
    const shown = books.map(({ content }) => content);
    world.log.report('invented', `editors show ${JSON.stringify(shown)}, not ${JSON.stringify(wanted)}`);
  };
  const [ada, ben] = [await open(one), await open(other)];
  await weigh(ada, '15');
  await expectIn([ada, ben], ada.content);
  const lines = await inTab(one, () => linesOf(one));
  await weigh(ada, oneOf(random, '13', '23', '25'));
  await expectIn([ada, ben], ada.content);
  const { entries } = await inTab(one, () => restoreRoom(one.store, lines, { dryRun: true }));

  world.log.note(`${one.tab.name} restores a word that ${other.tab.name} corrects`);
  const { connection } = oneOf(random, one, other).tab.device;
  connection.state = 'offline';
  await weigh(ben, oneOf(random, '14', '24', '43', '45'));
  const corrected = ben.content;
  await inTab(one, () => restoreRoom(one.store, lines, { only: entries.filter(({ key }) => key in corrected) }));
  connection.state = 'up';
  const books = [ada, ben, await open(one)];
  await Promise.all(books.map(({ page }) => world.synced(page)));
  await sleep(settleMs);
  if (!(await until(() => books.every(({ inConflict }) => isDeepStrictEqual(inConflict, corrected)), waitMs))) {
    const inConflict = books.map((book) => book.inConflict);
    world.log.report('invented', `editors offer ${JSON.stringify(inConflict)}, not ${JSON.stringify(corrected)}`);
  }
  await one.tab.do(() => ada.goBack());
  await expectIn(books, corrected);
  await weigh(ada, '74');
  await expectIn([ada, ben, await open(other)], ada.content);
}

/** Two concurrent restores of a card merge by field, as any two edits do. */
function isOneOf(wanted: readonly string[], now: string): boolean {
  if (!now.startsWith('{')) return wanted.includes(now);
  const [card, ...versions] = [now, ...wanted].map((text) => JSON.parse(text));
  const fields = Object.keys(Object.assign({}, card, ...versions));
  return fields.every((field) => versions.some((version) => isDeepStrictEqual(version[field], card[field])));
}

/** The member looks at the preview, and picks some things of the cookbook. */
async function choose({ world: { log }, random }: Scene, { page, content }: Cookbook, backup: Backup) {
  const { store, tab } = page;
  const preview = await inTab(page, () => restoreRoom(store, backup.lines, { dryRun: true }));
  const entries = preview.entries.filter(({ key }) => key in content);
  const listed = entries.map(({ key, state }) => `${key} ${state}`);
  const differing = Object.keys(content).filter((key) => content[key] !== backup.content[key]);
  const due = differing.map((key) => `${key} ${content[key] === '' ? 'missing' : 'changed'}`);
  if (!isDeepStrictEqual(listed, due)) log.report('unchosen', `the preview lists [${listed}], not [${due}]`);

  const only = entries.filter(() => random.chance(0.7));
  const way = oneOf(random, 'keeps changes', 'undoes changes', 'imports');
  const keepChanges = way === 'keeps changes';
  const restoreOnce = async (): Promise<unknown> => {
    if (way !== 'imports') return restoreRoom(store, backup.lines, { only, keepChanges });
    for (const prefix of only.flatMap(({ key, files }) => [key, ...files]))
      for await (const _ of importRoom(store, linesFor(prefix, backup), { restore: true }));
    return undefined;
  };
  const written = only.filter(({ state }) => !keepChanges || state === 'missing');
  return {
    wanted: Object.fromEntries(written.map(({ key }) => [key, backup.content[key]])),
    async restore(): Promise<void> {
      log.note(`${tab.name} restores [${only.map(({ key }) => key)}], and ${way}`);
      for (let left = random.int(1, 2); left > 0; left--) await tab.do(restoreOnce);
    },
  };
}

/** The lines of one entry, as a file of their own. */
function linesFor(prefix: string, { lines }: Backup): string {
  const records = lines.map((line) => ({ ...JSON.parse(line), room: undefined }));
  return JSON.stringify(records.filter(({ key }) => key.replace('/chunk/', '/about/').startsWith(prefix)));
}

async function checkPhoto(log: Log, { page: { store }, cards }: Cookbook, photo: FileReference): Promise<void> {
  const opens = await openFiles(store)
    .get(photo)
    .then(Boolean, () => false);
  if (opens !== (cards.get('soup') !== undefined))
    log.report('unchosen', opens ? 'a photo is back without its card' : 'a card is back without its photo');
  const { values } = await store.getCopy(chunkKey(photo.id, 0));
  if (values.length > 1) log.report('invented', `a photo is stored ${values.length} times`);
}
