/**
 * The nodes that would keep the keys of each partition after a change of the ring. Each node finds them the same way: the change is
 * one more event after all that have led to the present ring. Invariant: the result follows from the view alone; no node is asked,
 * and nothing is changed.
 */
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import type { Checkpoint } from '../../src/core/dynamo/ring/history.ts';
import { primariesOf } from '../../src/core/dynamo/ring/preference.ts';
import type { NodeId, NodeView } from '../../src/index.ts';
import { isPresent } from '../state/reachability.ts';

/** `node` leaves, is removed, or gets this weight. */
export type PlannedRing =
  | { readonly kind: 'leave' | 'remove'; readonly node: NodeId }
  | { readonly kind: 'weight'; readonly node: NodeId; readonly weight: number };

/** Or the node is killed for a moment, which does not change the ring. */
export type Planned = PlannedRing | { readonly kind: 'kill'; readonly node: NodeId };

/** The keepers of each partition, in the order in which they are asked. */
export type Keepers = readonly (readonly NodeId[])[];

/**
 * Partitions are placed by the n with which a ring was founded, also after n was changed. The page founds all rings with this one.
 */
const foundingN = 3;

export function keepersAfter({ ring, members }: Pick<NodeView, 'ring' | 'members'>, planned: PlannedRing): Keepers {
  const { partitions, n, r, w, owners } = ring;
  const present = members.filter(isPresent);
  const places = new Map(present.map(({ id }, place) => [id, place]));
  const late = onProbation(ring);
  const now: Checkpoint = {
    kind: 'checkpoint',
    stamp: [0, ''],
    digest: '',
    folded: 0,
    partitions,
    n: foundingN,
    r,
    w,
    members: present.map(({ id, weight, zone }) => ({
      node: id,
      weight,
      zone,
      ...(late.has(id) && { onProbation: true }),
    })),
    owners: owners.map((owner) => places.get(owner) ?? -1),
  };
  return primariesOf({ ...foldHistory([now, { ...planned, stamp: [1, planned.node] }]), n });
}

/** The nodes on probation ([MEM-24]): such a node is not the first primary of the partitions that it owns. */
const onProbation = ({ owners, primaries }: NodeView['ring']): ReadonlySet<NodeId> =>
  new Set(owners.filter((owner, partition) => primaries[partition]?.[0] !== owner));
