/**
 * A copy of long lists in packs, for the first paint ([STO-41]). The node never reads it, and any pack may be missing.
 *
 * The invariant: a pack that is read has exactly the records of its range. The transaction that changes a key deletes its pack.
 * Earlier builds do not, but each of their openings raises the epoch. So packs count only with the stamp of the last opening.
 */
import type { Stored } from '../../api/ports.ts';
import type { StoredEntries, WriteBatch } from '../../core/storage.ts';
import { soundAlive } from '../../wire/stored.ts';
import { atOnce } from './at-once.ts';
import { isIntact, withChecksum } from './checksums.ts';
import type { Damage } from './damage.ts';
import { endOf, pageLength, readRange } from './entry-pages.ts';
import { type Pack, type PackKey, pack, unpack } from './packs.ts';
import type { Database } from './schema.ts';
import { databaseVersion } from './version.ts';

/** Shorter lists gain too little, and shorter ranges stay as they are. */
const leastKeys = { list: 1000, pack: 100 };

/** In ms without a write: after many writes, and after a few. */
const restMs = { afterMany: 300, afterFew: 2000 };

/** A pack costs more than an edit. So after a few writes, packing waits for the next opening, or until this share of the packs is gone. */
const outdatedShare = 1 / 4;

/** A part of a prefix, with its pack if it has one. */
interface Span {
  readonly from: string;
  readonly to: string;
  readonly pack?: PackKey;
}

const allPacks = (): IDBKeyRange => IDBKeyRange.bound(['pack'], ['pack', []]);
/** Earlier builds have another stamp: they may pack a damaged record, and their packs have no checksums. */
const stampOf = (epoch: number): string => `${databaseVersion} ${epoch} checked`;

export class PackedLists {
  readonly #database: Database;
  readonly #damage: Damage;
  /** Their ranges do not overlap. */
  readonly #packs = new Set<PackKey>();
  #epoch = 0;
  #prefixes: readonly string[] = [];
  #mayHaveLongList = false;
  /** Counts the keys that were written: all, and those before the last packing. */
  #written = 0;
  #writtenBefore = 0;
  /** The number of packs after the last packing. Infinite before the first of this opening. */
  #packsBefore = Number.POSITIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isOn = true;

  constructor(database: Database, damage: Damage) {
    this.#damage = damage;
    this.#database = database;
  }

  /** Asks the disk at once. Returns the function that takes the result of the opening, and never rejects. */
  open(): (stored: Stored) => Promise<void> {
    const found = atOnce(this.#database.transaction('meta'), ({ store }) => [
      store.get('packed'),
      store.getAllKeys(allPacks()),
    ]);
    found.catch(() => this.stop());
    return async ({ epoch, alive, entries, rest }) => {
      const [stamp, keys = []] = await found.catch(() => []);
      this.#epoch = epoch;
      this.#prefixes = soundAlive(alive)?.holds ?? [];
      this.#mayHaveLongList = rest !== undefined || entries.length >= leastKeys.list;
      if (stamp === stampOf(epoch - 1)) for (const key of keys) this.#packs.add(key as PackKey);
      if (keys.length > 0) this.#write().catch(() => this.stop());
      this.#packLater();
    };
  }

  /** Makes no further packs. */
  stop(): void {
    this.#isOn = false;
    clearTimeout(this.#timer);
  }

  /** The entries of the prefix that have values. Undefined if it has no pack. */
  read(prefix: string): AsyncIterable<StoredEntries> | undefined {
    const spans = this.#spansOf(prefix);
    return spans.some((span) => span.pack) ? this.#pages(prefix, spans) : undefined;
  }

  async *#pages(prefix: string, spans: readonly Span[]): AsyncGenerator<StoredEntries, void> {
    const readings = spans.map((span) => this.#readSpan(span));
    // The first failure ends the reading.
    void Promise.allSettled(readings);
    for (const reading of readings) yield (await reading).filter(([key]) => key.startsWith(prefix));
  }

  async #readSpan({ from, to, pack: key }: Span): Promise<StoredEntries> {
    const packed = key && (await this.#readPack(key));
    if (packed) return packed;
    const { entries, end } = await readRange(this.#database, from, to, this.#damage);
    return end < to ? entries.concat(await this.#readSpan({ from: end, to })) : entries;
  }

  /** Undefined if the pack is gone or damaged. */
  async #readPack(key: PackKey): Promise<StoredEntries | undefined> {
    try {
      const [found] = await atOnce(this.#database.transaction('meta'), ({ store }) => [store.get(key)]);
      if (isIntact(String(key), found)) return unpack(found as Pack);
      if (found === undefined) return undefined;
      this.#damage.elsewhere(String(key));
      // The next packing replaces it.
      await atOnce(this.#database.transaction('meta', 'readwrite'), ({ store }) => [store.delete(key)]);
      this.#packs.delete(key);
      return undefined;
    } catch {
      return undefined;
    }
  }

  #spansOf(prefix: string): Span[] {
    const end = endOf(prefix);
    const packs = [...this.#packs].filter(([, from, to]) => to > prefix && from < end);
    const spans: Span[] = [];
    let at = prefix;
    for (const key of packs.sort(([, a], [, b]) => (a < b ? -1 : 1))) {
      const [, from, to] = key;
      if (at < from) spans.push({ from: at, to: from });
      spans.push({ from, to, pack: key });
      at = to;
    }
    return at < end ? [...spans, { from: at, to: end }] : spans;
  }

  /** Adds to the transaction of these batches the deletion of the packs that they outdate. */
  outdate(transaction: IDBTransaction, batches: readonly WriteBatch[]): void {
    const keys: string[] = [];
    for (const { writes } of batches) {
      for (const write of writes) {
        if (write.kind === 'key') keys.push(write.key);
        else if (write.kind === 'alive') this.#prefixes = write.alive.holds ?? [];
      }
    }
    if (keys.length === 0) return;
    for (const outdated of this.#packs) {
      const [, from, to] = outdated;
      if (!keys.some((key) => key >= from && key < to)) continue;
      transaction.objectStore('meta').delete(outdated);
      transaction.addEventListener('complete', () => this.#packs.delete(outdated));
    }
    this.#written += keys.length;
    this.#mayHaveLongList ||= this.#written >= leastKeys.list;
    this.#packLater();
  }

  get #hasManyWrites(): boolean {
    return this.#written - this.#writtenBefore >= pageLength;
  }

  #packLater(): void {
    if (!this.#isOn || !this.#mayHaveLongList || this.#prefixes.length === 0) return;
    clearTimeout(this.#timer);
    const ms = this.#hasManyWrites ? restMs.afterMany : restMs.afterFew;
    // If the disk is full or a record is damaged, the lists come from their records.
    this.#timer = setTimeout(() => this.#packAll().catch(() => this.stop()), ms);
  }

  /** Ends at the next write of a key, which sets the timer again. */
  async #packAll(): Promise<void> {
    if (!this.#hasManyWrites && this.#packs.size >= (1 - outdatedShare) * this.#packsBefore) return;
    const written = this.#written;
    const isCurrent = (): boolean => this.#isOn && this.#written === written;
    for (const prefix of this.#prefixes) {
      if (!(await this.#isLong(prefix))) continue;
      for (const span of this.#spansOf(prefix)) if (!span.pack) await this.#packSpan(span, isCurrent);
    }
    if (!isCurrent()) return;
    this.#writtenBefore = written;
    this.#packsBefore = this.#packs.size;
  }

  async #isLong(prefix: string): Promise<boolean> {
    const range = IDBKeyRange.bound(prefix, endOf(prefix));
    const [keys] = await atOnce(this.#database.transaction('entries'), ({ store }) => [
      store.getAllKeys(range, leastKeys.list),
    ]);
    return keys.length === leastKeys.list;
  }

  async #packSpan({ from: start, to }: Span, isCurrent: () => boolean): Promise<void> {
    for (let from = start; from < to && isCurrent(); ) {
      const { entries, end } = await readRange(this.#database, from, to, this.#damage);
      if (entries.length >= leastKeys.pack && isCurrent()) await this.#write([['pack', from, end], pack(entries)]);
      from = end;
    }
  }

  /** Stamps the packs with this opening, and adds one. */
  async #write(added?: readonly [PackKey, Pack]): Promise<void> {
    const areAllOutdated = this.#packs.size === 0;
    if (added) this.#packs.add(added[0]);
    await atOnce(this.#database.transaction('meta', 'readwrite', { durability: 'relaxed' }), ({ store }) => [
      areAllOutdated && store.delete(allPacks()),
      added && store.put(withChecksum(String(added[0]), added[1]), added[0]),
      // The disk may have refused the epoch at the opening.
      store.put(this.#epoch, 'epoch'),
      store.put(stampOf(this.#epoch), 'packed'),
    ]);
  }
}
