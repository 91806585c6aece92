/**
 * StoragePort in memory, for tests and for hosts without a disk. A MemoryDisk remains when its MemoryStorage is
 * closed, and can be made to fail as disks do. The invariant: a batch is on the disk as a whole, in the order
 * of the calls, before its promise resolves, and data that is read shares nothing with its writer. Entries
 * never change, so they are copied only when they are read. Values are bytes, which their writer may use again.
 */

import { bindMethods } from '../api/bind-methods.ts';
import { StorageFailure, type StoragePort, type Stored } from '../api/ports.ts';
import type { MembershipHistory } from '../core/dynamo/ring/history.ts';
import { dotName } from '../core/ids.ts';
import type { Alive, Entry, Found, Read, ReapedShard, Write, WriteBatch } from '../core/storage.ts';
import { randomId } from '../runtime/random-id.ts';

interface StoredKey {
  entry: Entry;
  readonly values: Map<string, Uint8Array>;
}

/** A disk that outlives its storage, and can fail as real ones do. */
export class MemoryDisk {
  #storeId: string | undefined;
  #epoch = 0;
  #history: MembershipHistory = [];
  #alive: Alive | undefined;
  readonly #reaped = new Map<number, ReapedShard>();
  /** The stored keys. */
  readonly keys = new Map<string, StoredKey>();
  /** Whether writes fail, after `fill`. */
  isFull = false;
  readonly #newStoreId: () => string;
  #onLost: (() => void) | undefined;

  /** `newStoreId` names a new database, for tests that need the same names each time; default: random names. */
  constructor(newStoreId: () => string = randomId) {
    this.#newStoreId = newStoreId;
    bindMethods(this);
  }

  /** Makes every write fail as on a full disk, until `free`. */
  fill(): void {
    this.isFull = true;
  }

  /** Lets writes succeed again. */
  free(): void {
    this.isFull = false;
  }

  /** Breaks the connection to the storage that has the disk open. The data stays. */
  lose(): void {
    const onLost = this.#onLost;
    this.#onLost = undefined;
    onLost?.();
  }

  /** Deletes everything while the disk is in use. */
  wipe(): void {
    this.#storeId = undefined;
    this.#epoch = 0;
    this.#history = [];
    this.#alive = undefined;
    this.#reaped.clear();
    this.keys.clear();
    this.lose();
  }

  /** Opens the disk for a storage. An earlier one loses its connection. */
  attach(onLost: () => void): Stored {
    this.lose();
    this.#onLost = onLost;
    this.#storeId ??= this.#newStoreId();
    this.#epoch++;
    const entries = [...this.keys].map(([key, { entry }]) => [key, entry] as const);
    const alive = this.#alive ? { alive: this.#alive } : {};
    const reaped = this.#reaped.size > 0 ? { reaped: [...this.#reaped.values()] } : {};
    return structuredClone({
      storeId: this.#storeId,
      epoch: this.#epoch,
      history: this.#history,
      ...alive,
      ...reaped,
      entries,
    });
  }

  /** Closes the disk. */
  detach(): void {
    this.#onLost = undefined;
  }

  /** Stores one write, or one shard of the reaped set. */
  apply(write: Write | { readonly kind: 'reaped'; readonly shard: ReapedShard }): void {
    switch (write.kind) {
      case 'reaped':
        this.#reaped.set(write.shard.shard, write.shard);
        return;
      case 'epoch':
        this.#epoch = write.epoch;
        return;
      case 'history':
        this.#history = write.history;
        return;
      case 'alive':
        this.#alive = write.alive;
        return;
      case 'key': {
        if (write.entry === undefined) {
          this.keys.delete(write.key);
          return;
        }
        const values = this.keys.get(write.key)?.values ?? new Map<string, Uint8Array>();
        for (const dot of write.drop) values.delete(dotName(dot));
        for (const [dot, value] of write.values) values.set(dotName(dot), value.slice());
        this.keys.set(write.key, { entry: write.entry, values });
        return;
      }
      default:
        write satisfies never;
    }
  }
}

/** A `StoragePort` in memory. */
export class MemoryStorage implements StoragePort {
  readonly #disk: MemoryDisk;
  /** A request to one connection never reaches a later one. */
  #connection: symbol | undefined;

  /** Pass the disk of an earlier storage to reopen its node. */
  constructor(disk: MemoryDisk = new MemoryDisk()) {
    this.#disk = disk;
    bindMethods(this);
  }

  async open(onLost: () => void): Promise<Stored> {
    const opened = this.#disk.attach(() => {
      this.#connection = undefined;
      onLost();
    });
    this.#connection = Symbol('connection');
    return opened;
  }

  async write(batch: WriteBatch): Promise<void> {
    this.#expectOpen(await this.#turnEnd());
    if (this.#disk.isFull) throw new StorageFailure('full', 'the disk is full');
    for (const write of batch.writes) this.#disk.apply(write);
    for (const shard of batch.reaped ?? []) this.#disk.apply({ kind: 'reaped', shard });
  }

  async read(read: Read): Promise<Found> {
    this.#expectOpen(await this.#turnEnd());
    const stored = this.#disk.keys.get(read.key);
    const entry = read.withEntry ? structuredClone(stored?.entry) : undefined;
    return { entry, values: read.dots.map((dot) => stored?.values.get(dotName(dot))?.slice()) };
  }

  async close(): Promise<void> {
    // It waits as long as a write does, so earlier writes come first.
    await this.#turnEnd();
    if (this.#connection !== undefined) this.#disk.detach();
    this.#connection = undefined;
  }

  async destroy(): Promise<void> {
    this.#disk.wipe();
  }

  /** A write is never on the disk within the turn that asks for it. Resolves with the connection of that turn. */
  async #turnEnd(): Promise<symbol | undefined> {
    const connection = this.#connection;
    await Promise.resolve();
    return connection;
  }

  /** No `await` may lie between this check and the disk, or a write could land behind the next opening. */
  #expectOpen(connection: symbol | undefined): void {
    if (connection === undefined || connection !== this.#connection) {
      throw new StorageFailure('lost', 'the database is not open');
    }
  }
}
