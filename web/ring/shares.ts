import type { NodeId } from '../../src/index.ts';
import type { RoomModel } from '../state/room-model.ts';

/** The first tab among the owners of each partition. A kept node stores every key, so it has a share only where no tab is an owner. */
export function sharedOwners({ view: { ring }, tabs }: RoomModel): readonly NodeId[] {
  const kept = new Set(tabs.filter(({ role }) => role === 'kept').map(({ id }) => id));
  const firstTab = (partition: number) => ring.primaries[partition]?.find((node) => !kept.has(node));
  return ring.owners.map((owner, partition) => (kept.has(owner) ? (firstTab(partition) ?? owner) : owner));
}

export function shares(owners: readonly NodeId[]): Map<NodeId, number> {
  const owned = new Map<NodeId, number>();
  for (const owner of owners) owned.set(owner, (owned.get(owner) ?? 0) + 1 / owners.length);
  return owned;
}
