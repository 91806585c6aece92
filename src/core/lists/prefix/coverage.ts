/**
 * The read quorum (P§4.5) of a prefix watch: decides whether the watcher can be sure to have all keys of its prefix ([PREFIX-4]). These keys are
 * spread over all partitions, so each partition needs enough owners among the *sources*, the nodes that send the watcher keys. The watch derives
 * its status from these checks: `loading`, `live` or `offline`.
 * A visitor in a crowd relies on a single peer, its *home*, which watches on its behalf. It takes over the home's status.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Facts } from '../../dynamo/capabilities/facts.ts';
import { distinctPrimariesOf, primariesOf } from '../../dynamo/ring/preference.ts';
import type { NodeId } from '../../ids.ts';
import type { Source } from './source.ts';

type Env = Needs<'placement' | 'reach'>;

type Sources = ReadonlyMap<NodeId, Source>;

/** Whether a partition has fewer owners within reach than a get needs. */
export function lacksOwners(env: Env, sources: Sources): boolean {
  const home = homeOf(sources);
  if (home) return home.isSilent || statusAt(home) === 'offline';
  const isThere = (node: NodeId): boolean => sources.get(node)?.isSilent === false;
  return distinctPrimariesOf(env.ring).some((owners) => !areEnough(env, owners.filter(isThere), owners));
}

/** Whether the ring is so small that the room may have other nodes, with other keys, that this node has not met yet ([PUT-15]). */
export function mayBeApart(env: Env): boolean {
  return env.reach.mayBeApart || env.ring.members.size < Math.min(env.ring.r, env.reach.copies);
}

/** Whether a member, or a node that is out, may have data that no source has. */
export function missesNodes({ ring }: Facts, sources: Sources): boolean {
  if (homeOf(sources)) return false;
  return ring.out.size > 0 || [...ring.members.keys()].some((node) => sources.get(node)?.isSilent !== false);
}

/**
 * Whether the watcher has every key that a get would find. It has compared with all sources that answer, and each partition has
 * R owners among them that lack nothing. If all members are among them, one such owner is enough.
 */
export function isComplete(env: Env, sources: Sources): boolean {
  const isDone = ({ node, isSynced, isSilent }: Source): boolean => isSynced || (isSilent && node !== env.self);
  if (![...sources.values()].every(isDone)) return false;
  const home = homeOf(sources);
  if (home) return isFollowed(home) && statusAt(home) === 'live';
  const partialAt = new Map<NodeId, ReadonlySet<number>>();
  for (const source of sources.values()) {
    const completeness = source.summary?.completeness;
    if (isFollowed(source) && completeness?.kind === 'replica' && completeness.ring === env.ring.hash)
      partialAt.set(source.node, new Set(completeness.partial));
  }
  const hasAllMembers = [...env.ring.members.keys()].every((node) => partialAt.has(node));
  return primariesOf(env.ring).every((owners, partition) => {
    const whole = owners.filter((node) => partialAt.get(node)?.has(partition) === false);
    return hasAllMembers ? whole.length > 0 : areEnough(env, whole, owners);
  });
}

/** Whether a watcher that was complete stays so: one owner of each partition still sends it every change. */
export function staysComplete(env: Env, sources: Sources): boolean {
  const home = homeOf(sources);
  if (home) return isFollowed(home) && statusAt(home) === 'live';
  return distinctPrimariesOf(env.ring).every((owners) => owners.some((node) => isFollowed(sources.get(node))));
}

const isFollowed = (source: Source | undefined): boolean => source?.isSynced === true && !source.isSilent;

/** Whether `some` are a read quorum: R of the owners, or one kept node, which stores every key ([KEEP-3]). */
const areEnough = (env: Env, some: readonly NodeId[], owners: readonly NodeId[]): boolean =>
  some.length >= Math.max(1, Math.min(env.ring.r, owners.length)) || some.some((node) => env.placement.isKept(node));

const homeOf = (sources: Sources): Source | undefined => [...sources.values()].find(({ isHome }) => isHome);

const statusAt = ({ summary }: Source) =>
  summary?.completeness.kind === 'gateway' ? summary.completeness.status : undefined;
