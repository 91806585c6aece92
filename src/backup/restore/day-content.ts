/** The content that `fetchDay` hands to `restoreRoom`. */
import type { ParsedLine } from '../room-file/parse.ts';

/** The chunks of a backup that are fetched only for files which the room lacks. */
export interface DistantChunks {
  has(key: string): boolean;
  fetch(key: string, signal: AbortSignal): Promise<readonly Uint8Array[]>;
}

export interface DayContent {
  readonly lines: readonly ParsedLine[];
  readonly chunks: DistantChunks;
}

/** The key of a function that returns the content. So no Proxy such as Vue's wraps that. */
export const dayContent: unique symbol = Symbol('day content');

export function contentOf(backup: unknown): DayContent | undefined {
  const day: { [dayContent]?: () => DayContent } = Object(backup);
  return day[dayContent]?.();
}
