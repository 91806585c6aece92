/**
 * A restore replaces whole words, and gives way to a concurrent edit of them ([BACK-10]). A *passage* is such a run of words:
 *
 *   left bound | the replaced text, deleted | a marker, deleted | the backup's text | right bound
 *
 * Yjs inserts text after all deleted items at a position. So each later edit builds on the marker, and any other edit is concurrent.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import {
  ContentDeleted,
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
import type { Extent } from './extent.ts';

type Run = [client: number, clock: number, text: string];

/** It is stored in the restore's note. */
export interface Passage {
  /** Null at the start of the text. */
  readonly left: ID | null;
  /** A clock of the restore's client. */
  readonly marker: number;
  readonly replaced: Run[];
  readonly restored: string;
}

/** In characters. It bounds the text that a note keeps, and the part of a restore that one edit undoes. */
const longestPassage = 200;
/** Chinese and Japanese have no spaces between words. */
const bound = /[\s\u3000-\u9fff]/;
/** Yjs gives no client so high a number. */
export const firstRevivedClient = 2 ** 33;

const textOf = ({ content }: Item): string => (content instanceof ContentString ? content.str : '');

/** Widens the short changes of a restore's transaction to whole words. */
export function replaceWholeWords(transaction: Transaction): Passage[] {
  const isCopy = ({ id }: Item): boolean => id.client === transaction.doc.clientID;
  const isRemoved = ({ id }: Item): boolean =>
    transaction.deleteSet.clients.get(id.client)?.some(({ clock }) => clock === id.clock) === true;
  const spans = [...transaction.changed.keys()].flatMap((type) => spansOf(transaction, type._start));
  return spans.flatMap((span) => {
    const items = span.filter((item) => !item.deleted || isRemoved(item));
    const [before, after] = [items.filter((item) => !isCopy(item)), items.filter(({ deleted }) => !deleted)];
    const [replaced, restored] = [before.map(textOf).join(''), after.map(textOf).join('')];
    // Words that only come back replace nothing.
    const replaces = before.some(({ deleted }) => deleted) || (after.some(isCopy) && !bound.test(restored));
    const isShortText = items.every(textOf) && Math.max(replaced.length, restored.length) <= longestPassage;
    const [left, last] = [span[0]?.left?.lastId, span.at(-1)];
    if (!last || replaced === '' || !replaces || !isShortText) return [];
    for (const item of after) item.delete(transaction);
    const marker = insertAfter(transaction, last, new ContentDeleted(1));
    if (restored !== '') insertAfter(transaction, marker, new ContentString(restored));
    return { left: left ? { ...left } : null, marker: marker.id.clock, replaced: runsOf(before), restored };
  });
}

/** Cuts a list at the spaces, formats and elements that the restore has left in place. */
function spansOf(transaction: Transaction, start: Item | null): Item[][] {
  const spans: Item[][] = [[]];
  for (let item = start; item; item = item.right) {
    const { client, clock } = item.id;
    const isKept = !item.deleted && client !== transaction.doc.clientID;
    const words = isKept ? textOf(item).split(bound) : [];
    const cut = words[0]?.length || item.length - (words.at(-1)?.length ?? 0);
    if (cut < item.length) getItemCleanStart(transaction, createID(client, clock + cut));
    if (words[0] === '') spans.push([]);
    else spans.at(-1)?.push(item);
  }
  return spans;
}

function insertAfter(transaction: Transaction, left: Item, content: Item['content']): Item {
  const { clientID, store } = transaction.doc;
  const id = createID(clientID, getState(store, clientID));
  const item = new Item(id, left, left.lastId, left.right, left.right?.id ?? null, left.parent, null, content);
  item.integrate(transaction, 0);
  return item;
}

/** The result does not depend on how this device has split the items. */
function runsOf(items: readonly Item[]): Run[] {
  const runs: Run[] = [];
  for (const item of items) {
    const [{ client, clock }, last] = [item.id, runs.at(-1)];
    if (last?.[0] === client && last[1] + last[2].length === clock) last[2] += textOf(item);
    else runs.push([client, clock, textOf(item)]);
  }
  return runs;
}

/** Splits the items at both ends of the run. Empty if an element around the text was deleted. */
function itemsOf(transaction: Transaction, [client, from, { length }]: Run): Item[] {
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

/** A compaction that freed the replaced text would store its deletion again, which would look like a user's. */
export function keepReplaced(transaction: Transaction, { replaced }: Passage): void {
  for (const item of replaced.flatMap((run) => itemsOf(transaction, run))) item.keep = true;
}

const itemAt = ({ store }: Doc, id: ID | null): Item | undefined =>
  id && id.clock < getState(store, id.client) ? getItem(store, id) : undefined;

const isIn = ([client, clock, text]: Run, id: ID | null): boolean =>
  id?.client === client && id.clock >= clock && id.clock < clock + text.length;

/** The text that users have typed into the passage without knowing of its restore `client`, or of the `later` ones. */
export function concurrentEdits(doc: Doc, client: number, passage: Passage, later: readonly number[]): Item[] {
  const marker = itemAt(doc, createID(client, passage.marker));
  if (!(marker instanceof Item)) return [];
  const unaware = new Set<Item>();
  const end = itemAt(doc, marker.rightOrigin);
  const start: Item | null = passage.left ? itemAt(doc, passage.left)?.right : Object(marker.parent)._start;
  for (let item = start; item && item !== end; item = item.right) unaware.add(item);
  const aware = new Set<Item | undefined>();
  const isAware = ({ id, origin, rightOrigin }: Item): boolean =>
    [client, ...later].includes(id.client) || aware.has(itemAt(doc, origin)) || aware.has(itemAt(doc, rightOrigin));
  for (let size = -1; size < aware.size; ) {
    size = aware.size;
    for (const item of unaware) if (isAware(item) && unaware.delete(item)) aware.add(item);
  }
  const edits = [...unaware].filter((item) => !item.deleted && textOf(item) && item.id.client < firstRevivedClient);
  // An edit of a still older text says nothing about several replaced words.
  const touchesReplaced = ({ origin, rightOrigin }: Item): boolean =>
    passage.replaced.some((run) => isIn(run, origin) || isIn(run, rightOrigin));
  return !bound.test(passage.restored) || edits.some(touchesReplaced) ? edits : [];
}

/**
 * Takes back the restore of one passage, and returns these changes. The replaced text returns, except for the characters that
 * `isDeleted` names, or that the authors of `edits` have never seen.
 */
export function giveWay(
  transaction: Transaction,
  client: number,
  { marker, replaced, restored }: Passage,
  isDeleted: (id: ID) => boolean,
  edits: readonly Item[] = [],
): Extent[] {
  const { doc } = transaction;
  const characters = replaced
    .flatMap(charactersOf)
    .flatMap((run) => itemsOf(transaction, run).map((old) => ({ old, text: run[2] })));
  const unseen = new Set(edits.flatMap((edit) => itemsBetweenOrigins(doc, edit)));
  const [added, surplus] = [[] as Item[], itemsOf(transaction, [client, marker + 1, restored])];
  for (const { old, text } of characters) {
    const id = revivedId(old.id);
    if (!itemAt(doc, id)) added.push(revive(transaction, id, old, text));
    if (unseen.has(old) || isDeleted(old.id)) surplus.push(getItem(doc.store, id));
  }
  return [...added.map((item) => extentOfItem('+', item)), ...drop(transaction, surplus)];
}

const charactersOf = ([client, clock, text]: Run): Run[] =>
  Array.from(text.matchAll(/./gsu), ({ 0: character, index }) => [client, clock + index, character]);

/** The origins were neighbours when the user typed. */
function itemsBetweenOrigins(doc: Doc, edit: Item): Item[] {
  const [items, first, last] = [[] as Item[], itemAt(doc, edit.origin), itemAt(doc, edit.rightOrigin)];
  for (let item = edit.left; item && item !== first; item = item.left) items.push(item);
  for (let item = edit.right; item && item !== last; item = item.right) items.push(item);
  return items;
}

/** All readers give a character the same id, so Yjs takes it once. */
function revivedId({ client, clock }: ID): ID {
  const hash = sha256(new TextEncoder().encode(`${client} ${clock}`)).subarray(0, 5);
  return createID(firstRevivedClient + hash.reduce((sum, byte) => 256 * sum + byte), 0);
}

/** Yjs orders concurrent insertions by client, so the high client puts the copy directly before the deleted character. */
function revive(transaction: Transaction, id: ID, old: Item, text: string): Item {
  const left = old.origin && getItemCleanEnd(transaction, transaction.doc.store, old.origin);
  const item = new Item(id, left, old.origin, old, old.id, old.parent, null, new ContentString(text));
  item.integrate(transaction, 0);
  return item;
}

const extentOfItem = (sign: '+' | '-', { id, length }: Item): Extent => ({
  [sign + id.client]: [[id.clock, id.clock + length]],
});

/** Deletes the items, and returns the deletions that are new. */
export function drop(transaction: Transaction, items: readonly Item[]): Extent[] {
  const shown = items.filter(({ deleted }) => !deleted);
  for (const item of shown) item.delete(transaction);
  return shown.map((item) => extentOfItem('-', item));
}
