/** The size of a key in a page: of a pull ([AE-8]), of puts or of gets ([PAGE-1]). */
import type { KeyState } from '../version/state.ts';
import { bytesOf } from './replica.ts';

/** The most bytes that a key takes in a page. A character has up to three bytes, and a number up to nine. */
export function pagedBytes(key: string, { seen, live }: KeyState): number {
  const writers = seen.reduce((sum, [, , spans]) => sum + 48 + 9 * spans.length, 0);
  return 16 + 3 * key.length + writers + bytesOf(live);
}
