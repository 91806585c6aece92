/**
 * The damage that an opening has found in a database ([STO-43]). A damaged record may have the only copy of a write, and a person can
 * still read most of it. So its bytes are kept, in `meta` under `['damaged', key, …]`, where no node reads them.
 *
 * The invariant: the copy is made before any write or removal of the key, and before another tab deletes the database.
 */
import { isUnsynced } from '../../core/notes/sync-note.ts';
import type { Write } from '../../core/storage.ts';
import { atOnce } from './at-once.ts';
import { checksumOf, isIntact } from './checksums.ts';
import { intactAlive } from './contents.ts';
import { deletedKey } from './record-keys.ts';
import type { DamagedKey, DamagedRecords, Database } from './schema.ts';

type Copy = readonly [DamagedKey, DamagedRecords];

export class Damage {
  readonly #found = new Set<string>();
  /** The keys whose bytes have no copy yet. */
  readonly #exposed = new Set<string>();
  /** By key, the checksums of the entries that earlier openings have copied, and so reported. */
  readonly #reported = new Map<string, number[]>();
  #listener = (): void => undefined;

  /** The number of damaged records. */
  get count(): number {
    return this.#found.size;
  }

  get hasExposed(): boolean {
    return this.#exposed.size > 0;
  }

  onFound(listener: () => void): void {
    this.#listener = listener;
  }

  /** Reads which entries earlier openings have reported. An unsynced one stays on the disk, and must not be an alarm for ever. */
  async recall(database: Database): Promise<void> {
    try {
      for (const [[, key], [live, deleted]] of await copiesIn(database)) {
        const checksum = checksumOf(key, live === undefined ? deleted : live);
        this.#reported.set(key, [...(this.#reported.get(key) ?? []), checksum]);
      }
    } catch {
      // The copies may be damaged too. Their entries are then reported again.
    }
  }

  /** Whether an earlier opening has reported this very damage. */
  wasReported(key: string, entry: unknown): boolean {
    try {
      return this.#reported.get(key)?.includes(checksumOf(key, entry)) === true && isChanged(key, entry);
    } catch {
      // Damage can make a record contain itself.
      return false;
    }
  }

  /** The entry of this key, or one of its values, is damaged. */
  inKey(key: string, entry: unknown): void {
    this.#exposed.add(key);
    if (!this.wasReported(key, entry)) this.elsewhere(`key ${key}`);
  }

  /** A record is damaged whose bytes need no copy, such as a note. */
  elsewhere(name: string): void {
    if (this.#found.has(name)) return;
    this.#found.add(name);
    this.#listener();
  }

  clear(): void {
    this.#found.clear();
    this.#exposed.clear();
    this.#reported.clear();
  }

  /**
   * Copies the bytes within their own database, before a commit that writes these keys. That commit makes the copies durable.
   * Returns removals for it to add, since no repair replaces a record whose key itself has changed.
   */
  async keep(database: Database, written: ReadonlySet<string>): Promise<Write[]> {
    const keys = [...this.#exposed];
    try {
      const copies = await copiesOf(database, keys);
      await store(database, copies, 'relaxed');
      const synced = await syncedAmong(database, copies);
      for (const key of keys) this.#exposed.delete(key);
      return synced
        .filter((key) => !written.has(key))
        .map((key) => ({ kind: 'key', key, entry: undefined, values: [], drop: [] }));
    } catch (error) {
      if (keys.some((key) => written.has(key))) throw error;
      // A full disk must still take the deletes that free it.
      return [];
    }
  }

  /** Copies the bytes, and all earlier copies, to the database of an heir. */
  async handOver(from: Database, to: Database, ofHeir: Damage): Promise<void> {
    await store(to, [...(await copiesIn(from)), ...(await copiesOf(from, [...this.#exposed]))], 'strict');
    for (const key of this.#exposed) ofHeir.elsewhere(`key ${key}`);
  }
}

/** The browser gives no record if it cannot read one, so nothing tells that damage from an earlier one. */
const isChanged = (key: string, entry: unknown): boolean => entry !== undefined && !isIntact(key, entry);

async function copiesIn(database: Database): Promise<Copy[]> {
  const range = IDBKeyRange.bound(['damaged'], ['damaged', []]);
  const [keys, records] = await atOnce(database.transaction('meta'), ({ store }) => [
    store.getAllKeys(range),
    store.getAll(range).catch(() => []),
  ]);
  return records.map((record, at) => [keys[at], record] as Copy);
}

/** Leaves out what the browser cannot read. */
async function copiesOf(database: Database, keys: readonly string[]): Promise<Copy[]> {
  const read = async (key: string): Promise<Copy> => {
    const records = await atOnce(database.transaction(['entries', 'values']), (transaction) => [
      transaction.objectStore('entries').get(key),
      transaction.objectStore('entries').get(deletedKey(key)),
      transaction.objectStore('values').getAll(IDBKeyRange.bound([key], [key, []])),
    ]);
    return [['damaged', key, checksumOf(key, records)], records];
  };
  const outcomes = await Promise.allSettled(keys.map(read));
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
}

/** The keys whose entries are damaged, and have no unsynced write. The others stay, so that `eraseRoom` still refuses. */
async function syncedAmong(database: Database, copies: readonly Copy[]): Promise<string[]> {
  const [alive] = await atOnce(database.transaction('meta'), ({ store }) => [store.get('alive')]);
  const note = intactAlive(alive)?.synced;
  return copies.flatMap(([[, key], [live, deleted]]) => {
    const record = live === undefined ? deleted : live;
    return record === undefined || isIntact(key, record) || isUnsynced(Object(record), note) ? [] : [key];
  });
}

async function store(database: Database, copies: readonly Copy[], durability: IDBTransactionDurability): Promise<void> {
  if (copies.length === 0) return;
  await atOnce(database.transaction('meta', 'readwrite', { durability }), ({ store }) =>
    copies.map(([key, records]) => store.put(records, key)),
  );
}
