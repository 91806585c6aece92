/**
 * After a restore, a tab must delete content that no user has deleted: the copies of a restore that has lost (rivals.ts), and the remains of a
 * deleted document (incoming.ts). These functions delete Yjs items by their ids, and describe deletions as extents, which are ranges of Yjs
 * clocks (extent.ts). With an extent, the caller can store exactly these deletions, or leave them out.
 */
import { createID, type Doc, getItemCleanStart, getState, Item, snapshot, type Transaction } from 'yjs';
import { deletionsOf, type Extent, includes, rangesOf, without } from '../extent.ts';
import { deletionsIn, restoresName } from './notes.ts';

export const shownItemsBy = (doc: Doc, client: number): Item[] =>
  (doc.store.clients.get(client) ?? []).filter(
    (item): item is Item => item instanceof Item && !item.deleted && item.parent !== doc.share.get(restoresName),
  );

export function deleteItems(transaction: Transaction, items: readonly Item[]): Extent {
  for (const item of items) item.delete(transaction);
  return deletionsOf(items);
}

/** Deletes the insertions of the extent, and returns these deletions. */
export function deleteInsertions(transaction: Transaction, extent: Extent): Extent {
  const { doc } = transaction;
  const items = rangesOf(extent, '+').flatMap(([client, ranges]) => {
    for (const clock of ranges.flat())
      if (clock < getState(doc.store, client)) getItemCleanStart(transaction, createID(client, clock));
    return shownItemsBy(doc, client).filter(({ id }) => includes(extent, '+', id));
  });
  return deleteItems(transaction, items);
}

export const deletionsBefore = ({ doc, deleteSet }: Transaction): Extent =>
  without(deletionsIn(snapshot(doc).ds), deletionsIn(deleteSet));

/**
 * The deletions that Yjs makes by itself: it deletes each edit that arrives in a deleted type. If a tab stored them, they would look like a
 * user's deletions.
 */
export const impliedDeletions = (doc: Doc): Extent =>
  deletionsOf(
    [...doc.store.clients.values()]
      .flat()
      .filter((each) => !(each instanceof Item) || Object(each.parent)._item?.deleted),
  );
