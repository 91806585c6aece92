/**
 * The versions of a key that the replicas hold, and whether they are replaced. Invariant: a version is replaced if a replica has
 * seen it and does not hold it ([VER-2]).
 */
import type { NodeId, ReplicaState } from '../../src/index.ts';

export interface HeldVersion {
  readonly dot: string;
  readonly actor: string;
  readonly number: number;
  readonly deleted: boolean;
  /** The size of the encoded value. */
  readonly bytes: number;
  /** The replicas that hold it. */
  readonly holders: readonly NodeId[];
  /** Whether no replica has replaced it; otherwise its holders lag behind. */
  readonly isSibling: boolean;
}

/** The siblings first; then by dot, as `get` orders values. */
export function heldVersions(replicas: readonly ReplicaState[]): HeldVersion[] {
  const found = new Map<string, HeldVersion>();
  for (const { node, versions } of replicas) {
    for (const { dot, deleted, bytes } of versions) {
      // All deletions count as one, whichever write each replica names.
      const name = deleted ? '' : dot;
      const known = found.get(name) ?? { dot, ...partsOf(dot), deleted, bytes, holders: [], isSibling: !deleted };
      found.set(name, { ...known, holders: [...known.holders, node] });
    }
  }
  const judged = [...found.values()].map((version) => ({
    ...version,
    isSibling: version.isSibling && !replicas.some((replica) => hasReplaced(replica, version)),
  }));
  const isThere = judged.some(({ isSibling }) => isSibling);
  return judged
    .map((version) => (version.deleted ? { ...version, isSibling: !isThere } : version))
    .toSorted((a, b) => Number(b.isSibling) - Number(a.isSibling) || compare(a.actor, b.actor) || a.number - b.number);
}

/** The current versions of a key, the nodes that have all of them, and the nodes that have the key and lack one. */
export function holdingOf(inspected: readonly ReplicaState[]) {
  const replicas = inspected.filter(({ reachable, versions }) => reachable && versions.length > 0);
  const siblings = heldVersions(replicas).filter(({ isSibling }) => isSibling);
  const nodes = replicas.map(({ node }) => node);
  const isCurrent = (node: NodeId): boolean => siblings.every(({ holders }) => holders.includes(node));
  return { siblings, holders: nodes.filter(isCurrent), behind: nodes.filter((node) => !isCurrent(node)) };
}

/** Whether each owner has answered with a deletion, and no other node has a version that the deletions have not seen. */
export function isDeletedEverywhere(replicas: readonly ReplicaState[]): boolean {
  const owners = replicas.filter(({ role }) => role === 'primary');
  return (
    owners.length > 0 &&
    owners.every(({ reachable, versions: [version] }) => reachable && version?.deleted) &&
    holdingOf(replicas).siblings.every(({ deleted }) => deleted)
  );
}

function hasReplaced(
  { node, versions: [version] }: ReplicaState,
  { dot, actor, number, holders }: HeldVersion,
): boolean {
  if (version === undefined || holders.includes(node)) return false;
  return number <= (version.seen[actor] ?? 0) || version.apart.includes(dot);
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function partsOf(dot: string): Pick<HeldVersion, 'actor' | 'number'> {
  const end = dot.lastIndexOf(':');
  return { actor: dot.slice(0, end), number: Number(dot.slice(end + 1)) };
}
