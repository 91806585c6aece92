/**
 * If devices restore a document concurrently and make different copies, all readers keep the copy of the same restore.
 * The invariant: a copy that a user has edited stays, or returns if the edit arrives late.
 */

import {
  ContentDeleted,
  ContentString,
  ContentType,
  compareIDs,
  createID,
  type Doc,
  GC,
  getItemCleanEnd,
  type ID,
  Item,
  type Transaction,
} from 'yjs';
import { deletes, type Extent, extentOfItem } from '../extent.ts';
import { isRestoreId } from '../restores/stamps.ts';
import { firstRevivedClient } from './clients.ts';
import type { ChangesBesides } from './deletions.ts';
import { type Conflict, endMarkerId, isIn, markEnd, type Passage, restoredRun, runsToCopy } from './passages.ts';
import { keep, parentOf, reviveBlock } from './removed-blocks.ts';
import type { Restore } from './restore-notes.ts';
import {
  bound,
  byCharacter,
  charactersIn,
  copyIdOf,
  deletionOf,
  drop,
  itemAt,
  itemsOf,
  leadingId,
  type Run,
  revive,
  revivedId,
  reviveRun,
  textOf,
} from './revived-text.ts';

const itemsBy = (doc: Doc, client: number): Item[] =>
  (doc.store.clients.get(client) ?? []).filter((struct) => struct instanceof Item);

const parentClientOf = (item: Item): number | undefined => parentOf(item)?.id.client;

/** The outermost copies in lists. Yjs itself chooses among the concurrent values of a map. */
const copiesBy = (doc: Doc, client: number): Item[] =>
  itemsBy(doc, client).filter((item) => item.parentSub === null && parentClientOf(item) !== client);

/** Whether a user has written inside the copies of these clients. */
function isEdited(doc: Doc, clients: readonly (number | undefined)[], isDeleted: (id: ID) => boolean): boolean {
  const isInside = (item: Item): boolean =>
    clients.includes(parentClientOf(item)) ||
    [item.origin, item.rightOrigin].every((id) => clients.includes(id?.client)) ||
    // It replaces the first or last word.
    [item.origin, item.rightOrigin].some((id) => id && clients.includes(id.client) && isDeleted(id));
  const users = [...doc.store.clients.keys()].filter((client) => client < firstRevivedClient && !isRestoreId(client));
  // A deleted edit counts too, since an open editor may have seen it, and Yjs deletes an edit that arrives in a dropped block.
  return users.some((client) => itemsBy(doc, client).some(isInside));
}

/** The deletions of all restores hold. So the one that has kept least comes first, since its result is still whole. */
const byRank = (a: Restore, b: Restore): number => a.kept - b.kept || b.client - a.client;

export const isOutranked = (restore: Restore, all: readonly Restore[]): boolean =>
  rivalsOf(restore, all).some((rival) => byRank(rival, restore) < 0);

/** The concurrent restores whose copies must go, unless a user has edited them. */
function beatenOf(doc: Doc, all: readonly Restore[]): number[] {
  const latest = all.filter(({ client }) => !all.some(({ after }) => after.includes(client)));
  if (latest.length < 2) return [];
  const isStanding = ({ client, passages }: Restore): boolean => {
    // If a user's deletions changed the winner, readers that got them late would have dropped the other restore.
    if (!itemAt(doc, dropMarkerId(client))) return true;
    const copies = copiesBy(doc, client).filter(
      ({ id, length }) => length > 1 || !passages.some(({ marker }) => marker === id.clock),
    );
    const hasGivenWay = passages.some((passage) => itemAt(doc, endMarkerId(client, passage)));
    return hasGivenWay || copies.length === 0 || copies.some(({ deleted }) => !deleted);
  };
  const [winner] = latest.filter(isStanding).sort(byRank);
  if (winner === undefined) return [];
  return all.map(({ client }) => client).filter((each) => ![winner.client, ...winner.after].includes(each));
}

/** It is stored in the same update as the drop of a restore's copies, so that the drop does not look like a user's deletion. */
export const dropMarkerId = (client: number): ID => revivedId(createID(client, 0), 'dropped');

export const droppedCopiesBy = (doc: Doc, client: number): Item[] =>
  itemAt(doc, dropMarkerId(client)) ? copiesBy(doc, client) : [];

/** Returns the changes. */
export function settleRivals(
  transaction: Transaction,
  all: readonly Restore[],
  conflicts: readonly Conflict[],
  besides: ChangesBesides,
): Extent[] {
  const { doc } = transaction;
  const beaten = beatenOf(doc, all);
  if (beaten.length === 0) return [];
  const restores = all.filter(({ client }) => beaten.includes(client));
  const markers = beaten.map((client) => dropMarkerId(client).client);
  const ends = restores.flatMap(({ client, passages }) => passages.map((each) => endMarkerId(client, each).client));
  const isDeleted = (id: ID): boolean => deletes(besides([...beaten, ...markers, ...ends]), id);
  const stays = isEdited(doc, beaten, isDeleted);
  const isCut = (id: ID): boolean => deletes(besides([...all.map(({ client }) => client), ...markers, ...ends]), id);
  const changes = restores.flatMap(({ client, passages }) => {
    const isDropped = itemAt(doc, dropMarkerId(client)) !== undefined;
    if (stays && !isDropped) return [];
    const goneOf = (run: Run): Extent => (stays || beaten.includes(run[0]) ? deletionOf([run]) : besides(beaten));
    const undone = passages
      .flatMap((passage) => runsToCopy(passage, passage.replaced))
      .flatMap((run) => reviveRun(transaction, run, 'lost', goneOf(run)));
    undone.push(...passages.flatMap((passage) => mendBounds(transaction, client, passage, isCut, stays)));
    const copies = copiesBy(doc, client);
    for (const copy of copies) keep(copy);
    if (!stays)
      return [...undone, ...(isDropped ? [] : markDrop(transaction, client, passages)), ...drop(transaction, copies)];
    const runs = passages.flatMap((passage) => runsToCopy(passage, [restoredRun(client, passage)]));
    const others = copies.filter(({ id }) => !runs.some((run) => isIn(run, id)));
    return [
      ...undone,
      ...runs.flatMap((run) => reviveRun(transaction, run, 'edited', besides(markers))),
      ...others.flatMap((copy) => putBack(transaction, copy, besides(markers))),
    ];
  });
  const shown = all.filter(({ client }) => stays || !beaten.includes(client));
  const spaces = shown.flatMap((restore) => separate(transaction, restore, all, conflicts));
  return [...changes, ...spaces];
}

/** A user may have deleted a dropped text together with a space next to it. The words that take its place need that space. */
function mendBounds(
  transaction: Transaction,
  client: number,
  { left, marker, restored }: Passage,
  isCut: (id: ID) => boolean,
  stays: boolean,
): Extent[] {
  if (restored === '') return [];
  const mend = (id: ID | null | undefined, neighbour: number): Extent[] => {
    if (!id || !isCut(id) || !isCut(createID(client, neighbour))) return [];
    const space: Run = [id.client, id.clock, ' '];
    return reviveRun(transaction, space, 'mended', deletionOf(stays ? [space] : []));
  };
  const right = itemAt(transaction.doc, createID(client, marker))?.rightOrigin;
  return [...mend(left, marker + 1), ...mend(right, marker + restored.length)];
}

const rivalsOf = ({ client, after }: Restore, all: readonly Restore[]): Restore[] =>
  all.filter((other) => other.client !== client && !after.includes(other.client) && !other.after.includes(client));

/** Rivals may put back overlapping runs. Each character stays in one copy, preferably that of a passage that gives way. */
export function dropDuplicates(transaction: Transaction, all: readonly Restore[]): Extent[] {
  const passages = all.flatMap((restore) => (rivalsOf(restore, all).length > 0 ? restore.passages : []));
  const runs = passages.flatMap((passage) => runsToCopy(passage, passage.replaced));
  runs.sort((a, b) => b[2].length - a[2].length || a[1] - b[1]);
  const holders: Record<string, number> = {};
  return ['', 'lost'].flatMap((reason) =>
    runs.flatMap((run) => {
      const id = copyIdOf(run, reason);
      if (!itemAt(transaction.doc, id)) return [];
      const duplicates = byCharacter(run).filter(([client, clock]) => {
        holders[`${client} ${clock}`] ??= id.client;
        return holders[`${client} ${clock}`] !== id.client;
      });
      return duplicates.length > 0 ? reviveRun(transaction, run, reason, deletionOf(duplicates)) : [];
    }),
  );
}

function markDrop(transaction: Transaction, client: number, passages: readonly Passage[]): Extent[] {
  const marker = new GC(dropMarkerId(client), 1);
  marker.integrate(transaction, 0);
  const ends = passages
    .flatMap((passage) => itemsOf(transaction, restoredRun(client, passage)).slice(-1))
    .flatMap((last) => markEnd(transaction, revivedId(last.lastId, 'end'), last));
  return [extentOfItem('+', marker), ...ends];
}

function putBack(transaction: Transaction, copy: Item, stored: Extent): Extent[] {
  const { id, content } = copy;
  if (content instanceof ContentType) return reviveBlock(transaction, copy, stored);
  const elementAt = (offset: number) =>
    getItemCleanEnd(transaction, transaction.doc.store, createID(id.client, id.clock + offset));
  const parts = textOf(copy)
    ? charactersIn(transaction, [id.client, id.clock, textOf(copy)])
    : Array.from({ length: content instanceof ContentDeleted ? 0 : copy.length }, (_, at) => elementAt(at)).map(
        (old) => ({ old, content: old.content }),
      );
  return parts.flatMap((part) =>
    revive(transaction, revivedId(part.old.id, 'edited'), part, deletes(stored, part.old.id)),
  );
}

/** Puts a space before each text of a restore that would form one word with a rival's text, a user's addition to it, or text that it gives back. */
function separate(
  transaction: Transaction,
  restore: Restore,
  all: readonly Restore[],
  conflicts: readonly Conflict[],
): Extent[] {
  const [{ client, passages }, rivals] = [restore, rivalsOf(restore, all)];
  const followsRival = (start: Item): boolean => {
    let [text, isPastOrigin] = ['', false];
    for (let item = start.left; item && item.id.client !== client; item = item.left) {
      const { id, deleted, origin, rightOrigin } = item;
      if (!deleted && rightOrigin?.client !== client) text ||= textOf(item);
      const isFrom = (rival: number): boolean =>
        id.client === rival ? !deleted : origin?.client === rival || rightOrigin?.client === rival;
      if (bound.test(text.slice(-1))) return false;
      if (text && rivals.some((rival) => isFrom(rival.client))) return true;
      isPastOrigin ||= compareIDs(item.lastId, start.origin);
      if (isPastOrigin && !deleted) return false;
    }
    return false;
  };
  const givenBack = conflicts
    .filter((each) => each.givesWay && rivals.some((rival) => rival.client === each.client))
    .flatMap(({ passage }) => passage.replaced);
  const followsGivenBack = ({ replaced }: Passage): boolean =>
    replaced
      .slice(-1)
      .some(([author, clock, text]) => givenBack.some((run) => isIn(run, createID(author, clock + text.length - 1))));
  const isStart = (item: Item): boolean =>
    passages.some(({ marker, restored }) => marker === item.id.clock && restored !== '') ||
    (item.origin?.client !== client && textOf(item) !== '' && textOf(item).search(bound) !== 0);
  const starts = copiesBy(transaction.doc, client).filter(isStart);
  return starts.flatMap((old) => {
    const id = leadingId(old.id, 'rival');
    // A passage that gives way has a space of its own, if it needs one.
    const passage = passages.find(({ marker }) => marker === old.id.clock);
    const isGone = passage !== undefined && itemAt(transaction.doc, endMarkerId(client, passage)) !== undefined;
    const isDue = itemAt(transaction.doc, id) || followsRival(old) || (passage && followsGivenBack(passage));
    return isDue ? revive(transaction, id, { old, content: new ContentString(' ') }, isGone) : [];
  });
}
