/**
 * The layer's question: who else stores a key? In the paper, only its N owners and the fallback nodes that have a hint. An extension may add
 * three kinds of copies:
 *
 * - This node *holds* a key: it keeps a local copy, whichever nodes own the key (lists/hold).
 * - A write is *unsynced* until another device has it, and this node keeps its entry until then (devices/unsynced).
 * - A key may have no owners, as the chunks of files do (devices/files).
 *
 * kept-nodes.ts has a fourth kind, which takes part in quorums.
 */
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Entry, OpenedEntry } from '../../storage.ts';
import type { Origin } from '../version/origin.ts';
import type { Seen } from '../version/seen.ts';
import type { KeyState, Version } from '../version/state.ts';

export interface Copies {
  isHeld(key: string): boolean;
  /** Whether the key stays on this disk after its owners have it. */
  staysHere(key: string): boolean;
  /** Whether the held keys may still differ from those of the peers. */
  isCatchingUp(): boolean;
  /** Whether the held keys let this node leave. */
  isHandedOver(): boolean;
  /** Why this node keeps an arriving state: for these absent owners, as a plain copy if there are none, or only as a held key. */
  keptFor(key: string, origin: Origin): readonly NodeId[] | 'hold';
  /** Whether this node's answer to a get may count towards R ([HOLD-4]). */
  countsInQuorum(key: string): boolean;
  /** Whether this node stores a long value that it has loaded for a reader. */
  storesLoaded(key: string): boolean;

  hasOwners(key: string): boolean;
  /** Returns the entry to load in place of the one that the disk has. */
  fromDisk(key: string, entry: OpenedEntry): OpenedEntry;

  isUnsynced(key: string): boolean;
  /** Whether this node must keep the key's entry although the owners have it ([SYNC-2]). */
  needsEntry(key: string): boolean;
  /** Whether the node gets this node's writes, and confirms them, without anti-entropy. */
  isConfirmedBy(node: NodeId): boolean;
  /** The state that a background copy of the key carries. */
  stateToSend(key: string): KeyState;
  /** An entry has come from the disk. */
  loaded(key: string, entry: Entry): void;
  /** A state is about to be merged. Returns the entry's serial number if the key is unsynced. */
  arriving(key: string, state: KeyState, origin: Origin): number | undefined;
  /** A node has acked these writes of the key ([SYNC-4]). */
  committed(node: NodeId, key: string, seen: Seen): void;
  /** A put has its acks. Calls `reply` when the other copies on this node have the write too. */
  wrote(key: string, write: KeyState<Version>, acks: readonly NodeId[], reply: () => void): void;
  /** A put that repeats an earlier write has its acks. Returns whether this node must store it too ([SYNC-1]). */
  repeated(key: string, seen: Seen, acks: readonly NodeId[]): boolean;
  /** The fields to add to a `status` for this peer. */
  statusFor(peer: NodeId): Pick<MessageOf<'status'>, 'runs'>;
}

export const onlyOwners = (ownsKey: (key: string) => boolean, stateOf: (key: string) => KeyState): Copies => ({
  isHeld: () => false,
  staysHere: () => false,
  isCatchingUp: () => false,
  isHandedOver: () => true,
  keptFor: (key, origin) => ('hintFor' in origin && !ownsKey(key) ? origin.hintFor : []),
  countsInQuorum: () => true,
  storesLoaded: ownsKey,
  hasOwners: () => true,
  fromDisk: (_key, entry) => entry,
  isUnsynced: () => false,
  needsEntry: () => false,
  isConfirmedBy: () => false,
  stateToSend: stateOf,
  loaded: () => undefined,
  arriving: () => undefined,
  committed: () => undefined,
  wrote: (_key, _write, _acks, reply) => reply(),
  repeated: () => false,
  statusFor: () => ({}),
});

/** An index of the keys without owners, which the replica keeps up to date. Such keys are in no Merkle tree. */
export interface UnownedKeys {
  includes(key: string): boolean;
  set(key: string, entry: Entry | undefined): void;
  clear(): void;
}

export const noUnownedKeys: UnownedKeys = { includes: () => false, set: () => undefined, clear: () => undefined };
