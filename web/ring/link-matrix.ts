/**
 * Which node hears which, put together from what each node says of its links. Invariant: a direction is open only if an end that gets
 * answers says so, or both ends do. If one end has not answered for a while, only the other one counts.
 */
import type { NodeDigest, NodeId } from '../../src/index.ts';

export type CellState = 'open' | 'relayed' | 'one-way' | 'cut' | 'connecting' | 'closed' | 'unknown';

export interface Cell {
  /** `one-way`: cut in this direction only. `relayed`: the keeper or a member passes the messages on. */
  readonly state: CellState;
  /** Neither end has said it for a while. */
  readonly isOld: boolean;
}

type Digests = ReadonlyMap<NodeId, NodeDigest>;

const oldMs = 5000;

interface Way {
  readonly state: Exclude<CellState, 'one-way'>;
  readonly at: number;
}

/** The direction from one node to another, as both ends see it. */
function wayOf(from: NodeId, to: NodeId, digests: Digests): Way {
  const sender = digests.get(from);
  const receiver = digests.get(to);
  const ends = [
    { end: find(sender, to), way: 'to', at: sender?.at ?? 0 },
    { end: find(receiver, from), way: 'from', at: receiver?.at ?? 0 },
  ] as const;
  const at = Math.max(0, ...ends.filter(({ end }) => end).map((each) => each.at));
  const current = ends.filter((each) => each.at > at - oldMs);
  const links = current.flatMap(({ end, way }) => end?.[way] ?? []);
  const broken = (['cut', 'closed', 'connecting'] as const).find((state) => links.includes(state));
  const ups = current.flatMap(({ end }) => (end ? [end.status === 'up' || end.status === 'hidden'] : []));
  if (!ups.includes(false) && (broken === 'closed' || broken === 'connecting')) return { state: 'relayed', at };
  return { state: broken ?? (ups.includes(true) || links.length === 2 ? 'open' : 'unknown'), at };
}

const find = (digest: NodeDigest | undefined, node: NodeId) => digest?.members.find(({ id }) => id === node);

/** `now`: on the clock of `performance.now()`. The `keeper` relays between all tabs that it reaches, and these are not asked. */
export function cellOf(from: NodeId, to: NodeId, digests: Digests, now: number, keeper?: NodeId): Cell {
  const { state, at } = wayOf(from, to, digests);
  if (state === 'unknown' && at === 0 && keeper !== undefined) {
    const legs = [cellOf(from, keeper, digests, now), cellOf(keeper, to, digests, now)];
    if (legs.every((leg) => leg.state === 'open')) return { state: 'relayed', isOld: legs.some(({ isOld }) => isOld) };
  }
  const isOneWay = state === 'cut' && wayOf(to, from, digests).state !== 'cut';
  return { state: isOneWay ? 'one-way' : state, isOld: state !== 'unknown' && now - at > oldMs };
}

/** The members that this node does not reach. */
export const missedBy = ({ members }: NodeDigest): NodeId[] =>
  members.filter(({ status }) => status === 'suspect' || status === 'unreachable').map(({ id }) => id);
