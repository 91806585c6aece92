/**
 * The reader of 1.4.0, as a migration ([BACK-15]). It settles each restore against concurrent restores (rival-restores.ts), and edits of its
 * words (passages.ts) or blocks (removed-blocks.ts). All devices give its copies the same ids, so several may run it at once.
 */
import { compareIDs, Doc, Item, type Transaction } from 'yjs';
import { excerptOf } from '../excerpt.ts';
import { deletionsOf, type Extent, extentOf, isEmpty, unionOf, without } from '../extent.ts';
import { applyReadable } from '../merge.ts';
import { isRestoreId } from '../restores/stamps.ts';
import { type ChangesBesides, changesIn } from './deletions.ts';
import { type Conflict, conflictOf, giveWay, keepTexts } from './passages.ts';
import { itemsIn, parentOf, returningOf, reviveBlock } from './removed-blocks.ts';
import { reviveFormatEnds } from './removed-formats.ts';
import { type Restore, restoresIn } from './restore-notes.ts';
import { itemAt } from './revived-text.ts';
import { dropDuplicates, dropMarkerId, droppedCopiesBy, isOutranked, settleRivals } from './rival-restores.ts';

function conflictsOf(doc: Doc, all: readonly Restore[], besides: ChangesBesides): Conflict[] {
  const conflicts: Conflict[] = [];
  // The note is a restore's last item, so users' edits of its text can arrive before it.
  const partial = [...doc.store.clients.keys()].filter(
    (each) => isRestoreId(each) && !all.some(({ client }) => client === each),
  );
  for (const { client, after, passages } of all) {
    const others = all.filter((other) => other.client !== client && !after.includes(other.client));
    const later = [...others.map((other) => other.client), ...partial, dropMarkerId(client).client];
    conflicts.push(...passages.flatMap((passage) => conflictOf(doc, client, passage, later, conflicts, besides) ?? []));
  }
  return conflicts;
}

const blocksOf = (doc: Doc, { blocks }: Restore): Item[] =>
  blocks.map((id) => itemAt(doc, id)).filter((block) => block instanceof Item);

/** Yjs deletes each edit that arrives in a removed block. If a tab stored these deletions, they would look like a user's. */
function impliedDeletions(doc: Doc): Extent {
  const blocks = restoresIn(doc).flatMap((restore) => [
    ...blocksOf(doc, restore),
    ...droppedCopiesBy(doc, restore.client),
  ]);
  return deletionsOf(blocks.flatMap(itemsIn));
}

const removes = (restore: Restore, item: Item | null): boolean =>
  item !== null && (restore.blocks.some((id) => compareIDs(id, item.id)) || removes(restore, parentOf(item)));

/** The changes that 1.4.0 makes when it reads the updates, as one further update. Empty if they have these changes already. */
export function resolve(stored: readonly Uint8Array[]): Uint8Array[] {
  const doc = new Doc();
  // Yjs frees deleted content at the end of a transaction, and some of it may have to return.
  const changes = doc.transact((transaction) => {
    const updates = applyReadable(doc, stored);
    return without(settleRestores(transaction, updates), unionOf([...updates.map(extentOf), impliedDeletions(doc)]));
  });
  return isEmpty(changes) ? [] : [excerptOf(doc, changes) ?? []].flat();
}

function settleRestores(transaction: Transaction, updates: readonly Uint8Array[]): Extent {
  const { doc } = transaction;
  const all = restoresIn(doc);
  const besides = changesIn(updates, all);
  for (const { client, passages } of all) for (const passage of passages) keepTexts(transaction, client, passage);
  const conflicts = conflictsOf(doc, all, besides);
  const outranked = all.filter((restore) => isOutranked(restore, all)).map(({ client }) => client);
  const changes = conflicts.map((conflict) =>
    giveWay(transaction, conflict, conflicts, besides, outranked.includes(conflict.client)),
  );
  changes.push(settleRivals(transaction, all, conflicts, besides), dropDuplicates(transaction, all));
  for (const { ends } of all) changes.push(reviveFormatEnds(transaction, ends));
  for (const restore of all)
    for (const block of returningOf(blocksOf(doc, restore), restore.seen)) {
      // A later restore may have removed the copy.
      const removers = all
        .filter((each) => each.after.includes(restore.client) || removes(each, block))
        .map(({ client }) => client);
      changes.push(reviveBlock(transaction, block, unionOf([besides(removers), ...changes.flat()])));
    }
  return unionOf(changes.flat());
}
