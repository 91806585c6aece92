/**
 * The damage that an opening has found in a database ([STO-43]). A damaged record may have the only copy of a write, and a person can
 * still read most of it. So its bytes are kept in the object store `damaged`, where no node reads them. The key of that copy tells later
 * openings that the damage was reported, and whether it has cost an unsynced write. Such a loss counts until the user dismisses it, and holds
 * up `eraseRoom` even then.
 *
 * The invariant: a transaction that replaces or deletes damaged bytes also stores their copy, unless an earlier one has.
 */
import { isUnsynced, type SyncNote } from '../../core/notes/sync-note.ts';
import { readAtOnce, readRecords, unreadable } from './reading.ts';
import { writeAtOnce } from './writing.ts';

export interface Finding {
  /** The key that has lost a row or a value, or one of them. */
  readonly name: string;
  /** Keeps two damages of one key apart, and is the same for the same damage. */
  readonly checksum: number;
  readonly bytes: unknown;
  /** The serials of the entries that it has cost, with 0 for none. Undefined if they are unknown. */
  readonly serials: readonly number[] | undefined;
  /** Set if an earlier build has raised the alarm. */
  readonly isReported?: boolean;
}

type CopyKey = [name: string, checksum: number, isUnsynced: 0 | 1];
type Copy = readonly [key: CopyKey, bytes: unknown];

const idOf = ([name, checksum]: CopyKey): string => `${checksum} ${name}`;

/** The key of the record that says that the user has dismissed this loss. */
const markOf = (id: string): string => `dismissed ${id}`;

export class Damage {
  /** The node's note on the disk, which says what is synced. */
  note: SyncNote | undefined;
  /** By id, the number of lost rows, values or notes that are news in this opening. */
  readonly #news = new Map<string, number>();
  /** By id, the keys of all copies, stored or not. */
  readonly #known = new Map<string, CopyKey>();
  readonly #unstored = new Set<Copy>();
  readonly #marks = new Set<string>();
  /** Set if this tab owns the database. */
  #database: IDBDatabase | undefined;
  #listener = (): void => undefined;
  #store = (): void => undefined;

  get count(): number {
    return [...this.#news.values()].reduce((sum, count) => sum + count, 0);
  }

  /** A name for each damage that may have cost the last copy of a write, also those of earlier openings. */
  get unsynced(): string[] {
    return [...this.#known.values()].flatMap(([name, , isUnsynced]) => (isUnsynced ? [name] : []));
  }

  /** Whether one of those is yet to be dismissed. */
  get hasCostUnsynced(): boolean {
    return this.#undismissed().length > 0;
  }

  #undismissed(): string[] {
    return [...this.#known].flatMap(([id, [, , isUnsynced]]) =>
      isUnsynced && !this.#marks.has(markOf(id)) ? [id] : [],
    );
  }

  /** The user knows of all damage so far. Never rejects: if the disk refuses the marks, the next opening reports the loss again. */
  async dismiss(): Promise<void> {
    const marks = this.#undismissed().map(markOf);
    for (const mark of marks) this.#marks.add(mark);
    this.#news.clear();
    if (this.#database && marks.length > 0) await storeMarks(this.#database, marks).catch(() => undefined);
  }

  onFound(listener: () => void): void {
    this.#listener = listener;
  }

  /** Begins an opening: reads what earlier ones have found. The database's owner stores each new copy at once. */
  async recall(database: IDBDatabase, isOwner: boolean): Promise<void> {
    for (const all of [this.#news, this.#known, this.#unstored, this.#marks]) all.clear();
    this.#database = isOwner ? database : undefined;
    // If the disk refuses that, the copy waits for the transaction that needs it.
    this.#store = () => void (isOwner && this.#storeAlone(database).catch(() => undefined));
    const { keys, marks } = await keysIn(database);
    for (const key of keys) this.#known.set(idOf(key), key);
    for (const mark of marks) this.#marks.add(mark);
  }

  found({ name, checksum, bytes, serials, isReported }: Finding): void {
    const mayBeLast = serials?.some((serial) => isUnsynced({ serial }, this.note)) ?? true;
    const key: CopyKey = [name, checksum, mayBeLast ? 1 : 0];
    if (this.#known.has(idOf(key))) return;
    this.#known.set(idOf(key), key);
    this.#unstored.add([key, bytes]);
    if (!isReported) this.#report(idOf(key), serials?.length ?? 1);
    this.#store();
  }

  /** A note is damaged. Its bytes need no copy, and the node writes it again. */
  inNote(name: string): void {
    this.#report(name, 1);
  }

  #report(id: string, count: number): void {
    this.#news.set(id, count);
    this.#listener();
  }

  /** Whether the copy of this key's bytes is yet to be stored. */
  isExposed(key: string): boolean {
    return this.#unstored.size > 0 && [...this.#unstored].some(([[name]]) => name === key);
  }

  /** Adds the copies that are not stored yet to a transaction of their database. */
  storeWith(transaction: IDBTransaction): void {
    for (const copy of this.#unstored) {
      transaction.objectStore('damaged').put(copy[1], copy[0]);
      transaction.addEventListener('complete', () => this.#unstored.delete(copy));
    }
  }

  async #storeAlone(database: IDBDatabase): Promise<void> {
    // One transaction takes all findings of a turn.
    const store = this.#store;
    this.#store = () => undefined;
    await Promise.resolve();
    this.#store = store;
    await writeAtOnce(database, ['damaged'], false, (transaction) => this.storeWith(transaction));
  }

  /** Stores all copies in the database of an heir, before `from` is deleted. */
  async handOver(from: IDBDatabase, to: IDBDatabase, ofHeir: Damage): Promise<void> {
    const unstored = [...this.#unstored];
    const { keys, marks } = await keysIn(from);
    const records = await readRecords(
      from,
      keys.map((key) => ['damaged', key]),
    );
    const copies = [...keys.map((key, at): Copy => [key, records[at] === unreadable ? [] : records[at]]), ...unstored];
    if (copies.length === 0) return;
    await writeAtOnce(to, ['damaged'], true, (transaction) => {
      for (const [key, bytes] of copies) transaction.objectStore('damaged').put(bytes, key);
      for (const mark of marks) transaction.objectStore('damaged').put(true, mark);
    });
    for (const mark of marks) ofHeir.#marks.add(mark);
    for (const [key] of copies) {
      ofHeir.#known.set(idOf(key), key);
      const count = this.#news.get(idOf(key));
      if (count !== undefined) ofHeir.#news.set(idOf(key), count);
    }
    ofHeir.#listener();
  }
}

const storeMarks = (database: IDBDatabase, marks: readonly string[]): Promise<void> =>
  writeAtOnce(database, ['damaged'], true, (transaction) => {
    for (const mark of marks) transaction.objectStore('damaged').put(true, mark);
  });

async function keysIn(database: IDBDatabase): Promise<{ keys: CopyKey[]; marks: string[] }> {
  if (!database.objectStoreNames.contains('damaged')) return { keys: [], marks: [] };
  const [all] = (await readAtOnce(database, ['damaged'], (transaction) => [
    transaction.objectStore('damaged').getAllKeys(),
  ])) as [IDBValidKey[]];
  return {
    keys: all.filter((key): key is CopyKey => Array.isArray(key)),
    marks: all.filter((key) => typeof key === 'string'),
  };
}
