/**
 * The room as this tab knows it. Invariant: every count and name on the page comes from here, so no two views disagree.
 *
 * The model is a pure function of a store's view. The demo adds what it knows besides: names, presence, and the commands of its room.
 */

import type { NodeId, NodeView } from '../../src/index.ts';
import type { Names } from '../words/animals.ts';
import { type CutState, linkCuts } from './cut-control.ts';
import { shownSide } from './network-partition.ts';
import type { OutageKind, OutageState } from './outages.ts';
import { isOpen, isReached, type Tab, type TabFacts, tabsOf } from './room-tabs.ts';

export interface RoomModel {
  readonly view: NodeView;
  readonly you: Tab;
  /** Each node once, also members that are closed or have left. */
  readonly tabs: readonly Tab[];
  /** The name of any node, also of one that is no longer in the room. */
  readonly names: Names;
  /** The tabs that are open, on both sides of a cut. */
  readonly open: NodeSet;
  /** The tabs that answer, with this one. */
  readonly reached: NodeSet;
  /** The tabs that should answer and do not: silent ones, and closed members that still own data. None is behind a cut of this tab. */
  readonly missing: NodeSet;
  /** The tabs to which a link is being made, so their silence is no trouble yet. Those that it can name are among `missing`. */
  readonly connecting: NodeSet;
  /** The open tabs that own nothing. */
  readonly visitors: NodeSet;
  /** The member that has just joined, if it stores any data. */
  readonly newcomer: Newcomer | undefined;
  /** Whether a split begins in a moment. */
  readonly isSplitting: boolean;
  readonly cut: Cut | undefined;
  readonly outage: Outage | undefined;
  /** The node that has written the versions of an actor; undefined if this tab has never heard of that. */
  writerOf(actor: string): NodeId | undefined;
}

/** Some nodes of the room. room-words.ts counts and names them. */
export interface NodeSet {
  /** Those that this tab can name, with kept nodes. */
  readonly tabs: readonly Tab[];
  /** The number of tabs, with the visitors of a crowd that this tab cannot name. A kept node is no tab. */
  readonly count: number;
  /** If false, there are at least `count`. */
  readonly isExact: boolean;
}

export interface Newcomer {
  readonly tab: Tab;
  /** The part of all partitions of which it stores a replica, from 0 to 1. It is 1 in a ring of at most N members. */
  readonly share: number;
}

export interface Cut {
  /** Whether all tabs follow a command to split. Otherwise only this tab has cut its links. */
  readonly isSplit: boolean;
  /** In a split, the number of this tab's side, on which all tabs agree. */
  readonly side: number | undefined;
  /** The same for any node, also for a closed one. */
  sideOf(node: NodeId): number | undefined;
  /** The side of this tab, with this tab. */
  readonly here: NodeSet;
  /** The other side as it was when the cut began: no news crosses a cut. It is empty if all tabs there were closed by then. */
  readonly there: NodeSet;
  readonly end: CutEnd;
  /** Whether this tab can end the cut. */
  readonly mayHeal: boolean;
  /** Whether the room was split before this tab joined. */
  readonly isLate: boolean;
}

/** `you`: this tab ends it, or in a split any tab that may. */
export type CutEnd = { readonly by: 'time'; readonly seconds: number } | { readonly by: 'you' | 'teacher' };

/** Tabs that a command has paused or killed, and that do not answer. */
export interface Outage {
  readonly kind: OutageKind;
  readonly stopped: NodeSet;
  /** Until they continue. */
  readonly seconds: number;
}

export interface RoomFacts extends Partial<TabFacts> {
  readonly newcomer?: NodeId | undefined;
  readonly outage?: OutageState | undefined;
  readonly writerOf?: ((actor: string) => NodeId | undefined) | undefined;
  /** The time of `performance.now()`, for what ends by itself. */
  readonly now?: number | undefined;
}

export function roomModel(given: NodeView, facts: RoomFacts = {}): RoomModel {
  const view = withClosedTabs(given, facts);
  const { cuts = linkCuts(view), now = 0 } = facts;
  const { tabs, names } = tabsOf(view, { ...facts, cuts });
  const you = tabs.find(({ isYou }) => isYou);
  if (!you) throw new Error('the model lacks the tab of its own view');
  const isCut = cuts.cut.size > 0;
  const isWhole = !isCut || (cuts.beginning?.isComplete ?? !view.crowd);
  // While the sides part, the members still count visitors that are on the other side.
  const unnamed = isCut && cuts.beginning?.isComplete && facts.company ? 0 : unnamedVisitors(view, tabs);
  const onSide = (side: Tab['side']) => tabs.filter((tab) => tab.side === side);
  const sideOf = (node: NodeId) => cuts.split && shownSide(cuts.split, node, facts.simulated && you.id);
  const cut: Cut = {
    isSplit: cuts.split !== undefined,
    side: sideOf(you.id),
    sideOf,
    here: groupOf(onSide('here'), unnamed),
    there: groupOf(onSide('there'), 0, isWhole),
    end: endOf(cuts, now),
    mayHeal: !cuts.isHeld,
    isLate: cuts.isLate,
  };
  return {
    view,
    you,
    tabs,
    names,
    open: groupOf(tabs.filter(isOpen), unnamed, isWhole),
    reached: groupOf(tabs.filter(isReached), unnamed),
    missing: groupOf(tabs.filter(isMissing)),
    connecting: connectingOf(facts.connecting, tabs, view),
    visitors: groupOf(
      tabs.filter((tab) => tab.role === 'visitor' && isOpen(tab)),
      unnamed,
      isWhole,
    ),
    newcomer: newcomerOf(facts.newcomer, tabs, view),
    isSplitting: cuts.splitting,
    cut: isCut ? cut : undefined,
    outage: facts.outage && outageOf(facts.outage, tabs, now),
    writerOf: (actor) => (actor === view.self.actor ? you.id : facts.writerOf?.(actor)),
  };
}

/** A killed tab starts again at the end of its outage. Within this many ms, its heirs have noticed that. */
const restartMs = 5000;

/**
 * A browser that closes many tabs at once ends some before their goodbye is sent. The other tabs of its profile know that they are closed
 * all the same, as their heirs ([ID-2]). A tab that a command has killed stands for a crash, and so stays out of reach.
 */
function withClosedTabs(view: NodeView, { outage, now = 0 }: RoomFacts): NodeView {
  const isKilled = (node: NodeId) => outage !== undefined && now < outage.endsAt + restartMs && outage.isFor(node);
  const closed = new Set(view.heirOf.map(({ node }) => node).filter((node) => !isKilled(node)));
  if (closed.size === 0) return view;
  return {
    ...view,
    members: view.members.map((member) => (closed.has(member.id) ? { ...member, closed: true } : member)),
    visitors: view.visitors.filter((node) => !closed.has(node)),
  };
}

export const groupOf = (tabs: readonly Tab[], unnamed = 0, isExact = true): NodeSet => ({
  tabs,
  count: tabs.filter(({ role }) => role !== 'kept').length + unnamed,
  isExact,
});

export const isEmpty = ({ tabs, count }: NodeSet): boolean => tabs.length + count === 0;

/** The missing tabs that have said goodbye. Their user has closed them, so nothing is wrong. */
export const closedOf = ({ missing }: RoomModel): NodeSet =>
  groupOf(missing.tabs.filter(({ state }) => state === 'closed'));

const isMissing = ({ state, side }: Tab): boolean =>
  side !== 'there' && state !== 'reached' && state !== 'out' && state !== 'left';

/** A tab that has only just opened has a link, and is neither a member nor a visitor yet. */
function connectingOf(nodes: ReadonlySet<NodeId> | undefined, tabs: readonly Tab[], { links }: NodeView): NodeSet {
  const unnamed = links.filter(
    ({ peer, state }) => nodes?.has(peer) && state !== 'closed' && !tabs.some(({ id }) => id === peer),
  );
  return groupOf(
    tabs.filter((tab) => nodes?.has(tab.id) && isMissing(tab) && tab.state !== 'closed'),
    unnamed.length,
  );
}

function newcomerOf(node: NodeId | undefined, tabs: readonly Tab[], { ring }: NodeView): Newcomer | undefined {
  const tab = tabs.find(({ id }) => id === node);
  if (!tab || !isReached(tab)) return undefined;
  const own = ring.primaries.filter((replicas) => replicas.includes(tab.id)).length;
  // A member on probation has no replicas yet.
  if (own === 0) return undefined;
  return { tab, share: own / ring.primaries.length };
}

/** In a crowd, the members count their visitors. This tab may know fewer of them by name. */
function unnamedVisitors({ crowd }: NodeView, tabs: readonly Tab[]): number {
  const reached = tabs.filter(isReached);
  const gateways = crowd?.members.filter(({ id }) => reached.some((tab) => tab.id === id)) ?? [];
  const served = gateways.reduce((sum, { visitors }) => sum + visitors, 0);
  return Math.max(0, served - reached.filter(({ role }) => role === 'visitor').length);
}

/** A split without a time limit has one for safety. The page counts down only its last seconds. */
const announcedS = 60;

const secondsUntil = (moment: number, now: number): number => Math.max(0, Math.ceil((moment - now) / 1000));

function endOf({ endsAt, split, isHeld }: CutState, now: number): CutEnd {
  const seconds = endsAt === undefined ? undefined : secondsUntil(endsAt, now);
  const isOpenEnded = split !== undefined && split.seconds === undefined;
  if (seconds !== undefined && (!isOpenEnded || seconds <= announcedS)) return { by: 'time', seconds };
  return { by: isHeld ? 'teacher' : 'you' };
}

function outageOf({ kind, isFor, endsAt }: OutageState, tabs: readonly Tab[], now: number): Outage | undefined {
  // A kept node follows no commands.
  const stopped = tabs.filter(
    (tab) => tab.role !== 'kept' && isMissing(tab) && tab.state !== 'closed' && isFor(tab.id),
  );
  if (endsAt <= now || stopped.length === 0) return undefined;
  return { kind, stopped: groupOf(stopped), seconds: secondsUntil(endsAt, now) };
}
