/**
 * Tells whether the state that a *watch* (a subscription to one key) shows is as reliable as a get that has met its read quorum
 * R ([WATCH-5]). A get counts its answers once, but a watch goes on. So it counts the replicas that have sent a state and still
 * have a *lease*, a promise to send each change for some time.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { GetOutcome } from '../../client-requests.ts';
import { countsTowardsR, type Finding } from '../../dynamo/coordinator/answers.ts';
import { readersOf } from '../../dynamo/coordinator/fanout.ts';
import type { NodeId } from '../../ids.ts';

type Env = Needs<'placement' | 'reach' | 'silence' | 'inventory' | 'group' | 'keptNodes' | 'copies'>;

/** The nodes from which a watch hears. */
export interface WatchSources {
  /** The nodes that send this node each change of the key. */
  readonly leases: readonly NodeId[];
  /** The last state that each replica has sent. */
  readonly told: ReadonlyMap<NodeId, Finding>;
  /** Set if this node is a visitor in a crowd. Its *home* is the member that watches the key for it, and passes the merged state on. */
  readonly home: { readonly node: NodeId } | undefined;
}

/** Returns `met` if a get with these answers would meet its quorum. */
export function quorumOf(env: Env, key: string, sources: WatchSources): GetOutcome['quorum'] {
  if (env.keptNodes.readers().some((node) => sources.leases.includes(node) && !sources.told.has(node))) return 'under';
  const isMiss = [...sources.told.values()].every(({ seen }) => seen.length === 0);
  if (hasKeptAnswer(env, key, sources) && !(isMiss && env.reach.mayBeApart)) return 'met';
  if (isMiss) return haveAllAgreed(env, key, sources) ? 'met' : 'under';
  return countOf(env, key, sources) >= neededBy(env) ? 'met' : 'under';
}

/**
 * Whether all nodes with a lease have sent their state, and one of them is a kept node with all data of the partition ([KEEP-3]).
 */
function hasKeptAnswer(env: Env, key: string, { leases, told, home }: WatchSources): boolean {
  // A visitor hears only from its home, so the home's state counts as that of each reachable owner.
  const isWhole = (node: NodeId): boolean => told.get(home?.node ?? node)?.settled === true;
  const isAsked = (node: NodeId): boolean => (home ? env.reach.isUsable(node) : leases.includes(node));
  const kept = env.placement.preferenceOf(key).primaries.filter((node) => env.placement.isKept(node));
  return kept.some((node) => isAsked(node) && isWhole(node)) && leases.every((node) => told.has(node));
}

/** Whether all nodes with a lease have sent their state, and R of them are owners that lack nothing. Then no other version exists. */
export function haveAllAgreed(env: Env, key: string, { leases, told, home }: WatchSources): boolean {
  const { primaries } = env.placement.preferenceOf(key);
  const lacksNothing = (node: NodeId): boolean => {
    const finding = told.get(node);
    const mustBeSettled = primaries.includes(node) || node === home?.node;
    return finding !== undefined && (finding.settled || !mustBeSettled);
  };
  // An owner whose changes come through the home, or through the hub, needs no lease of its own to count.
  const owners = primaries
    .slice(0, env.ring.n)
    .filter((node) => (home || env.group.bringsKeysOf(node) ? env.reach.isUsable(node) : leases.includes(node)));
  return !env.reach.mayBeApart && owners.length >= neededBy(env) && leases.every(lacksNothing);
}

function countOf(env: Env, key: string, { leases, told, home }: WatchSources): number {
  const beyondN = env.placement.keptBeyondN(key);
  const targets = readersOf(env, key).targets.filter(({ node }) => !beyondN.includes(node));
  if (home) return told.has(home.node) ? targets.filter(({ primary }) => primary).length : 0;
  return targets.filter((target) => {
    const finding = told.get(target.node);
    return finding !== undefined && leases.includes(target.node) && countsTowardsR(target, finding);
  }).length;
}

const neededBy = (env: Env): number => Math.min(env.ring.r, env.reach.copies);
