/** A phone with one browser profile: all that its tabs share. */

import { Connection, type Speed } from './connection.ts';
import { Disk } from './indexed-db.ts';
import { Locks } from './locks.ts';
import { callingProgram, emit, type Machine } from './program.ts';

export class Device implements Machine {
  readonly name: string;
  readonly connection: Connection;
  readonly indexedDB: Disk;
  readonly locks = new Locks();
  readonly localStorage = new WebStorage();
  skewMs = 0;
  /** The address that a tab has shown last. */
  lastAddress: string | undefined;

  constructor(name: string, speed: Speed, writeMs: number) {
    this.name = name;
    this.connection = new Connection(speed);
    this.indexedDB = new Disk(writeMs);
  }
}

export class WebStorage {
  readonly #items = new Map<string, string>();

  get length(): number {
    return this.#items.size;
  }

  key(at: number): string | null {
    return [...this.#items.keys()][at] ?? null;
  }

  getItem(key: string): string | null {
    return this.#items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    this.#items.set(key, String(value));
  }

  removeItem(key: string): void {
    this.#items.delete(key);
  }
}

const channels = new Set<TabChannel>();

/** A BroadcastChannel. */
export class TabChannel extends EventTarget {
  readonly name: string;
  readonly #program = callingProgram();

  constructor(name: string) {
    super();
    this.name = name;
    channels.add(this);
    this.#program.atEnd(() => this.close());
  }

  postMessage(message: unknown): void {
    if (!channels.has(this)) throw new DOMException('The channel is closed.', 'InvalidStateError');
    for (const other of channels) {
      if (other === this || other.name !== this.name || other.#program.machine !== this.#program.machine) continue;
      const data = structuredClone(message);
      other.#program.after(1, () => channels.has(other) && emit(other, 'message', { data }));
    }
  }

  close(): void {
    channels.delete(this);
  }
}
