/**
 * Records three days of a room on each host of the keeper, and a packed list, in Chromium with 2.0.0:
 *
 *   node tests/releases/record-three-days.ts <checkout of 2.0.0, with lib/ built>
 */
import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { chromium } from '@playwright/test';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';
import { withSqlite } from '../../src/node/sqlite/sqlite.ts';
import { readDatabases } from './databases.ts';
import { lastRelease, prepareDeployment } from './deployment.ts';
import { expect, inStep, leave, newDevice } from './devices.ts';
import { filesIn, type Item, restoreFolder } from './family.ts';
import { edit, exportedBy, invitationIn, openHousehold, shownIn, write } from './household-page.ts';
import { clockAt, type HostName, hostNames, nodeHost, workerdHost } from './keeper-hosts.ts';
import { itemsOf, openList, setAll } from './list-page.ts';
import { addressOf } from './served.ts';
import { type Backup, fileOf, names, type PackedList, packedList, type ThreeDays } from './three-days.ts';
import { versionedText, visitVersionedText } from './versioned-text.ts';

const [, , checkout] = process.argv;
if (checkout === undefined) throw new Error('Name a checkout of 2.0.0.');
const worker = resolve(checkout, 'lib/src/keeper/cloudflare/index.js');
await using deployment = await prepareDeployment();
await using browser = await chromium.launch(lightLaunchOptions);

const noonOf = (day: number): number => Date.UTC(2025, 5, day, 12);

/** The table `meta` of each room, as text. */
async function metaIn(folder: ThreeDays['folder']): Promise<string> {
  const copy = await deployment.newFolder();
  await restoreFolder({ folder }, copy);
  const rows = Object.keys(folder)
    .filter((path) => path.endsWith('.sqlite'))
    .flatMap((path) =>
      withSqlite(resolve(copy, path), { readOnly: true }, (sqlite) =>
        sqlite.prepare('pragma table_info(meta)').get() ? sqlite.prepare('select * from meta').all() : [],
      ),
    );
  return rows.flatMap((row) => Object.values(Object(row))).join('\n');
}

async function recordRoom(hostName: HostName): Promise<ThreeDays> {
  await using host = await (hostName === 'node' ? nodeHost(deployment, lastRelease) : workerdHost(deployment, worker));
  await using laptop = await newDevice(browser);
  await using phone = await newDevice(browser);

  async function beginDay(day: number): Promise<string> {
    console.log(`${hostName}: day ${day}`);
    const clock = clockAt(noonOf(day));
    for (const page of [laptop, phone]) await page.goto('about:blank');
    const address = addressOf(await host.start(clock), lastRelease);
    let invitation = '';
    for (const page of [laptop, phone]) {
      await page.addInitScript(clock);
      invitation = await openHousehold(page, address + invitation);
      await page.evaluate(async () => void (await library.holdPrefix(tabring, 'theme')));
    }
    return address;
  }

  async function backUp(): Promise<Backup> {
    await inStep(laptop, phone);
    const target = await deployment.newFolder();
    if (hostName === 'node')
      expect(await deployment.run(lastRelease, 'backup', target, '--data', host.folder)).toMatch(/exit 0$/);
    return {
      invitation: await invitationIn(laptop),
      shown: await shownIn(laptop)(),
      exported: await exportedBy(laptop),
      folder: await filesIn(target),
    };
  }

  const address = await beginDay(1);
  const rotated = await invitationIn(laptop);
  await laptop.evaluate(async (names) => {
    const { cards } = household;
    for (const id of ['welcome', 'unwanted']) await cards.seed(id, { title: id });
    for (const id of ['tea', 'rum', 'jam']) await cards.set(id, { title: id, likes: 0 });
    await cards.delete('unwanted');
    await tabring.put('theme', 'plain');
    await library.openRoomName(tabring).set(names.room);
    await library.openUserName().set(names.user);
  }, names);
  await edit(laptop, 'first laptop');
  await write(laptop, 'book', 'It was a dark night.');
  const { text, minVersion } = versionedText;
  await visitVersionedText(laptop, { version: minVersion, minVersion, typed: text });
  await expect.poll(() => visitVersionedText(phone, { version: 1 })).toEqual({ text, outdated: true });
  await inStep(laptop, phone);
  await laptop.evaluate(() => tabring.rotate());
  await phone.waitForURL(address + (await invitationIn(laptop)));
  await edit(phone, 'first phone');
  await write(phone, 'diary/März 🥕', 'Sowed carrots.');
  const first = await backUp();

  await beginDay(2);
  await laptop.evaluate(async (exported) => {
    await household.cards.delete('jam');
    household.notes.book.doc.getText().delete('It was a '.length, 'dark '.length);
    await household.notes.book.flush();
    await library.restoreRoom(tabring, exported);
  }, first.exported);
  await expect.poll(shownIn(laptop)).toEqual(first.shown);
  await write(laptop, 'book', ' It rained.');
  await inStep(laptop, phone);
  await laptop.evaluate(() => library.revokeInvitation(tabring));
  await openHousehold(phone, address + (await invitationIn(laptop)));
  await inStep(laptop, phone);
  await edit(phone, 'second phone');
  await inStep(laptop, phone);
  const second = await shownIn(laptop)();

  await beginDay(3);
  await laptop.evaluate(async () => {
    const file = household.cards.get('first phone')?.file;
    await household.cards.delete('first phone');
    if (file) await household.files.delete(file);
    await tabring.update('theme', () => 'light');
  });
  await edit(laptop, 'third laptop');
  const last = await backUp();
  expect(await laptop.evaluate(() => household.notes.book.doc.getMap('$tabring.restores').size), 'restore notes').toBe(
    1,
  );
  const listed = await laptop.evaluate(() => library.listDays(tabring));
  const days = [first.shown, second].map((shown, index) => {
    const day = listed.findLast(({ at }) => at >= noonOf(index + 2));
    if (day === undefined) throw new Error(`The keeper has no snapshot of day ${index + 1}.`);
    return { day, shown };
  });
  for (const letter of ' And peas.') await write(laptop, 'diary/März 🥕', letter);
  for (const page of [laptop, phone])
    await expect.poll(() => visitVersionedText(page, { version: 1 })).toEqual({ text, outdated: true });
  await inStep(laptop, phone);
  // A sleeping room has a summary. A Durable Object that ends while a user types has inline values.
  const mark = hostName === 'node' ? '"summary"' : 'inline "yjs/';
  if (hostName === 'node') await expect.poll(async () => metaIn(await filesIn(host.folder))).toContain(mark);
  const folder = await host.stop();
  expect(await metaIn(folder)).toContain(mark);
  const ofLaptop = await leave(laptop);
  await edit(phone, 'offline phone');
  await phone.evaluate(() => Promise.all([household.cards.delete('rum'), tabring.update('theme', () => 'dark')]));
  const ofPhone = await leave(phone);
  expect(ofPhone.unsyncedCards).toEqual(['offline phone', 'rum', 'tea']);

  return {
    at: await phone.evaluate(() => Date.now()),
    host: new URL(address).host,
    invitation: last.invitation,
    formerInvitations: [rotated, first.invitation],
    laptop: ofLaptop,
    phone: ofPhone,
    folder,
    days,
    backups: [first, last],
  };
}

/** Runs in the page. An endless transaction holds up the commit, so only the copy in `localStorage` has these items. */
async function setAtPagehide(items: [string, Item][]): Promise<void> {
  const name = (await indexedDB.databases()).find(({ name }) => name?.endsWith(tabring.view().self.id))?.name ?? '';
  const opening = indexedDB.open(name);
  await new Promise((resolve) => opening.addEventListener('success', resolve));
  const entries = opening.result.transaction('entries', 'readwrite').objectStore('entries');
  const keepBusy = (): void => entries.count().addEventListener('success', keepBusy);
  keepBusy();
  addEventListener('pagehide', () => {
    for (const item of items) void todoList.set(...item);
  });
}

async function recordList(): Promise<PackedList> {
  await using server = await deployment.serve(lastRelease);
  await using page = await newDevice(browser);
  await page.addInitScript(clockAt(noonOf(1)));
  await openList(page, addressOf(server, lastRelease), { room: packedList.room });
  await setAll(page, itemsOf(packedList.length - 1));
  const keysOnDisk = async () =>
    (await page.evaluate(readDatabases, '')).flatMap(({ stores }) => stores.entries ?? []).map(([key]) => key);
  await expect.poll(async () => (await keysOnDisk()).some(Array.isArray), 'the log is compacted').toBe(true);
  await page.evaluate(setAtPagehide, Object.entries(itemsOf(packedList.length)).slice(-1));
  await page.goto(server.url);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).toContain('last-commits');
  return {
    host: new URL(server.url).host,
    databases: await page.evaluate(readDatabases, ''),
    localStorage: await page.evaluate(() => ({ ...localStorage })),
  };
}

const compress = (recording: object) => brotliCompressSync(JSON.stringify(recording));
await writeFile(fileOf(lastRelease, 'list'), compress(await recordList()));
for (const host of hostNames) await writeFile(fileOf(lastRelease, host), compress(await recordRoom(host)));
