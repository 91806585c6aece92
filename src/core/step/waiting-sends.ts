/**
 * Keeps a node from acknowledging a write that is not on its disk yet. A driver parks here each message that is marked `after` a write (see
 * ready.ts). The invariant: that message leaves when the write is complete, and never if the write failed. The browser's driver and the
 * simulator's use this class; the node itself does not.
 */
import type { Ready, Send } from '../ready.ts';

export class WaitingSends {
  /** Every write under way has an entry. */
  readonly #byWrite = new Map<number, Send[]>();

  /** Registers the write of a Ready, and keeps the messages that wait for a write. Returns the messages to send at once. */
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
