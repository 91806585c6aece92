/** The room's model as the nodes of the picture. */
import { msg } from '@lit/localize';
import type { NodeState, SceneLink, SceneNode } from '../picture/scene.ts';
import type { Reach } from './reachability.ts';
import type { RoomModel } from './room-model.ts';
import { isReached, type Tab } from './room-tabs.ts';

/** In a larger crowd or group, the picture shows the visitors as a number on the member that serves them. */
const mostDiscs = 30;

const states: Readonly<Record<Reach, NodeState>> = {
  reached: 'up',
  suspect: 'suspect',
  'one-way': 'suspect',
  cut: 'cut',
  away: 'unreachable',
  closed: 'closed',
  out: 'out',
  left: 'left',
};

/** All nodes that are open or may come back, in the same order in every tab. In one window all tabs but one are hidden, so only the inspector `marksHidden`. */
export function sceneNodes(model: RoomModel, { marksHidden = false } = {}): readonly SceneNode[] {
  const tabs = model.tabs.filter(({ state }) => state !== 'left').toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const { open, view } = model;
  const areAllNamed = open.count === open.tabs.filter(({ role }) => role !== 'kept').length;
  const hub = view.crowd ? undefined : tabs.find((tab) => tab.role === 'kept' && isReached(tab));
  const isDrawnWhole = view.crowd ? areAllNamed && tabs.length <= mostDiscs : !hub || tabs.length <= mostDiscs;
  const drawn = isDrawnWhole ? tabs : tabs.filter(({ role, isYou }) => role !== 'visitor' || isYou);
  const servedBy = (tab: Tab): number => (tab === hub ? tabs.length - drawn.length : hiddenVisitors(tab, model));
  const hasSides = isInTwo(model);
  return drawn.map((tab) => ({
    id: tab.id,
    name: tab.name,
    initials: tab.initials,
    slot: tab.slot,
    state: marksHidden && isHidden(tab) ? 'hidden' : stateOf(tab, hasSides),
    side: hasSides ? drawnSide(tab, model) : 0,
    isFar: hasSides && tab.side === 'there',
    isSelf: tab.isYou,
    isKept: tab.role === 'kept',
    visitors: isDrawnWhole ? 0 : servedBy(tab),
    ...noteOf(tab),
    ...(model.connecting.tabs.includes(tab) && { state: 'up', note: msg('connecting…') }),
  }));
}

/** The links that this tab has cut one by one. */
export function sceneLinks(model: RoomModel): readonly SceneLink[] {
  const { cut, you } = model;
  if (!cut || isInTwo(model)) return [];
  return cut.there.tabs.map(({ id }) => ({ from: you.id, to: id, state: 'cut' }));
}

/** If this tab has cut only some of its links, the other tabs still reach each other. */
export const isInTwo = ({ cut }: RoomModel): boolean =>
  cut !== undefined && (cut.isSplit || cut.here.tabs.length === 1);

/** Each window draws side A on the left and side B on the right. */
export const isOnRight = ({ cut }: RoomModel): boolean => cut?.side === 1;

/** 0 is the left side. A closed tab is drawn on the side to which it would return. */
function drawnSide({ id, side }: Tab, model: RoomModel): number {
  if (!isOnRight(model)) return side === 'there' ? 1 : 0;
  return side === undefined ? (model.cut?.sideOf(id) ?? 0) : Number(side === 'here');
}

const isHidden = (tab: Tab): boolean => isReached(tab) && tab.member?.status === 'hidden';

function stateOf({ role, state }: Tab, hasSides: boolean): NodeState {
  if (role === 'visitor' && (state === 'reached' || (state === 'cut' && hasSides))) return 'visitor';
  return states[state];
}

/** The visitors that a member serves, without this tab, which has a disc of its own. */
function hiddenVisitors(tab: Tab, { view: { crowd } }: RoomModel): number {
  if (!crowd || !isReached(tab)) return 0;
  const served = crowd.members.find(({ id }) => id === tab.id)?.visitors ?? 0;
  return Math.max(0, served - (crowd.gateways[0] === tab.id ? 1 : 0));
}

/** Without a note, the picture says the state. */
function noteOf({ isYou, role, state, note }: Tab): { readonly note?: string } {
  if (isYou) return { note: role === 'visitor' ? msg('you, visiting') : msg('you') };
  if (state === 'one-way') return { note: msg('one way only') };
  // The name of a kept node says what it is.
  if (role === 'kept' && state === 'reached') return { note: '' };
  return note !== undefined && (state === 'reached' || state === 'cut') ? { note } : {};
}
