/**
 * The layer's question: what has been forgotten? In the paper, a deleted key keeps its entry for ever, and a write that was truncated from a
 * clock may come back as a sibling (P§4.4). An extension may forget old deletions by their dates, and keep a *reaped set* of the forgotten
 * writes, so that none comes back (forgetting/).
 */
import type { Actor, NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Alive, ReapedShard } from '../../storage.ts';
import type { Seen, Sighting } from '../version/seen.ts';
import type { Dotted, KeyState } from '../version/state.ts';

export interface ForgettingRules {
  /** Forgets the deletions that have expired. Returns false while that is under way, since the Merkle trees are changing then. */
  catchUp(): boolean;
  /** Whether other nodes have the reaped set, so that this node may leave ([REAP-3]). */
  isHandedOver(): boolean;
}

export const forgetsNothing: ForgettingRules = { catchUp: () => true, isHandedOver: () => true };

/** The *room's time* is how long the ring has run. It dates writes, since a device's wall clock may be wrong. */
export interface Clocks {
  /** The room's time in ms. */
  readonly uptime: number;
  /** The date of a write that is made now, in seconds of the room's time ([DEL-2]). */
  readonly second: number;
  /** Whether the peer's count of the room's time is more than a day behind, so that it dates writes too early ([DEL-11]). */
  isBehind(peer: NodeId): boolean;
  /** The fields of a `status` message that report this node's times. */
  toTell(): Pick<MessageOf<'status'>, 'uptime' | 'minute' | 'mayLag'>;
  /** The fields of the node's note that have these times. Undefined while they are unknown. */
  toStore(): Alive | undefined;
  /** The ms until the node writes its note again. */
  readonly notePause: number;
  /** Like `now`, without the time in which this node stood still. */
  readonly awake: number;
  /** For how many ms this node has run without a break. */
  readonly visitMs: number;
  /** Whether this node has come back after a break ([MEM-32]). */
  readonly hasReturned: boolean;
}

/** The room's time stands still, so that no deletion expires. The node never takes a break. */
export const withoutRoomTime = (node: {
  readonly now: number;
  readonly times: { readonly alive: number };
}): Clocks => ({
  uptime: 0,
  second: 0,
  isBehind: () => false,
  toTell: () => ({ uptime: 0 }),
  toStore: () => ({ uptime: 0, at: 0 }),
  get notePause() {
    return node.times.alive;
  },
  get awake() {
    return node.now;
  },
  get visitMs() {
    return node.now;
  },
  hasReturned: false,
});

export type Fate = 'deleted' | 'overwritten';

/** The reaped set, as the replica uses it. forgetting/reaped-set.ts explains each method. */
export interface Reaped {
  open(found: readonly ReapedShard[]): void;
  parse(): void;
  has(key: string, sighting: Sighting, fate?: Fate): boolean;
  applyTo<T extends Dotted>(key: string, state: KeyState<T>, suspects: readonly Dotted[], now: number): KeyState<T>;
  obsoleteOf(key: string, writers: readonly Actor[], state: KeyState<Dotted>): Seen;
  renamed<T extends Dotted>(key: string, copy: KeyState<T>, stored: KeyState): KeyState<T>;
  lacking(key: string, forgotten: Seen, oldest: number, fate?: Fate): Sighting[];
  lackingDeletion(key: string, state: KeyState, oldest: number): Sighting[];
  add(records: readonly Sighting[]): boolean;
  save(strict: boolean): number | undefined;
  isCarriedBy(write: number): boolean;
  ended(write: number, complete: boolean): void;
}

export const nothingReaped: Reaped = {
  open: () => undefined,
  parse: () => undefined,
  has: () => false,
  applyTo: (_key, state) => state,
  obsoleteOf: () => [],
  renamed: (_key, copy) => copy,
  lacking: () => [],
  lackingDeletion: () => [],
  add: () => false,
  save: () => undefined,
  isCarriedBy: () => false,
  ended: () => undefined,
};
