/**
 * Keeps background replication from flooding the link to one peer, and small keys from waiting behind large ones ([NET-17]). A
 * *copy* is a key that the peer lacks. This queue orders the copies by size class, and limits those under way by a window that
 * follows the bandwidth. It decides which copy is next; outgoing.ts sends it.
 * The invariants: a key waits once and is under way once, and no copy waits for one of a larger size class.
 */

import { type Dot, sameDot } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { StoreReason } from '../../message.ts';
import { SHORT_BYTES } from '../../message-contents.ts';
import type { KeyState } from '../version/state.ts';

/** In rising order: the receiver's handling of each reason includes that of the earlier ones. So a copy for two reasons takes the later one. */
const REASONS = ['repair', 'hint', 'sync'] as const satisfies readonly StoreReason[];
export type CopyReason = (typeof REASONS)[number];

export type CopyOutcome =
  /** `lacksValue`: this node could not read one of the values, so the peer has not got all of `state`. */
  | { readonly kind: 'stored'; readonly state: KeyState; readonly lacksValue: boolean }
  /** `refused`: by the peer's disk. `lost`: no answer will come. */
  | { readonly kind: 'refused' | 'lost' };

/** The terms on which a part of the node wants a key sent. */
export interface CopyTerms {
  readonly reason: CopyReason;
  /** Whether this node may drop its own copy once the peer has it ([STO-10]). */
  readonly strict: boolean;
  /** The versions that the peer has. */
  readonly known: readonly Dot[];
}

export interface Copy extends CopyTerms {
  readonly key: string;
  /** The approximate size on the wire. */
  readonly bytes: number;
  /** Whether a user waits for it. */
  readonly isAwaited: boolean;
  /** The callbacks for the copy's outcome, one for each reason. A later request for the same reason replaces the earlier callback. */
  readonly listeners: Readonly<Partial<Record<CopyReason, (outcome: CopyOutcome) => void>>>;
}

/** The size classes, each given by the most bytes of a copy in it. */
const CLASSES = [SHORT_BYTES, limits.frameBytes, limits.answerBytes, Number.POSITIVE_INFINITY];
/** The index in `CLASSES` from which on a copy counts as long. */
const LONG = 2;

const classOf = ({ bytes }: Copy): number => CLASSES.findIndex((most) => bytes <= most);

export const isLong = (copy: Copy): boolean => classOf(copy) >= LONG;

/** Short copies go first, and within a class the awaited ones. */
const rankOf = (copy: Copy): number => 2 * classOf(copy) + (copy.isAwaited ? 0 : 1);

const shortestFirst = (copies: ReadonlyMap<string, Copy>): Copy[] =>
  [...copies.values()].sort((a, b) => a.bytes - b.bytes);

const WINDOW = {
  /** One copy is on the link while the one before is being committed. */
  leastCopies: 2,
  /** With round trips of 100 ms, a visit of ten seconds can send some 20,000 keys. */
  mostCopies: 256,
  leastBytes: 2 * limits.frameBytes,
  /** The window grows until acks take this many ms longer than the quickest one. Other messages on the link are delayed by about as much. */
  queueMs: 400,
};

const has = (dots: readonly Dot[], dot: Dot): boolean => dots.some((other) => sameDot(other, dot));

/** Whether sending a state on the terms `a` makes it needless to send it on the terms `b`. */
export const satisfies = (a: CopyTerms, b: CopyTerms): boolean =>
  REASONS.indexOf(a.reason) >= REASONS.indexOf(b.reason) &&
  (a.strict || !b.strict) &&
  a.known.every((dot) => has(b.known, dot));

const united = (a: Copy, b: Copy): Copy => ({
  key: a.key,
  reason: REASONS.indexOf(a.reason) > REASONS.indexOf(b.reason) ? a.reason : b.reason,
  strict: a.strict || b.strict,
  known: a.known.filter((dot) => has(b.known, dot)),
  bytes: Math.max(a.bytes, b.bytes),
  isAwaited: a.isAwaited || b.isAwaited,
  listeners: { ...a.listeners, ...b.listeners },
});

export class CopyQueue {
  /** By rank and key, in the order in which they came. */
  readonly #waiting = Array.from({ length: 2 * CLASSES.length }, () => new Map<string, Copy>());
  readonly #underWay = new Map<string, Copy>();
  /** By class, the copies under way and their bytes. */
  readonly #loads = CLASSES.map(() => ({ copies: 0, bytes: 0 }));
  #windowBytes = WINDOW.leastBytes;
  #quickestMs = Number.POSITIVE_INFINITY;

  get isEmpty(): boolean {
    return this.#underWay.size === 0 && this.#waiting.every(({ size }) => size === 0);
  }

  get hasLongCopies(): boolean {
    return (
      this.#loads.slice(LONG).some(({ copies }) => copies > 0) ||
      this.#waiting.slice(2 * LONG).some(({ size }) => size > 0)
    );
  }

  /** Whether a copy of the key, waiting or under way, has a listener for this reason. */
  has(key: string, reason: CopyReason): boolean {
    return (this.#underWay.get(key)?.listeners[reason] ?? this.waiting(key)?.listeners[reason]) !== undefined;
  }

  waiting(key: string): Copy | undefined {
    return this.#waiting.find((copies) => copies.has(key))?.get(key);
  }

  add(copy: Copy): void {
    const before = this.waiting(copy.key);
    const both = before ? united(before, copy) : copy;
    if (before && rankOf(before) !== rankOf(both)) this.remove(before);
    this.#waiting[rankOf(both)]?.set(both.key, both);
  }

  remove(copy: Copy): void {
    this.#waiting[rankOf(copy)]?.delete(copy.key);
  }

  /** Removes the waiting copies: all, or those of this copy's class and of longer ones. */
  removeFrom(copy?: Copy): Copy[] {
    const ranks = this.#waiting.slice(copy ? 2 * classOf(copy) : 0);
    const removed = ranks.flatMap((copies) => [...copies.values()]);
    for (const copies of ranks) copies.clear();
    return removed;
  }

  /**
   * Takes the waiting copies that fit into the window and have at most `longest` bytes, and marks them as under way. `mostCopies` is finite for a
   * peer that is short of disk space. The shortest copies then go first, since deletions are short and free space for the others.
   */
  take(mostBytes: number, longest: number, mostCopies = Number.POSITIVE_INFINITY): Copy[] {
    const taken: Copy[] = [];
    for (const copies of this.#waiting) {
      for (const copy of Number.isFinite(mostCopies) ? shortestFirst(copies) : copies.values()) {
        if (this.#underWay.size >= mostCopies) return taken;
        if (copy.bytes > longest || !this.#hasRoom(copy, mostBytes)) return taken;
        if (this.#underWay.has(copy.key)) continue;
        copies.delete(copy.key);
        this.#underWay.set(copy.key, copy);
        this.#count(copy, 1);
        taken.push(copy);
      }
    }
    return taken;
  }

  #hasRoom(copy: Copy, mostBytes: number): boolean {
    const { copies = 0, bytes = 0 } = this.#loads[classOf(copy)] ?? {};
    if (copies >= WINDOW.mostCopies || bytes >= mostBytes) return false;
    return copies < WINDOW.leastCopies || bytes < this.#windowBytes;
  }

  #count(copy: Copy, sign: 1 | -1): void {
    const load = this.#loads[classOf(copy)];
    if (load === undefined) return;
    load.copies += sign;
    load.bytes += sign * copy.bytes;
  }

  /** The copy is no longer under way. */
  ended(copy: Copy): void {
    this.#underWay.delete(copy.key);
    this.#count(copy, -1);
  }

  /** A message of `bytes` was acked after `ms`. Adapts the window, which can double or halve within a round trip. */
  acked(bytes: number, ms: number): void {
    this.#quickestMs = Math.min(this.#quickestMs, ms);
    const change = ms < this.#quickestMs + WINDOW.queueMs ? bytes : -bytes / 2;
    this.#windowBytes = Math.min(limits.windowBytes, Math.max(WINDOW.leastBytes, this.#windowBytes + change));
  }
}
