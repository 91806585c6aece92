/** Each node of a room once, with its name, role and state. Invariant: a node is `isReached` only if it answers this tab. */
import { isKeptZone, keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import type { NodeId, NodeView } from '../../src/index.ts';
import { type Devices, type Names, type NodeName, nameByDevice, nameNodes } from '../words/animals.ts';
import type { CutState } from './cut-control.ts';
import { type Reach, reachOf } from './reachability.ts';
import { others } from './roll-call.ts';

/** `kept`: a member outside of a browser. `simulated`: a member that runs in this page. */
export type Role = 'member' | 'visitor' | 'kept' | 'simulated';

export interface Tab extends NodeName {
  readonly role: Role;
  /** `cut` for each open tab on the other side of a cut, whether or not this tab had a link to it. */
  readonly state: Reach;
  readonly isYou: boolean;
  /** Its side of the cut; undefined without a cut, and for a tab that is not open. */
  readonly side: 'here' | 'there' | undefined;
  /** Its row in `view.members`; undefined for a visitor. */
  readonly member: Member | undefined;
}

/** What presence and earlier views say of the room. In a crowd, only presence names the visitors to which this tab has no link. */
export interface Company {
  /** The tabs within reach that have a presence. */
  readonly present: ReadonlySet<NodeId>;
  /** The tabs that have had one. Others may be of a build without presence. */
  readonly met: ReadonlySet<NodeId>;
  /** The nodes that earlier views have shown as kept nodes. */
  readonly kept: ReadonlySet<NodeId>;
}

export interface TabFacts {
  readonly cuts: CutState;
  readonly company?: Company | undefined;
  /** The peers to which a link is being made. */
  readonly connecting?: ReadonlySet<NodeId> | undefined;
  /** The names that people have typed. */
  readonly typed?: ReadonlyMap<NodeId, string> | undefined;
  /** If set, a tab has the name and the colour of its device. */
  readonly devices?: Devices | undefined;
  /** The members that run in this page. */
  readonly simulated?: readonly NodeId[] | undefined;
  /** Among simulated members, a twin stands for this tab's real node, and has its name. */
  readonly realSelf?: NodeId | undefined;
}

type Member = NodeView['members'][number];

export const isReached = ({ state }: Tab): boolean => state === 'reached';

/** The server's keeper, if it answers. It stores every key, so nothing is wrong if a tab is away meanwhile. */
export const keeperAmong = (tabs: readonly Tab[]): Tab | undefined =>
  tabs.find((tab) => tab.member?.zone === keeperZone && isReached(tab));

export const isAway = ({ state }: Tab): boolean => state === 'away' || state === 'closed';

/** Whether the tab is open, as far as this tab knows. A tab that has only just stopped answering still counts. */
export const isOpen = ({ state }: Pick<Tab, 'state'>): boolean =>
  state === 'reached' || state === 'cut' || state === 'suspect' || state === 'one-way';

/** Members in the order of the view, then visitors in the order of their ids. */
export function tabsOf(view: NodeView, facts: TabFacts): { readonly tabs: readonly Tab[]; readonly names: Names } {
  const { cuts, company, simulated = [] } = facts;
  const members = new Map(view.members.map((member) => [member.id, member]));
  const far = farSide(view, cuts);
  const visitors = visitorsOf(view, far, facts).filter((id) => !members.has(id));
  const kept = view.members.filter(({ id, zone }) => isKeptZone(zone) || company?.kept.has(id)).map(({ id }) => id);
  const ids = [...members.keys(), ...visitors];
  const names = facts.devices ? nameByDevice(facts.devices) : namesOf(ids, kept, view, facts);
  const isVisitor = (id: NodeId): boolean => {
    const member = members.get(id);
    return (
      !member ||
      (id === view.self.id && view.self.visits) ||
      (far.has(id) ? member.status === 'left' : isBack(member, view, company))
    );
  };
  const roleOf = (id: NodeId): Role => {
    if (simulated.includes(id)) return 'simulated';
    if (kept.includes(id)) return 'kept';
    return isVisitor(id) ? 'visitor' : 'member';
  };
  const stateOf = (id: NodeId): Reach => {
    const member = members.get(id);
    if (member && !isVisitor(id)) return memberState(member, view, facts, far.has(id));
    if (far.has(id)) return 'cut';
    return hasFallenSilent(id, view, company) ? 'suspect' : 'reached';
  };
  const tabs = ids.map((id): Tab => {
    const state = stateOf(id);
    const hasSide = cuts.cut.size > 0 && isOpen({ state });
    return {
      ...names(id),
      role: roleOf(id),
      state,
      isYou: id === view.self.id,
      side: hasSide ? (far.has(id) ? 'there' : 'here') : undefined,
      member: members.get(id),
    };
  });
  return { tabs, names };
}

function namesOf(ids: readonly NodeId[], kept: readonly NodeId[], view: NodeView, facts: TabFacts): Names {
  const self = view.self.id;
  const keepers = view.members.filter(({ zone }) => zone === keeperZone).map(({ id }) => id);
  const { typed, simulated = [], realSelf = self } = facts;
  const real = (id: NodeId): NodeId => (id === self ? realSelf : id);
  const names = nameNodes(ids.map(real), { typed, simulated, kept, keepers });
  return (id) => ({ ...names(real(id)), id });
}

/** Whether a former member visits: it was out or removed and has come back, or it has stepped down in a crowd. */
function isBack({ id, status, heardMsAgo }: Member, view: NodeView, company: Company | undefined): boolean {
  if (status !== 'out' && status !== 'left') return false;
  if (id === view.self.id) return status === 'out' || view.self.visits;
  const isHeard = heardMsAgo !== undefined && heardMsAgo < view.ring.config.suspectAfterMs;
  return company?.present.has(id) === true || (isHeard && view.visitors.includes(id));
}

/**
 * The open tabs behind the cut. No news crosses a cut, so these are the tabs that were open when it began, and those that this tab has
 * cut off since.
 */
function farSide(view: NodeView, { cut, beginning }: CutState): ReadonlySet<NodeId> {
  if (cut.size === 0) return cut;
  const absent = new Set(beginning?.absent ?? absentNow(view, cut));
  // This tab cuts each member and each visitor that it meets. If such a link is not cut, one of its ends has healed it.
  const met = new Set([view.self.id, ...others(view)]);
  const unmet = beginning?.far.filter((id) => !met.has(id)) ?? [];
  return new Set([...cut, ...unmet].filter((id) => !absent.has(id)));
}

/** The best guess for a cut whose beginning this page has not seen. A long cut makes all members behind it `out`. */
function absentNow({ members }: NodeView, cut: ReadonlySet<NodeId>): NodeId[] {
  const closed = members.filter((member) => member.closed).map(({ id }) => id);
  const out = members.filter((member) => !member.closed && member.status === 'out').map(({ id }) => id);
  const areAllGone = [...cut].every((id) => closed.includes(id) || out.includes(id));
  return areAllGone ? closed : [...closed, ...out];
}

function visitorsOf(view: NodeView, far: ReadonlySet<NodeId>, { cuts, company }: TabFacts): NodeId[] {
  const near = [...view.visitors, ...(company?.present ?? [])].filter((id) => !cuts.cut.has(id));
  return [...new Set([view.self.id, ...near, ...far])].toSorted();
}

function memberState(member: Member, view: NodeView, { cuts, connecting }: TabFacts, isFar: boolean): Reach {
  const reach = reachOf(member, view, cuts);
  // For a moment after a split, the last messages from the other side look like a link that works one way.
  if (isFar) return reach === 'one-way' && !cuts.split ? reach : 'cut';
  // So does a link that is being made, until its first round trip.
  if (reach === 'one-way' && connecting?.has(member.id)) return 'suspect';
  if (reach !== 'cut') return reach;
  return member.closed ? 'closed' : 'away';
}

/** The view has no status for visitors, and their links stay open for a while after they have stopped answering. */
const hasFallenSilent = (id: NodeId, { self }: NodeView, company: Company | undefined): boolean =>
  id !== self.id && company !== undefined && company.met.has(id) && !company.present.has(id);
