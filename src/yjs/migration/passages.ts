/**
 * A restore of 1.4.0 replaces whole words, and gives way to a concurrent edit of them. A *passage* is such a run of words:
 *
 *   left bound | the replaced text, deleted | a marker, deleted | the backup's text | right bound
 *
 * Yjs inserts text after all deleted items at a position. So each later edit builds on the marker, and any other edit is concurrent.
 * A reader that drops the backup's text adds an *end marker* after it, so that later edits do not look like edits of that text.
 */
import { ContentDeleted, createID, type Doc, getItemCleanStart, getState, type ID, Item, type Transaction } from 'yjs';
import { contains, deletes, deletionsOf, type Extent, extentOfItem, includes, unionOf } from '../extent.ts';
import { isRevived, isUser } from './clients.ts';
import type { ChangesBesides } from './deletions.ts';
import { type Formatting, reviveFormatting } from './removed-formats.ts';
import {
  bound,
  byCharacter,
  charactersIn,
  copyIdOf,
  deletedParts,
  deletionOf,
  drop,
  itemAt,
  itemsOf,
  type Run,
  revive,
  revivedId,
  reviveRun,
  textOf,
} from './revived-text.ts';

/** It is stored in the restore's note. */
export interface Passage {
  /** Null at the start of the text. */
  readonly left: ID | null;
  /** A clock of the restore's client. */
  readonly marker: number;
  readonly replaced: Run[];
  readonly restored: string;
  /** By client, the last clock that the restore saw here. Such text is no concurrent edit, even if its deletion arrives late. */
  readonly seen: Record<number, number>;
  /** The markers of the earlier passages in this one that had not given way. If one does, so does this one. */
  readonly covers: readonly ID[];
  readonly formatting?: Formatting;
}

export const restoredRun = (client: number, { marker, restored }: Passage): Run => [client, marker + 1, restored];

/** A compaction that freed the passage's texts would store their deletion again, which would look like a user's. */
export function keepTexts(transaction: Transaction, client: number, passage: Passage): void {
  const marks = (passage.formatting?.removed ?? []).map(([id]): Run => [id.client, id.clock, ' ']);
  for (const [author, clock, text] of [...passage.replaced, ...marks, restoredRun(client, passage)]) {
    const arrived = text.slice(0, Math.max(0, getState(transaction.doc.store, author) - clock));
    for (const item of itemsOf(transaction, [author, clock, arrived])) item.keep = true;
  }
}

const isLong = ({ replaced, restored }: Passage): boolean =>
  restored.length > 200 || replaced.reduce((sum, [, , text]) => sum + text.length, 0) > 200;

/** 1.4.0 copies a short passage by character, and all copies must have the same ids. */
export const runsToCopy = (passage: Passage, runs: Run[]): Run[] =>
  isLong(passage) ? runs : runs.flatMap(byCharacter);

export const isIn = ([client, clock, text]: Run, id: ID | null): boolean =>
  id?.client === client && id.clock >= clock && id.clock < clock + text.length;

/** A passage with a concurrent edit. */
export interface Conflict {
  /** False if users have only edited a still older text. */
  readonly givesWay: boolean;
  /** Whether a user has deleted some of the replaced text, or a passage that this one covers gives way. */
  readonly isCut: boolean;
  readonly client: number;
  readonly passage: Passage;
  /** The restores that this one did not know of, and the marker of its drop. */
  readonly later: readonly number[];
  /** The items that users have added to the passage without knowing of its restore. */
  readonly edits: readonly Item[];
  /** The items that users have added to the restored text, including deleted ones. */
  readonly followUps: readonly Item[];
  /** The restored text and its follow-ups. */
  readonly branch: Extent;
}

const covers = (outer: Passage, { client, passage }: Conflict): boolean =>
  outer.covers.some((id) => id.client === client && id.clock === passage.marker);

const isTyped = (item: Item): boolean => !item.deleted && textOf(item) !== '' && !isRevived(item.id.client);

/** The roots, and the items that build on them through other `items`. */
function descendants(doc: Doc, items: readonly Item[], isRoot: (item: Item) => boolean): Item[] {
  const found = new Set<Item | undefined>(items.filter(isRoot));
  for (let size = 0; size < found.size && found.size < items.length;) {
    size = found.size;
    const clients = new Set(Array.from(found, (item) => item?.id.client));
    const isFound = (id: ID | null): boolean => clients.has(id?.client) && found.has(itemAt(doc, id));
    for (const item of items) if (isFound(item.origin) || isFound(item.rightOrigin)) found.add(item);
  }
  return items.filter((item) => found.has(item));
}

/** `later`: the restores that the restore `client` did not know of. `earlier`: the conflicts of those before it. */
export function conflictOf(
  doc: Doc,
  client: number,
  passage: Passage,
  later: readonly number[],
  earlier: readonly Conflict[],
  besides: ChangesBesides,
): Conflict | undefined {
  const marker = itemAt(doc, createID(client, passage.marker));
  if (!(marker instanceof Item)) return undefined;
  const [items, end] = [[] as Item[], itemAt(doc, marker.rightOrigin)];
  const start: Item | null = passage.left ? itemAt(doc, passage.left)?.right : Object(marker.parent)._start;
  const isSeen = (id: ID | null): boolean => id !== null && id.clock <= (passage.seen[id.client] ?? -1);
  const isOldText = ({ lastId, origin, rightOrigin }: Item): boolean =>
    isRevived(lastId.client) ? isSeen(origin) && isSeen(rightOrigin) : isSeen(lastId);
  for (let item = start; item && item !== end; item = item.right) if (!isOldText(item)) items.push(item);
  const aware = new Set(descendants(doc, items, ({ id }) => id.client === client || later.includes(id.client)));
  // An edit counts even after its deletion, since an open editor may have given way already.
  const unaware = items.filter((item) => !aware.has(item) && isUser(item.id.client));
  // An edit of a still older text says nothing about several replaced words, unless a restore has replaced that text.
  const touchesReplaced = (edit: Item): boolean =>
    passage.replaced.some((run) => isIn(run, edit.origin) || isIn(run, edit.rightOrigin)) ||
    earlier.some(({ edits }) => edits.includes(edit));
  // Readers drop the text of restores too, so only the deletion of a user's text is an edit.
  const typed = passage.replaced.filter(([author]) => isUser(author));
  const isCut =
    earlier.some((conflict) => conflict.givesWay && covers(passage, conflict)) ||
    (passage.restored !== '' &&
      typed.some((run) => deletedParts(run, besides([client, ...later], 'certain')).length > 0));
  const edits = isCut || !bound.test(passage.restored) || unaware.some(touchesReplaced) ? unaware : [];
  const hasGivenWay =
    items.some(({ id }) => isRevived(id.client)) && itemAt(doc, endMarkerId(client, passage)) !== undefined;
  const givesWay = isCut || edits.length > 0 || hasGivenWay;
  if (!givesWay && unaware.length === 0) return undefined;
  const own = items.filter(({ id }) => !isRevived(id.client) && !later.includes(id.client));
  const branch = descendants(doc, own, ({ lastId }) => isIn(restoredRun(client, passage), lastId));
  const followUps = branch.filter(({ id }) => id.client !== client);
  return {
    givesWay,
    isCut,
    client,
    passage,
    later,
    edits,
    followUps,
    branch: unionOf(branch.map((item) => extentOfItem('+', item))),
  };
}

/** Takes back the restore of one passage, and returns these changes. The replaced text returns as the authors of the edits have left it. */
export function giveWay(
  transaction: Transaction,
  conflict: Conflict,
  all: readonly Conflict[],
  besides: ChangesBesides,
  isOutranked: boolean,
): Extent[] {
  const { client, passage, later, edits, isCut } = conflict;
  if (!conflict.givesWay) return separate(transaction, client, passage, true, 'stray');
  const unseenBy = (some: readonly Item[]): Extent =>
    deletionsOf(some.flatMap((edit) => itemsBetweenOrigins(transaction.doc, edit)));
  const [stored, unseen] = [besides([client, ...later]), unseenBy(edits)];
  const revived = runsToCopy(passage, passage.replaced).flatMap((run) => {
    // The text of an earlier restore that also gives way returns only for edits of that text.
    const source = all.find(({ givesWay, branch }) => givesWay && includes(branch, '+', createID(run[0], run[1])));
    const wanting = source ? edits.filter((edit) => source.followUps.includes(edit)) : edits;
    if (wanting.length === 0 && (source || !isCut)) return [];
    return reviveRun(transaction, run, '', stored, source ? unseenBy(wanting) : unseen);
  });
  const isReplaced = all.some((other) => covers(other.passage, conflict));
  const stray = separate(transaction, client, passage, false, 'stray');
  if (passage.formatting)
    revived.push(
      ...reviveFormatting(transaction, passage.formatting, createID(client, passage.marker), stored, isReplaced),
    );
  const isWanted = !isReplaced && !isOutranked;
  const hasLines = !isReplaced && restoresLines(passage, all);
  const isCleared = isWanted && isOnlyCleared(transaction.doc, conflict, besides);
  return [...revived, ...stray, ...settleRestored(transaction, conflict, { isReplaced, isCleared, hasLines }, besides)];
}

/** Whether users have deleted exactly the replaced text, as the restore has. */
function isOnlyCleared(doc: Doc, { client, passage, later, edits }: Conflict, besides: ChangesBesides): boolean {
  const [first] = runsToCopy(passage, [restoredRun(client, passage)]);
  // Once a user has built on this result, it is final. That user may well delete a bound.
  if (first && includes(besides([]), '+', copyIdOf(first, 'cleared'))) return true;
  const stored = besides([client, ...later]);
  const bounds = [passage.left, itemAt(doc, createID(client, passage.marker))?.rightOrigin];
  const isTypedText = passage.replaced.length > 0 && passage.replaced.every(([author]) => isUser(author));
  return (
    isTypedText &&
    edits.length === 0 &&
    contains(stored, deletionOf(passage.replaced)) &&
    !bounds.some((id) => id && deletes(stored, id))
  );
}

/** Such text is more than another version of the replaced words, so an edit of those does not drop it. */
function restoresLines(passage: Passage, all: readonly Conflict[]): boolean {
  const { restored } = passage;
  if (!restored.trim().includes('\n')) return false;
  const covered = all.filter((each) => each.givesWay && covers(passage, each)).map((each) => each.passage);
  const old = [passage, ...covered]
    .flatMap(({ replaced }) => replaced)
    .map(([, , text]) => text)
    .join('');
  return restored.split('\n').some((line) => !old.includes(line));
}

/** Drops the restored text, unless it has further lines, the replaced text was only cleared, or a user has edited it. If that edit arrives after a reader has dropped the text, the text returns. `isReplaced`: by a later restore. */
function settleRestored(
  transaction: Transaction,
  { client, passage, later, edits, followUps, isCut }: Conflict,
  { isReplaced, isCleared, hasLines }: Record<'isReplaced' | 'isCleared' | 'hasLines', boolean>,
  besides: ChangesBesides,
): Extent[] {
  const { doc } = transaction;
  const items = itemsOf(transaction, restoredRun(client, passage));
  const [last, endId] = [items.at(-1), endMarkerId(client, passage)];
  if (!last) return [];
  // Words that are only added after the text leave it unedited.
  const [first] = followUps.filter(isTyped).map(textOf);
  const isTypedInto =
    followUps.some(({ rightOrigin }) => isIn(restoredRun(client, passage), rightOrigin)) ||
    (first !== undefined && first.search(bound) !== 0);
  const isCutIn = (stored: Extent): boolean => deletedParts(restoredRun(client, passage), stored).length > 0;
  const isKept = isTypedInto || hasLines;
  const stays = (isKept || isCutIn(besides([endId.client, ...later]))) && (!isReplaced || first !== undefined);
  const changes = separate(transaction, client, passage, stays || (isCleared && edits.length > 0), 'space');
  if (stays && isCut) changes.push(...replaceRightBound(transaction, client, passage, besides(later)));
  if (!itemAt(doc, endId)) {
    if (isKept || items.some(({ deleted }) => deleted)) return changes;
    changes.push(...markEnd(transaction, endId, last), ...drop(transaction, items));
  }
  const stored = besides([endId.client]);
  const isEdited = isKept || isCutIn(stored);
  const copy = (reason: string, isDue: boolean): Extent[] =>
    runsToCopy(passage, [restoredRun(client, passage)])
      .filter((run) => isDue || itemAt(doc, copyIdOf(run, reason)))
      .flatMap((run) => reviveRun(transaction, run, reason, isDue ? stored : deletionOf([run])));
  return [...changes, ...copy('edited', isEdited), ...copy('cleared', isCleared && !isEdited)];
}

/** Later edits build on this deleted item, and not on the dropped text before it. */
export function markEnd(transaction: Transaction, id: ID, last: Item): Extent[] {
  const right = last.rightOrigin && getItemCleanStart(transaction, last.rightOrigin);
  const end = new Item(id, last, last.lastId, right, last.rightOrigin, last.parent, null, new ContentDeleted(1));
  end.integrate(transaction, 0);
  return [extentOfItem('+', end), extentOfItem('-', end)];
}

/** Puts a space before the marker, so that two versions do not form one word. */
function separate(
  transaction: Transaction,
  client: number,
  { marker }: Passage,
  isDue: boolean,
  reason: string,
): Extent[] {
  const id = revivedId(createID(client, marker), reason);
  if (!(isDue || itemAt(transaction.doc, id))) return [];
  return charactersIn(transaction, [client, marker, ' ']).flatMap((space) => revive(transaction, id, space, !isDue));
}

/** The user who has cut the replaced text may have deleted the space after it too. */
function replaceRightBound(transaction: Transaction, client: number, { marker }: Passage, stored: Extent): Extent[] {
  const id = itemAt(transaction.doc, createID(client, marker))?.rightOrigin;
  return id && deletes(stored, id) ? reviveRun(transaction, [id.client, id.clock, ' '], 'bound') : [];
}

/** The origins were neighbours when the user typed. */
function itemsBetweenOrigins(doc: Doc, edit: Item): Item[] {
  const [items, first, last] = [[] as Item[], itemAt(doc, edit.origin), itemAt(doc, edit.rightOrigin)];
  for (let item = edit.left; item && item !== first; item = item.left) items.push(item);
  for (let item = edit.right; item && item !== last; item = item.right) items.push(item);
  return items;
}

export const endMarkerId = (client: number, { marker }: Passage): ID => revivedId(createID(client, marker));
