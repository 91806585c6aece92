/**
 * One node's database, as IndexedDB provides it. Invariants: batches complete in the order of their writes, each as a whole
 * or not at all. When a strict batch completes, it and all batches before it are durable. A relaxed batch becomes durable some
 * time later. A crash loses the batches that are incomplete, though it may still commit the first of them. A power cut also
 * loses the last batches that are not synced.
 *
 *     issued ──(random delay)──▶ completed ──(at once if strict, else later)──▶ synced
 *              lost by a crash               lost by a power cut
 */

import type { MembershipHistory } from '../../src/core/dynamo/ring/history.ts';
import type { VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../src/core/ids.ts';
import type {
  Alive,
  Entry,
  Found,
  Opened,
  Read,
  ReapedShard,
  StoredEntries,
  WriteBatch,
} from '../../src/core/storage.ts';
import { covers, has, isReaped } from './oracle.ts';
import type { SeededRandom } from './random.ts';

interface StoredKey {
  readonly entry: Entry;
  readonly values: ReadonlyMap<string, Uint8Array>;
}

/** The content of a disk at one moment. */
export interface DiskImage {
  storeId: string;
  epoch: number;
  /** The number of the last opening, which no other has. */
  opening: number;
  history: MembershipHistory;
  alive?: Alive;
  reaped?: readonly ReapedShard[];
  readonly keys: Map<string, StoredKey>;
}

export type Backup = DiskImage;

const emptyImage = (storeId: string): DiskImage => ({
  storeId,
  epoch: 0,
  opening: 0,
  history: [],
  keys: new Map(),
});

function apply(image: DiskImage, batch: WriteBatch): void {
  for (const written of batch.reaped ?? [])
    image.reaped = [...(image.reaped ?? []).filter(({ shard }) => shard !== written.shard), written];
  for (const write of batch.writes) {
    if (write.kind === 'epoch') image.epoch = write.epoch;
    else if (write.kind === 'history') image.history = write.history;
    else if (write.kind === 'alive') image.alive = write.alive;
    else if (write.entry === undefined) image.keys.delete(write.key);
    else {
      const values = new Map(image.keys.get(write.key)?.values);
      for (const dot of write.drop) values.delete(dotName(dot));
      for (const [dot, value] of write.values) values.set(dotName(dot), value);
      image.keys.set(write.key, { entry: write.entry, values });
    }
  }
}

export interface DiskEvents {
  /** Simulated time in ms. */
  now(): number;
  after(delay: number, run: () => void): void;
  /** The batch is complete: `entry()` shows it from now on. */
  committed(batch: WriteBatch): void;
}

type Answer = (found: Found) => void;

export class Disk {
  /** Mean ms for one batch. */
  latency: number;
  /** If true, each batch and each read takes exactly `latency`. */
  isSteady = false;
  /** If true, every batch fails: the disk is full. */
  full = false;
  /** Probability that a batch fails for an unknown reason. */
  failing = 0;
  /** Called once, when the next batch is under way. */
  onNextWrite: (() => void) | undefined;
  readonly #random: SeededRandom;
  readonly #events: DiskEvents;
  #completed: DiskImage;
  #synced: DiskImage;
  #unsynced: WriteBatch[] = [];
  #pending: WriteBatch[] = [];
  #lastCompletion = 0;
  /** Grows when the process that used the disk ends. The callbacks of that process are void. */
  #opening = 0;
  #isOpen = false;
  /** Values that rot has ever taken. */
  readonly #decayed = new Set<string>();

  constructor(random: SeededRandom, latency: number, events: DiskEvents) {
    this.#random = random;
    this.latency = latency;
    this.#events = events;
    const storeId = random.name();
    this.#completed = emptyImage(storeId);
    this.#synced = emptyImage(storeId);
  }

  get storeId(): string {
    return this.#completed.storeId;
  }

  /** Opens the database, and commits the next epoch strictly. */
  open(): Opened {
    // If the database is lost twice in a row, it is still open here. Its pending writes end first.
    if (this.#isOpen) this.crash();
    this.#opening += 1;
    this.#isOpen = true;
    this.#completed.epoch += 1;
    this.#completed.opening = this.#opening;
    this.#sync();
    const { keys, opening, ...identity } = this.#completed;
    return {
      ...identity,
      entries: [...keys].map(([key, stored]) => [key, stored.entry] as const),
    };
  }

  /** Fails if the disk is full, or not open. */
  write(batch: WriteBatch, ended: (ok: boolean) => void): void {
    if (!this.#isOpen) {
      this.#events.after(1, () => ended(false));
      return;
    }
    const opening = this.#opening;
    this.#pending.push(batch);
    const fails = this.full || (this.failing > 0 && this.#random.chance(this.failing));
    const now = this.#events.now();
    this.#lastCompletion = Math.max(this.#lastCompletion, now + this.#duration());
    this.#events.after(this.#lastCompletion - now, () => {
      if (opening !== this.#opening) return;
      this.#pending.shift();
      if (!fails) this.#complete(batch);
      ended(!fails);
    });
    const { onNextWrite } = this;
    this.onNextWrite = undefined;
    onNextWrite?.();
  }

  /**
   * Answers after all earlier writes have ended. Reads do not wait for each other. If the disk is lost first, there is
   * no answer.
   */
  read(read: Read, answer: Answer): void {
    const opening = this.#opening;
    const now = this.#events.now();
    if (!this.#isOpen) return;
    // The disk reads as soon as all earlier writes are complete. The answer comes a while later.
    this.#events.after(Math.max(this.#lastCompletion - now, 1), () => {
      if (opening !== this.#opening) return;
      const stored = this.#completed.keys.get(read.key);
      const entry = read.withEntry ? stored?.entry : undefined;
      const found = { entry, values: read.dots.map((dot) => stored?.values.get(dotName(dot))) };
      this.#events.after(this.#duration(), () => {
        if (opening === this.#opening) answer(found);
      });
    });
  }

  #duration(): number {
    return this.isSteady ? this.latency : this.#random.around(this.latency);
  }

  /** Ends the process. Incomplete batches are lost, except for a random first part. */
  crash(): void {
    this.#closeAfter(this.#pending.length === 0 ? 0 : this.#random.int(0, this.#pending.length));
  }

  /** Closes the database after all batches under way. */
  drain(): void {
    this.#closeAfter(this.#pending.length);
  }

  #closeAfter(batches: number): void {
    const pending = this.#pending;
    this.#close();
    if (!this.full) for (const batch of pending.slice(0, batches)) this.#complete(batch);
  }

  /** Ends the machine: a crash that also loses the last batches that are not synced. Returns whether any were lost. */
  powerCut(): boolean {
    this.crash();
    const kept = this.#unsynced.length === 0 ? 0 : this.#random.int(0, this.#unsynced.length);
    const lost = this.#unsynced.length - kept;
    for (const batch of this.#unsynced.slice(0, kept)) apply(this.#synced, batch);
    this.#unsynced = [];
    this.#completed = { ...this.#synced, keys: new Map(this.#synced.keys) };
    return lost > 0;
  }

  /** Deletes everything. The next opening has a new store id. */
  wipe(): void {
    this.#close();
    const storeId = this.#random.name();
    this.#completed = emptyImage(storeId);
    this.#synced = emptyImage(storeId);
    this.#unsynced = [];
  }

  /** The note of the room's time becomes that of a node that has run for so many ms more. */
  age(ms: number): void {
    this.#sync();
    const { alive } = this.#completed;
    if (alive === undefined) return;
    this.#completed.alive = { ...alive, uptime: alive.uptime + ms, at: alive.at + ms };
    this.#synced.alive = this.#completed.alive;
  }

  backup(): Backup {
    return { ...this.#completed, keys: new Map(this.#completed.keys) };
  }

  restore(copy: Backup): void {
    this.wipe();
    this.#completed = { ...copy, keys: new Map(copy.keys) };
    this.#synced = { ...copy, keys: new Map(copy.keys) };
  }

  /** Loses some keys, with all that was known of them. The store id stays. */
  vanish(): void {
    this.#sync();
    for (const key of this.#random.shuffle([...this.#completed.keys.keys()])) {
      if (!this.#random.chance(0.4)) continue;
      this.#completed.keys.delete(key);
      this.#synced.keys.delete(key);
    }
  }

  /** Makes some values unreadable, but not the records that name them. Returns how many. `only` names their dots; else chance decides. */
  rot(only?: readonly Dot[]): number {
    const rots = (name: string): boolean => only?.some((dot) => dotName(dot) === name) ?? this.#random.chance(0.3);
    let count = 0;
    for (const [key, { entry, values }] of [...this.#completed.keys]) {
      const left = new Map([...values].filter(([name]) => !rots(name)));
      if (left.size === values.size) continue;
      count += values.size - left.size;
      for (const name of values.keys()) if (!left.has(name)) this.#decayed.add(`${name}/${key}`);
      this.#completed.keys.set(key, { entry, values: left });
      const synced = this.#synced.keys.get(key);
      if (synced === undefined) continue;
      const stays = new Map([...synced.values].filter(([name]) => left.has(name) || !values.has(name)));
      this.#synced.keys.set(key, { entry: synced.entry, values: stays });
    }
    return count;
  }

  /** Whether the disk has the write, or knows that it was replaced. */
  knows(key: string, dot: Dot): boolean {
    const entry = this.entry(key);
    if (entry !== undefined && covers(entry.seen, dot)) return !has(this.#unreadable(key), dot);
    return this.hasReaped(key, dot);
  }

  /** Whether the disk knows that the write was replaced. */
  hasReplaced(key: string, dot: Dot): boolean {
    const entry = this.entry(key);
    return entry !== undefined && covers(entry.seen, dot) && !has(entry.live, dot);
  }

  /** Whether the disk's reaped set has the write ([REAP-1]). */
  hasReaped(key: string, dot: Dot): boolean {
    return isReaped(this.#completed.reaped, key, dot);
  }

  #unreadable(key: string): readonly VersionMetadata[] {
    const stored = this.#completed.keys.get(key);
    return (stored?.entry.live ?? []).filter(({ dot, size }) => size > 0 && stored?.values.has(dotName(dot)) !== true);
  }

  /** Keys with a lost value that was neither written again nor given up. */
  get rotten(): readonly string[] {
    return [...this.#completed.keys.keys()].filter((key) => this.hasLost(key));
  }

  /** Whether a value of the key is unreadable. */
  hasLost(key: string): boolean {
    return this.#unreadable(key).length > 0;
  }

  /** Versions of the key whose values are missing, although no rot has taken them. */
  unwritten(key: string): readonly VersionMetadata[] {
    return this.#unreadable(key).filter(({ dot }) => !this.#decayed.has(`${dotName(dot)}/${key}`));
  }

  /** The committed entry of the key, if any. */
  entry(key: string): Entry | undefined {
    return this.#completed.keys.get(key)?.entry;
  }

  /** The committed value of a version; undefined if it is unreadable. */
  value(key: string, dot: Dot): Uint8Array | undefined {
    return this.#completed.keys.get(key)?.values.get(dotName(dot));
  }

  keys(): IterableIterator<string> {
    return this.#completed.keys.keys();
  }

  /** The entries after this key, in the order of keys: all, or at most `most`. */
  entriesAfter(key: string, most = Number.POSITIVE_INFINITY): StoredEntries {
    const keys = [...this.keys()].filter((other) => other > key).sort();
    return keys.slice(0, most).flatMap((other) => {
      const entry = this.entry(other);
      return entry ? [[other, entry] as const] : [];
    });
  }

  get history(): MembershipHistory {
    return this.#completed.history;
  }

  /** How many ms the room had run when the node last noted that. */
  get uptime(): number {
    return this.#completed.alive?.uptime ?? 0;
  }

  get note(): Alive | undefined {
    return this.#completed.alive;
  }

  get syncNote(): Alive['synced'] {
    return this.#completed.alive?.synced;
  }

  #close(): void {
    this.#opening += 1;
    this.#isOpen = false;
    this.#pending = [];
    this.#lastCompletion = this.#events.now();
  }

  #complete(batch: WriteBatch): void {
    apply(this.#completed, batch);
    this.#unsynced.push(batch);
    if (batch.strict) this.#sync();
    else {
      this.#events.after(this.#random.around(500), () => {
        if (this.#unsynced.includes(batch)) this.#sync(batch);
      });
    }
    this.#events.committed(batch);
  }

  /** Makes batches durable: up to and including `last`, or all. */
  #sync(last?: WriteBatch): void {
    const count = last === undefined ? this.#unsynced.length : this.#unsynced.indexOf(last) + 1;
    for (const batch of this.#unsynced.splice(0, count)) apply(this.#synced, batch);
    if (last === undefined) {
      this.#synced.epoch = this.#completed.epoch;
      this.#synced.opening = this.#completed.opening;
    }
  }
}
