/**
 * Read-only snapshots of a node's internal state, for monitoring, user interfaces and debugging: its members and ring, the keys that it
 * stores, a key's preference list, and the inputs of the sync state. Each snapshot is plain data, and is built at each call without side
 * effects.
 */

import type { RingTimes } from './config.ts';
import { lengthOf } from './dynamo/ring/history.ts';
import { positionOf } from './dynamo/ring/position.ts';
import { primariesOf, type WalkStep, walk } from './dynamo/ring/preference.ts';
import type { Actor, NodeId, Partition } from './ids.ts';
import type { GatewayLoad } from './message.ts';
import type { Alarm } from './monitoring/alarms.ts';
import type { SyncedBy } from './notes/sync-note.ts';
import type { Subsystems } from './wiring/compose.ts';

/** How this node sees a member. */
export type MemberStatus = 'up' | 'suspect' | 'unreachable' | 'hidden' | 'out' | 'left';

/** The state of this node, as plain data. The store adds links, signaling and latencies. */
export interface CoreView {
  readonly self: {
    readonly id: NodeId;
    readonly actor: Actor;
    readonly epoch: number;
    readonly zone: string;
    readonly weight: number;
    /** Whether the node is a visitor ([MEM-7]). */
    readonly visits: boolean;
  };
  /** Whether the node came by an invitation, and has not yet met a node that has the room's data ([INV-3]). */
  readonly isWaiting: boolean;
  /** The linked nodes that are no members: they own nothing. */
  readonly visitors: readonly NodeId[];
  /** The peers that this node reaches through a member ([RELAY-1]). */
  readonly relayed: readonly { readonly peer: NodeId; readonly via: NodeId }[];
  /** In a crowd: the members within reach, and the gateways of this node if it is a visitor ([CROWD-1]). */
  readonly crowd: { readonly members: readonly GatewayLoad[]; readonly gateways: readonly NodeId[] } | undefined;
  readonly members: readonly {
    readonly id: NodeId;
    readonly status: MemberStatus;
    /** Whether its page was closed, and has not come back. */
    readonly closed: boolean;
    readonly zone: string;
    readonly weight: number;
    /** When this node last heard from it; undefined if never. */
    readonly heardAt: number | undefined;
    readonly rttMs: number | undefined;
  }[];
  readonly ring: {
    readonly partitions: number;
    readonly hash: string;
    readonly history: number;
    /** The owner of each partition, '' for none. */
    readonly owners: readonly NodeId[];
    readonly primaries: readonly (readonly NodeId[])[];
    readonly n: number;
    readonly r: number;
    readonly w: number;
    /** The lamport of the last change of configuration, 0 if there was none ([CFG-1]). */
    readonly version: number;
    readonly times: RingTimes;
  };
  readonly hints: { readonly held: number; readonly bytes: number };
  readonly repair: { readonly rounds: number; readonly sent: number };
  readonly keys: number;
  /** Partitions of which this node has data without being a primary. */
  readonly extras: readonly Partition[];
  readonly alarms: readonly Alarm[];
}

/** A plain copy of a key is an `extra` if its partition belongs to other nodes. */
export type HeldRole = 'primary' | 'hint' | 'extra';

/** A key that this node stores, and why. */
export interface Held {
  readonly key: string;
  readonly role: HeldRole;
  /** Set for an `extra` that the node keeps because it holds the key's prefix, and does not hand over. */
  readonly heldOnly?: true;
}

/** Where a key is stored, and why there. */
export interface Explanation {
  /** 32 hex digits. */
  readonly position: string;
  readonly partition: Partition;
  readonly walk: readonly WalkStep[];
}

export function viewOf(parts: Subsystems): CoreView {
  const { env, membership, lifecycle, replica, writer, antiEntropy, antiEntropyAnswers, alarms, crowd, gateways } =
    parts;
  const { ring, self, options, times } = env;
  const { zone, weight } = ring.members.get(self) ?? options;
  const { actor } = writer;
  const { epoch } = replica;
  const { partitions, hash, owners, n, r, w } = ring;
  return {
    self: {
      id: self,
      actor,
      epoch,
      zone,
      weight,
      visits: lifecycle.isVisiting,
    },
    isWaiting: membership.isWaiting,
    members: [...ring.known].map((id) => memberOf(parts, id)),
    visitors: env.reach.linked().filter((node) => !ring.members.has(node)),
    relayed: relayedOf(parts),
    crowd: crowd.isOn
      ? { members: crowd.isVisitor ? gateways.loads() : crowd.loads(), gateways: gateways.usable }
      : undefined,
    ring: {
      partitions,
      hash,
      owners,
      n,
      r,
      w,
      primaries: primariesOf(ring),
      history: lengthOf(membership.history),
      version: ring.config?.stamp[0] ?? 0,
      times,
    },
    hints: { held: replica.hints.size, bytes: replica.hints.bytes },
    repair: { rounds: antiEntropy.rounds, sent: antiEntropy.sent + antiEntropyAnswers.sent + parts.pullAnswers.sent },
    keys: replica.size,
    extras: env.inventory.extras(),
    alarms: alarms.raised,
  };
}

function relayedOf({ env, relay }: Subsystems): CoreView['relayed'] {
  return env.reach.reached().flatMap((peer) => {
    const via = relay.via(peer);
    return via !== undefined && env.reach.isUsable(peer) ? [{ peer, via }] : [];
  });
}

function memberOf(parts: Subsystems, id: NodeId): CoreView['members'][number] {
  const { env, detector, outVoting } = parts;
  const isSelf = id === env.self;
  const { zone = '', weight = 0 } = env.ring.members.get(id) ?? {};
  return {
    id,
    status: statusOf(parts, id),
    closed: !isSelf && outVoting.hasSaidGoodbye(id),
    zone,
    weight,
    heardAt: isSelf ? env.now : detector.heardAt(id),
    rttMs: isSelf ? 0 : detector.roundTrip(id),
  };
}

function statusOf({ env, membership, detector }: Subsystems, id: NodeId): MemberStatus {
  if (env.ring.left.has(id)) return 'left';
  if (env.ring.out.has(id)) return 'out';
  const verdict = env.reach.isUsable(id) ? 'up' : detector.verdict(id);
  return verdict === 'up' && membership.isHidden(id) ? 'hidden' : verdict;
}

/** The facts from which the store derives its sync state: whether this device's writes are safe on other devices ([SYNC-7]). */
export interface SyncView {
  readonly by: SyncedBy;
  readonly isWaiting: boolean;
  /** Wall time in ms. */
  readonly syncedAt: number | undefined;
  readonly freshness: Subsystems['freshness']['state'];
  /** Wall time in ms. */
  readonly heardAt: number | undefined;
  /** The present wall time in ms by the clock of another device, if one has told it. */
  readonly otherWall: number | undefined;
  /** How often in a row the keeper's disk has refused this node's copies. */
  readonly keeperRefusals: number;
  /** The nodes that are not known to be on this device, and have not left. `unseenMs` is Infinity if this node has never met one. */
  readonly others: readonly {
    readonly id: NodeId;
    readonly zone: string | undefined;
    readonly isReached: boolean;
    readonly unseenMs: number;
  }[];
}

export function syncViewOf({
  env,
  devices,
  unsynced,
  freshness,
  attendance,
  detector,
  membership,
  uptime,
  refusing,
}: Subsystems): SyncView {
  const nodes = new Set([...env.ring.members.keys(), ...env.ring.out, ...env.reach.reached()]);
  const others = [...nodes]
    .filter((id) => !devices.mayBeHere(id))
    .map((id) => ({
      id,
      zone: devices.zoneOf(id),
      // Only the keeper's `status` says whether it still has the synced keys ([SYNC-12]).
      isReached: env.reach.isUsable(id) && !(id === devices.keeper && devices.awaitsStatus(id)),
      unseenMs: Math.min(attendance.unmetFor(id), env.now - (detector.heardAt(id) ?? Number.NEGATIVE_INFINITY)),
    }));
  return {
    by: devices.by,
    isWaiting: membership.isWaiting,
    syncedAt: unsynced.syncedAt,
    freshness: freshness.state,
    heardAt: freshness.heardAt,
    otherWall: uptime.otherWall(env.now),
    keeperRefusals: devices.keeper === undefined ? 0 : refusing.refusalsOf(devices.keeper),
    others,
  };
}

export function explanationOf({ env, replica }: Pick<Subsystems, 'env' | 'replica'>, key: string): Explanation {
  const { partition } = replica.place(key);
  return { position: positionOf(key), partition, walk: walk(env.ring, partition) };
}

export function* heldBy({ env, replica }: Pick<Subsystems, 'env' | 'replica'>): Generator<Held> {
  for (const [key, { entry, partition }] of replica.keys()) {
    if (entry.live.length === 0) continue;
    const role = entry.hintFor.length > 0 ? 'hint' : env.placement.owns(partition) ? 'primary' : 'extra';
    yield entry.heldOnly ? { key, role, heldOnly: true } : { key, role };
  }
}
