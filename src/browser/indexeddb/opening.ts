/** The data that a node reads of its database before it works ([STO-7]). */
import type { Stored } from '../../api/ports.ts';
import { isStoreId } from '../../core/ids.ts';
import type { Alive, ReapedShard, StoredEntries } from '../../core/storage.ts';
import { randomId } from '../../runtime/random-id.ts';
import { soundAlive } from '../../wire/stored.ts';
import { isIntact } from './checksums.ts';
import type { Damage } from './damage.ts';
import type { Entries } from './keys.ts';
import type { Log } from './log.ts';
import { lastCommitsNote, readStoredNotes, readStoredShards } from './notes.ts';
import { writeAtOnce } from './writing.ts';

/** The opening of a node that holds no prefix waits for this many keys. The others are read while the node already works. */
const keysAtOnce = 5000;

/** With up to this many entries, a node loads all before a list shows. */
const fewEntries = 100;

type Notes = Omit<Stored, 'entries'>;

/** Reads the node's notes and its first entries. Its owner takes the next epoch. Another tab writes nothing, and gets no store id. */
export async function readAll(log: Log, entries: Entries, isOwner: boolean): Promise<Stored> {
  const reading = readNotes(log, isOwner);
  const [notes, reaped] = await Promise.all([reading, readShards(log.database), log.open(reading)]);
  const holds = soundAlive(notes.alive)?.holds ?? [];
  const rest = entries.all(holds);
  // A node that holds a prefix is about to show it, and that list should not wait for many other keys.
  const isListFirst = holds.length > 0 && (await hasMany(log));
  return { ...notes, ...reaped, ...(isListFirst ? { entries: [], rest } : await firstOf(rest)) };
}

async function hasMany(log: Log): Promise<boolean> {
  if (log.spans.length > 1 || log.tail.size > fewEntries) return true;
  return log.tail.size + ((await log.rowsIn(log.spans))?.length ?? 0) > fewEntries;
}

async function firstOf(parts: AsyncGenerator<StoredEntries, void>): Promise<Pick<Stored, 'entries' | 'rest'>> {
  const entries: StoredEntries[number][] = [];
  while (entries.length < keysAtOnce) {
    const { value, done } = await parts.next();
    if (done) return { entries };
    entries.push(...value);
  }
  return { entries, rest: parts };
}

/** Shards that are damaged or cannot be read do not keep the database from opening: every member has a copy. */
async function readShards(database: IDBDatabase): Promise<Pick<Stored, 'reaped'>> {
  const intact = (await readStoredShards(database)).filter((record) => isIntact('reaped', record));
  return intact.length > 0 ? { reaped: intact.map(withoutChecksum<ReapedShard>) } : {};
}

/** Also tells the log's `damage` what it needs to know. */
export async function readNotes({ database, damage }: Log, isOwner: boolean): Promise<Notes> {
  const [[storeId, epoch, history, alive]] = await Promise.all([
    readStoredNotes(database, ['storeId', 'epoch', 'history', 'alive']),
    damage.recall(database, isOwner),
  ]);
  const notes = intactNotes(history, alive, damage);
  damage.note = soundAlive(notes.alive)?.synced;
  return { ...(isOwner ? await takeEpoch(database, storeId, epoch) : { storeId: '', epoch: 0 }), ...notes };
}

/** A power cut or a full disk may take the epoch back, so a writer is not named by it alone ([VER-1]). */
async function takeEpoch(database: IDBDatabase, storedId: unknown, lastEpoch: unknown) {
  const isNew = typeof storedId !== 'string' || !isStoreId(storedId);
  const storeId = isNew ? randomId() : storedId;
  const epoch = !isNew && Number.isSafeInteger(lastEpoch) ? Number(lastEpoch) + 1 : 1;
  // The node's lock keeps other tabs from writing since the read.
  const written = writeAtOnce(database, ['notes'], false, (transaction) => {
    transaction.objectStore('notes').put(storeId, 'storeId');
    transaction.objectStore('notes').put(epoch, 'epoch');
    transaction.objectStore('notes').delete(lastCommitsNote);
  });
  if (isNew) await written;
  // The node shows its data meanwhile, and also if this fails ([STO-30]). Browsers have several names for a full disk; the next write raises the alarm.
  else written.catch(() => undefined);
  return { storeId, epoch };
}

/** A damaged note counts as missing: it could confirm a write that no other device has, or give the room a wrong ring. */
function intactNotes(history: unknown, alive: unknown, damage: Damage): Pick<Stored, 'history' | 'alive'> {
  const isUsable = (name: string, note: unknown): boolean => {
    if (isIntact(name, note)) return true;
    if (note !== undefined) damage.inNote(name);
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
