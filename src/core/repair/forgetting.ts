/**
 * The one rule of forgetting ([DEL-2]): replaced and deleted versions are remembered until the room has run for `reapMemory` since, in
 * whole days. The invariant: a node compares only after it has forgotten what has had its time, and takes none of that back from others.
 * Scenarios: sim/scenarios/forgetting.test.ts.
 */
import type { Environment } from '../environment.ts';
import type { Replica } from '../replica/replica.ts';
import type { SlicedWork } from '../slices.ts';

const noJump = { from: Number.POSITIVE_INFINITY, by: 0 };

export class Forgetting {
  readonly #env: Environment;
  readonly #replica: Replica;
  /** The second before which this node has forgotten, or is about to. It moves each day, and with `reapMemory` ([CFG-1]). */
  #oldest: number | undefined;
  /** A jump of the room's time: the second from which it jumped, and by how many seconds more than the node was away. */
  #jump = noJump;
  /** The last jump by which the entries were dated, and the write after which the disk has the dates. */
  #dated: { readonly from: number; readonly by: number; readonly write: number } | undefined;

  constructor(env: Environment, replica: Replica) {
    this.#env = env;
    this.#replica = replica;
  }

  /** Storage was opened, or takes writes again after it may have refused to forget or to date something. */
  clear(): void {
    this.#oldest = undefined;
    if (this.#dated && this.#dated.write > this.#replica.lastWritten) this.jumped(this.#dated.from, this.#dated.by);
    this.#dated = undefined;
  }

  /**
   * The room's time has jumped ahead from this second. Later times, which this node has noted while it was alone, become now. If
   * the node was away for `by` seconds less than the jump, as when two rooms become one, nothing has grown old by these seconds.
   */
  jumped(from: number, by: number): void {
    this.#jump = { from: Math.min(from, this.#jump.from), by: this.#jump.by + by };
  }

  /** Begins to forget what is due today. Returns whether that is done. */
  catchUp(): boolean {
    const { day, times, slices } = this.#env;
    if (!this.#replica.isOpen) return false;
    const oldest = ((day - Math.ceil(times.reapMemory / times.day)) * times.day) / 1000;
    if (oldest !== this.#oldest) {
      this.#oldest = oldest;
      slices.begin('forget', this.#forget(oldest));
    }
    return !slices.isUnderWay('forget');
  }

  *#forget(oldest: number): SlicedWork {
    const jump = this.#jump;
    if (jump.from < Number.POSITIVE_INFINITY || jump.by * 1000 > this.#env.times.day) {
      let write: number | undefined;
      for (const [key] of this.#replica.keys()) {
        write = this.#replica.date(key, this.#env.second, jump) ?? write;
        yield;
      }
      if (write !== undefined) this.#dated = { ...jump, write };
      if (this.#jump === jump) this.#jump = noJump;
    }
    this.#replica.oldest = oldest;
    for (const [key] of this.#replica.keys()) {
      this.#replica.forget(key);
      yield;
    }
  }
}
