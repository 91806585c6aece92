/**
 * Turns an exported copy of a key back into a put, as an import needs it ([COPY-1]). The put carries all siblings, and each keeps the name (dot) of
 * its original write. So the copy merges as a replica would: newer data stays, and deletions hold.
 *
 * The invariant: no version is dropped without its replacement. A copy does not say which sibling has replaced which version. So if it takes
 * several puts, only the last replaces any, and the caller makes that put after all others are stored ([VER-26]).
 */
import type { CopiedVersion, PutRequest } from '../../client-requests.ts';
import type { Dot } from '../../ids.ts';
import type { Seen } from './seen.ts';
import { type KeyContext, onlyVersions, partOf, versionAt } from './state.ts';

/** The fields of a put that repeats writes under their own names. */
export interface CopiedWrite extends Pick<PutRequest, 'value' | 'deleted' | 'context' | 'siblings'> {
  readonly dot: Dot;
  /** A copy does not know when it was written. A node that has the write itself keeps its own time ([VER-8]). */
  readonly time: 0;
}

const lastOfEachWriter = (seen: Seen): Dot[] => seen.map(([actor, , spans]) => [actor, spans.at(-1) ?? 0]);

/**
 * The copy's dates may count another room's running time, so they are set to 0 ([DEL-3]). A put re-dates the writers that its context names in
 * `live`, so `live` names them all.
 */
const undated = (seen: Seen): KeyContext => ({
  seen: seen.map(([actor, , spans]) => [actor, 0, spans]),
  live: lastOfEachWriter(seen).map((dot) => ({ dot })),
});

/** The put of all or some versions of a copy, in the order of `live`. A deleted key has none. Throws if the key was never written. */
export function copiedWrite(copy: KeyContext, versions: readonly CopiedVersion[]): CopiedWrite {
  const last = versions.at(-1);
  if (last === undefined) {
    const [dot] = lastOfEachWriter(copy.seen);
    if (dot === undefined) throw new Error('a copy has a write');
    return { dot, value: new Uint8Array(), deleted: true, context: undated(copy.seen), time: 0 };
  }
  const isLastPut = versionAt(copy.live, last.dot) === copy.live.at(-1);
  const { seen } = isLastPut ? partOf(copy, versions) : onlyVersions(copy, versions);
  const siblings = versions.length > 1 && { siblings: versions.slice(0, -1) };
  return { dot: last.dot, value: last.value, deleted: false, context: undated(seen), time: 0, ...siblings };
}
