/**
 * `fetchDay` returns a snapshot whose public type shows no content, but `restoreRoom` must read that content. So the content is attached under a
 * private symbol, which this file defines for both.
 */
import type { ParsedLine } from '../room-file/parse.ts';

/** The chunks of a backup that are fetched only for files which the room lacks. */
export interface DistantChunks {
  has(key: string): boolean;
  fetch(key: string, signal: AbortSignal): Promise<readonly Uint8Array[]>;
}

export interface SnapshotContent {
  readonly lines: readonly ParsedLine[];
  readonly chunks: DistantChunks;
}

/** The key of a function that returns the content. A function keeps the content out of reach of reactive proxies, such as Vue's. */
export const snapshotContent: unique symbol = Symbol('snapshot content');

export function contentOf(backup: unknown): SnapshotContent | undefined {
  const snapshot: { [snapshotContent]?: () => SnapshotContent } = Object(backup);
  return snapshot[snapshotContent]?.();
}
