/**
 * Tells which members are kept nodes, and which of those are keepers. They keep data available while all tabs are closed ([KEEP-1]).
 *
 * A member is marked as kept by a prefix of its zone's name. So the membership history needs no kind of event for it.
 */
import type { NodeId } from '../../ids.ts';
import type { Ring } from './fold.ts';

const zonePrefix = 'tabring-kept:';

/** The zone of a kept node in this failure domain. */
export const keptZone = (domain: string): string => zonePrefix + domain;

export const isKeptZone = (zone: string): boolean => zone.startsWith(zonePrefix);

/** The zone of the nodes of `tabring serve --keep`. */
export const keeperZone = keptZone('keeper');

const memo = new WeakMap<Ring, readonly NodeId[]>();

/** In the order of their ids. */
export function keptNodesOf(ring: Ring): readonly NodeId[] {
  const known = memo.get(ring);
  if (known) return known;
  const kept = [...ring.members].flatMap(([node, { zone }]) => (isKeptZone(zone) ? [node] : []));
  memo.set(ring, kept);
  return kept;
}

/** The kept nodes that a server runs. */
export const keepersOf = (ring: Ring): readonly NodeId[] =>
  keptNodesOf(ring).filter((node) => ring.members.get(node)?.zone === keeperZone);
