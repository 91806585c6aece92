/**
 * The messages of a node that wait for a write, as each driver must keep them (see ready.ts). The invariant: a message with `after` leaves
 * when that write is complete, and never if it failed. The browser's driver and the simulator's use this; the node itself does not.
 */
import type { Ready, Send } from '../ready.ts';

export class WaitingSends {
  /** Every write under way has an entry. */
  readonly #byWrite = new Map<number, Send[]>();

  /** Takes note of the write of a Ready, and keeps what waits. Returns what leaves at once. */
  take({ writes, sends }: Pick<Ready, 'writes' | 'sends'>): Send[] {
    if (writes !== undefined) this.#byWrite.set(writes.id, []);
    const atOnce: Send[] = [];
    for (const send of sends) {
      if (send.after === undefined) atOnce.push(send);
      // If the write is no longer under way, it has failed, and the message is dropped.
      else this.#byWrite.get(send.after)?.push(send);
    }
    return atOnce;
  }

  /** A write has ended, and the node has heard of it. Returns the messages that leave. */
  release(write: number, complete: boolean): readonly Send[] {
    const waiting = this.#byWrite.get(write) ?? [];
    this.#byWrite.delete(write);
    return complete ? waiting : [];
  }

  isUnderWay(write: number): boolean {
    return this.#byWrite.has(write);
  }

  /** The writes under way. */
  writes(): number[] {
    return [...this.#byWrite.keys()];
  }

  /** How many messages wait. */
  get size(): number {
    return [...this.#byWrite.values()].reduce((sum, sends) => sum + sends.length, 0);
  }

  clear(): void {
    this.#byWrite.clear();
  }
}
