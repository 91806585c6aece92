/**
 * The state of the room in one short sentence, and its other facts. Invariant: they are never better than the view. The level is amber
 * if anything is wrong, and red if changes are in danger; the number of nodes that can store a change is counted, not assumed.
 */
import { msg, str } from '@lit/localize';
import { isSlowDisk } from '../../src/api/slow-disk.ts';
import type { NodeView } from '../../src/index.ts';
import { count } from '../words/words.ts';
import { alarmTitle } from './alarm-words.ts';
import { hasLeft, isPresent, type Reach } from './reachability.ts';
import { type Cut, closedOf, groupOf, isEmpty, type RoomModel } from './room-model.ts';
import { closedText, counted, named, untilText } from './room-words.ts';

export interface Health {
  /** `connecting`: nothing is wrong, but some tabs do not answer yet. */
  readonly level: 'good' | 'connecting' | 'degraded' | 'bad';
  /** The cut; without one, how many tabs are connected, and the most urgent trouble. */
  readonly sentence: string;
  /** The facts that the sentence leaves out, except for alarms. */
  readonly more: readonly string[];
}

type Alarm = NodeView['alarms'][number];

/**
 * Alarms during which this tab's own node stores nothing: the node has stopped, or its disk refuses, and other nodes may still
 * store its changes.
 */
const stopped = new Set(['paused', 'crashed', 'taken']);
const storingNothing = new Set([...stopped, 'storage-full', 'storage-failed', 'storage-lost']);

const storesNothing = ({ code }: Alarm): boolean => storingNothing.has(code);

export function health(model: RoomModel): Health {
  const { view, cut, isSplitting } = model;
  if (hasLeft(view)) {
    const sentence = msg('This tab has left the room and saves nothing: reload the page to join again');
    return { level: 'bad', sentence, more: [] };
  }
  const alarm = view.alarms.find(storesNothing);
  if (alarm) return { level: endsWrites(alarm, model) ? 'bad' : 'degraded', sentence: alarmTitle(alarm), more: [] };
  const troubles = troublesOf(model);
  const { takers, needed } = writable(model);
  const isComplete = view.hints.held === 0 && takers >= needed;
  // Hints and missing copies are to be expected until another tab takes a closed one over.
  const isCalm = !cut && troubles.length + view.alarms.length === 0;
  const isWell = isCalm && (isComplete || closedOf(model).count > 0);
  const awaited = connectingText(model);
  const writes =
    takers >= needed ? msg('changes are saved') : msg(str`changes are saved on ${takers} of ${needed} tabs for now`);
  const level = isCalm && awaited ? 'connecting' : isWell ? 'good' : 'degraded';
  const rest = [...((isWell && isComplete) || view.alarms.some(isSlowDisk) ? [] : [writes]), ...background(model)];
  if (isSplitting) return { level, sentence: msg('The room splits in two halves…'), more: [...troubles, ...rest] };
  if (cut) return { level, sentence: cutOff(cut), more: [...ownSide(cut), ...troubles, ...rest] };
  const faults = troubles.length > 0 ? troubles : view.alarms.map(alarmTitle).slice(0, 1);
  if (level === 'connecting' && model.reached.tabs.length === 1)
    return { level, sentence: msg(str`Connecting to ${named(model.connecting, 2)}…`), more: rest };
  const [urgent, ...others] = faults.concat(awaited ?? [], closedText(model) ?? []);
  const sentence = urgent === undefined ? connected(model) : `${connected(model)} · ${urgent}`;
  return { level, sentence, more: [...others, ...rest] };
}

/** Whether this tab's own node is paused or has stopped: it saves nothing, and its view of the other tabs is old. */
export const isStopped = ({ alarms }: NodeView): boolean => alarms.some(({ code }) => stopped.has(code));

/** Whether no node stores this tab's changes while this alarm lasts. One other node is enough: its copy goes to the owners ([STO-2]). */
export const endsWrites = (alarm: Alarm, model: RoomModel): boolean =>
  stopped.has(alarm.code) || (storesNothing(alarm) && writable(model).takers === 0);

/**
 * How many nodes can store a change now, and how many acks it waits for ([PUT-3], [PUT-12]). Any member within reach can stand in
 * for an absent owner; a visitor stores only if there is none. With fewer members than W, an ack of each is enough, unless other
 * tabs are in the room and no link to them opens.
 */
function writable({ view, reached }: RoomModel): { readonly takers: number; readonly needed: number } {
  const others = reached.tabs.filter(({ isYou, role }) => !isYou && role !== 'visitor').length;
  const stores = view.alarms.some(storesNothing) || (view.self.visits && others > 0) ? 0 : 1;
  const unlinked = view.alarms.some(({ code }) => code === 'no-links') ? 1 : 0;
  const needed = Math.min(view.ring.w, Math.max(1, view.members.filter(isPresent).length + unlinked));
  return { takers: others + stores, needed };
}

function connected(model: RoomModel): string {
  const { reached, missing, connecting } = model;
  const silent = missing.count - closedOf(model).count - groupOf(connecting.tabs).count;
  if (silent > 0) return msg(str`${reached.count} of ${reached.count + silent} tabs connected`);
  return reached.count === 1 && reached.tabs.length === 1 ? msg('Only you') : msg(str`${counted(reached)} connected`);
}

const connectingText = ({ connecting }: RoomModel): string | undefined =>
  isEmpty(connecting) ? undefined : msg(str`connecting to ${named(connecting, 2)}…`);

/** If this tab can end the cut, a button says so. */
function cutOff({ there, end }: Cut): string {
  const who = there.tabs.length > 0 ? named(there, 2) : msg('the other side');
  return end.by === 'you'
    ? msg(str`This tab is cut off from ${who}`)
    : msg(str`This tab is cut off from ${who} ${untilText(end)}`);
}

const ownSide = ({ here, isLate }: Cut): string[] => [
  msg(str`this side has ${counted(here)}`),
  ...(isLate ? [msg('This tab joined while the room was split')] : []),
];

/** The most urgent first. */
function troublesOf({ tabs, view, connecting }: RoomModel): string[] {
  const said = (reach: Reach, sentence: (who: string, amount: number) => string): string[] => {
    const those = tabs.filter((tab) => tab.state === reach && !connecting.tabs.includes(tab));
    return those.length > 0 ? [sentence(named(groupOf(those), 2), those.length)] : [];
  };
  return [
    ...said('one-way', (who, amount) =>
      amount === 1
        ? msg(str`${who} does not receive what this tab sends`)
        : msg(str`${who} do not receive what this tab sends`),
    ),
    ...said('away', (who) => msg(str`${who} out of reach`)),
    ...said('suspect', (who) => msg(str`no answer from ${who} right now`)),
    ...(view.signaling === 'open' ? [] : [msg('the server cannot be reached')]),
  ];
}

/** Facts that ask nothing of the user. */
function background({ view, reached, you, outage }: RoomModel): string[] {
  const members = reached.tabs.filter(({ role }) => role === 'member' || role === 'simulated').length;
  const visitors = reached.count - members;
  const facts = [
    outage && msg(str`a command has stopped ${named(outage.stopped)} for another ${outage.seconds} s`),
    view.signaling !== 'open' && msg('only tabs of this browser can join for now'),
    view.hints.held > 0 && msg(str`${count(view.hints.held, 'copy')} held for absent tabs`),
    visitors > 0 && msg(str`${count(visitors, 'visitor')}: only the members of the ring store data`),
    you.role === 'visitor' && msg('this tab is a visitor'),
  ];
  return facts.filter((fact) => typeof fact === 'string');
}
