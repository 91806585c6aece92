/** Readers settle each restore against concurrent restores (rival-restores.ts), and edits of its words (passages.ts) or blocks (removed-blocks.ts). */
import { compareIDs, type Doc, Item, iterateDeletedStructs, type Transaction } from 'yjs';
import { isRestore } from './clients.ts';
import { type ChangesBesides, changesIn } from './deletions.ts';
import { deletionsOf, type Extent, extentOf, rangesOf, unionOf } from './extent.ts';
import { type Conflict, conflictOf, giveWay, keepTexts } from './passages.ts';
import { itemsIn, keep, parentOf, returningOf, reviveBlock } from './removed-blocks.ts';
import { reviveFormatEnds } from './removed-formats.ts';
import { type Restore, restoresIn } from './restore-notes.ts';
import { itemAt } from './revived-text.ts';
import { dropDuplicates, dropMarkerId, droppedCopiesBy, isOutranked, settleRivals } from './rival-restores.ts';
import type { UpdateLog } from './update-log.ts';
import type { OpenPassage } from './whole-words.ts';

function conflictsOf(doc: Doc, all: readonly Restore[], besides: ChangesBesides): Conflict[] {
  const conflicts: Conflict[] = [];
  // The note is a restore's last item, so users' edits of its text can arrive before it.
  const partial = [...doc.store.clients.keys()].filter(
    (each) => isRestore(each) && !all.some(({ client }) => client === each),
  );
  for (const { client, after, passages } of all) {
    const others = all.filter((other) => other.client !== client && !after.includes(other.client));
    const hasRival = others.some((other) => !other.after.includes(client));
    const later = [...others.map((other) => other.client), ...partial, dropMarkerId(client).client];
    const due = passages.filter(({ version }) => version || !hasRival);
    conflicts.push(...due.flatMap((passage) => conflictOf(doc, client, passage, later, conflicts, besides) ?? []));
  }
  return conflicts;
}

/** The passages that have not given way so far. */
export function openPassages(doc: Doc, logs: readonly UpdateLog[]): OpenPassage[] {
  const all = restoresIn(doc);
  const settled = conflictsOf(doc, all, changesIn(logs, all)).flatMap(({ givesWay, passage }) =>
    givesWay ? passage : [],
  );
  return all.flatMap(({ client, passages }) =>
    passages
      .filter((passage) => !settled.includes(passage))
      .map(({ marker, replaced }) => ({
        marker: { client, clock: marker },
        replaced: replaced.map(([, , text]) => text).join(''),
      })),
  );
}

const blocksOf = (doc: Doc, { blocks }: Restore): Item[] =>
  blocks.map((id) => itemAt(doc, id)).filter((block) => block instanceof Item);

/** Yjs deletes each edit that arrives in a removed block. If a tab stored these deletions, they would look like a user's. */
export function impliedDeletions(doc: Doc): Extent {
  const blocks = restoresIn(doc).flatMap((restore) => [
    ...blocksOf(doc, restore),
    ...droppedCopiesBy(doc, restore.client),
  ]);
  return deletionsOf(blocks.flatMap(itemsIn));
}

const removes = (restore: Restore, item: Item | null): boolean =>
  item !== null && (restore.blocks.some((id) => compareIDs(id, item.id)) || removes(restore, parentOf(item)));

/** Yjs applies the deletions of a restore at once, even if its note waits for an earlier update. */
function keepForWaitingRestore(transaction: Transaction): void {
  const waiting = transaction.doc.store.pendingStructs;
  if (!waiting || !rangesOf(extentOf(waiting.update), '+').some(([client]) => isRestore(client))) return;
  iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    if (struct instanceof Item) struct.keep = true;
  });
}

/** Stops Yjs from freeing what restores have removed, in a transaction of another provider. */
export function keepRemoved(transaction: Transaction): void {
  const { doc } = transaction;
  for (const restore of restoresIn(doc)) {
    for (const passage of restore.passages) keepTexts(transaction, restore.client, passage);
    for (const block of [...blocksOf(doc, restore), ...droppedCopiesBy(doc, restore.client)]) keep(block);
  }
}

/** Resolves the conflicts of restores, in the transaction that applies the updates of `logs`. Returns these changes, if there are any. */
export function settleRestores(transaction: Transaction, logs: readonly UpdateLog[]): Extent | undefined {
  const { doc } = transaction;
  keepForWaitingRestore(transaction);
  const all = restoresIn(doc);
  if (all.length === 0) return undefined;
  const besides = changesIn(logs, all);
  for (const { client, passages } of all) for (const passage of passages) keepTexts(transaction, client, passage);
  const conflicts = conflictsOf(doc, all, besides);
  const outranked = all.filter((restore) => isOutranked(restore, all)).map(({ client }) => client);
  const changes = conflicts.map((conflict) =>
    giveWay(transaction, conflict, conflicts, besides, outranked.includes(conflict.client)),
  );
  changes.push(settleRivals(transaction, all, conflicts, besides), dropDuplicates(transaction, all));
  for (const { ends } of all) if (ends) changes.push(reviveFormatEnds(transaction, ends));
  for (const restore of all)
    for (const block of returningOf(blocksOf(doc, restore), restore.seen)) {
      // A later restore may have removed the copy.
      const removers = all
        .filter((each) => each.after.includes(restore.client) || removes(each, block))
        .map(({ client }) => client);
      changes.push(reviveBlock(transaction, block, unionOf([besides(removers), ...changes.flat()])));
    }
  return changes.some(({ length }) => length > 0) ? unionOf(changes.flat()) : undefined;
}
