/**
 * A disk can lose or damage data unnoticed, and anti-entropy would not see that, since the Merkle trees are in memory. The
 * *scrub* slowly reads all keys back, a few at a time, and compares them with what this node believes to have stored ([AE-6]).
 * So a loss is found while other replicas still have the data.
 *
 *   entry and values as believed ─► next key        all values at hand ─► written again from memory
 *                      └ something lacks or differs ┤
 *                                                   └ a value is gone ─► given up, and repaired by the others
 *
 * The invariant: a key is judged only if it has not changed since it was asked for, and has no write under way.
 * Scenarios: sim/scenarios/storage.test.ts.
 */
import type { Handlers } from '../../step/handlers.ts';
import type { Entry, Found } from '../../storage.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { IndexedKey } from '../replica/key-index.ts';
import type { Replica } from '../replica/replica.ts';
import type { ValueReader } from '../replica/value-reader.ts';
import { sizeOf, textOf, type VersionMetadata } from '../version/state.ts';

type Env = Needs<'out' | 'random' | 'disk' | 'clocks' | 'timers' | 'pacing'>;

/** The most that one slice reads: keys, and bytes of values. One key is always read. */
const SLICE_KEYS = 8;
const SLICE_BYTES = 1_048_576;
/** A pass over all keys begins at least this many intervals (`times.scrub`) after the previous one began. */
const PASS_SLICES = 60;

export class Scrub {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #values: ValueReader;
  /** The number of keys that storage was asked for, and has not answered yet. */
  #reading = 0;
  /** The keys that are left of this pass; undefined between two passes. */
  #left: Iterator<[string, IndexedKey]> | undefined;
  #hasBegun = false;
  #nextPass = Number.NEGATIVE_INFINITY;

  constructor(env: Env, replica: Replica, values: ValueReader) {
    this.#env = env;
    this.#replica = replica;
    this.#values = values;
  }

  register(on: Handlers): void {
    on.timers.handle('scrub', (timer) => this.#env.timers.at(this.tick(), timer));
  }

  /** Storage was opened: its entries were just read. */
  clear(): void {
    this.#left = undefined;
    this.#nextPass = this.#env.now + PASS_SLICES * this.#env.times.scrub;
    this.#hasBegun = false;
  }

  /**
   * For a node that returns after an absence. Its visits may all be too short for a whole pass, so its first pass
   * begins at once, at a random key ([AE-6]).
   */
  #beginAnywhere(): void {
    this.#hasBegun = true;
    this.#left = this.#replica.keys();
    for (let skip = this.#env.random.below(this.#replica.size) - SLICE_KEYS; skip > 0; skip--) this.#left.next();
  }

  /** Reads the next slice, if the disk is idle. Returns when to call again. */
  tick(): number {
    const { now } = this.#env;
    const again = now + this.#env.times.scrub;
    if (!this.#replica.isOpen || this.#values.isReading || this.#reading > 0) return again;
    if (!this.#env.pacing.takesTurn('scrub')) return again;
    if (!this.#hasBegun && this.#env.clocks.hasReturned) this.#beginAnywhere();
    if (this.#left === undefined) {
      // Just after its start, a node does not know yet whether it has returned from an absence. So it checks again soon, not only at the next pass.
      if (now < this.#nextPass) return this.#env.clocks.visitMs === 0 ? again : this.#nextPass;
      this.#hasBegun = true;
      this.#left = this.#replica.keys();
      this.#nextPass = now + PASS_SLICES * this.#env.times.scrub;
    }
    let bytes = 0;
    while (this.#reading < SLICE_KEYS && bytes < SLICE_BYTES) {
      const next = this.#left.next();
      if (next.done) {
        this.#left = undefined;
        this.#env.out.mark('scrubbed');
        return Math.max(again, this.#nextPass);
      }
      const [key, { entry }] = next.value;
      if (this.#replica.uncommitted(key) !== undefined) continue;
      const dots = withValue(entry).map(({ dot }) => dot);
      this.#reading += 1;
      this.#env.disk.read({ key, dots, withEntry: true }, (found) => {
        this.#reading -= 1;
        const isAsItWas = this.#replica.indexed(key)?.entry === entry && this.#replica.uncommitted(key) === undefined;
        if (isAsItWas) this.#judge(key, entry, found);
      });
      bytes += sizeOf(entry.live);
    }
    return again;
  }

  #judge(key: string, entry: Entry, found: Found): void {
    const unreadable: VersionMetadata[] = [];
    for (const [at, version] of withValue(entry).entries()) {
      const value = found.values[at];
      if (value?.length === version.size) this.#replica.writes.cache(key, version.dot, value);
      else unreadable.push(version);
    }
    if (unreadable.length === 0 && found.entry !== undefined && sameEntry(found.entry, entry)) return;
    this.#env.out.mark('rot-found');
    // A value that is still in the cache can be written again.
    const lost = unreadable
      .filter((version) => this.#replica.writes.value(key, version) === undefined)
      .map(({ dot }) => dot);
    if (lost.length === 0) this.#replica.restore(key);
    else this.#replica.lost(key, lost);
  }
}

/** The versions that have a value on disk. An empty value is not stored. */
const withValue = (entry: Entry) => entry.live.filter(({ size }) => size > 0);

const sameEntry = (a: Entry, b: Entry): boolean =>
  a === b || (textOf(a) === textOf(b) && a.hintFor.join() === b.hintFor.join());
