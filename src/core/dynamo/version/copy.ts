/**
 * Turns an exported copy of a key back into puts, one for each sibling, as an import needs them ([COPY-1]). Each put keeps the name (dot) of
 * its original write. So the copy merges as a replica would: newer data stays, and deletions hold.
 *
 * The invariant: a missing write costs no other version. A copy does not say which sibling has replaced which version. So only its last write
 * replaces any, and the caller makes that write after all others are stored ([VER-26]).
 */
import type { Dot } from '../../ids.ts';
import type { Seen } from './seen.ts';
import { type KeyContext, onlyVersions, partOf } from './state.ts';

/** The fields of a put that repeats a write under its own name. */
export interface CopiedWrite {
  readonly dot: Dot;
  readonly deleted: boolean;
  readonly context: KeyContext;
  /** A copy does not know when it was written. A node that has the write itself keeps its own time ([VER-8]). */
  readonly time: 0;
}

const lastOfEachWriter = (seen: Seen): Dot[] => seen.map(([actor, , spans]) => [actor, spans.at(-1) ?? 0]);

function copiedWrite(dot: Dot, seen: Seen, deleted: boolean): CopiedWrite {
  // The copy's dates may count another room's running time, so they are set to 0 ([DEL-3]). A put re-dates the writers that its context names in
  // `live`, so `live` names them all.
  const context: KeyContext = {
    seen: seen.map(([actor, , spans]) => [actor, 0, spans]),
    live: lastOfEachWriter(seen).map((last) => ({ dot: last })),
  };
  return { dot, deleted, context, time: 0 };
}

/** In the order of `live`. A deleted key has one write, and a key that was never written has none. */
export function copiedWrites(copy: KeyContext): CopiedWrite[] {
  const [last] = lastOfEachWriter(copy.seen);
  if (copy.live.length === 0 && last) return [copiedWrite(last, copy.seen, true)];
  return copy.live.map((version) => {
    const { seen } = version === copy.live.at(-1) ? partOf(copy, [version]) : onlyVersions(copy, [version]);
    return copiedWrite(version.dot, seen, false);
  });
}
