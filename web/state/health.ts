/**
 * The state of the ring in one sentence, as this tab sees it. Invariant: the sentence is never better than the view. It is amber if
 * anything is wrong, and red if changes are in danger; the number of nodes that can store a change is counted, not assumed.
 */
import { msg, str } from '@lit/localize';
import type { NodeView } from '../../src/index.ts';
import { type Names, nameMembers } from '../animals.ts';
import { count, listed } from '../words.ts';
import { alarmTitle } from './alarm-words.ts';
import type { CutState } from './cut-control.ts';
import { crowdSize, hasLeft, isPresent, nodesOf, type Reach, reachableOthers, those } from './reachability.ts';

export interface Health {
  readonly level: 'good' | 'degraded' | 'bad';
  readonly sentence: string;
}

type Alarm = NodeView['alarms'][number];

/**
 * Alarms during which this tab's own node stores nothing: the node has stopped, or its disk refuses, and other nodes may still
 * store its changes.
 */
const stopped = new Set(['paused', 'crashed', 'taken']);
const storingNothing = new Set([...stopped, 'storage-full', 'storage-failed', 'storage-lost']);

const storesNothing = ({ code }: Alarm): boolean => storingNothing.has(code);

export function health(view: NodeView, cuts: CutState, names: Names = nameMembers(nodesOf(view))): Health {
  if (hasLeft(view)) {
    return {
      level: 'bad',
      sentence: msg('This tab has left the room and saves nothing: reload the page to join again'),
    };
  }
  const alarm = view.alarms.find(storesNothing);
  if (alarm) return { level: endsWrites(alarm, view, cuts) ? 'bad' : 'degraded', sentence: alarmTitle(alarm) };
  const { takers, needed } = writable(view, cuts);
  const troubles = [...links(view, cuts, names), ...waiting(view)];
  const writes =
    takers >= needed ? msg('changes are saved') : msg(str`changes are saved on ${takers} of ${needed} tabs for now`);
  const isWell = troubles.length === 0 && takers >= needed;
  const members = view.members.filter(isPresent).length;
  if (members <= 1 && isWell && !view.self.visits) return { level: 'good', sentence: msg('Only you') };
  return {
    level: isWell ? 'good' : 'degraded',
    sentence: [within(view, cuts, members), ...visitors(view, cuts), ...(isWell ? [] : [writes]), ...troubles].join(
      '; ',
    ),
  };
}

/** Whether this tab's own node is paused or has stopped: it saves nothing, and its view of the other tabs is old. */
export const isStopped = ({ alarms }: NodeView): boolean => alarms.some(({ code }) => stopped.has(code));

/** Whether no node stores this tab's changes while this alarm lasts. One other node is enough: its copy goes to the owners ([STO-2]). */
export const endsWrites = (alarm: Alarm, view: NodeView, cuts: CutState): boolean =>
  stopped.has(alarm.code) || (storesNothing(alarm) && writable(view, cuts).takers === 0);

/**
 * How many nodes can store a change now, and how many acks it waits for ([PUT-3], [PUT-4]). Any member within reach can stand in
 * for an absent owner; a visitor stores only if there is none. With fewer members than W, an ack of each is enough, unless other
 * tabs are in the room and no link to them opens.
 */
export function writable(view: NodeView, cuts: CutState): { readonly takers: number; readonly needed: number } {
  const others = reachableOthers(view, cuts);
  const stores = view.alarms.some(storesNothing) || (view.self.visits && others > 0) ? 0 : 1;
  const unlinked = view.alarms.some(({ code }) => code === 'no-links') ? 1 : 0;
  const needed = Math.min(view.ring.w, Math.max(1, view.members.filter(isPresent).length + unlinked));
  return { takers: others + stores, needed };
}

function within(view: NodeView, cuts: CutState, members: number): string {
  const others = reachableOthers(view, cuts);
  if (view.self.visits) {
    const tabs = count(members, 'tab');
    return others === members
      ? msg(str`Connected to ${tabs} as a visitor`)
      : msg(str`Connected to ${others} of ${tabs} as a visitor`);
  }
  if (members <= 1) return msg('Only you');
  const reachable = others + 1;
  return reachable === members
    ? msg(str`${members} tabs connected`)
    : msg(str`${reachable} of ${members} tabs connected`);
}

/** Outside of a crowd, a visitor's own sentence is long enough. */
function visitors(view: NodeView, { cut }: CutState): string[] {
  const there = crowdSize(view) ?? (view.self.visits ? 0 : view.visitors.filter((node) => !cut.has(node)).length);
  return there === 0 ? [] : [count(there, 'visitor')];
}

function links(view: NodeView, cuts: CutState, names: Names): string[] {
  const said = (reach: readonly Reach[], sentence: (who: string) => string): string[] => {
    const nodes = reach.flatMap((each) => those(each, view, cuts));
    return nodes.length > 0 ? [sentence(listed(nodes.map((node) => names(node).name)))] : [];
  };
  return [
    ...said(['one-way'], (who) => msg(str`${who} does not receive what this tab sends`)),
    ...said(['suspect'], (who) => msg(str`no answer from ${who} just now`)),
    ...said(['away', 'closed'], (who) => msg(str`${who} out of reach`)),
    ...said(['cut'], (who) => msg(str`cut off from ${who}`)),
  ];
}

/** Other problems, and work that still has to be done. */
function waiting({ hints, signaling, alarms }: NodeView): string[] {
  return [
    ...(hints.held > 0 ? [msg(str`${count(hints.held, 'copy')} held for absent tabs`)] : []),
    ...(signaling === 'open' ? [] : [msg('the server cannot be reached: only tabs of this browser can join for now')]),
    ...(alarms.length > 0 ? [count(alarms.length, 'alarm')] : []),
  ];
}
