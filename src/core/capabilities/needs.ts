/**
 * The capabilities that the parts beside the Dynamo layer may name: those of the layer (dynamo/capabilities/needs.ts), and a few more.
 */

import type { Facts } from '../dynamo/capabilities/facts.ts';
import type { Capabilities as DynamoCapabilities } from '../dynamo/capabilities/needs.ts';
import type { Clocks } from '../dynamo/extensions/forgetting.ts';
import type { Seen } from '../dynamo/version/seen.ts';
import type { NodeId } from '../ids.ts';
import type { Storing } from './storing.ts';

/** forgetting/clocks.ts implements it. */
export interface NodeClocks extends Clocks {
  readonly day: number;
  dayOf(uptime: number): number;
  readonly mayCloseSoon: boolean;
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

type Capabilities = DynamoCapabilities & SharedParts & { readonly clocks: NodeClocks; readonly storing: Storing };

export type Needs<Name extends keyof Capabilities> = Facts & Pick<Capabilities, Name>;
