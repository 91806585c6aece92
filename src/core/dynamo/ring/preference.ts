/**
 * The preference list (P§4.3, [RING-3]): which nodes replicate a partition, and which stand in for them in a sloppy quorum (P§4.6). It starts
 * with the partition's owner, and continues with the owners of the next partitions clockwise, each node once. The first N, the *primaries*,
 * are in distinct zones (failure domains) as far as there are zones. The others are *fallbacks*.
 *
 * Members on *probation*, which have just joined and may soon close, come last ([MEM-24]). Kept nodes are primaries wherever they stand
 * ([KEEP-1]). The invariant: every member is exactly once a primary or a fallback.
 */
import type { NodeId, Partition } from '../../ids.ts';
import type { Ring } from './fold.ts';
import { keptNodesOf } from './kept.ts';

/** A node that the walk of a key meets, and its role. */
export interface WalkStep {
  readonly node: NodeId;
  readonly role: 'primary' | 'fallback' | 'skipped';
  /** Why it was skipped. Stops are counted from 1, in the order of the steps. */
  readonly reason?: string;
}

/** The nodes of a partition: owners, then fallback nodes. */
export interface Preference {
  /** The first N of the walk, then the kept nodes that are not among them. */
  readonly primaries: readonly NodeId[];
  readonly fallbacks: readonly NodeId[];
}

/** The lists of a ring that are known so far: a memo of pure functions. */
interface Lists {
  readonly preferences: (Preference | undefined)[];
  /** The members that wait for the second lap of a walk: those on probation, unless all are. */
  readonly late: ReadonlySet<NodeId>;
  /** The partitions of which each node is a primary, in order. */
  partitions: ReadonlyMap<NodeId, readonly Partition[]> | undefined;
  distinct?: readonly (readonly NodeId[])[];
}

/** By node, the partitions of which it is not a primary any more. */
export type Moves = ReadonlyMap<NodeId, readonly Partition[]>;

const memo = new WeakMap<Ring, Lists>();

function listsOf(ring: Ring): Lists {
  const known = memo.get(ring);
  if (known) return known;
  const late = [...ring.members].flatMap(([node, { onProbation }]) => (onProbation ? [node] : []));
  const lists: Lists = {
    preferences: ring.owners.map(() => undefined),
    late: new Set(late.length < ring.members.size ? late : []),
    partitions: undefined,
  };
  memo.set(ring, lists);
  return lists;
}

export function preferenceOf(ring: Ring, partition: Partition): Preference {
  const { preferences } = listsOf(ring);
  preferences[partition] ??= new PreferenceList(ring, partition);
  return preferences[partition];
}

class PreferenceList implements Preference {
  readonly primaries: readonly NodeId[];
  readonly #ring: Ring;
  readonly #partition: Partition;
  #fallbacks: readonly NodeId[] | undefined;

  constructor(ring: Ring, partition: Partition) {
    this.#ring = ring;
    this.#partition = partition;
    this.primaries = nodes(walk(ring, partition, true), 'primary');
  }

  /** All other members. They are seldom needed, and found only then. */
  get fallbacks(): readonly NodeId[] {
    this.#fallbacks ??= nodes(walk(this.#ring, this.#partition), 'fallback');
    return this.#fallbacks;
  }
}

const nodes = (steps: readonly WalkStep[], role: WalkStep['role']): readonly NodeId[] =>
  steps.filter((step) => step.role === role).map(({ node }) => node);

/** The primaries of each partition. */
export const primariesOf = (ring: Ring): readonly (readonly NodeId[])[] =>
  ring.owners.map((_, partition) => preferenceOf(ring, partition).primaries);

/** The distinct lists of primaries in the ring. A small ring has only a few. */
export function distinctPrimariesOf(ring: Ring): readonly (readonly NodeId[])[] {
  const lists = listsOf(ring);
  lists.distinct ??= [...new Map(primariesOf(ring).map((primaries) => [primaries.join(), primaries])).values()];
  return lists.distinct;
}

/** The partitions of which a node is a primary. */
export function partitionsOf(ring: Ring, node: NodeId): readonly Partition[] {
  const lists = listsOf(ring);
  lists.partitions ??= byPrimary(ring);
  return lists.partitions.get(node) ?? [];
}

function byPrimary(ring: Ring): ReadonlyMap<NodeId, readonly Partition[]> {
  const partitions = new Map<NodeId, Partition[]>();
  for (let partition = 0; partition < ring.partitions; partition++) {
    for (const node of preferenceOf(ring, partition).primaries) {
      const its = partitions.get(node);
      if (its) its.push(partition);
      else partitions.set(node, [partition]);
    }
  }
  return partitions;
}

/** By node, the partitions of which it was a primary before and is not after; none if their number has changed. */
export function movesBetween(before: Ring, after: Ring): Moves {
  const lost = new Map<NodeId, Partition[]>();
  if (before.members.size === 0) return lost;
  for (let partition = 0; before.partitions === after.partitions && partition < after.partitions; partition++) {
    const { primaries } = preferenceOf(after, partition);
    for (const node of preferenceOf(before, partition).primaries) {
      if (!primaries.includes(node)) lost.set(node, [...(lost.get(node) ?? []), partition]);
    }
  }
  return lost;
}

const isSkip = (step: WalkStep | undefined, node: NodeId): boolean => step?.role === 'skipped' && step.node === node;

/**
 * Calls `stop` for the owner of each partition, clockwise from `from`. If members are on probation, it makes two laps.
 * In the first lap, each of them is reported once, with `isLate`. `isDone` ends a lap, and gets the number of members that it leaves out.
 */
function walkLaps(
  ring: Ring,
  from: Partition,
  isDone: (lateOnes: number) => boolean,
  stop: (node: NodeId, isLate: boolean) => void,
) {
  const { partitions, owners } = ring;
  const { late } = listsOf(ring);
  const unnamed = new Set(late);
  for (const lateOnes of late.size > 0 ? [late.size, 0] : [0]) {
    for (let at = 0; at < partitions && !isDone(lateOnes); at++) {
      const node = owners[(from + at) % partitions] ?? '';
      const isLate = lateOnes > 0 && late.has(node);
      if (!isLate || unnamed.delete(node)) stop(node, isLate);
    }
  }
}

/**
 * The preference list of a partition, step by step. Until the primaries are found, it also lists the nodes that it skips,
 * and why. Consecutive partitions of one node are one stop. With `primariesOnly`, it may leave out all other steps.
 */
export function walk(ring: Ring, partition: Partition, primariesOnly = false): readonly WalkStep[] {
  const kept = keptNodesOf(ring);
  return walkClockwise(ring, partition, primariesOnly).map((step) =>
    step.role === 'fallback' && kept.includes(step.node) ? { node: step.node, role: 'primary' } : step,
  );
}

function walkClockwise(ring: Ring, partition: Partition, primariesOnly: boolean): readonly WalkStep[] {
  if (ring.members.size === 0) return [];
  const wanted = Math.min(ring.n, ring.members.size);
  const steps: WalkStep[] = [];
  /** The first stop of each node. */
  const stops = new Map<NodeId, number>();
  /** The first stop of each zone that has a primary. */
  const zoneStops = new Map<string, number>();
  /** Nodes that were skipped for their zone. They follow as soon as no other zone is needed or left. */
  let passedOver: NodeId[] = [];
  let primaries = 0;
  const take = (node: NodeId) => {
    steps.push({ node, role: primaries < wanted ? 'primary' : 'fallback' });
    primaries++;
  };
  const meet = (node: NodeId) => {
    const zone = ring.members.get(node)?.zone ?? '';
    const zoneStop = zoneStops.get(zone);
    stops.set(node, steps.length + 1);
    if (primaries < wanted && zoneStop !== undefined && zoneStops.size < ring.zones) {
      steps.push({ node, role: 'skipped', reason: `same zone as stop ${zoneStop}` });
      passedOver.push(node);
      return;
    }
    if (zoneStop === undefined) zoneStops.set(zone, steps.length + 1);
    take(node);
    if (primaries >= wanted || zoneStops.size >= ring.zones) {
      passedOver.forEach(take);
      passedOver = [];
    }
  };

  const skip = (node: NodeId) => {
    if (primariesOnly || primaries >= wanted || isSkip(steps.at(-1), node)) return;
    const reason = stops.has(node) ? `same node as stop ${stops.get(node)}` : 'on probation';
    steps.push({ node, role: 'skipped', reason });
  };
  const mayEndEarly = primariesOnly && keptNodesOf(ring).length === 0;
  // With `primariesOnly`, the first lap ends once it has met all members that are not on probation, since it could only skip the rest.
  const isDone = (lateOnes = 0) =>
    stops.size + (primariesOnly ? lateOnes : 0) >= ring.members.size || (mayEndEarly && primaries >= wanted);
  walkLaps(ring, partition, isDone, (node, isLate) => (isLate || stops.has(node) ? skip(node) : meet(node)));
  // A member whose weight is too small for a partition of its own is the last resort.
  for (const node of ring.members.keys()) if (!isDone() && !stops.has(node)) meet(node);
  return steps;
}

/** A node that a request asks. */
export interface Target {
  readonly node: NodeId;
  /** Whether the node is one of the key's N owners. */
  readonly primary: boolean;
  /** The absent owners that this node stands in for. */
  readonly hintFor: readonly NodeId[];
  /** An old owner of a partition that moves ([GET-9]): it is asked in addition to the N, and no node stands in for it. */
  readonly isFormer?: true;
}
