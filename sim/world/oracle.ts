/**
 * The checkers' own reading of what was seen, kept apart from the core's on purpose: a fault in the core's
 * rules must not blind those who look for it.
 */

import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import { fingerprintOf } from '../../src/core/forgetting/reaped-set.ts';
import type { Dot } from '../../src/core/ids.ts';
import type { ReapedShard } from '../../src/core/storage.ts';

export function covers(seen: Seen, [actor, seq]: Dot): boolean {
  // Plain loops: this is asked of every write that a run has seen.
  for (const [writer, , spans] of seen) {
    if (writer !== actor) continue;
    for (let at = 0; at < spans.length; at += 2)
      if ((spans[at] ?? 0) <= seq && seq <= (spans[at + 1] ?? 0)) return true;
  }
  return false;
}

/** Whether these shards of a reaped set have the write. */
export function isReaped(shards: readonly ReapedShard[] | undefined, key: string, [writer, seq]: Dot): boolean {
  if (shards === undefined) return false;
  const fingerprints = [fingerprintOf(key, writer, 'deleted'), fingerprintOf(key, writer, 'overwritten')];
  return shards.some(({ records }) => fingerprints.some((fingerprint) => covers(records, [fingerprint, seq])));
}

export const same = (a: Dot, b: Dot): boolean => a[0] === b[0] && a[1] === b[1];

export const has = (versions: readonly { readonly dot: Dot }[], dot: Dot): boolean =>
  versions.some((version) => same(version.dot, dot));

/** A key whose writers have these dates may forget those before this one ([VER-15]). Undefined if it has fewer than `most`. */
export function forgottenBefore(dates: readonly number[], most: number): number | undefined {
  const last = dates.length < most ? undefined : dates.toSorted((a, b) => b - a)[most - 1];
  return last === undefined ? undefined : last - 60;
}
