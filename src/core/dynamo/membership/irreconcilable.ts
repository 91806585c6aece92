/**
 * Keeps a faulty member from freezing the ring's membership ([MEM-13]). Each event of the membership history has a logical timestamp, its
 * *stamp*, which is higher than those before it. If a member used the highest possible stamp, no node could add another event. Stamps begin with
 * a wall time and grow by one, so an honest ring never comes near the limit. A history that does is not merged. Instead, each node takes the
 * history that most of its peers have.
 */
import { limits } from '../../limits.ts';
import { digestOf, type MembershipHistory } from '../ring/history.ts';

/** A ring's first stamp, a wall time, is in the lower half of the range. All later events of an honest ring add less than a quarter. */
const highestPlausible = 0.75 * limits.lamportMax;
const highestAccepted = 0.875 * limits.lamportMax;

const headOf = (history: MembershipHistory): number => history.at(-1)?.stamp[0] ?? 0;

/** Whether one history ends with an implausibly high stamp, further above the other's than the most events of a history could explain. */
export function areIrreconcilable(a: MembershipHistory, b: MembershipHistory): boolean {
  const low = Math.min(headOf(a), headOf(b));
  const high = Math.max(headOf(a), headOf(b));
  return high > Math.max(highestPlausible, low + limits.historyEvents);
}

/** Whether the stamps are so near their limit that no node accepts the history, not even a new one without any other. */
export const hasExhaustedStamps = (history: MembershipHistory): boolean => headOf(history) > highestAccepted;

/** Whether more than half of these peers have this history. */
export function isSharedByMajority(history: MembershipHistory, peers: Iterable<{ readonly digest: string }>): boolean {
  const digest = digestOf(history);
  const all = [...peers];
  const agreeing = all.filter((peer) => peer.digest.startsWith(digest));
  return 2 * agreeing.length > all.length;
}
