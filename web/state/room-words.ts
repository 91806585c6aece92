/** The groups and times of the room's model, in words. */
import { msg, str } from '@lit/localize';
import { count, listed } from '../words/words.ts';
import { type CutEnd, closedOf, type NodeSet, type RoomModel } from './room-model.ts';

/** "3 tabs", "at least 5 tabs", "2 tabs and 1 kept node" */
export function counted({ tabs, count: amount, isExact }: NodeSet): string {
  const kept = tabs.filter(({ role }) => role === 'kept').length;
  const parts = [
    ...(amount > 0 || kept === 0 ? [count(amount, 'tab')] : []),
    ...(kept > 0 ? [count(kept, 'kept node')] : []),
  ];
  return isExact ? listed(parts) : msg(str`at least ${listed(parts)}`);
}

/** "Ben and Chloé" for a few nodes that all have a name; otherwise their number, as `counted` says it. */
export function named(group: NodeSet, most = 3): string {
  const { tabs, isExact } = group;
  const areAllNamed = isExact && tabs.filter(({ role }) => role !== 'kept').length === group.count;
  if (!areAllNamed || tabs.length === 0 || tabs.length > most) return counted(group);
  return listed(
    tabs.map(({ name }) => name),
    most,
  );
}

/** "3 visitors", "at least 3 visitors" */
export function countedVisitors({ visitors }: RoomModel): string {
  const amount = count(visitors.count, 'visitor');
  return visitors.isExact ? amount : msg(str`at least ${amount}`);
}

/** "Ben closed", "9 tabs closed"; undefined if no member is. */
export function closedText(model: RoomModel): string | undefined {
  const closed = closedOf(model);
  return closed.tabs.length > 0 ? msg(str`${named(closed, 2)} closed`) : undefined;
}

/** The end of a sentence about a cut: "for 12 s more", "until the teacher reconnects". */
export function untilText(end: CutEnd): string {
  if (end.by === 'time') return msg(str`for another ${end.seconds} s`);
  return end.by === 'teacher' ? msg('until the teacher reconnects') : msg('until you reconnect');
}
