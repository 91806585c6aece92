/**
 * `npm run bench -- cloudflare` counts what Cloudflare would bill for a household, a typist, a class and a whiteboard, on workerd: the tables of docs/operation/cloudflare.md. Nodes in this process stand for
 * phones. Unless it says otherwise, an event begins with all objects out of memory, and ends when none has a timer. A month, an hour and a lesson are sums of such events.
 *
 *   --only NAME   household, typing, lesson or gestures
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Doc } from 'yjs';
import { type Usage, Workerd } from '../e2e/support/workerd.ts';
import { type FileReference, openFiles } from '../src/files/index.ts';
import { createSealedSecret, openCollection, openSync, type Store } from '../src/index.ts';
import { nameAtServer } from '../src/keeper/same-room.ts';
import { addressOf } from '../src/network/namespace.ts';
import type { OpenNodeOptions } from '../src/node/open-node.ts';
import { TestClient } from '../src/server/test-client.ts';
import { MemoryStorage } from '../src/testing/index.ts';
import { TabringProvider } from '../src/yjs/index.ts';
import { openTab, type Place } from '../tests/servers/kept-tabs.fixture.ts';

const items = 200;
const days = 30;
const pupils = 30;
const photos = 10;

/** With the free plan's amount for a day. Cloudflare counts 20 messages as a request, and 128 MB for each object. */
const units: Record<string, { of(usage: Usage): number; readonly free: number }> = {
  'requests of the Worker': { of: (usage) => usage.workerRequests, free: 100_000 },
  'requests of objects': { of: (usage) => usage.requests + usage.messages / 20, free: 100_000 },
  'rows written': { of: (usage) => usage.rowsWritten, free: 100_000 },
  'rows read': { of: (usage) => usage.rowsRead, free: 5_000_000 },
  'GB-s': { of: (usage) => (usage.awakeMs / 1000) * 0.128, free: 13_000 },
};

const workloads = { household, typing, lesson, gestures };
const { only } = parseArgs({ options: { only: { type: 'string' } } }).values;
if (only !== undefined && !(only in workloads))
  throw new RangeError('--only must be household, typing, lesson or gestures');

const workerd = await Workerd.start({ hasKeeper: true, variables: { TABRING_KEEPER_DAYS: 14 } });
const stores: Store<unknown>[] = [];
const closeAll = () => Promise.all(stores.splice(0).map((store) => store.close()));
const totals = Object.values(units).map((unit) => ({ ...unit, sum: 0 }));

function print(...cells: (string | number)[]): void {
  const texts = cells.map((cell) => cell.toLocaleString('en', { maximumFractionDigits: Number(cell) < 100 ? 1 : 0 }));
  console.log(`| ${texts.join(' | ')} |`);
}

async function until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  for (const end = Date.now() + 300_000; !(await holds()); await sleep(100))
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`);
}

async function rest(): Promise<Usage> {
  // The end of a socket may be under way.
  await sleep(300);
  await until('no object has a timer', async () => (await workerd.usage()).timers === 0);
  await workerd.hibernate();
  return workerd.usage();
}

const now = (): Promise<Usage> => workerd.usage();

async function count<T>(
  event: string,
  times: number,
  happen: () => Promise<T>,
  { from = rest, to = rest } = {},
): Promise<T> {
  const before = await from();
  const result = await happen();
  const after = await to();
  print(event, times, ...totals.map(({ of }) => of(after) - of(before)));
  for (const unit of totals) unit.sum += times * (unit.of(after) - unit.of(before));
  return result;
}

/** Ends a table with its sums, and with how many of them fit into so many days of the free plan. */
function printTotals(title: string, plural: string, days: number): void {
  print(`**${title}**`, '', ...totals.map(({ sum }) => sum));
  print(`the free plan in ${days === 1 ? 'a day' : `${days} days`}`, '', ...totals.map(({ free }) => free * days));
  print(`such ${plural} in the free plan`, '', ...totals.map(({ free, sum }) => Math.floor((free * days) / sum)));
  for (const unit of totals) unit.sum = 0;
  console.log();
}

/** The same name opens the same phone again. */
function newRoom() {
  const place = { room: '~kitchen', secret: createSealedSecret() };
  const disks: Record<string, MemoryStorage> = {};
  const open = (name: string, join?: 'auto') => {
    disks[name] ??= new MemoryStorage();
    return openPhone(place, name, { storage: disks[name], ...(join && { join }) });
  };
  return { place, open };
}

async function openPhone(place: Place, name: string, options: OpenNodeOptions<unknown>) {
  const store = await openTab(workerd, place, {
    keep: true,
    ...options,
    zone: name,
    token: () => name.padEnd(24, 'x'),
  });
  stores.push(store);
  const list = await openCollection(store, 'todo/');
  await until('the list is live', () => list.snapshot().status === 'live');
  const saved = () => openSync(store).whenSynced();
  const edit = (item: number) =>
    list.set(`item ${item}`, { title: randomBytes(12).toString('hex'), done: false }).then(saved);
  return { store, list, saved, edit, [Symbol.asyncDispose]: () => store.close() };
}

async function household(): Promise<void> {
  const { place, open } = newRoom();
  print('event', 'in a month', ...Object.keys(units));
  await count(`a new room with ${items} items, and its second phone`, 1, async () => {
    await using ada = await open('ada');
    await Promise.all(Array.from({ length: items }, (_, item) => ada.edit(item)));
    await using _ben = await open('ben');
  });
  await count('a visit with 3 edits, 3 s apart', 10 * days, async () => {
    await using ada = await open('ada');
    for (const item of [1, 2, 3]) await sleep(3000).then(() => ada.edit(item));
    await rest();
  });
  await count('a visit without an edit', 10 * days, async () => {
    await using _ben = await open('ben');
    await rest();
  });
  await using ada = await open('ada');
  await count('an edit in an open tab, which wakes the room', 10 * days, () => ada.edit(4));
  await count('a photo of 300 kB', days, () =>
    openFiles(ada.store)
      .put(new Blob([randomBytes(300_000)]))
      .then(ada.saved),
  );
  const isAlone = () => ada.store.view().members.some(({ status }) => status === 'out');
  await count('a visit beside the open tab, until the ring has voted that phone out', 10 * days, async () => {
    await (await open('ben')).store.close();
    await until('the phone is out', isAlone);
  });
  await count('a minute of an idle tab', 24 * 60 * days, () => sleep(60_000));
  // A tab renews its socket after 45 to 60 minutes.
  await count('that tab renews its socket for signaling', 28 * days, async () => {
    const room = nameAtServer({ app: '', ...place });
    const client = await TestClient.join(addressOf({ signaling: workerd.url, room }).href, room, 'a'.repeat(12));
    await client.hear();
    client.socket.close();
  });
  printTotals('the month', 'households', days);
}

async function typing(): Promise<void> {
  const { open } = newRoom();
  const doc = new Doc();
  const openNotes = async (name: string, doc: Doc) => {
    const provider = new TabringProvider((await open(name)).store, 'notes', doc);
    await provider.whenSynced;
    return provider;
  };
  print('event', 'in an hour', ...Object.keys(units));
  const [{ awareness }, reader] = await count(
    'a new room with a writer and a reader',
    1,
    async () => [await openNotes('ada', doc), await openNotes('ben', new Doc())] as const,
  );
  await count('3 minutes at 5 letters a second, with a cursor', 20, async () => {
    const [letters, begunAt] = [900, Date.now()];
    for (let at = 0; at < letters; at++) {
      await sleep(Math.max(0, begunAt + 200 * at - Date.now()));
      doc.getText().insert(at, 'some words'.charAt(at % 10));
      awareness.setLocalStateField('cursor', at);
    }
    await until('the reader has the text', () => reader.doc.getText().length === letters);
  });
  printTotals('the hour', 'hours', 1);
}

async function lesson(): Promise<void> {
  const { open } = newRoom();
  const [files, group]: [FileReference[], Awaited<ReturnType<typeof open>>[]] = [[], []];
  print('event', 'in a lesson', ...Object.keys(units));
  await count(`a new room with 30 items and ${photos} photos of 300 kB`, 1, async () => {
    const teacher = await open('teacher');
    for (let at = 0; at < photos; at++)
      files.push(await openFiles(teacher.store).put(new Blob([randomBytes(300_000)])));
    await Promise.all(Array.from({ length: 30 }, (_, item) => teacher.edit(item)));
  });
  const arrive = async () => {
    for (let at = 0; at < pupils; at++) group.push(await open(`pupil${at}`, 'auto'));
    for (const { store } of group) await Promise.all(files.map((file) => openFiles(store).get(file)));
  };
  const work = () =>
    Promise.all([sleep(60_000), ...group.map(({ edit }, at) => sleep((60_000 * at) / pupils).then(() => edit(at)))]);
  // The room stays awake between these events.
  await count(`${pupils} pupils arrive, and open all photos`, 1, arrive, { to: now });
  await count('a minute in which each pupil edits an item', 45, work, { from: now, to: now });
  printTotals('the lesson', 'lessons', 1);
}

/** Each gesture edits one item in each of 600 frames. */
async function gestures(): Promise<void> {
  const { list, saved } = await newRoom().open('ada');
  const pointAt = (frame: number) => [(frame * 7.31) % 1000, (frame * 3.77) % 1000];
  const fieldsAt = {
    'dragging a shape': (frame: number) => ({ place: pointAt(frame) }),
    'drawing a stroke of 600 points': (frame: number) => ({
      points: Array.from({ length: frame }, (_, at) => pointAt(at)),
    }),
  };
  print('10 s of', 'rows written', 'kB that the phone uploads');
  for (const [gesture, fields] of Object.entries(fieldsAt)) {
    await list.set(gesture, { color: 'teal' }).then(saved);
    const [before, begunAt] = [await rest(), Date.now()];
    for (let frame = 1; frame <= 600; frame++) {
      await sleep(Math.max(0, begunAt + (1000 * frame) / 60 - Date.now()));
      void list.patch(gesture, fields(frame));
    }
    await saved();
    const after = await rest();
    print(gesture, after.rowsWritten - before.rowsWritten, (after.messageBytes - before.messageBytes) / 1000);
  }
}

try {
  for (const [name, run] of Object.entries(workloads)) if (name === (only ?? name)) await run().finally(closeAll);
} finally {
  await workerd.close();
}
