/** A disk changes a bit in each kind of record, while its tab is closed. */
import { type IDBPDatabase, openDB } from 'idb';
import { expect, test, vi } from 'vitest';
import type { Store } from '../api/api.ts';
import { eraseRoom, json, openCollection, openStore, openSync } from '../index.ts';
import { MemoryHub, MemoryStorage } from '../testing/index.ts';
import { signaling } from './page.fixture.ts';

vi.setConfig({ testTimeout: 60_000 });
const patient = { timeout: 30_000 };

const short = { pay: 'EUR 1742' };
const long = { ...short, note: 'x'.repeat(600) };

const open = (room: string, hub?: MemoryHub) =>
  openStore({ room, signaling, codec: json(), ...(hub && { ports: { transport: hub.transport() } }) });
const alarmsOf = (store: Store<unknown>) => () => store.view().alarms.map(({ code }) => code);
const billsOf = (store: Store<unknown>) => openCollection<{ pay: string; note?: string }>(store, 'bill/');

async function inDatabase<T>(store: Store<unknown>, use: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const { name = '' } = (await indexedDB.databases()).find(({ name }) => name?.endsWith(store.view().self.id)) ?? {};
  const database = await openDB(name);
  return use(database).finally(() => database.close());
}

/** Turns 1742 into 9742. */
function flip(bytes: Uint8Array): void {
  bytes[Buffer.from(bytes).indexOf('1742')] = '9'.charCodeAt(0);
}

type AnyRecord = Awaited<ReturnType<IDBPDatabase['get']>>;

/** Changes the first record whose key is in the range. */
const inRecord =
  (store: string, key: () => IDBKeyRange | string, change: (record: AnyRecord) => unknown) =>
  async (database: IDBPDatabase) => {
    const record = await database.get(store, key());
    change(record);
    await database.put(store, record, await database.getKey(store, key()));
  };

const inEntry = (change: Parameters<typeof inRecord>[2]) => inRecord('entries', () => 'bill/rent', change);
const inValue = inEntry(({ values }) => values.forEach(flip));
const inLongValue = inRecord('values', () => IDBKeyRange.lowerBound([]), flip);

async function inKey(database: IDBPDatabase): Promise<void> {
  await database.put('entries', await database.get('entries', 'bill/rent'), 'bill/zent');
  await database.delete('entries', 'bill/rent');
}

/** The kept bytes, as text. */
const keptIn = (store: Store<unknown>) =>
  inDatabase(store, async (database) => {
    const kept = await database.getAll('meta', IDBKeyRange.bound(['damaged'], ['damaged', []]));
    const bytes = kept.flatMap(([record, , large]) => [...(record?.values?.values() ?? []), ...large]);
    return Buffer.concat(bytes).toString();
  });

test.for([
  ['a value', short, inValue],
  ['a long value', long, inLongValue],
  ['the clock', short, inEntry(({ seen }) => (seen[0][2][1] ^= 8))],
  ['the key', short, inKey],
  ['the checksum', short, inEntry((record) => (record.checksum ^= 1))],
  ['the checksum of a long value', long, inEntry(({ large }) => (large[Object.keys(large).join()] ^= 1))],
] as const)(
  '[STO-43] a changed bit in %s is an alarm, and another replica repairs it',
  async ([room, bill, damage]) => {
    const hub = new MemoryHub();
    await using other = await openStore({
      room,
      signaling,
      ports: { transport: hub.transport(), storage: new MemoryStorage() },
    });
    const before = await open(room, hub);
    const theirs = await billsOf(other);
    await (await billsOf(before)).set('rent', bill);
    await expect.poll(() => theirs.snapshot().items.get('rent'), patient).toEqual(bill);
    await before.close();
    await inDatabase(before, damage);

    await using store = await open(room, hub);
    const bills = await billsOf(store);
    const shown = new Set<string>();
    bills.subscribe(({ items }) => items.forEach(({ pay }, id) => void shown.add(`${id}: ${pay}`)));
    await expect.poll(alarmsOf(store), patient).toEqual(['records-lost']);
    await expect.poll(() => bills.snapshot().items.get('rent'), patient).toEqual(bill);
    await bills.patch('rent', { note: 'monthly' });
    await expect.poll(() => [...theirs.snapshot().items], patient).toEqual([['rent', { ...short, note: 'monthly' }]]);
    expect([...shown]).toEqual(['rent: EUR 1742']);
  },
);

test.for([
  ['synced', true],
  ['unsynced', false],
] as const)('[STO-43] a changed key is an alarm once, and its bytes are kept: %s', async ([room, isSynced]) => {
  const hub = new MemoryHub();
  const ports = { transport: hub.transport(), storage: new MemoryStorage() };
  await using _other = isSynced ? await openStore({ room, signaling, ports }) : undefined;
  const before = await open(room, hub);
  await (await billsOf(before)).set('rent', short);
  if (isSynced) await expect.poll(() => openSync(before).snapshot().unsynced, patient).toBe(0);
  await before.close();
  await inDatabase(before, inKey);
  for (const expected of [['records-lost'], []]) {
    await using store = await open(room, hub);
    await (await billsOf(store)).set('gas', { pay: 'EUR 1' });
    expect([alarmsOf(store)(), await keptIn(store)]).toEqual([expected, expect.stringContaining('EUR 1742')]);
  }
});

test.for([
  ['short', short, inValue],
  ['long', long, inLongValue],
] as const)(
  '[STO-43] [SYNC-18] a reload ends `lost` for a %s last copy, until new damage',
  async ([size, bill, damage]) => {
    const room = `reload of ${size}`;
    for (const note of ['first', 'second']) {
      const before = await open(room);
      await before.put('bill/rent', { note, ...bill });
      await before.close();
      await inDatabase(before, damage);
      for (const lost of [true, undefined]) {
        await using store = await open(room);
        expect((await store.get('bill/rent')).values).toEqual([]);
        await store.put('other', short);
        expect(openSync(store).snapshot().lost, `${note} damage`).toBe(lost);
      }
    }
  },
);

test('[STO-43] a damaged last copy still keeps its room from being erased after a reload', async () => {
  const before = await open('erased');
  await before.put('bill/rent', short);
  await before.close();
  await inDatabase(before, inValue);
  for (const _opening of [1, 2]) await (await open('erased')).close();
  await expect(eraseRoom({ room: 'erased', signaling })).rejects.toMatchObject({ name: 'UnsyncedError', unsynced: 1 });
});

test('[STO-43] if the disk has no room for the damaged bytes, only their own key refuses writes', async () => {
  const before = await open('full');
  for (const key of ['bill/rent', 'bill/gas']) await before.put(key, short);
  await before.close();
  await inDatabase(before, inValue);
  const { put } = IDBObjectStore.prototype;
  using _full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...given) {
    if (Object(given[1])[0] === 'damaged') throw new DOMException('', 'QuotaExceededError');
    return put.apply(this, given);
  });
  await using store = await open('full');
  await store.delete('bill/gas');
  await expect(store.put('bill/rent', short)).rejects.toMatchObject({ reason: 'full' });
});

test.for([
  ['short', short, inValue],
  ['long', long, inLongValue],
] as const)('[STO-43] the bytes of a %s last copy outlast the next write', async ([room, bill, damage]) => {
  const before = await open(room);
  await before.put('bill/rent', bill);
  await before.close();
  await inDatabase(before, damage);
  await using store = await open(room);
  expect((await store.get('bill/rent')).values).toEqual([]);
  await store.put('bill/rent', { pay: 'EUR 1' });
  expect((await store.get('bill/rent')).values).toEqual([{ pay: 'EUR 1' }]);
  expect([await keptIn(store), alarmsOf(store)()]).toEqual([expect.stringContaining('EUR 9742'), ['records-lost']]);
});

test.for([
  ['short', short, inValue],
  ['long', long, inLongValue],
] as const)(
  '[STO-43] [ID-2] an heir keeps the bytes of a damaged %s value, and not the value',
  async ([size, bill, damage]) => {
    const closed = await open(`heir of ${size}`);
    await using heir = await open(`heir of ${size}`);
    await closed.put('bill/rent', bill);
    await inDatabase(closed, damage);
    await closed.close();
    await expect.poll(alarmsOf(heir), patient).toContain('records-lost');
    expect((await heir.get('bill/rent')).values).toEqual([]);
    expect(await keptIn(heir)).toContain('EUR 9742');
  },
);

test.for([
  ['short', short, inValue],
  ['long', long, inLongValue],
] as const)('[STO-43] a sibling gives a changed %s value no valid checksum', async ([size, bill, damage]) => {
  const before = await open(`sibling of ${size}`);
  const { context } = await before.get('bill/rent');
  await before.put('bill/rent', bill);
  await inDatabase(before, damage);
  await before.put('bill/rent', { pay: 'EUR 1' }, { context });
  await before.close();
  await using store = await open(`sibling of ${size}`);
  expect((await store.get('bill/rent')).values).toEqual([{ pay: 'EUR 1' }]);
  await expect.poll(() => keptIn(store), patient).toContain('EUR 9742');
});

test.for([
  [
    'alive',
    inRecord(
      'meta',
      () => 'alive',
      (note) => (note.uptime += 2 ** 40),
    ),
  ],
  [
    'history',
    inRecord(
      'meta',
      () => 'history',
      (events) => (events.at(-1).stamp[0] ^= 8),
    ),
  ],
] as const)('[STO-43] a changed note "%s" is an alarm once, and no item is lost', async ([room, damage]) => {
  const before = await open(room);
  await (await billsOf(before)).set('rent', short);
  await before.close();
  await inDatabase(before, damage);
  for (const alarms of [['records-lost'], []]) {
    await using store = await open(room);
    const bills = await billsOf(store);
    await expect
      .poll(() => bills.snapshot(), patient)
      .toMatchObject({ status: 'live', items: new Map([['rent', short]]) });
    expect([store.view().self.id, alarmsOf(store)()]).toEqual([before.view().self.id, alarms]);
  }
});

test('[STO-43] [STO-41] a list does not show a changed pack, and packs its range again', async () => {
  const packs = () => IDBKeyRange.bound(['pack'], ['pack', []]);
  const packsOf = (store: Store<unknown>) => () => inDatabase(store, (database) => database.getAll('meta', packs()));
  const before = await open('packed');
  const filled = await billsOf(before);
  await Promise.all(Array.from({ length: 1000 }, (_, at) => filled.set(String(at), short)));
  await expect.poll(async () => (await packsOf(before)()).length, patient).toBe(2);
  const sound = await packsOf(before)();
  await before.close();
  await inDatabase(
    before,
    inRecord('meta', packs, ({ bytes }) => flip(bytes)),
  );

  await using store = await open('packed');
  const { items } = (await billsOf(store)).snapshot();
  expect([items.size, new Set(Array.from(items.values(), ({ pay }) => pay))]).toEqual([1000, new Set([short.pay])]);
  expect(alarmsOf(store)()).toEqual(['records-lost']);
  const checksumsOf = (all: { checksum: number }[]) => all.map(({ checksum }) => checksum);
  await expect.poll(async () => checksumsOf(await packsOf(store)()), patient).toEqual(checksumsOf(sound));
});
