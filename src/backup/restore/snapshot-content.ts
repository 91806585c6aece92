/** The content that `fetchDay` hands to `restoreRoom`. */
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

/** The key of a function that returns the content. So no Proxy such as Vue's wraps that. */
export const snapshotContent: unique symbol = Symbol('snapshot content');

export function contentOf(backup: unknown): SnapshotContent | undefined {
  const snapshot: { [snapshotContent]?: () => SnapshotContent } = Object(backup);
  return snapshot[snapshotContent]?.();
}
