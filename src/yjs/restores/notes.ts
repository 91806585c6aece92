/** Each restore notes itself in a map of the document, under its client. The map also has the conflicts that users have dismissed. */
import { type Doc, decodeSnapshotV2, getState, type Snapshot } from 'yjs';
import { type Extent, unionOf } from '../extent.ts';

export const restoresName = '$tabring.restores';

export interface Note {
  /** The restores that its document had. */
  readonly after: readonly number[];
  /** Those of them that only the backup had. */
  readonly brought: readonly number[];
  /** The Yjs snapshot of the document that it has changed. */
  readonly seen: Uint8Array;
  /** The log's generation, or a higher one of a restore in `after`. */
  readonly generation: number;
  /** Whether it has copied all content, since the document was deleted. */
  readonly isAnew: boolean;
  /** The client that has written its values of maps (rivals.ts). */
  readonly rank: number;
}

export interface Restore extends Note {
  readonly client: number;
}

/** Changes that these restores have not seen. */
export interface Unseen {
  readonly restores: readonly number[];
  readonly changes: Extent;
}

const entriesIn = <T>(doc: Doc): [string, T | undefined][] =>
  doc.share.has(restoresName) ? [...doc.getMap<T>(restoresName)] : [];

export const countNotes = (doc: Doc): number => doc.share.get(restoresName)?._map.size ?? 0;

/** Leaves out the notes of 1.4.0, which are arrays. 1.4.0 ignores all others. */
export const restoresIn = (doc: Doc): Restore[] =>
  entriesIn<Note>(doc).flatMap(([client, note]) => (note?.seen ? { ...note, client: Number(client) } : []));

export function noteRestore(doc: Doc, note: Note): void {
  doc.getMap(restoresName).set(`${doc.clientID}`, note);
}

export function noteDismissal(doc: Doc, { restores, changes }: Unseen): void {
  doc.getMap(restoresName).set(`dismissed ${doc.clientID} ${getState(doc.store, doc.clientID)}`, { restores, changes });
}

export const insertionsUpTo = (clocks: ReadonlyMap<number, number>): Extent =>
  Object.fromEntries(Array.from(clocks, ([client, clock]) => [`+${client}`, [[0, clock]]]));

export const deletionsIn = ({ clients }: Snapshot['ds']): Extent =>
  unionOf(
    Array.from(
      clients,
      ([author, ranges]): Extent => ({ [`-${author}`]: ranges.map(({ clock, len }) => [clock, clock + len]) }),
    ),
  );

/** The changes that the restore has seen, or whose conflict with it a user has dismissed. */
export function changesSettledBy(doc: Doc, { client, seen }: Restore): Extent {
  const { sv, ds } = decodeSnapshotV2(seen);
  const dismissed = entriesIn<Unseen>(doc).flatMap(([, note]) =>
    note?.restores?.includes(client) ? [note.changes] : [],
  );
  return unionOf([insertionsUpTo(sv), deletionsIn(ds), ...dismissed]);
}
