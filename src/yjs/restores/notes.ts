/**
 * A Yjs update does not say that it is a restore, or which changes it has seen. Readers need both, to choose among concurrent restores
 * (rivals.ts) and to find the edits that conflict with a restore (conflicts.ts).
 *
 * So each restore writes a *note* into a reserved map of the document, under the restore's own Yjs client id. The same map records the conflicts
 * that users have dismissed.
 */
import { type Doc, decodeSnapshotV2, getState, type Snapshot } from 'yjs';
import { type Extent, unionOf } from '../extent.ts';

export const restoresName = '$tabring.restores';

export interface Note {
  /** The restores that the document had before this one, by their client ids. */
  readonly after: readonly number[];
  /** The restores in `after` that came with the backup, and that the room's document lacked. */
  readonly brought: readonly number[];
  /** The changes that this restore has seen, as an encoded Yjs snapshot. */
  readonly seen: Uint8Array;
  /** How often the document was deleted before: the log's generation, or the generation of a restore in `after` if that is higher. */
  readonly generation: number;
  /** Whether the restore has copied all content to new ids, because the document had been deleted. */
  readonly isAnew: boolean;
  /** The client id under which the restore has written map values. It also ranks the restore among concurrent ones (rivals.ts). */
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

/** Leaves out the notes of 1.4.0, which are arrays. */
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
