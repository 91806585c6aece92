/**
 * Keeps repair from sending the keys of an import twice. An import reaches this node's own disk faster than its puts reach the
 * owners (see commit-first.ts), so anti-entropy would find those keys missing there. This file tells whether an import is under
 * way, and repair waits for it ([AE-11]).
 *
 * An import leaves a backlog of keys. A busy page does not: either the connection keeps up with its puts, or it writes the same keys
 * over and over.
 *
 * The invariant: repair waits only while the import makes progress, and never longer than `LONGEST_MS`.
 * Shortcut: an import of 1,000 items takes 546 kB instead of 671 kB.
 * Tests: importing.test.ts, sim/histories/import-stories.ts.
 */
import type { Facts } from '../dynamo/capabilities/facts.ts';

/** Pending puts are a backlog if they have more keys, or if one has waited this long. */
const BACKLOG = { keys: 256, ms: 1000 };

/** An import with its undo and redo writes a key this often. A key that gets more puts before they have all ended belongs to a busy page. */
const PUTS_OF_KEY = 3;

/** In ms. A client that never stops writing must not switch repair off. */
const LONGEST_MS = 600_000;

/** An import has stalled if it makes no progress for this number of request timeouts. */
const STALLED_TIMEOUTS = 2;

export class Importing {
  readonly #env: Pick<Facts, 'now' | 'times'>;
  /** The keys whose puts await their owners, oldest first. */
  readonly #keys = new Map<string, { readonly since: number; puts: number }>();
  #beganAt = 0;
  #progressedAt = 0;

  constructor(env: Pick<Facts, 'now' | 'times'>) {
    this.#env = env;
  }

  get isUnderWay(): boolean {
    const { now, times } = this.#env;
    const [oldest] = this.#keys.values();
    const isBacklog = this.#keys.size > BACKLOG.keys || (oldest !== undefined && now >= oldest.since + BACKLOG.ms);
    const stallsAt = this.#progressedAt + STALLED_TIMEOUTS * times.requestTimeout;
    return isBacklog && now < Math.min(stallsAt, this.#beganAt + LONGEST_MS);
  }

  /** One of many held puts has begun, and no other put of its key is pending. */
  add(key: string): void {
    const { now } = this.#env;
    if (this.#keys.size === 0) this.#beganAt = now;
    this.#keys.set(key, { since: now, puts: 1 });
    this.#progressedAt = now;
  }

  /** A further put of the key has begun. */
  addAgain(key: string): void {
    const pending = this.#keys.get(key);
    if (pending && ++pending.puts > PUTS_OF_KEY) this.#keys.delete(key);
  }

  /** A put of the key has ended. `isLast`: no other one is pending. */
  ended(key: string, isLast: boolean): void {
    if (this.#keys.has(key)) this.#progressedAt = this.#env.now;
    if (isLast) this.#keys.delete(key);
  }
}
