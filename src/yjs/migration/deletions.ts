/** A document does not record who has deleted an item. The stored updates do, since a restore has a slot of its own. */
import { ContentDeleted, decodeUpdateV2, GC, Item } from 'yjs';
import { deletionsOf, type Extent, extentOf, unionOf, without } from '../extent.ts';
import { isRestoreId } from '../restores/stamps.ts';

interface Changes {
  /** The clients with insertions. */
  readonly authors: ReadonlySet<number>;
  readonly restores: readonly number[];
  /** Without the content of freed blocks, whose deletion a compaction stores again. */
  readonly all: Extent;
  /** Without any freed content. So no deletion is a compaction's, but some of a user's may be missing. */
  readonly certain: Extent;
}

/** The stored changes, leaving out the updates with insertions of these clients. */
export type ChangesBesides = (clients: readonly number[], which?: 'all' | 'certain') => Extent;

const known = new WeakMap<Uint8Array, Changes>();

function changesOf(update: Uint8Array): Changes {
  let changes = known.get(update);
  if (!changes) {
    const { structs } = decodeUpdateV2(update);
    const all = without(extentOf(update), deletionsOf(structs.filter((struct) => struct instanceof GC)));
    const freed = structs.filter((struct) => struct instanceof Item && struct.content instanceof ContentDeleted);
    const authors = new Set(structs.map(({ id }) => id.client));
    changes = { authors, restores: [...authors].filter(isRestoreId), all, certain: without(all, deletionsOf(freed)) };
    known.set(update, changes);
  }
  return changes;
}

/** Always leaves out the restores that are not `noted` yet, because they wait for earlier updates. */
export function changesIn(updates: readonly Uint8Array[], noted: readonly { client: number }[]): ChangesBesides {
  const isNoted = (restore: number): boolean => noted.some(({ client }) => client === restore);
  const found: Record<string, Extent> = {};
  return (clients, which = 'all') =>
    (found[which + clients] ??= unionOf(
      updates
        .map(changesOf)
        .filter(({ authors, restores }) => restores.every(isNoted) && !clients.some((client) => authors.has(client)))
        .map((changes) => changes[which]),
    ));
}
