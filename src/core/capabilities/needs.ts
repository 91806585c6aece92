/**
 * Makes the dependencies of each part of a node visible in its type. The parts share services, called *capabilities*. Each part names those
 * that it uses, as in `Needs<'out' | 'reach'>`, and the compiler denies it the others. So a part without `out` sends nothing by itself, and
 * one without `timers` sets no timer.
 */

import type { Disk } from '../dynamo/capabilities/disk.ts';
import type { Facts } from '../dynamo/capabilities/facts.ts';
import type { Inventory } from '../dynamo/capabilities/inventory.ts';
import type { Placement } from '../dynamo/capabilities/placement.ts';
import type { Reach } from '../dynamo/capabilities/reach.ts';
import type { Seen } from '../dynamo/version/seen.ts';
import type { NodeId } from '../ids.ts';
import type { Calls } from '../step/calls.ts';
import type { Outbox } from '../step/outbox.ts';
import type { Random } from '../step/random.ts';
import type { Slices } from '../step/slices.ts';
import type { Timers } from '../step/timers.ts';
import type { Clocks } from './clocks.ts';
import type { LinkPacing } from './link-pacing.ts';
import type { Storing } from './storing.ts';

/** Capabilities that change something. */
interface Effects {
  /** Sends, writes and replies. */
  readonly out: Outbox;
  readonly calls: Calls;
  readonly timers: Timers;
  readonly slices: Slices;
  readonly random: Random;
  readonly disk: Disk;
}

/** Capabilities that only answer questions, from the state of several parts. */
interface Queries {
  readonly clocks: Clocks;
  readonly placement: Placement;
  readonly storing: Storing;
  readonly reach: Reach;
  readonly inventory: Inventory;
}

/** Narrow views of the few parts that many others ask. A part gets any other part by its constructor. */
export interface SharedParts {
  readonly crowd: {
    readonly isOn: boolean;
    readonly isVisitor: boolean;
    isOwnVisitor(peer: NodeId): boolean;
    linksOf(member: NodeId): number;
  };
  readonly group: {
    readonly hub: NodeId | undefined;
    readonly isHub: boolean;
    readonly reachesHub: boolean;
    readonly expectsHub: boolean;
    readonly hasOutsiders: boolean;
    readonly inPlaceOfHub: readonly NodeId[];
    readonly isOn: boolean;
    has(peer: NodeId): boolean;
    includes(peer: NodeId): boolean;
    expects(peer: NodeId): boolean;
    isQuiet(peer: NodeId): boolean;
    bringsKeysOf(peer: NodeId): boolean;
    isBehindHub(peer: NodeId): boolean;
  };
  /** The failure detector's quick verdicts: see membership/silence.ts. */
  readonly silence: {
    isLate(peer: NodeId): boolean;
    isSilent(peer: NodeId): boolean;
    readonly isAnySilent: boolean;
    isLongSilent(peer: NodeId): boolean;
    usualMs(peer: NodeId): number;
    missed(peer: NodeId): void;
    pingOverdue(peer: NodeId): void;
  };
  readonly pacing: LinkPacing;
  readonly rest: {
    defers(peer: NodeId): boolean;
    readonly defersAll: boolean;
    awaitsLull(peer: NodeId, checkedAt: number): boolean;
    readonly mesh: {
      isNeighbour(peer: NodeId): boolean;
      isLazy(peer: NodeId): boolean;
      skipsWatch(peer: NodeId): boolean;
      extraLease(peer: NodeId): number;
    };
    extraLease(peer: NodeId): number;
    isAsleep(peer: NodeId): boolean;
    asleepUntil(peer: NodeId): number;
  };
  readonly holds: {
    readonly count: number;
    covers(key: string): boolean;
    keeps(key: string): boolean;
    prefixOf(key: string): string | undefined;
    readonly isCatchingUp: boolean;
    readonly isHandedOver: boolean;
  };
  readonly unsynced: {
    readonly keys: { has(key: string): boolean };
    /** Whether the sync state sends this device's writes to the node, and gets that node's confirmations of them. */
    isConfirmedBy(node: NodeId): boolean;
    /** A node has acked these writes of the key, which may make them synced ([SYNC-4]). */
    committed(node: NodeId, key: string, seen: Seen): void;
    /** These nodes have acked a write of this device. A client's import of an earlier write also counts as a write of this device ([SYNC-1]). */
    acknowledged(key: string, seen: Seen, acks: readonly NodeId[]): void;
    /** Whether this node must store a write with these acks, so that a reload still finds the key unsynced ([SYNC-2]). */
    needsCopy(key: string, acks: readonly NodeId[]): boolean;
    /** Whether it must keep the key's entry for that reason, though the owners have it. */
    needsEntry(key: string): boolean;
  };
}

type Capabilities = Effects & Queries & SharedParts;

export type Needs<Name extends keyof Capabilities> = Facts & Pick<Capabilities, Name>;
