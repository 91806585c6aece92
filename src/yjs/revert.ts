/**
 * Makes a document show exactly what a backup shows ([BACK-4]). Content that both share keeps its ids, so the edits of an offline device
 * still find their place. Later content is deleted, and deleted content is copied, since Yjs cannot undo a deletion.
 */
import { createID, type Doc, getItemCleanEnd, getItemCleanStart, getState, Item, type Transaction } from 'yjs';
import { entriesOf, listOf, rootsOf, type Type, typeIn } from './shown-content.ts';

/** The transaction's document has all updates of the backup. `valueClient` writes the values of maps. Returns the length of the content that stays. */
export function revert(transaction: Transaction, backup: Doc, valueClient: number): number {
  const { doc } = transaction;
  let keptLength = 0;

  function revertType(saved: Type, present: Type): void {
    const entries = entriesOf(present).map(([, item]) => item);
    const wanted = new Set<Item>();
    const place = (piece: Item, content: Item['content'], of: Item, left: Item | null): Item => {
      const placed = piece.deleted ? insert(content, present, left, of.parentSub) : piece;
      const [inSaved, inPlaced] = [typeIn(of), typeIn(placed)];
      if (inSaved && inPlaced) (piece.deleted ? copyType : revertType)(inSaved, inPlaced);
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
    for (let { clock } = id, rest = content.copy(); clock <= lastId.clock; ) {
      const [piece, own] = [getItemCleanStart(transaction, createID(id.client, clock)), rest];
      // Yjs does not split the remains of a deleted type, so they may begin earlier.
      const length = piece.id.clock + piece.length - clock;
      clock += length;
      if (clock <= lastId.clock) rest = own.splice(length);
      yield [piece, own];
    }
  }

  function copyType(saved: Type, empty: Type): void {
    let left: Item | null = null;
    for (const item of [...listOf(saved), ...entriesOf(saved).map(([, entry]) => entry)]) {
      left = insert(item.content.copy(), empty, item.parentSub === null ? left : null, item.parentSub);
      const [inSaved, inCopy] = [typeIn(item), typeIn(left)];
      if (inSaved && inCopy) copyType(inSaved, inCopy);
    }
  }

  function insert(content: Item['content'], parent: Type, left: Item | null, key: string | null): Item {
    const right = key === null ? (left ? left.right : parent._start) : null;
    const client = key === null ? doc.clientID : valueClient;
    const id = createID(client, getState(doc.store, client));
    const item = new Item(id, left, left?.lastId ?? null, right, right?.id ?? null, parent, key, content);
    item.integrate(transaction, 0);
    return item;
  }

  for (const name of new Map([...rootsOf(backup), ...rootsOf(doc)]).keys()) revertType(backup.get(name), doc.get(name));
  return keptLength;
}
