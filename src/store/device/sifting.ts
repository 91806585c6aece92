/**
 * Decides which part of a key can be trusted, in a database that a device which was shut out may have reached ([SEC-22]). A write is
 * *foreign* if this device has not made it, and the room does not have it.
 *
 * The invariant: the trusted part has no foreign version, and drops no version for the sake of a foreign write.
 */

import { covers, includes, type Sighting } from '../../core/dynamo/version/seen.ts';
import { type KeyState, lacks, nothing, onlyVersions, partOf } from '../../core/dynamo/version/state.ts';
import { allFiles, isChunk } from '../../core/file-keys.ts';
import type { Actor } from '../../core/ids.ts';
import { allDocuments } from '../extensions/document-tools.ts';

export interface Sifted {
  readonly trusted: KeyState;
  /** The versions that the room would still lack. They replace nothing. */
  readonly doubtful: KeyState;
}

/** The prefix of the key's document; undefined for any other key. */
const documentOf = (key: string): string | undefined =>
  key.startsWith(allDocuments) ? key.slice(0, key.indexOf('/', allDocuments.length) + 1) : undefined;

/** `room`: the states at the nodes within reach. `own`: the names of this device's writers. */
export function sifterOf(
  database: readonly (readonly [string, KeyState])[],
  room: ReadonlyMap<string, KeyState>,
  own: ReadonlySet<Actor>,
): (key: string, state: KeyState) => Sifted {
  const inRoom = (key: string): KeyState => room.get(key) ?? nothing;
  const changed = database.filter(
    ([key, { seen }]) =>
      !includes(
        inRoom(key).seen,
        seen.filter(([writer]) => !own.has(writer)),
      ),
  );
  const documents = new Set(changed.flatMap(([key]) => documentOf(key) ?? []));
  // A tab frees the chunks of a deleted file and the deleted text of a document by its own writes, whoever has deleted them.
  const mayBeCleanUp = (key: string): boolean => isChunk(key) || documents.has(documentOf(key) ?? key);
  return (key, state) => sift(key, state, inRoom(key), own, mayBeCleanUp(key));
}

function sift(key: string, state: KeyState, room: KeyState, own: ReadonlySet<Actor>, mayBeCleanUp: boolean): Sifted {
  const isNews = (sighting: Sighting): boolean => !includes(room.seen, [sighting]);
  const isForeign = (sighting: Sighting): boolean => !own.has(sighting[0]) && isNews(sighting);
  const replaced = partOf(state, []);
  // A version that has replaced a foreign one may have its content, as an item has the other fields.
  const mayBuildOnForeign = mayBeCleanUp ? lacks(room, replaced) : replaced.seen.some(isForeign);
  const hasOnlyOwnNews = state.seen.some(isNews) && !state.seen.some(isForeign) && !mayBuildOnForeign;
  if (hasOnlyOwnNews || !lacks(room, state)) return { trusted: state, doubtful: nothing };

  const lacked = state.live.filter(({ dot }) => !covers(room.seen, dot));
  const trusted = lacked.filter(({ dot }) => own.has(dot[0]) && !mayBuildOnForeign);
  // A further version of a file's record could only delete the file.
  const isKnownFile = key.startsWith(allFiles) && room.live.length > 0;
  const doubtful = isKnownFile ? [] : lacked.filter((version) => !trusted.includes(version));
  return { trusted: onlyVersions(state, trusted), doubtful: onlyVersions(state, doubtful) };
}
