/**
 * Keeps messages within their size limits: estimates the bytes that versions and keys take, and splits a key's versions into parts that fit.
 * The messages that copy a partition are filled by these estimates ([AE-8]).
 */
import type { KeyState, VersionMetadata } from '../version/state.ts';

/** Bytes that a version takes in a message beside its value, at most. */
const metadataBytes = 64;

export const bytesOf = (versions: readonly VersionMetadata[]): number =>
  versions.reduce((sum, { size }) => sum + size + metadataBytes, 0);

/** Splits the versions into parts that fit into one message each. A part has at least one version; if there are none, one part is empty. */
export function partsOf<T extends VersionMetadata>(versions: readonly T[], most: number): T[][] {
  let part: T[] = [];
  let bytes = 0;
  const parts = [part];
  for (const version of versions) {
    const more = bytesOf([version]);
    if (part.length > 0 && bytes + more > most) {
      part = [];
      bytes = 0;
      parts.push(part);
    }
    part.push(version);
    bytes += more;
  }
  return parts;
}

/** The most bytes that a key and its state take in a multi-key message. A character takes up to three bytes, and a number up to nine. */
export function pagedBytes(key: string, { seen, live }: KeyState): number {
  const writers = seen.reduce((sum, [, , spans]) => sum + 48 + 9 * spans.length, 0);
  return 16 + 3 * key.length + writers + bytesOf(live);
}
