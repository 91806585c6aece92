/** Compares a document with its backup, and restores it by one new update. */

import { sha256 } from '@noble/hashes/sha2.js';
import {
  createSnapshot,
  Doc,
  encodeSnapshotV2,
  encodeStateAsUpdateV2,
  mergeDeleteSets,
  type Snapshot,
  snapshot,
} from 'yjs';
import type { DocumentComparison, DocumentValues } from '../store/extensions/document-tools.ts';
import { excerptOf } from './excerpt.ts';
import { contains, extentOf, without } from './extent.ts';
import { limits } from './limits.ts';
import { applyAll } from './merge.ts';
import { insertionsUpTo, noteDismissal, noteRestore, restoresIn, type Unseen } from './restores/notes.ts';
import { dropBeatenCopies, rankOf } from './restores/rivals.ts';
import { firstRestoreClient, restoresOf, stampedBy, withoutStamps } from './restores/stamps.ts';
import { revert } from './revert.ts';
import { isBlank, jsonOf, rootsOf, wordsOf } from './shown-content.ts';
import { docOf, isWhole, logOf } from './stored-document.ts';
import type { UpdateLog } from './update-log.ts';

export function compareDocument(prefix: string, saved: DocumentValues, present: DocumentValues): DocumentComparison {
  const savedLog = logOf(prefix, saved);
  const [backup, now] = [docOf(savedLog.updates()), docOf(logOf(prefix, present).updates())];
  const content = jsonOf(backup);
  // Empty documents count as equal. A new room still gets the backup's structure, such as an empty table.
  const isPresent = content === jsonOf(now) || (isBlank(backup) && isBlank(now) && rootsOf(now).length > 0);
  return {
    state: isPresent ? 'present' : isBlank(now) ? 'missing' : 'changed',
    isWhole: isWhole(backup, savedLog),
    content,
    words: rootsOf(backup)
      .map(([, type]) => wordsOf(type))
      .join(' '),
    write: (store, node) => writeRestore(logOf(prefix, present, store, node), backup),
  };
}

/** Stores the edit after which the log's document shows what `backup` shows. The same update dismisses `conflict`. */
export async function writeRestore(log: UpdateLog, backup: Doc, conflict?: Unseen): Promise<void> {
  const [stored, saved] = [log.extent(), encodeStateAsUpdateV2(backup)];
  // An editor that stayed open across a deletion may have deleted any of the backup's ids, so none of them stays in use ([BACK-14]).
  const isAnew = log.generation > 0 && !contains(stored, insertionsUpTo(snapshot(backup).sv));
  const { doc, brought } = withBackup(log, saved);
  const lacking = (): Uint8Array => {
    const all = encodeStateAsUpdateV2(doc);
    return stampedBy(doc, excerptOf(doc, withoutStamps(without(extentOf(all), stored), doc)) ?? all);
  };
  // If the room only lacks updates, as a new one does, the backup's own updates are enough.
  if (!isAnew && !conflict && brought.length === 0 && jsonOf(doc) === jsonOf(backup))
    return void (await log.append(lacking()));

  const generation = Math.max(log.generation, ...restoresIn(doc).map((each) => each.generation));
  const seen = encodeSnapshotV2(isAnew ? seenAfterDeletion(log, backup) : snapshot(doc));
  const note = { after: restoresOf(doc), brought, seen, generation, isAnew };
  const restoreIn = (target: Doc, clientID: number, rank: number): number =>
    Object.assign(target, { clientID }).transact((transaction) => {
      // The note builds on nothing. So readers have it as soon as the deletions, even if the copies wait for an earlier update.
      noteRestore(target, { ...note, rank });
      if (conflict) noteDismissal(target, conflict);
      if (isAnew) revert(transaction, new Doc(), rank);
      return revert(transaction, backup, rank);
    });
  const trial = withBackup(log, saved).doc;
  const keptLength = restoreIn(trial, firstRestoreClient, firstRestoreClient);
  const client = clientFor(trial);
  restoreIn(doc, client, rankOf(client, generation, keptLength));
  await log.append(lacking(), log.slotOf(client));
  // Edits that have missed the deletion build on the old ids, and so does the version of their conflict.
  if (isAnew && saved.length <= limits.secondCopyBytes) await log.append(stampedBy(backup, saved));
}

/** Leaves out the edits that have missed the deletion. So they are a conflict, whether they arrive before or after the restore ([BACK-14]). */
function seenAfterDeletion(log: UpdateLog, backup: Doc): Snapshot {
  const updates = log.entries().flatMap((entry) => (log.isEarlier(entry) ? [] : entry.updates));
  const [present, saved] = [snapshot(docOf(updates)), snapshot(backup)];
  const clocks = new Map(present.sv);
  for (const [client, clock] of saved.sv) clocks.set(client, Math.max(clock, clocks.get(client) ?? 0));
  return createSnapshot(mergeDeleteSets([present.ds, saved.ds]), clocks);
}

/** The log's document with the backup's updates, and the restores that these add to a document that was not empty. */
function withBackup(log: UpdateLog, saved: Uint8Array): { doc: Doc; brought: number[] } {
  const doc = docOf(log.updates());
  const [own, isEmpty] = [restoresOf(doc), log.entries().length === 0];
  doc.transact((transaction) => {
    applyAll(doc, [saved]);
    dropBeatenCopies(transaction);
  });
  return { doc, brought: isEmpty ? [] : restoresOf(doc).filter((client) => !own.includes(client)) };
}

/** A hash of the result, as with a seed. So two devices that restore the same at once make the same changes, which Yjs takes once. */
function clientFor(trial: Doc): number {
  let hash = new DataView(sha256(encodeStateAsUpdateV2(trial)).buffer).getUint32(0);
  while (trial.store.clients.has(firstRestoreClient + hash)) hash = (hash + 1) % firstRestoreClient;
  return firstRestoreClient + hash;
}
