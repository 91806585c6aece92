/**
 * Histories that one ring cannot both have ([RING-2]). Stamps begin with a wall time and grow by one, so that
 * they never come near their limit. But a faulty member may use the last stamp that there is, after which no
 * node could add an event. If one history is out of reach of the other, the history of most peers counts.
 */
import { limits } from '../limits.ts';
import { digestOf, type MembershipHistory } from '../ring/history.ts';

/** Wall times take half of the range, and all events in the life of a ring less than another quarter. */
const common = 0.75 * limits.lamportMax;

const headOf = (history: MembershipHistory): number => history.at(-1)?.stamp[0] ?? 0;

/** Whether one history ends where the other cannot get with all the events that a history may have. */
export function areIrreconcilable(a: MembershipHistory, b: MembershipHistory): boolean {
  const [low = 0, high = 0] = [headOf(a), headOf(b)].sort((left, right) => left - right);
  return high > Math.max(common, low + limits.historyEvents);
}

/** No ring comes near the limit by itself. If a new node took such a history, it could never add an event. */
export const isOver = (history: MembershipHistory): boolean => headOf(history) > 0.875 * limits.lamportMax;

/** Whether most of these peers have this history. */
export function isOfMost(history: MembershipHistory, peers: Iterable<{ readonly digest: string }>): boolean {
  const [digest, said] = [digestOf(history), [...peers]];
  return 2 * said.filter((peer) => peer.digest.startsWith(digest)).length > said.length;
}
