/**
 * A node stores a key for one of three reasons, its *role*: as a plain replica, as a hint for absent owners (P§4.6), or only as
 * a local copy of a prefix that it *holds*. The role decides whether the node must hand the key over. This file computes the
 * role after a merge, so that the node never forgets that it owes a write to an owner.
 */
import type { NodeId } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { Entry } from '../../storage.ts';

type Role = Pick<Entry, 'hintFor' | 'heldOnly'>;

export const onlyHeld: Role = { hintFor: [], heldOnly: true };

export const hasRole = (entry: Entry, { hintFor, heldOnly }: Role): boolean =>
  entry.heldOnly ? heldOnly === true : entry.hintFor === hintFor;

/** Why an arriving state is stored: the absent owners of a hint, or none for a plain replica. `hold`: only as a local copy, for no owner. */
export type KeptFor = readonly NodeId[] | 'hold';

/**
 * The role of an entry once a state is merged into it. A hint or a plain replica never becomes a mere local copy by a
 * merge, since the node must still hand it over.
 */
export function roleAfter(before: Entry | undefined, keptFor: KeptFor): Role {
  const owed = before?.heldOnly ? undefined : before;
  if (keptFor !== 'hold') return { hintFor: hintForAfter(owed, keptFor) };
  return owed ? { hintFor: owed.hintFor } : onlyHeld;
}

/**
 * The owners for which the merged entry is a hint; none for a plain replica. If either side is a plain replica, so is the result. Two hints join
 * their owners, and become a plain replica if that gives more nodes than a key can have owners. Returns the same array if nothing changes.
 */
function hintForAfter(before: Entry | undefined, hintFor: readonly NodeId[]): readonly NodeId[] {
  const known = before?.hintFor ?? hintFor;
  if (known.length === 0) return known;
  if (hintFor.length === 0) return [];
  const all = hintFor.every((owner) => known.includes(owner)) ? known : [...new Set([...known, ...hintFor])];
  return all.length > limits.copiesMax ? [] : all;
}
