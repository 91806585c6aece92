/**
 * A collection skips the put of an edit that changes nothing, but its caller still expects a put's result: which nodes have the
 * value, and whether they are W. This file derives that result from the copies that the node knows of, without a message.
 * In doubt, it says `under`: the quorum is not met.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { underPolicy } from '../../dynamo/coordinator/quorum.ts';
import { nothing } from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';
import type { PutOutcome } from '../../message.ts';

interface Parts {
  readonly env: Needs<'placement' | 'reach'>;
  readonly devices: {
    readonly keeper: NodeId | undefined;
    awaitsStatus(node: NodeId): boolean;
    isHere(node: NodeId): boolean;
  };
}

export function outcomeOfStored(
  { env, devices }: Parts,
  key: string,
  { isSynced, isDiskRefusing }: { readonly isSynced: boolean; readonly isDiskRefusing: boolean },
): PutOutcome {
  const { keeper } = devices;
  const isKept = isSynced && keeper !== undefined && env.reach.isUsable(keeper) && !devices.awaitsStatus(keeper);
  const acks = [...(isDiskRefusing ? [] : [env.self]), ...(isKept ? [keeper] : [])];
  // Other owners count towards the quorum, but are not listed in `acks`, since this node has not asked them.
  const counts = (owner: NodeId): boolean =>
    owner !== env.self && env.reach.isUsable(owner) && (isSynced || devices.isHere(owner));
  const copies = new Set([...acks, ...env.placement.preferenceOf(key).primaries.filter(counts)]);
  const needed = Math.min(env.ring.w, env.reach.copies);
  const quorum = !isDiskRefusing && copies.size >= needed ? 'met' : 'under';
  const outcome = { ok: true, context: nothing, acks, hinted: [], quorum, durable: 0, needed } as const;
  return underPolicy({ ...outcome, ...(isKept && { kept: true }) }, env.options.underQuorum);
}
