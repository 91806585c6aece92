/**
 * A client that writes without reading adds a *sibling* (a concurrent version) with each put, and the key would grow without
 * bound. This file decides when a replica refuses a put for that reason ([VER-6]).
 * The invariant: a writer that piles up siblings of its own is stopped early, but all tabs of a room can write one key at the same time.
 * Scenarios: sim/scenarios/siblings.test.ts.
 */
import type { Limits } from '../../limits.ts';
import { covers } from '../version/seen.ts';
import type { KeyState } from '../version/state.ts';
import { bytesOf } from './message-bytes.ts';

export function hasTooManySiblings(stored: KeyState, put: KeyState, limits: Limits): boolean {
  const [version] = put.live;
  // A delete adds no sibling.
  if (version === undefined) return false;
  const siblings = stored.live.filter(({ dot }) => !covers(put.seen, dot));
  const bytes = bytesOf(siblings);
  // A writer that reads before it writes has seen its own last version, however many other tabs write meanwhile.
  const isPilingUp = siblings.some(({ dot }) => dot[0] === version.dot[0]);
  if (isPilingUp && (siblings.length >= limits.siblingsMax || bytes >= limits.siblingsBytes)) return true;
  return siblings.length >= limits.concurrentMax || bytes >= limits.concurrentBytes;
}
