/**
 * The record of a file, as JSON. Its state only moves forward, so of several siblings the furthest one holds.
 *
 *   uploading ─► whole (the manifest) ─► deleted
 *
 * Only a restore goes back. Its manifest holds beside a deletion, which was made without knowledge of it ([BACK-3]).
 */

/** The largest file, in bytes: 128 MiB. */
export const maxFileBytes = 134_217_728;

export interface About {
  name: string;
  type: string;
  size: number;
  time: number;
}

export interface Chunk {
  sha256: string;
  /** Of the chunk's put, or '' in an old record whose put had no receipt. With it, a device deletes the chunk without fetching it. */
  context: string;
}

/** `restoredBy`: the node that has written the chunks anew, from a backup. */
export type Manifest = About & { state: 'whole'; chunks: Chunk[]; restoredBy?: string };
export type FileRecord = (About & { state: 'uploading' }) | Manifest | { state: 'deleted' };

export const encodeRecord = (record: FileRecord): Uint8Array => new TextEncoder().encode(JSON.stringify(record));

/** Undefined if no value is a record. */
export function recordIn(values: readonly Uint8Array[]): FileRecord | undefined {
  const records = values.flatMap((value) => decode(value) ?? []);
  const inState = (state: FileRecord['state']) => records.find((record) => record.state === state);
  return (
    records.find((record) => 'restoredBy' in record) ?? inState('deleted') ?? inState('whole') ?? inState('uploading')
  );
}

function decode(bytes: Uint8Array): FileRecord | undefined {
  try {
    const { state, name, type, size, time, chunks, restoredBy } = JSON.parse(new TextDecoder().decode(bytes));
    if (state === 'deleted') return { state };
    if (typeof name !== 'string' || typeof type !== 'string' || typeof time !== 'number') return undefined;
    if (!Number.isInteger(size) || size < 0 || size > maxFileBytes) return undefined;
    if (state === 'uploading') return { state, name, type, size, time };
    const isWhole = state === 'whole' && Array.isArray(chunks) && chunks.every(isChunk);
    return isWhole
      ? { state, name, type, size, time, chunks, ...(typeof restoredBy === 'string' && { restoredBy }) }
      : undefined;
  } catch {
    return undefined;
  }
}

const isChunk = (chunk: Partial<Chunk> | null): boolean =>
  typeof chunk?.sha256 === 'string' && typeof chunk.context === 'string';
