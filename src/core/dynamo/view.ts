/**
 * Read-only snapshots of a node's state, for monitoring, user interfaces and debugging: its members and ring, the keys that it stores, and a
 * key's preference list. Each snapshot is plain data, and is built at each call without side effects.
 */

import type { RingTimes } from '../config.ts';
import type { Actor, NodeId, Partition } from '../ids.ts';
import type { DynamoParts } from './parts.ts';
import { lengthOf } from './ring/history.ts';
import { positionOf } from './ring/position.ts';
import { primariesOf, type WalkStep, walk } from './ring/preference.ts';

/** How this node sees a member. */
export type MemberStatus = 'up' | 'suspect' | 'unreachable' | 'hidden' | 'out' | 'left';

export interface RingView {
  readonly self: {
    readonly id: NodeId;
    readonly actor: Actor;
    readonly epoch: number;
    readonly zone: string;
    readonly weight: number;
  };
  readonly members: readonly {
    readonly id: NodeId;
    readonly status: MemberStatus;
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

export function ringViewOf(parts: DynamoParts): RingView {
  const { env, membership, replica, writer, antiEntropy, antiEntropyAnswers } = parts;
  const { ring, self, options, times } = env;
  const { zone, weight } = ring.members.get(self) ?? options;
  const { partitions, hash, owners, n, r, w } = ring;
  return {
    self: { id: self, actor: writer.actor, epoch: replica.epoch, zone, weight },
    members: [...ring.known].map((id) => memberOf(parts, id)),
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
    repair: { rounds: antiEntropy.begun, sent: antiEntropy.sent + antiEntropyAnswers.sent },
    keys: replica.size,
    extras: env.inventory.extras(),
  };
}

function memberOf(parts: DynamoParts, id: NodeId): RingView['members'][number] {
  const { env, detector } = parts;
  const isSelf = id === env.self;
  const { zone = '', weight = 0 } = env.ring.members.get(id) ?? {};
  return {
    id,
    status: statusOf(parts, id),
    zone,
    weight,
    heardAt: isSelf ? env.now : detector.heardAt(id),
    rttMs: isSelf ? 0 : detector.roundTrip(id),
  };
}

function statusOf({ env, membership, detector }: DynamoParts, id: NodeId): MemberStatus {
  if (env.ring.left.has(id)) return 'left';
  if (env.ring.out.has(id)) return 'out';
  const verdict = env.reach.isUsable(id) ? 'up' : detector.verdict(id);
  return verdict === 'up' && membership.isHidden(id) ? 'hidden' : verdict;
}

export function explanationOf({ env, replica }: Pick<DynamoParts, 'env' | 'replica'>, key: string): Explanation {
  const { partition } = replica.place(key);
  return { position: positionOf(key), partition, walk: walk(env.ring, partition) };
}

export function* heldBy({ env, replica }: Pick<DynamoParts, 'env' | 'replica'>): Generator<Held> {
  for (const [key, { entry, partition }] of replica.keys()) {
    if (entry.live.length === 0) continue;
    const role = entry.hintFor.length > 0 ? 'hint' : env.placement.owns(partition) ? 'primary' : 'extra';
    yield entry.heldOnly ? { key, role, heldOnly: true } : { key, role };
  }
}
