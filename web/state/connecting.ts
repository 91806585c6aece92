/**
 * Tells a link that is being made from one that is broken. Both look the same in one view: the peer does not answer yet. Invariant: a peer
 * counts as connecting for a limited time, so a link that stays broken is reported.
 */
import type { NodeId, NodeView } from '../../src/index.ts';

/** In ms. Ten tabs that open at once need a few seconds. */
const patienceMs = 10_000;
/** In ms. Requests that a cut has dropped can still make a peer a suspect for this long, although it counts as up. */
const settlingMs = 4000;

interface Peer {
  /** When the link began to be made; undefined once it works. */
  readonly since: number | undefined;
  readonly isCut: boolean;
  /** Whether this tab has not heard from the unreachable peer for a while. */
  readonly isGone: boolean;
  /** Whether the peer has come back since its last answer. A peer that is heard now and then, but never answers, does so only once. */
  readonly hasReturned: boolean;
}

export class Connecting {
  #peers: ReadonlyMap<NodeId, Peer> = new Map();

  /**
   * Takes each view. Returns the peers that do not answer yet, but are new to this page, were cut off until a moment ago, or have just
   * been heard again. `now`: the time of `performance.now()`.
   */
  note(view: NodeView, now: number): ReadonlySet<NodeId> {
    const ids = new Set([...view.members.map(({ id }) => id), ...view.links.map(({ peer }) => peer)]);
    this.#peers = new Map([...ids].map((id) => [id, next(this.#peers.get(id), id, view, now)]));
    const awaited = [...this.#peers].filter(([, { since }]) => since !== undefined && now < since + patienceMs);
    return new Set(awaited.map(([id]) => id).filter((id) => !answers(id, view)));
  }
}

/**
 * The store raises the alarm `isolated` during a cut that the user has made, and lowers it a moment after the first answer. The page has
 * its own words for these times.
 */
export function withoutExpectedAlarm(view: NodeView, connecting: ReadonlySet<NodeId>): NodeView {
  const isExpected =
    connecting.size > 0 ||
    view.links.some(({ state }) => state === 'cut') ||
    view.members.some(({ id }) => id !== view.self.id && answers(id, view));
  return isExpected ? { ...view, alarms: view.alarms.filter(({ code }) => code !== 'isolated') } : view;
}

function next(last: Peer | undefined, id: NodeId, view: NodeView, now: number): Peer {
  const member = view.members.find((each) => each.id === id);
  const isCut = view.links.some(({ peer, state }) => peer === id && state === 'cut');
  const isHeard = (member?.heardMsAgo ?? Number.POSITIVE_INFINITY) < view.ring.config.suspectAfterMs;
  const isUp = answers(id, view);
  const isNew = !last && member?.heardMsAgo === undefined && !isUp;
  const returns = last?.isGone === true && isHeard && !isUp && !last.hasReturned;
  const since = isNew || last?.isCut || returns ? now : last?.since;
  const works = isUp && since !== undefined && now >= since + settlingMs;
  return {
    since: isCut || works ? undefined : since,
    isCut,
    isGone: !isUp && !isHeard && (last?.isGone === true || member?.status === 'unreachable'),
    hasReturned: !isUp && (returns || last?.hasReturned === true),
  };
}

const answers = (id: NodeId, { self, members, visitors }: NodeView): boolean =>
  id === self.id ||
  visitors.includes(id) ||
  members.some((member) => member.id === id && (member.status === 'up' || member.status === 'hidden'));
