/**
 * If devices restore a document concurrently and make different copies, all readers keep the copy of the same restore ([BACK-7]). Each
 * restore is one Yjs client, and notes itself in a map of the document. The invariant: a copy that a user has edited stays.
 */
import { type Doc, Item, type Transaction } from 'yjs';
import { type Extent, unionOf } from './extent.ts';

export const restoresName = '$tabring.restores';

interface Restore {
  readonly client: number;
  /** The length of the content that it has left in place. */
  readonly kept: number;
  /** The restores that its document had. */
  readonly after: readonly number[];
}

function restoresIn(doc: Doc): Restore[] {
  const notes = doc.share.has(restoresName) ? [...doc.getMap(restoresName)] : [];
  return notes.flatMap(([client, note]) =>
    Array.isArray(note) ? { client: Number(client), kept: note[0], after: note.slice(1) } : [],
  );
}

export function noteRestore(doc: Doc, kept: number): void {
  const after = restoresIn(doc).map(({ client }) => client);
  doc.getMap(restoresName).set(`${doc.clientID}`, [kept, ...after.sort()]);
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
    [item.left, item.right].some((next) => next?.deleted && clients.includes(next.id.client));
  const restorers = restoresIn(doc).map(({ client }) => client);
  const users = [...doc.store.clients.keys()].filter((client) => !restorers.includes(client));
  return users.some((client) => itemsBy(doc, client).some((item) => !item.deleted && isInside(item)));
}

/** Deletes the copies of the restores that have lost. Returns these deletions, if there are any. */
export function dropSurplusCopies(transaction: Transaction): Extent | undefined {
  const { doc } = transaction;
  const all = restoresIn(doc);
  const latest = all.filter(({ client }) => !all.some(({ after }) => after.includes(client)));
  if (latest.length < 2) return undefined;
  const isStanding = ({ client }: Restore): boolean => {
    const copies = copiesBy(doc, client);
    return copies.length === 0 || copies.some(({ deleted }) => !deleted);
  };
  // The deletions of all restores hold. So the one that has kept least is the one whose result is still whole.
  const [winner] = latest.filter(isStanding).sort((a, b) => a.kept - b.kept || b.client - a.client);
  if (winner === undefined) return undefined;
  const losers = all.map(({ client }) => client).filter((each) => ![winner.client, ...winner.after].includes(each));
  const surplus = losers.flatMap((client) => copiesBy(doc, client)).filter(({ deleted }) => !deleted);
  if (surplus.length === 0 || isEdited(doc, losers)) return undefined;
  for (const item of surplus) item.delete(transaction);
  return unionOf(surplus.map(({ id, length }) => ({ [`-${id.client}`]: [[id.clock, id.clock + length]] })));
}
