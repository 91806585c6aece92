/**
 * Decides which part of a key can be trusted, in a database that a device which was shut out may have reached ([SEC-22]). A write is
 * *foreign* if this device has not made it, and the room does not have it.
 *
 * The invariant: the trusted part has no foreign version, and drops no version for the sake of a foreign write.
 */
import { allFiles } from '../core/file-keys.ts';
import type { Actor } from '../core/ids.ts';
import { covers, includes, type Sighting } from '../core/version/seen.ts';
import { type KeyState, lacks, nothing, onlyVersions, partOf } from '../core/version/state.ts';

export interface Sifted {
  readonly trusted: KeyState;
  /** The versions that the room would still lack. They replace nothing. */
  readonly doubtful: KeyState;
}

/** `room`: the key's state at the nodes within reach. `own`: the names of this device's writers. */
export function sift(key: string, state: KeyState, room: KeyState, own: ReadonlySet<Actor>): Sifted {
  const isNews = (sighting: Sighting): boolean => !includes(room.seen, [sighting]);
  const isForeign = (sighting: Sighting): boolean => !own.has(sighting[0]) && isNews(sighting);
  if (!lacks(room, state) || (state.seen.some(isNews) && !state.seen.some(isForeign)))
    return { trusted: state, doubtful: nothing };

  const lacked = state.live.filter(({ dot }) => !covers(room.seen, dot));
  // A version that has replaced a foreign one may have its content, as an item has the other fields.
  const mayBuildOnForeign = partOf(state, []).seen.some(isForeign);
  const trusted = lacked.filter(({ dot }) => own.has(dot[0]) && !mayBuildOnForeign);
  // A further version of a file's record could only delete the file.
  const isKnownFile = key.startsWith(allFiles) && room.live.length > 0;
  const doubtful = isKnownFile ? [] : lacked.filter((version) => !trusted.includes(version));
  return { trusted: onlyVersions(state, trusted), doubtful: onlyVersions(state, doubtful) };
}
