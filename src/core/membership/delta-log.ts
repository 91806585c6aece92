/**
 * The recent changes of the history, each under the digest that the history had before it ([MEM-2]). So a peer that is a
 * little behind gets only the events that it has missed.
 *
 * The invariant: a peer that has the history of a digest in this log, and takes the events since, has all that this node has.
 */
import { checkpointOf, compareStamps, type MembershipHistory, unite } from '../ring/history.ts';

/** How many changes are remembered. A peer that is further behind is told the whole history. */
const CHANGES = 64;

export class DeltaLog {
  /** In order: the digest before each change, and the events that came with it. */
  #changes: { readonly before: string; readonly events: MembershipHistory }[] = [];

  /** `before`, the history of that digest, has become `after`. */
  add(digest: string, before: MembershipHistory, after: MembershipHistory): void {
    const had = new Set(before);
    const events = after.filter((event) => !had.has(event));
    // If events came folded, it is unknown which ones they are.
    if (checkpointOf(after) !== checkpointOf(before) || events.length === 0) this.#changes = [];
    else this.#changes = [...this.#changes, { before: digest, events }].slice(-CHANGES);
  }

  /** The events that came after that digest, in the order of their stamps; undefined if it is not known here. */
  since(digest: string): MembershipHistory | undefined {
    const from = this.#changes.findLastIndex(({ before }) => before === digest);
    if (from < 0) return undefined;
    // Two events may have had one stamp, of which one has won.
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
