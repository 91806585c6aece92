/**
 * If devices restore a document concurrently and make different copies, all readers keep the copy of the same restore ([BACK-7]). Each
 * restore is one Yjs client, and notes itself in a map of the document. The invariant: a copy that a user has edited stays.
 * Readers also let a restore give way to a concurrent edit of the same words (passages.ts).
 */
import { type Doc, getItem, type ID, Item, type Transaction } from 'yjs';
import { contains, type Extent, extentOf, unionOf } from './extent.ts';
import {
  type Conflict,
  conflictOf,
  drop,
  firstRevivedClient,
  giveWay,
  keepTexts,
  type Passage,
  reviveReplaced,
} from './passages.ts';
import type { UpdateLog } from './update-log.ts';

export const restoresName = '$tabring.restores';

interface Restore {
  readonly client: number;
  /** The length of the content that it has left in place. */
  readonly kept: number;
  /** The restores that its document had. */
  readonly after: readonly number[];
  readonly passages: readonly Passage[];
}

function restoresIn(doc: Doc): Restore[] {
  const notes = doc.share.has(restoresName) ? [...doc.getMap(restoresName)] : [];
  return notes.flatMap(([client, note]) => {
    if (!Array.isArray(note)) return [];
    const [kept, ...rest] = note;
    const passages = rest.find(Array.isArray) ?? [];
    return { client: Number(client), kept, after: rest.filter(Number.isInteger), passages };
  });
}

export function noteRestore(doc: Doc, kept: number, passages: readonly Passage[]): void {
  const after = restoresIn(doc).map(({ client }) => client);
  doc.getMap(restoresName).set(`${doc.clientID}`, [kept, ...after.sort(), passages]);
}

const itemsBy = (doc: Doc, client: number): Item[] =>
  (doc.store.clients.get(client) ?? []).filter((struct) => struct instanceof Item);

const parentClientOf = ({ parent }: Item): number | undefined => Object(parent)._item?.id.client;

/** The outermost copies in lists. Yjs itself chooses among the concurrent values of a map. */
const copiesBy = (doc: Doc, client: number): Item[] =>
  itemsBy(doc, client).filter((item) => item.parentSub === null && parentClientOf(item) !== client);

/** Whether a user has written inside the copies of these clients. */
function isEdited(doc: Doc, clients: readonly (number | undefined)[]): boolean {
  const isInside = (item: Item): boolean =>
    clients.includes(parentClientOf(item)) ||
    [item.origin, item.rightOrigin].every((id) => clients.includes(id?.client)) ||
    // It replaces the first or last word.
    [item.origin, item.rightOrigin].some((id) => id && clients.includes(id.client) && getItem(doc.store, id).deleted);
  const restorers = restoresIn(doc).map(({ client }) => client);
  const users = [...doc.store.clients.keys()].filter(
    (client) => client < firstRevivedClient && !restorers.includes(client),
  );
  return users.some((client) => itemsBy(doc, client).some((item) => !item.deleted && isInside(item)));
}

/** The concurrent restores whose copies must go. */
function losersOf(doc: Doc, all: readonly Restore[]): number[] {
  const latest = all.filter(({ client }) => !all.some(({ after }) => after.includes(client)));
  if (latest.length < 2) return [];
  const isStanding = ({ client, passages }: Restore): boolean => {
    const copies = copiesBy(doc, client).filter(
      ({ id, length }) => length > 1 || !passages.some(({ marker }) => marker === id.clock),
    );
    return copies.length === 0 || copies.some(({ deleted }) => !deleted);
  };
  // The deletions of all restores hold. So the one that has kept least is the one whose result is still whole.
  const [winner] = latest.filter(isStanding).sort((a, b) => a.kept - b.kept || b.client - a.client);
  if (winner === undefined) return [];
  const losers = all.map(({ client }) => client).filter((each) => ![winner.client, ...winner.after].includes(each));
  return isEdited(doc, losers) ? [] : losers;
}

const extents = new WeakMap<Uint8Array, Extent>();

/** A document does not record who has deleted a character. The stored updates show whether any but these restores have. */
function deletedBesides(logs: readonly UpdateLog[], restores: readonly number[]): (id: ID) => boolean {
  const updates = logs.flatMap((log) => log.entries()).flatMap((entry) => (entry.extent() ? entry.updates : []));
  for (const update of updates) if (!extents.has(update)) extents.set(update, extentOf(update));
  const others = updates
    .map((update) => extents.get(update) ?? {})
    .filter((extent) => !restores.some((client) => `+${client}` in extent));
  return ({ client, clock }) => others.some((extent) => contains(extent, { [`-${client}`]: [[clock, clock + 1]] }));
}

function conflictsOf(doc: Doc, all: readonly Restore[]): Conflict[] {
  const conflicts: Conflict[] = [];
  for (const { client, after, passages } of [...all].sort((a, b) => a.after.length - b.after.length)) {
    const later = all.filter((other) => other.after.includes(client)).map((other) => other.client);
    // An edit that follows a concurrent restore is no edit of the replaced text.
    const hasRival = after.length + 1 + later.length < all.length;
    if (!hasRival)
      conflicts.push(...passages.flatMap((passage) => conflictOf(doc, client, passage, later, conflicts) ?? []));
  }
  return conflicts;
}

/** Resolves the conflicts of restores in a document that has the updates of `logs`. Returns these changes, if there are any. */
export function settleRestores(transaction: Transaction, logs: readonly UpdateLog[]): Extent | undefined {
  const { doc } = transaction;
  const all = restoresIn(doc);
  const losers = losersOf(doc, all);
  const changes = all.flatMap(({ client, passages }) => {
    for (const passage of passages) keepTexts(transaction, client, passage);
    if (!losers.includes(client)) return [];
    const isDeleted = deletedBesides(logs, losers);
    const isGone = (id: ID): boolean => losers.includes(id.client) || isDeleted(id);
    const undone = passages.flatMap((passage) => reviveReplaced(transaction, passage, isGone));
    return [...undone, ...drop(transaction, copiesBy(doc, client))];
  });
  const conflicts = conflictsOf(doc, all);
  for (const conflict of conflicts)
    changes.push(...giveWay(transaction, conflict, conflicts, (client) => deletedBesides(logs, [client])));
  return changes.length > 0 ? unionOf(changes) : undefined;
}
