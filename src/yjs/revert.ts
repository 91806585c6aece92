/**
 * Makes a document show exactly what a backup shows. Content that both share keeps its ids, so the edits of an offline device
 * still find their place. Later content is deleted, and deleted content is copied, since Yjs cannot undo a deletion.
 */
import { createID, type Doc, getItemCleanEnd, getItemCleanStart, type Item, type Transaction } from 'yjs';
import { Copier } from './copier.ts';
import { entriesOf, listOf, rootsOf, type Type, typeIn } from './shown-content.ts';

/** The transaction's document has all updates of the backup. `valueClient` writes the values of maps. Returns the length of the content that stays. */
export function revert(transaction: Transaction, backup: Doc, valueClient: number): number {
  const { doc } = transaction;
  const copier = new Copier(transaction, doc.clientID, valueClient);
  let keptLength = 0;

  function revertType(saved: Type, present: Type): void {
    const entries = entriesOf(present).map(([, item]) => item);
    const wanted = new Set<Item>();
    const place = (piece: Item, content: Item['content'], of: Item, left: Item | null): Item => {
      const placed = piece.deleted ? copier.copy(of, content, present, left) : piece;
      const [inSaved, inPlaced] = [typeIn(of), typeIn(placed)];
      if (inSaved && inPlaced && placed === piece) revertType(inSaved, inPlaced);
      if (!piece.deleted) keptLength += piece.length;
      wanted.add(placed);
      return placed;
    };
    // A copy follows the previous piece directly. So no concurrent edit of deleted text ends up inside its copy.
    let left: Item | null = null;
    for (const item of listOf(saved))
      for (const [piece, content] of piecesOf(item)) left = place(piece, content, item, left);
    for (const [key, item] of entriesOf(saved))
      for (const [piece, content] of piecesOf(item)) place(piece, content, item, present._map.get(key) ?? null);
    for (const item of [...listOf(present), ...entries].filter((each) => !wanted.has(each))) item.delete(transaction);
  }

  /** The document's items with the ids of a backup's item, each with a copy of the content that it had. */
  function* piecesOf({ id, lastId, content }: Item): Generator<[Item, Item['content']]> {
    getItemCleanEnd(transaction, doc.store, lastId);
    for (let { clock } = id, rest = content.copy(); clock <= lastId.clock;) {
      const [piece, own] = [getItemCleanStart(transaction, createID(id.client, clock)), rest];
      // Yjs does not split the remains of a deleted type, so they may begin earlier.
      const length = piece.id.clock + piece.length - clock;
      clock += length;
      if (clock <= lastId.clock) rest = own.splice(length);
      yield [piece, own];
    }
  }

  for (const name of new Map([...rootsOf(backup), ...rootsOf(doc)]).keys()) revertType(backup.get(name), doc.get(name));
  return keptLength;
}
