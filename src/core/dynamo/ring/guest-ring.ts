/**
 * Keeps an invited device from taking an empty ring of its own for the room that it was invited to ([INV-3]). A node that came by an
 * invitation, and meets no other device, founds a *guest ring* so that it can write. This file recognizes one by its membership history.
 *
 * The first stamp of a guest ring is above all wall times. So the mark needs no stored field, and reaches each node that gets the history,
 * such as a second tab or the keeper. When the history merges with the room's real one, the real one's events sort first, and the mark is
 * gone.
 */
import { lastTime, type MembershipHistory } from './history.ts';
import { isKeptZone } from './kept.ts';

/** Whether a guest has founded the ring, and no other device has joined it. A kept node that has joined has only the guest's data. */
export function isGuestRing(history: MembershipHistory): boolean {
  const [first] = history;
  if (first?.kind !== 'found' || first.stamp[0] <= lastTime + 1) return false;
  const zones = history.flatMap((event) => (event.kind === 'join' && !isKeptZone(event.zone) ? [event.zone] : []));
  return new Set(zones).size < 2;
}
