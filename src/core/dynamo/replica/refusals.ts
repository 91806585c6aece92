/**
 * If this node's disk has refused a write, other replicas may have stored it, and this node's answers for that key are stale.
 * This file remembers such writes for `refusalMs`, so that those answers do not count towards the read quorum R ([STO-12]).
 */
import { includes, type Seen } from '../version/seen.ts';

/** In ms. Longer than a node pauses before it sends a refused state again. */
export const refusalMs = 60_000;

export class Refusals {
  /** The oldest first. */
  readonly #ofKey = new Map<string, { readonly seen: Seen; readonly at: number }>();

  add(key: string, seen: Seen, now: number): void {
    this.#ofKey.delete(key);
    this.#ofKey.set(key, { seen, at: now });
    for (const [oldest, { at }] of this.#ofKey) {
      if (now - at < refusalMs) break;
      this.#ofKey.delete(oldest);
    }
  }

  /**
   * Whether the key's clock `own` still lacks a write that the disk has refused. `isMended`: the disk takes writes
   * again, and this node has caught up with the other owners, which ends the doubt early.
   */
  isLacking(key: string, own: Seen, isMended: boolean, now: number): boolean {
    const refused = this.#ofKey.get(key);
    if (refused === undefined) return false;
    const isOver = now - refused.at >= refusalMs || isMended;
    if (!isOver && !includes(own, refused.seen)) return true;
    this.#ofKey.delete(key);
    return false;
  }

  clear(): void {
    this.#ofKey.clear();
  }
}
