/** The tabs of the room before a cut. Afterwards no tab can ask the other side, so a command to split carries the answer. */
import { isKeptZone } from '../../src/core/dynamo/ring/kept.ts';
import type { NodeId, NodeView } from '../../src/index.ts';

export interface RollCall {
  /** This tab, each member that has not left, and each visitor that this tab knows. */
  readonly all: readonly NodeId[];
  /** The open tabs that store data. Kept nodes are left out: no user shops there. */
  readonly keepers: readonly NodeId[];
  /** The members whose tabs are not open. */
  readonly absent: readonly NodeId[];
  /** Whether `all` has every open tab. */
  readonly isComplete: boolean;
}

/** `present`: the tabs that presence shows. In a crowd, this tab has no link to most of them. */
export function rollCall(view: NodeView, present: Iterable<NodeId>): RollCall {
  const visiting = new Set([...view.visitors, ...present]);
  const all = [...new Set([view.self.id, ...others(view), ...visiting])];
  const linked = linkedOf(view);
  const members = view.members.filter(({ status }) => status !== 'left');
  const open = members.filter(({ id, status, closed }) => status !== 'out' && !closed && linked.has(id));
  const isOpen = (id: NodeId): boolean =>
    id === view.self.id || visiting.has(id) || open.some((member) => member.id === id);
  const absent = members.map(({ id }) => id).filter((id) => !isOpen(id));
  return {
    all,
    keepers: open.filter(({ zone }) => !isKeptZone(zone)).map(({ id }) => id),
    absent,
    isComplete: hasAllVisitors(view, all.length - absent.length - open.length),
  };
}

/** The members that have not left, and the visitors to which this tab has a link. */
export function others(view: NodeView): NodeId[] {
  const members = view.members.filter(({ status }) => status !== 'left').map(({ id }) => id);
  return [...new Set([...members, ...view.visitors])].filter((id) => id !== view.self.id);
}

/** This tab, and the nodes to which it has a way, also behind a cut. */
function linkedOf({ self, links, crowd, relayed = [] }: NodeView): ReadonlySet<NodeId> {
  const direct = links.filter(({ state }) => state === 'open' || state === 'cut').map(({ peer }) => peer);
  return new Set([
    self.id,
    ...direct,
    ...relayed.map(({ peer }) => peer),
    ...(crowd?.members ?? []).map(({ id }) => id),
  ]);
}

/** In a crowd, each member counts its visitors. A member that does not answer may have more. */
function hasAllVisitors({ crowd, members }: NodeView, known: number): boolean {
  if (!crowd) return true;
  const isSilent = members.some(({ status, closed }) => !closed && (status === 'suspect' || status === 'unreachable'));
  return !isSilent && known >= crowd.members.reduce((sum, { visitors }) => sum + visitors, 0);
}
