/** Puts deleted characters back as copies, in the same way on all readers. */
import {
  ContentString,
  createID,
  type Doc,
  findIndexSS,
  getItem,
  getItemCleanEnd,
  getItemCleanStart,
  getState,
  type ID,
  Item,
  type Transaction,
} from 'yjs';
import { deletionsOf, type Extent, extentOfItem } from '../extent.ts';
import { firstRevivedClient, hashOf } from './clients.ts';

export type Run = [client: number, clock: number, text: string];

/** Chinese and Japanese have no spaces between words. */
export const bound = /[\s\u3000-\u9fff]/;

export const textOf = ({ content }: Item): string => (content instanceof ContentString ? content.str : '');

/** Splits the items at both ends of the run. Empty if an element around the text was deleted. */
export function itemsOf(transaction: Transaction, [client, from, { length }]: Run): Item[] {
  const [{ store }, last] = [transaction.doc, from + length - 1];
  if (length === 0 || last >= getState(store, client)) return [];
  getItemCleanEnd(transaction, store, createID(client, last));
  getItemCleanStart(transaction, createID(client, from));
  const structs = store.clients.get(client) ?? [];
  return structs
    .slice(findIndexSS(structs, from), findIndexSS(structs, last) + 1)
    .filter((struct) => struct instanceof Item);
}

export const deletionOf = (runs: readonly Run[]): Extent =>
  deletionsOf(runs.map(([client, clock, { length }]) => ({ id: createID(client, clock), length })));

export const deletedParts = ([client, clock, text]: Run, extent: Extent): Run[] =>
  (extent[`-${client}`] ?? [])
    .filter((range) => range[1] > clock && range[0] < clock + text.length)
    .map(([from, to]) => [client, Math.max(from, clock), text.slice(Math.max(from - clock, 0), to - clock)]);

export const itemAt = ({ store }: Doc, id: ID | null): Item | undefined =>
  id && id.clock < getState(store, id.client) ? getItem(store, id) : undefined;

interface Character {
  readonly old: Item;
  readonly content: Item['content'];
}

export const byCharacter = ([client, clock, text]: Run): Run[] =>
  Array.from(text.matchAll(/./gsu), (match) => [client, clock + match.index, match[0]]);

export function charactersIn(transaction: Transaction, run: Run): Character[] {
  if (itemsOf(transaction, run).length === 0) return [];
  return byCharacter(run).flatMap(([client, clock, text]) => {
    const old = getItemCleanEnd(transaction, transaction.doc.store, createID(client, clock + text.length - 1));
    return old instanceof Item ? { old, content: new ContentString(text) } : [];
  });
}

/** All readers give a copy the same id, so Yjs takes it once. */
export const revivedId = (id: ID, reason = ''): ID => createID(firstRevivedClient + hashOf(id, reason), 0);

/** A low client puts an item before the other copies at its position. */
export const leadingId = (id: ID, reason: string): ID =>
  createID(firstRevivedClient + (hashOf(id, reason) % 2 ** 28), 0);

/** The characters of a run share a client, because each Yjs transaction visits all clients. */
export const copyIdOf = ([client, clock, text]: Run, reason: string): ID =>
  revivedId(createID(client, clock), /^.$/su.test(text) ? reason : `${reason} ${text.length}`);

/** Copies the run if it has no copy yet. Deletes those characters of the copy whose originals are deleted in `gone`. */
export function reviveRun(transaction: Transaction, run: Run, reason: string, ...gone: Extent[]): Extent[] {
  const { client } = copyIdOf(run, reason);
  const nextId = (): ID => createID(client, getState(transaction.doc.store, client));
  const characters = nextId().clock === 0 ? charactersIn(transaction, run) : [];
  const added = characters.flatMap((character) => revive(transaction, nextId(), character, false));
  const surplus = gone
    .flatMap((extent) => deletedParts(run, extent))
    .flatMap(([, clock, text]) => itemsOf(transaction, [client, clock - run[1], text]));
  return [...added, ...drop(transaction, surplus)];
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

/** Deletes the items, and returns the deletions that are new. Those in a removed block count too, since its copy needs them. */
export function drop(transaction: Transaction, items: readonly Item[]): Extent[] {
  const shown = items.filter(({ deleted, parent }) => !deleted || Object(parent)._item?.deleted);
  for (const item of shown) item.delete(transaction);
  return shown.map((item) => extentOfItem('-', item));
}
