/**
 * To find the edits that were concurrent with a restore, a reader must know which restores the author of each update had seen. Yjs does not
 * record that. So each stored update carries a *stamp* for every restore that its document had ([BACK-10]).
 *
 * A stamp is one deleted clock of a reserved client id, which stands for that restore. Any Yjs can read it, and shows nothing for it. One more
 * stamp carries the document's `minVersion` as its length ([YJS-15]).
 *
 * The client ids of users may use all of Yjs's 53 bits, so an id in a reserved range proves nothing. A client counts as a restore only if it has
 * a note (notes.ts), and as a stamp only if it has no content.
 */
import { createID, Doc, decodeUpdateV2, encodeStateAsUpdateV2, GC, getState, Item, parseUpdateMetaV2 } from 'yjs';
import { type Extent, extentOfItem, unionOf, without } from '../extent.ts';
import { merged } from '../merge.ts';
import { restoresName } from './notes.ts';

/** Each restore is a Yjs client, with one of the 2³² ids from this one on. */
export const firstRestoreClient = 2 ** 32;
const stampOffset = 2 ** 52;
/** The client of the `minVersion` stamp. The id is arbitrary: a user's random id collides with it as rarely as with another user's id. */
export const versionClient = 0xf_7ab1_2169_5e03;

export const isRestoreId = (client: number): boolean => client >= firstRestoreClient && client < 2 * firstRestoreClient;

type Struct = ReturnType<typeof decodeUpdateV2>['structs'][number];

/** Whether these structs of a client are a *mark*: one deleted clock, and nothing else. The stamp of a restore is a mark. */
const isMark = ([first, ...others]: readonly Struct[]): boolean =>
  first instanceof GC && first.id.clock === 0 && first.length === 1 && others.length === 0;

const inOrder = (clients: readonly number[]): number[] => [...new Set(clients)].sort();

/** The client ids of the document's restores. The migration of 1.4.0's restores counts as a restore, and has a mark in place of a note. */
export const restoresOf = ({ store, share }: Doc): number[] =>
  inOrder(
    [...store.clients.keys()].filter(
      (client) =>
        isRestoreId(client) &&
        (share.get(restoresName)?._map.has(`${client}`) || isMark(store.clients.get(client) ?? [])),
    ),
  );

/** The lowest version of the application that may edit the document. */
export const minVersionOf = (doc: Doc): number => Math.max(1, getState(doc.store, versionClient));

/** An update with one deleted clock of each client, and the stamp of `minVersion`. */
export function marksOf(clients: readonly number[], minVersion = 1): Uint8Array {
  // A random `guid` would cost more than the rest.
  const marks = new Doc({ guid: '' });
  for (const client of clients) marks.store.clients.set(client, [new GC(createID(client, 0), 1)]);
  if (minVersion > 1) marks.store.clients.set(versionClient, [new GC(createID(versionClient, 0), minVersion)]);
  return encodeStateAsUpdateV2(marks);
}

export function stamped(update: Uint8Array, restores: readonly number[], minVersion = 1): Uint8Array {
  const stamps = restores.map((restore) => restore + stampOffset);
  return stamps.length === 0 && minVersion === 1 ? update : merged([update, marksOf(stamps, minVersion)]);
}

export const stampedBy = (doc: Doc, update: Uint8Array, restores: readonly number[] = restoresOf(doc)): Uint8Array =>
  stamped(update, restores, minVersionOf(doc));

/** Removes from the extent the stamps that the document contains, and those that it adds to its updates. */
export function withoutStamps(extent: Extent, doc: Doc): Extent {
  const { clients } = doc.store;
  const stamps = [
    ...restoresOf(doc).map((restore) => restore + stampOffset),
    ...[...clients.keys()].filter((client) => isRestoreId(client - stampOffset) && isMark(clients.get(client) ?? [])),
  ].map((client) => ({ id: createID(client, 0), length: 1 }));
  stamps.push({ id: createID(versionClient, 0), length: minVersionOf(doc) });
  return without(extent, unionOf(stamps.flatMap((stamp) => [extentOfItem('+', stamp), extentOfItem('-', stamp)])));
}

interface Origins {
  /** The clients with insertions. */
  readonly authors: readonly number[];
  /** The restores whose notes the update has, and those whose stamps it has. */
  readonly noted: readonly number[];
  readonly stamps: readonly number[];
}

const parsed = new WeakMap<Uint8Array, Origins>();

/** A damaged update has no authors, notes or stamps. */
function originsOf(update: Uint8Array): Origins {
  const origins = parsed.get(update) ?? readOrigins(update);
  parsed.set(update, origins);
  return origins;
}

function readOrigins(update: Uint8Array): Origins {
  try {
    const authors = [...parseUpdateMetaV2(update).to.keys()];
    const structs = authors.some((client) => isRestoreId(client % stampOffset)) ? decodeUpdateV2(update).structs : [];
    const structsOf = (client: number): Struct[] => structs.filter(({ id }) => id.client === client);
    return {
      authors,
      noted: authors.filter((client) => isRestoreId(client) && structsOf(client).some(isNote)),
      stamps: authors
        .filter((client) => isRestoreId(client - stampOffset) && isMark(structsOf(client)))
        .map((client) => client - stampOffset),
    };
  } catch {
    return { authors: [], noted: [], stamps: [] };
  }
}

/** In an update, the parent of an item is the name of its type. */
const isNote = (struct: Struct): boolean =>
  struct instanceof Item && `${struct.parent}` === restoresName && struct.parentSub === `${struct.id.client}`;

export const authorsOf = (update: Uint8Array): readonly number[] => originsOf(update).authors;

/** The restores whose notes the update has. */
export const restoresMadeBy = (update: Uint8Array): readonly number[] => originsOf(update).noted;

/** The restores that the authors of the updates knew, in order. */
export const knownTo = (updates: readonly Uint8Array[]): number[] =>
  inOrder(updates.map(originsOf).flatMap(({ noted, stamps }) => [...noted, ...stamps]));

export const hasStamps = (update: Uint8Array, restores: readonly number[]): boolean =>
  restores.every((restore) => originsOf(update).stamps.includes(restore));

export const knowsOnly = (update: Uint8Array, restores: readonly number[]): boolean =>
  knownTo([update]).every((restore) => restores.includes(restore));

/**
 * Groups updates by the restores that their authors knew. Only updates of one group may be merged: a merged update has the stamps of all its
 * parts, which would hide that an edit has missed a restore.
 */
export function groupedByStamps(updates: readonly Uint8Array[]): Uint8Array[][] {
  const groups: Record<string, Uint8Array[]> = {};
  for (const update of updates) {
    const name = `knows ${knownTo([update])}`;
    groups[name] ??= [];
    groups[name].push(update);
  }
  return Object.values(groups);
}
