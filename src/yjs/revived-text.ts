/** Puts deleted characters back as copies, in the same way on all readers. */
import {
  ContentString,
  createID,
  type Doc,
  getItem,
  getItemCleanEnd,
  getItemCleanStart,
  getState,
  type ID,
  Item,
  type Transaction,
} from 'yjs';
import { firstRevivedClient, hashOf } from './clients.ts';
import { type Extent, extentOfItem } from './extent.ts';

export type Run = [client: number, clock: number, text: string];

/** Chinese and Japanese have no spaces between words. */
export const bound = /[\s\u3000-\u9fff]/;

export const textOf = ({ content }: Item): string => (content instanceof ContentString ? content.str : '');

/** Splits the items at both ends of the run. Empty if an element around the text was deleted. */
export function itemsOf(transaction: Transaction, [client, from, { length }]: Run): Item[] {
  const [items, { store }] = [[] as Item[], transaction.doc];
  if (length === 0 || from + length > getState(store, client)) return items;
  getItemCleanEnd(transaction, store, createID(client, from + length - 1));
  for (let clock = from; clock < from + length; ) {
    const item = getItemCleanStart(transaction, createID(client, clock));
    if (item instanceof Item) items.push(item);
    clock = item.id.clock + item.length;
  }
  return items;
}

export const itemAt = ({ store }: Doc, id: ID | null): Item | undefined =>
  id && id.clock < getState(store, id.client) ? getItem(store, id) : undefined;

interface Character {
  readonly old: Item;
  readonly content: Item['content'];
}

export const charactersIn = (transaction: Transaction, runs: readonly Run[]): Character[] =>
  runs.flatMap(([client, from, text]) => {
    const [characters, { store }] = [[] as Character[], transaction.doc];
    if (itemsOf(transaction, [client, from, text]).length === 0) return characters;
    let clock = from;
    for (const character of text) {
      clock += character.length;
      const old = getItemCleanEnd(transaction, store, createID(client, clock - 1));
      if (old instanceof Item) characters.push({ old, content: new ContentString(character) });
    }
    return characters;
  });

/** Readers look at each revived character again after each update. */
const revivedIds = new WeakMap<ID, Record<string, ID>>();

/** All readers give a character the same id, so Yjs takes it once. */
export function revivedId(id: ID, reason = ''): ID {
  const byReason = revivedIds.get(id) ?? {};
  revivedIds.set(id, byReason);
  byReason[reason] ??= createID(firstRevivedClient + hashOf(id, reason), 0);
  return byReason[reason];
}

/** Yjs orders concurrent insertions by client, so the high client puts the copy directly before the deleted character. */
export function revive(transaction: Transaction, id: ID, { old, content }: Character, isGone: boolean): Extent[] {
  const [changes, { doc }] = [[] as Extent[], transaction];
  if (!itemAt(doc, id)) {
    const left = old.origin && getItemCleanEnd(transaction, doc.store, old.origin);
    const item = new Item(id, left, old.origin, old, old.id, old.parent, null, content.copy());
    item.integrate(transaction, 0);
    changes.push(extentOfItem('+', item));
  }
  return isGone ? [...changes, ...drop(transaction, [getItem(doc.store, id)])] : changes;
}

/** Deletes the items, and returns the deletions that are new. */
export function drop(transaction: Transaction, items: readonly Item[]): Extent[] {
  const shown = items.filter(({ deleted }) => !deleted);
  for (const item of shown) item.delete(transaction);
  return shown.map((item) => extentOfItem('-', item));
}
