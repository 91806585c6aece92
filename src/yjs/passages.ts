/**
 * A restore replaces whole words, and gives way to a concurrent edit of them ([BACK-10]). A *passage* is such a run of words:
 *
 *   left bound | the replaced text, deleted | a marker, deleted | the backup's text | right bound
 *
 * Yjs inserts text after all deleted items at a position. So each later edit builds on the marker, and any other edit is concurrent.
 * A reader that drops the backup's text adds an *end marker* after it, so that later edits do not look like edits of that text.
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
import { contains, type Extent, unionOf } from './extent.ts';

type Run = [client: number, clock: number, text: string];

/** It is stored in the restore's note. */
export interface Passage {
  /** Null at the start of the text. */
  readonly left: ID | null;
  /** A clock of the restore's client. */
  readonly marker: number;
  readonly replaced: Run[];
  readonly restored: string;
  /** By client, the last clock that the restore saw here. Such text is no concurrent edit, even if its deletion arrives late. */
  readonly seen?: Record<number, number>;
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
    const seen = lastClocksOf(span.filter((item) => !isCopy(item) && item.id.client < firstRevivedClient));
    return { left: left ? { ...left } : null, marker: marker.id.clock, replaced: runsOf(before), restored, seen };
  });
}

function lastClocksOf(items: readonly Item[]): Record<number, number> {
  const clocks: Record<number, number> = {};
  for (const { lastId } of items) clocks[lastId.client] = Math.max(clocks[lastId.client] ?? 0, lastId.clock);
  return clocks;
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

const restoredRun = (client: number, { marker, restored }: Passage): Run => [client, marker + 1, restored];

/** A compaction that freed the passage's texts would store their deletion again, which would look like a user's. */
export function keepTexts(transaction: Transaction, client: number, passage: Passage): void {
  for (const run of [...passage.replaced, restoredRun(client, passage)])
    for (const item of itemsOf(transaction, run)) item.keep = true;
}

const itemAt = ({ store }: Doc, id: ID | null): Item | undefined =>
  id && id.clock < getState(store, id.client) ? getItem(store, id) : undefined;

const isIn = ([client, clock, text]: Run, id: ID | null): boolean =>
  id?.client === client && id.clock >= clock && id.clock < clock + text.length;

/** A passage that gives way. */
export interface Conflict {
  readonly client: number;
  readonly passage: Passage;
  /** The text that users have typed into the passage without knowing of its restore. */
  readonly edits: readonly Item[];
  /** The items that users have added to the restored text, including deleted ones. */
  readonly followUps: readonly Item[];
  /** The restored text and its follow-ups. */
  readonly branch: Extent;
}

const isTyped = (item: Item): boolean => !item.deleted && textOf(item) !== '' && item.id.client < firstRevivedClient;

/** The roots, and the items that build on them through other `items`. */
function descendants(doc: Doc, items: readonly Item[], isRoot: (item: Item) => boolean): Item[] {
  const found = new Set<Item | undefined>(items.filter(isRoot));
  for (let size = 0; size < found.size; ) {
    size = found.size;
    for (const item of items)
      if (found.has(itemAt(doc, item.origin)) || found.has(itemAt(doc, item.rightOrigin))) found.add(item);
  }
  return items.filter((item) => found.has(item));
}

/** `later`: the restores that follow the restore `client`. `earlier`: the conflicts of those before it. */
export function conflictOf(
  doc: Doc,
  client: number,
  passage: Passage,
  later: readonly number[],
  earlier: readonly Conflict[],
): Conflict | undefined {
  const marker = itemAt(doc, createID(client, passage.marker));
  if (!(marker instanceof Item)) return undefined;
  const [items, end] = [[] as Item[], itemAt(doc, marker.rightOrigin)];
  const start: Item | null = passage.left ? itemAt(doc, passage.left)?.right : Object(marker.parent)._start;
  for (let item = start; item && item !== end; item = item.right) items.push(item);
  const aware = new Set(descendants(doc, items, ({ id }) => [client, ...later].includes(id.client)));
  const isNew = ({ lastId }: Item): boolean => lastId.clock > (passage.seen?.[lastId.client] ?? -1);
  const unaware = items.filter((item) => !aware.has(item) && isNew(item) && isTyped(item));
  // An edit of a still older text says nothing about several replaced words, unless a restore has replaced that text.
  const touchesReplaced = (edit: Item): boolean =>
    passage.replaced.some((run) => isIn(run, edit.origin) || isIn(run, edit.rightOrigin)) ||
    earlier.some(({ edits }) => edits.includes(edit));
  const edits = !bound.test(passage.restored) || unaware.some(touchesReplaced) ? unaware : [];
  const givesWay = edits.length > 0 || itemAt(doc, endMarkerId(client, passage));
  if (!givesWay) return undefined;
  const own = items.filter(({ id }) => id.client < firstRevivedClient && !later.includes(id.client));
  const branch = descendants(doc, own, ({ lastId }) => isIn(restoredRun(client, passage), lastId));
  const followUps = branch.filter(({ id }) => id.client !== client);
  return { client, passage, edits, followUps, branch: unionOf(branch.map((item) => extentOfItem('+', item))) };
}

/** Whether a stored update deletes a character, leaving out the updates with insertions of this client. */
type DeletedBesides = (client: number) => (id: ID) => boolean;

/** Takes back the restore of one passage, and returns these changes. The replaced text returns as the authors of the edits have left it. */
export function giveWay(
  transaction: Transaction,
  conflict: Conflict,
  all: readonly Conflict[],
  deletedBesides: DeletedBesides,
): Extent[] {
  const { client, passage, edits } = conflict;
  const characters = charactersIn(transaction, passage.replaced);
  const unseen = new Map(edits.map((edit) => [edit, itemsBetweenOrigins(transaction.doc, edit)]));
  const isDeleted = deletedBesides(client);
  const revived = characters.flatMap((character) => {
    const { old } = character;
    // The text of an earlier restore that also gives way returns only for edits of that text.
    const source = all.find(({ branch }) => contains(branch, extentOfItem('+', old)));
    const wanting = edits.filter((edit) => !source || source.followUps.includes(edit));
    const isGone = isDeleted(old.id) || wanting.some((edit) => unseen.get(edit)?.includes(old));
    return wanting.length === 0 ? [] : revive(transaction, revivedId(old.id), character, isGone);
  });
  return [...revived, ...settleRestored(transaction, conflict, deletedBesides)];
}

/** Puts back the replaced text of a restore that has lost to another. */
export const reviveReplaced = (
  transaction: Transaction,
  { replaced }: Passage,
  isDeleted: (id: ID) => boolean,
): Extent[] =>
  charactersIn(transaction, replaced).flatMap((character) =>
    revive(transaction, revivedId(character.old.id), character, isDeleted(character.old.id)),
  );

/** Drops the restored text, unless a user has edited it. If that edit arrives after a reader has dropped the text, the text returns. */
function settleRestored(
  transaction: Transaction,
  { client, passage, followUps }: Conflict,
  deletedBesides: DeletedBesides,
): Extent[] {
  const { doc } = transaction;
  const characters = charactersIn(transaction, [restoredRun(client, passage)]);
  const items = characters.map(({ old }) => old);
  const [last, endId] = [items.at(-1), endMarkerId(client, passage)];
  if (!last) return [];
  // Words that are only added after the text leave it unedited.
  const [first] = followUps.filter(isTyped).map(textOf);
  const isTypedInto =
    followUps.some(({ rightOrigin }) => isIn(restoredRun(client, passage), rightOrigin)) ||
    (first !== undefined && first.search(bound) !== 0);
  if (!itemAt(doc, endId)) {
    if (isTypedInto || items.some(({ deleted }) => deleted)) return [];
    const right = last.rightOrigin && getItemCleanStart(transaction, last.rightOrigin);
    const end = new Item(endId, last, last.lastId, right, last.rightOrigin, last.parent, null, new ContentDeleted(1));
    end.integrate(transaction, 0);
    return [extentOfItem('+', end), extentOfItem('-', end), ...drop(transaction, items)];
  }
  const isDeleted = deletedBesides(endId.client);
  const isEdited = isTypedInto || items.some(({ id }) => isDeleted(id));
  return characters.flatMap((character) => {
    const id = revivedId(character.old.id, 'edited');
    return isEdited || itemAt(doc, id)
      ? revive(transaction, id, character, !isEdited || isDeleted(character.old.id))
      : [];
  });
}

interface Character {
  readonly old: Item;
  readonly text: string;
}

const charactersIn = (transaction: Transaction, runs: readonly Run[]): Character[] =>
  runs.flatMap(charactersOf).flatMap((run) => itemsOf(transaction, run).map((old) => ({ old, text: run[2] })));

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
function revivedId({ client, clock }: ID, reason = ''): ID {
  const hash = sha256(new TextEncoder().encode(`${client} ${clock}${reason}`)).subarray(0, 5);
  return createID(firstRevivedClient + hash.reduce((sum, byte) => 256 * sum + byte), 0);
}

const endMarkerId = (client: number, { marker }: Passage): ID => revivedId(createID(client, marker));

/** Yjs orders concurrent insertions by client, so the high client puts the copy directly before the deleted character. */
function revive(transaction: Transaction, id: ID, { old, text }: Character, isGone: boolean): Extent[] {
  const [changes, { doc }] = [[] as Extent[], transaction];
  if (!itemAt(doc, id)) {
    const left = old.origin && getItemCleanEnd(transaction, doc.store, old.origin);
    const item = new Item(id, left, old.origin, old, old.id, old.parent, null, new ContentString(text));
    item.integrate(transaction, 0);
    changes.push(extentOfItem('+', item));
  }
  return isGone ? [...changes, ...drop(transaction, [getItem(doc.store, id)])] : changes;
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
