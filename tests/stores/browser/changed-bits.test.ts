/** A disk changes a bit in each kind of record, while its tab is closed. */
import { type IDBPDatabase, openDB } from 'idb';
import { expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { eraseRoom, json, openCollection, openStore, openSync } from '../../../src/index.ts';
import { MemoryHub, MemoryStorage } from '../../../src/testing/index.ts';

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

type AnyRecord = Awaited<ReturnType<IDBPDatabase['get']>>;

/** Changes the first byte of the text, wherever the records of these stores have it. */
const inText =
  (text: string, ...stores: string[]) =>
  async (database: IDBPDatabase) => {
    for (const store of stores)
      for (const key of await database.getAllKeys(store)) {
        const bytes: Uint8Array = await database.get(store, key);
        const at = Buffer.from(bytes).lastIndexOf(text);
        if (at >= 0) await database.put(store, bytes.with(at, (bytes[at] ?? 0) ^ 8), key);
      }
  };

/** These turn 1742 into 9742. The sidecar would repair an unsynced row, so it is damaged too. */
const inValue = inText('1742', 'entries', 'spares');
const inLongValue = inText('1742', 'values');
const inKey = inText('bill/rent', 'entries', 'spares');

const inNote = (name: string, change: (record: AnyRecord) => unknown) => async (database: IDBPDatabase) => {
  const record = await database.get('notes', name);
  change(record);
  await database.put('notes', record, name);
};

/** The kept bytes, as text. */
const keptIn = (store: Store<unknown>) =>
  inDatabase(store, async (database) => Buffer.concat((await database.getAll('damaged')).flat()).toString());

test.for([
  ['a value', short, inValue],
  ['a long value', long, inLongValue],
  ['the clock', short, inText('[[[', 'entries', 'spares')],
  ['the key', short, inKey],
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
  '[STO-43] the loss of a %s last copy outlasts reloads until it is dismissed, and new damage counts again',
  async ([size, bill, damage]) => {
    const room = `reload of ${size}`;
    for (const note of ['first', 'second']) {
      const before = await open(room);
      await before.put('bill/rent', { note, ...bill });
      await before.close();
      await inDatabase(before, damage);
      for (const visit of ['finds', 'dismisses', 'has forgotten']) {
        await using store = await open(room);
        expect((await store.get('bill/rent')).values).toEqual([]);
        await store.put('other', short);
        const sync = openSync(store);
        expect(sync.snapshot().lost, `${note} damage, ${visit}`).toBe(visit !== 'has forgotten' || undefined);
        if (visit !== 'dismisses') continue;
        await sync.dismissLoss();
        expect(sync.snapshot().lost).toBeUndefined();
      }
    }
  },
);

test.for([
  ['short', short, inValue],
  ['long', long, inLongValue],
] as const)('[STO-43] a damaged %s last copy keeps its room from being erased', async ([size, bill, damage]) => {
  const room = `erased ${size}`;
  const before = await open(room);
  await before.put('bill/rent', bill);
  await before.close();
  await inDatabase(before, damage);
  for (const _opening of [1, 2]) {
    await using store = await open(room);
    await store.get('bill/rent');
  }
  await expect(eraseRoom({ room, signaling })).rejects.toMatchObject({ name: 'UnsyncedError', unsynced: 1 });
  await eraseRoom({ room, signaling }, { force: true });
});

test.for([
  ['an unsynced short', short, inValue, 'device'],
  ['an unsynced long', long, inLongValue, 'device'],
  ['a synced long', long, inLongValue, 'devices'],
] as const)('[STO-43] %s value that is damaged counts in `saved`', async ([kind, bill, damage, saved]) => {
  const [room, hub] = [`saved with ${kind}`, new MemoryHub()];
  const openOther = () =>
    openStore({ room, signaling, ports: { transport: hub.transport(), storage: new MemoryStorage() } });
  const before = await open(room, hub);
  await before.put('bill/rent', bill);
  await using early = saved === 'devices' ? await openOther() : undefined;
  if (early) await openSync(before).whenSynced();
  await before.close();
  await inDatabase(before, damage);
  await using store = await open(room, hub);
  await using _late = early ? undefined : await openOther();
  await store.get('bill/rent');
  await expect.poll(alarmsOf(store), patient).toContain('records-lost');
  await store.put('other', short);
  const sync = openSync(store);
  await expect.poll(() => sync.keys().has('other'), patient).toBe(false);
  await expect.poll(() => sync.snapshot(), patient).toMatchObject({ saved, lost: true });
});

test('[STO-43] a last copy outlasts a changed bit in its record', async () => {
  const before = await open('spared');
  await before.put('bill/rent', short);
  await before.close();
  await inDatabase(before, inText('1742', 'entries'));
  await using store = await open('spared');
  expect([(await store.get('bill/rent')).values, alarmsOf(store)()]).toEqual([[short], []]);
});

test('[STO-43] if the disk has no room for the damaged bytes, only their own key refuses writes', async () => {
  const before = await open('full');
  await before.put('bill/rent', short);
  await before.put('bill/gas', { pay: 'EUR 1' });
  await before.close();
  await inDatabase(before, inValue);
  const { put } = IDBObjectStore.prototype;
  using _full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...given) {
    if (this.name === 'damaged') throw new DOMException('', 'QuotaExceededError');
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
  ['alive', inNote('alive', (note) => (note.uptime += 2 ** 40))],
  ['history', inNote('history', (events) => (events.at(-1).stamp[0] ^= 8))],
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
