/**
 * Keeps a restored map value from disappearing in an editor that stayed open while its document was deleted and then restored ([BACK-14]).
 *
 * Of concurrent values for a map key, Yjs keeps that of the highest client id, and a user's id may be higher than a restore's. So a value of the
 * deleted document can beat the restored value, and since the winner is deleted, the key shows nothing. The editor then writes a copy of the
 * restored value after the winner.
 */
import { Doc, findRootTypeKey, getState, Item, type Transaction } from 'yjs';
import { Copier } from '../copier.ts';
import { type Extent, includes } from '../extent.ts';
import { restoresIn } from './notes.ts';

/** `deleted`: the insertions of the deleted document. `stored` builds the document from the stored updates. Returns the extent of the copies. */
export function copyBeatenValues(transaction: Transaction, deleted: Extent, stored: () => Doc): Extent {
  const { doc } = transaction;
  const values = restoresIn(doc).flatMap(({ rank, isAnew }) => (isAnew && doc.store.clients.get(rank)) || []);
  // The restore of a deleted document gives all nested types new ids, so only the keys of root types can have earlier values.
  const beaten = values.flatMap((value) => {
    const root = value instanceof Item ? [...doc.share.values()].find((type) => type === value.parent) : undefined;
    const last = value instanceof Item ? root?._map.get(value.parentSub ?? '') : undefined;
    return root && last?.deleted && includes(deleted, '+', last.id) ? [{ root, last }] : [];
  });
  if (beaten.length === 0) return {};
  const [source, { clientID }] = [stored(), new Doc()];
  const copier = new Copier(transaction, clientID, clientID);
  for (const { root, last } of beaten) {
    const key = last.parentSub ?? '';
    const value = source.share.get(findRootTypeKey(root))?._map.get(key);
    if (value && !value.deleted && root._map.get(key) === last) copier.copy(value, value.content.copy(), root, last);
  }
  const length = getState(doc.store, clientID);
  return length === 0 ? {} : { [`+${clientID}`]: [[0, length]] };
}
