/**
 * Yjs does not record what the author of an update knew. So each update has a *stamp* for every restore that its document had: one
 * deleted clock of a client that stands for that restore. Any Yjs reads it, and shows nothing ([BACK-10]).
 */
import { createID, Doc, encodeStateAsUpdateV2, GC, parseUpdateMetaV2 } from 'yjs';
import type { Extent } from '../extent.ts';
import { merged } from '../merge.ts';

/** Each restore is a Yjs client. Yjs gives users the ids below this one. */
export const firstRestoreClient = 2 ** 32;
const stampOffset = 2 ** 52;

export const isRestore = (client: number): boolean => client >= firstRestoreClient && client < 2 * firstRestoreClient;

const restoresAmong = (clients: Iterable<number>): number[] => [...new Set([...clients].filter(isRestore))].sort();

export const restoresOf = (doc: Doc): number[] => restoresAmong(doc.store.clients.keys());

/** An update with one deleted clock of each client. */
export function marksOf(clients: readonly number[]): Uint8Array {
  // A random `guid` would cost more than the rest.
  const marks = new Doc({ guid: '' });
  for (const client of clients) marks.store.clients.set(client, [new GC(createID(client, 0), 1)]);
  return encodeStateAsUpdateV2(marks);
}

export const stamped = (update: Uint8Array, restores: readonly number[]): Uint8Array =>
  restores.length === 0 ? update : merged([update, marksOf(restores.map((restore) => restore + stampOffset))]);

export const withoutStamps = (extent: Extent): Extent =>
  Object.fromEntries(Object.entries(extent).filter(([name]) => Number(name.slice(1)) < stampOffset));

const parsed = new WeakMap<Uint8Array, readonly number[]>();

/** The clients with insertions. A damaged update has none. */
export function authorsOf(update: Uint8Array): readonly number[] {
  try {
    if (!parsed.has(update)) parsed.set(update, [...parseUpdateMetaV2(update).to.keys()]);
  } catch {
    parsed.set(update, []);
  }
  return parsed.get(update) ?? [];
}

/** The restores that the authors of the updates knew, in order. */
export const knownTo = (updates: readonly Uint8Array[]): number[] =>
  restoresAmong(updates.flatMap(authorsOf).map((client) => client % stampOffset));

export const hasStamps = (update: Uint8Array, restores: readonly number[]): boolean =>
  restores.every((restore) => authorsOf(update).includes(restore + stampOffset));

export const knowsOnly = (update: Uint8Array, restores: readonly number[]): boolean =>
  knownTo([update]).every((restore) => restores.includes(restore));

/** Only the updates of one group may be merged. */
export function groupedByStamps(updates: readonly Uint8Array[]): Uint8Array[][] {
  const groups: Record<string, Uint8Array[]> = {};
  for (const update of updates) {
    const name = `knows ${knownTo([update])}`;
    groups[name] ??= [];
    groups[name].push(update);
  }
  return Object.values(groups);
}
