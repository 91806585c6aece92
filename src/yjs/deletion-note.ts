/**
 * The note of a deletion says which updates its tab could read ([YJS-14]). Its value is a line with the names of the long updates, and then
 * a Yjs snapshot, of which only the insertions count. An empty value, as up to 2.0.0, names nothing.
 */
import { createDeleteSet, createID, createSnapshot, type Doc, decodeSnapshotV2, encodeSnapshotV2, snapshot } from 'yjs';
import { deletionsOf, type Extent, unionOf } from './extent.ts';
import { limits } from './limits.ts';
import { concatenated } from './long-update.ts';
import { insertionsUpTo } from './restores/notes.ts';

export interface DeletionNote {
  /** The insertions that its tab could read, and any deletion of those. */
  readonly changes: Extent;
  /** A part cannot be read by itself, so it is known by its name. */
  readonly longUpdates: readonly string[];
}

export function encodeNote(doc: Doc, longUpdates: readonly string[]): Uint8Array {
  const insertions = encodeSnapshotV2(createSnapshot(createDeleteSet(), snapshot(doc).sv));
  const note = concatenated([new TextEncoder().encode(`${longUpdates.join(' ')}\n`), insertions]);
  return note.length <= limits.noteBytes ? note : new Uint8Array();
}

/** Undefined for an empty or damaged note. */
export function decodeNote(note: Uint8Array): DeletionNote | undefined {
  const end = note.indexOf('\n'.charCodeAt(0));
  if (end < 0) return undefined;
  try {
    const { sv } = decodeSnapshotV2(note.subarray(end + 1));
    const deletions = deletionsOf(Array.from(sv, ([client, length]) => ({ id: createID(client, 0), length })));
    return {
      changes: unionOf([insertionsUpTo(sv), deletions]),
      longUpdates: new TextDecoder().decode(note.subarray(0, end)).split(' '),
    };
  } catch {
    return undefined;
  }
}
