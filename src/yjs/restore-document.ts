/** Compares a document with its backup, and restores it by one new update ([BACK-4]). */
import { sha256 } from '@noble/hashes/sha2.js';
import { applyUpdateV2, type Doc, encodeStateAsUpdateV2, getState } from 'yjs';
import type { DocumentComparison, DocumentValues } from '../store/extensions/document-tools.ts';
import { firstRestoreClient as trialClient } from './clients.ts';
import { impliedDeletions, openPassages, settleRestores } from './concurrent-restores.ts';
import { excerptOf } from './excerpt.ts';
import { extentOf, unionOf, without } from './extent.ts';
import { keepBlocks } from './removed-blocks.ts';
import { formatEndsOf } from './removed-formats.ts';
import { noteRestore } from './restore-notes.ts';
import { revert } from './revert.ts';
import { isBlank, jsonOf, rootsOf, wordsOf } from './shown-content.ts';
import { docOf, isWhole, logOf } from './stored-document.ts';
import { replaceWholeWords } from './whole-words.ts';

export function compareDocument(prefix: string, saved: DocumentValues, present: DocumentValues): DocumentComparison {
  const savedLog = logOf(prefix, saved);
  const [backup, now] = [docOf(savedLog), docOf(logOf(prefix, present))];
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
    async write(store, node) {
      const log = logOf(prefix, present, store, node);
      const revertedBy = (clientID: number) => {
        const doc = Object.assign(docOf(log, savedLog), { clientID });
        // The backup may show characters that its reader has revived, and that no log has.
        applyUpdateV2(doc, encodeStateAsUpdateV2(backup));
        doc.transact((transaction) => settleRestores(transaction, [log, savedLog]));
        const needless = unionOf([log.extent(), impliedDeletions(doc)]);
        // If the room only lacks updates, as after `deleteDocument`, the backup's own updates are enough.
        if (jsonOf(doc) !== content)
          doc.transact((transaction) => {
            const open = openPassages(doc, [log, savedLog]);
            const { keptLength, removed } = revert(transaction, backup);
            const passages = replaceWholeWords(transaction, new Set(removed), open);
            noteRestore(doc, keptLength, passages, keepBlocks(removed), formatEndsOf(removed));
          });
        return { doc, needless };
      };
      const trial = revertedBy(trialClient);
      const isReverted = trial.doc.store.clients.has(trialClient);
      const { doc, needless } = isReverted ? revertedBy(clientFor(trial.doc)) : trial;
      const all = encodeStateAsUpdateV2(doc);
      const update = excerptOf(doc, without(extentOf(all), needless)) ?? all;
      await log.append(update, isReverted ? log.slotOf(doc.clientID) : undefined);
    },
  };
}

/** A hash of the copies, as with a seed. So two devices that restore the same at once make the same changes, which Yjs takes once. */
function clientFor(trial: Doc): number {
  const copies = excerptOf(trial, { [`+${trialClient}`]: [[0, getState(trial.store, trialClient)]] });
  let hash = new DataView(sha256(copies ?? new Uint8Array()).buffer).getUint32(0);
  while (trial.store.clients.has(trialClient + hash)) hash = (hash + 1) % trialClient;
  return trialClient + hash;
}
