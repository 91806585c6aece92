/**
 * Guest rings ([INV-3]). A node that came by an invitation, and meets nobody, founds a ring so that it can write. That ring is not
 * the room's, and its first stamp says so: it is above all wall times. So the mark needs no stored field, and reaches each node that
 * gets the history, such as a second tab or the keeper. When the ring meets the room's own, it no longer has the first event.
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
