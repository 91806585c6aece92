/** The data that a node reads of its database before it works ([STO-7]). */
import type { Stored } from '../../api/ports.ts';
import { isStoreId } from '../../core/ids.ts';
import type { Alive, ReapedShard, StoredEntries } from '../../core/storage.ts';
import { randomId } from '../../runtime/random-id.ts';
import { soundAlive } from '../../wire/stored.ts';
import { atOnce } from './at-once.ts';
import { isIntact } from './checksums.ts';
import type { Damage } from './damage.ts';
import { EntryPages } from './entry-pages.ts';
import type { Database } from './schema.ts';

/** The opening of a node that holds no prefix waits for this many keys. The others are read while the node already works. */
const keysAtOnce = 5000;

/** Takes the next epoch, and reads the node's notes and its first entries. */
export function readAll(database: Database, pages: EntryPages, damage: Damage): Promise<Stored> {
  // No entry is checked before the identity is there.
  const identity = Promise.all([takeEpoch(database, damage), damage.recall(database)]).then(([taken]) => taken);
  return readWith(database, pages, identity);
}

/** As `readAll`, for the database of another node: it writes nothing, and leaves out the store id and the epoch. */
export async function peekAll(database: Database, damage: Damage): Promise<Stored> {
  const notes = atOnce(database.transaction('meta'), ({ store }) => [store.get('history'), store.get('alive')]);
  return readWith(
    database,
    new EntryPages(database, damage),
    notes.then(([history, alive]) => ({ storeId: '', epoch: 0, ...notesOf(history, alive, damage) })),
  );
}

async function readWith(
  database: Database,
  pages: EntryPages,
  identity: Promise<Omit<Stored, 'entries'>>,
): Promise<Stored> {
  // A failure is thrown below, unless a read fails sooner.
  const holds = identity.then(
    ({ alive }) => soundAlive(alive)?.holds ?? [],
    () => [],
  );
  const reaped = readShards(database);
  const rest = pages.all(holds);
  // A node that holds a prefix is about to show it, and that list should not wait for many other keys.
  const isListFirst = (await pages.areMany()) && (await holds).length > 0;
  const first = isListFirst ? { entries: [], rest } : await firstOf(rest);
  return { ...(await identity), ...(await reaped), ...first };
}

async function firstOf(pages: AsyncGenerator<StoredEntries, void>): Promise<Pick<Stored, 'entries' | 'rest'>> {
  const entries: StoredEntries[number][] = [];
  while (entries.length < keysAtOnce) {
    const { value, done } = await pages.next();
    if (done) return { entries };
    entries.push(...value);
  }
  return { entries, rest: pages };
}

/** Shards that are damaged or cannot be read do not keep the database from opening: every member has a copy. */
async function readShards(database: Database): Promise<Pick<Stored, 'reaped'>> {
  const read = async () =>
    atOnce(database.transaction('meta'), ({ store }) => [store.getAll(IDBKeyRange.bound('reaped ', 'reaped ~'))]);
  const [records = []]: unknown[][] = await read().catch(() => []);
  const reaped = records.filter((record) => isIntact('reaped', record)).map(withoutChecksum<ReapedShard>);
  return reaped.length > 0 ? { reaped } : {};
}

/** A power cut or a full disk may take the epoch back, so a writer is not named by it alone ([VER-1]). */
async function takeEpoch(database: Database, damage: Damage): Promise<Omit<Stored, 'entries'>> {
  const [storedId, lastEpoch, history, alive] = await atOnce(database.transaction('meta'), ({ store }) => [
    store.get('storeId'),
    store.get('epoch'),
    store.get('history'),
    store.get('alive'),
  ]);
  const isNew = typeof storedId !== 'string' || !isStoreId(storedId);
  const storeId = isNew ? randomId() : storedId;
  const epoch = !isNew && Number.isSafeInteger(lastEpoch) ? Number(lastEpoch) + 1 : 1;
  // The node's lock keeps other tabs from writing between the two transactions.
  const writing = database.transaction('meta', 'readwrite', { durability: 'relaxed' });
  const written = atOnce(writing, ({ store }) => [store.put(storeId, 'storeId'), store.put(epoch, 'epoch')]);
  if (isNew) await written;
  // The node shows its data meanwhile, and also if this fails ([STO-30]). Browsers have several names for a full disk; the next write raises the alarm.
  else written.catch(() => undefined);
  return { storeId, epoch, ...notesOf(history, alive, damage) };
}

/** A damaged note counts as missing: it could confirm a write that no other device has, or give the room a wrong ring. */
function notesOf(history: unknown, alive: unknown, damage: Damage): Pick<Stored, 'history' | 'alive'> {
  const isUsable = (name: string, note: unknown): boolean => {
    if (isIntact(name, note)) return true;
    if (note !== undefined) damage.elsewhere(name);
    return false;
  };
  return {
    history: isUsable('history', history) && Array.isArray(history) ? [...history] : [],
    ...(isUsable('alive', alive) && { alive: withoutChecksum<Alive>(alive) }),
  };
}

/** The driver checks the shape. */
function withoutChecksum<T>(record: unknown): T {
  const { checksum, ...fields } = Object(record);
  return fields;
}
