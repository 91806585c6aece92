/**
 * Finds the edits whose authors had not seen a restore, such as those of an offline device. Yjs merges them with the restore, which may hide them
 * or mix them with restored text. So this file also rebuilds the document without that restore, for the user to choose ([BACK-10]).
 *
 * Each stored update says which restores its author knew (stamps.ts), and each restore records which changes it has seen (notes.ts). A change
 * conflicts with a restore if neither knew the other, and no user has dismissed the conflict.
 */
import { Doc, decodeUpdateV2, getState, ID, Item } from 'yjs';
import { excerptOf } from '../excerpt.ts';
import { type Extent, extentOf, isEmpty, unionOf, without } from '../extent.ts';
import { applyAll, applyReadable } from '../merge.ts';
import { jsonOf } from '../shown-content.ts';
import { docOf } from '../stored-document.ts';
import type { UpdateLog } from '../update-log.ts';
import { changesSettledBy, type Restore, restoresIn, type Unseen } from './notes.ts';
import { authorsOf, groupedByStamps, hasStamps, knownTo, knowsOnly, restoresOf, withoutStamps } from './stamps.ts';

/** The changes of all authors who knew the same restores, and have missed `restores`. */
export interface Conflict extends Unseen {
  /** Lists the restores that the authors knew. So the name stays the same when further changes of these authors arrive. */
  readonly name: string;
  /** The document without the missed restores, and without the edits that followed them. */
  version(): Doc;
  /** Whether the missed restores change nothing in that version. */
  isHarmless(): boolean;
}

/** The restores that can cause a conflict. Leaves out those that a backup has brought from another room, and those from before a deletion. */
function presentRestores(doc: Doc, log: UpdateLog): Restore[] {
  const all = restoresIn(doc);
  // A backup may also bring a restore of this room to a device that is behind. The log then also has that restore in an update without the stamp
  // of the restore that brought it.
  const isOfThisRoom = (client: number): boolean => {
    const bringers = all.filter(({ brought }) => brought.includes(client));
    const isEarlier = (update: Uint8Array): boolean => !bringers.some((each) => hasStamps(update, [each.client]));
    return bringers.length === 0 || log.updates().some((each) => authorsOf(each).includes(client) && isEarlier(each));
  };
  return all.filter(({ client, generation }) => generation >= log.generation && isOfThisRoom(client));
}

/** `doc` must have all updates of the log. */
export function conflictsIn(doc: Doc, log: UpdateLog): Conflict[] {
  const restores = presentRestores(doc, log).map((each) => ({ ...each, settled: changesSettledBy(doc, each) }));
  if (restores.length === 0) return [];
  const readable = (): Uint8Array[] => log.entries().flatMap((entry) => (entry.extent() ? entry.updates : []));
  const all = readable();
  return groupedByStamps(all).flatMap((group) => {
    const known = knownTo(group);
    const unknown = restores.filter(({ client }) => !known.includes(client));
    if (unknown.length === 0) return [];
    const changes = withoutStamps(unionOf(group.map(extentOf)), doc);
    const missed = unknown
      .map((restore) => ({ ...restore, unseen: without(changes, restore.settled) }))
      .filter(({ unseen }) => !isEmpty(unseen));
    if (missed.length === 0) return [];
    const isInVersion = (update: Uint8Array): boolean => knowsOnly(update, known);
    const isInMerge = (update: Uint8Array): boolean =>
      isInVersion(update) ||
      missed.some(({ client, after }) => authorsOf(update).includes(client) || knowsOnly(update, after));
    // Reads the log again at each call: the content on which these changes build may arrive later, in an update that starts no new search.
    const version = (): Doc => completed(docOf(all.filter(isInVersion)), readable());
    return {
      name: `${known}`,
      restores: missed.map(({ client }) => client),
      changes: unionOf(missed.map(({ unseen }) => unseen)),
      version,
      // The restore of a deleted document removes more than its own update shows (incoming.ts).
      isHarmless: () =>
        !missed.some(({ isAnew }) => isAnew) &&
        jsonOf(version()) === jsonOf(completed(docOf(all.filter(isInMerge)), all)),
    };
  });
}

/**
 * Adds to `version` the insertions on which its edits build and which it lacks. Yjs would otherwise keep these edits pending. This happens if an
 * author has received an edit that followed a restore, but not yet the restore itself.
 */
function completed(version: Doc, all: readonly Uint8Array[]): Doc {
  if (!version.store.pendingStructs) return version;
  const whole = new Doc({ gc: false });
  // An insertion may be stored twice, and a tab that knew more restores may have garbage-collected its content. So the updates that know the
  // fewest restores are applied first.
  for (const group of groupedByStamps(all).sort((a, b) => knownTo(a).length - knownTo(b).length))
    applyReadable(whole, group);
  // Each iteration adds insertions of `whole`, so the loop ends.
  for (let added = extentOf(version.store.pendingStructs.update); ;) {
    const awaited = without(awaitedBy(version, whole), added);
    const update = isEmpty(awaited) ? undefined : excerptOf(whole, awaited);
    if (!update) return version;
    applyAll(version, [update]);
    added = unionOf([added, awaited]);
  }
}

function awaitedBy({ store }: Doc, whole: Doc): Extent {
  const structs = store.pendingStructs ? decodeUpdateV2(store.pendingStructs.update).structs : [];
  const restores = restoresOf(whole);
  const ids = structs
    .flatMap((each) => (each instanceof Item ? [each.id, each.origin, each.rightOrigin, each.parent] : [each.id]))
    .filter((id) => id instanceof ID)
    .filter(
      ({ client, clock }) =>
        !restores.includes(client) && clock >= getState(store, client) && clock < getState(whole.store, client),
    );
  return unionOf(ids.map(({ client, clock }) => ({ [`+${client}`]: [[getState(store, client), clock + 1]] })));
}
