/**
 * Keeps gossip (P§4.8.1) from sending the whole membership history to a peer that is only a little behind ([MEM-2]). The log keeps the recent
 * changes of the history, each under the digest that the history had before it. A peer that names such a digest gets only the events that it has
 * missed.
 *
 * The invariant: if a peer's digest is in this log, the events since that digest give the peer all that this node has.
 */
import { checkpointOf, compareStamps, type MembershipHistory, unite } from '../ring/history.ts';

/** How many changes are remembered. A peer that is further behind is told the whole history. */
const CHANGES = 64;

export class DeltaLog {
  /** In order: the digest before each change, and the events that came with it. */
  #changes: { readonly before: string; readonly events: MembershipHistory }[] = [];

  /** Logs that the history has changed from `before` to `after`. `digest` is that of `before`. */
  add(digest: string, before: MembershipHistory, after: MembershipHistory): void {
    const had = new Set(before);
    const events = after.filter((event) => !had.has(event));
    // A checkpoint (older events, compacted into one) does not list its events. So no delta can span a new one, and the log starts again.
    if (checkpointOf(after) !== checkpointOf(before) || events.length === 0) this.#changes = [];
    else this.#changes = [...this.#changes, { before: digest, events }].slice(-CHANGES);
  }

  /** The events that came after that digest, in the order of their stamps; undefined if it is not known here. */
  since(digest: string): MembershipHistory | undefined {
    const from = this.#changes.findLastIndex(({ before }) => before === digest);
    if (from < 0) return undefined;
    // `unite` rather than concatenation: if two events had the same stamp, only the one that all nodes choose may stay.
    return this.#changes.slice(from).reduce<MembershipHistory>((all, { events }) => unite(all, events), []);
  }
}

/** The events of the first history that the second one lacks. Both are sorted. */
export function newIn(history: MembershipHistory, known: MembershipHistory): MembershipHistory {
  let at = 0;
  return history.filter((event) => {
    let other = known[at];
    while (other !== undefined && compareStamps(other.stamp, event.stamp) < 0) other = known[++at];
    return other === undefined || compareStamps(other.stamp, event.stamp) > 0;
  });
}
