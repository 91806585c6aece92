/**
 * Which puts an item has seen: the last one of each editor, and one time, the *horizon*, for the forgotten editors of each device ([COLL-30]).
 *
 * A device holds its own writes, so an item that has seen one of them has seen the earlier ones. That is false for two copies of a
 * disk. So a horizon alone drops no write: the item must also have a later write of the field, or a later removal.
 */
import { collectionLimits as limits } from '../limits.ts';
import { type Counter, mergeCounters } from './counter.ts';
import { deviceOf, type Stamp } from './stamp.ts';

/** The part of an item that only grows. */
export interface Seen {
  /** By editor, the time of its last put. */
  readonly seen: Map<string, number>;
  /** By device, the time of its last forgotten put. */
  readonly horizons: Map<string, number>;
  /** The time of the last put that has removed a value and left no later write in its place; 0 if there was none. */
  removedAt: number;
  readonly counters: Map<string, Counter>;
}

export const nothingSeen = (): Seen => ({ seen: new Map(), horizons: new Map(), removedAt: 0, counters: new Map() });

export const hasSeen = ({ seen }: Seen, { editor, time }: Stamp): boolean => (seen.get(editor) ?? 0) >= time;

function advance(times: Map<string, number>, name: string, time: number): void {
  if (time > (times.get(name) ?? 0)) times.set(name, time);
}

export const noteSeen = ({ seen }: Seen, { editor, time }: Stamp): void => advance(seen, editor, time);

export function seenStampsOf({ seen }: Seen): Stamp[] {
  const stamps: Stamp[] = [];
  for (const [editor, time] of seen) stamps.push({ editor, time });
  return stamps;
}

/** The horizon of the editor's device; 0 if it has none. */
export const horizonOf = ({ horizons }: Seen, editor: string): number =>
  horizons.size > 0 ? (horizons.get(deviceOf(editor) ?? '') ?? 0) : 0;

/** Whether the item has dropped an entry that it lacks. `writtenAt`: the time of the item's write of that field. */
export const hasReplaced = (item: Seen, stamp: Stamp, writtenAt = 0): boolean =>
  hasSeen(item, stamp) ||
  (stamp.time <= horizonOf(item, stamp.editor) && stamp.time < Math.max(writtenAt, item.removedAt));

/** Later than all puts of the item. */
export function timeAfter({ seen, counters }: Seen): number {
  let latest = 0;
  for (const time of seen.values()) latest = Math.max(latest, time);
  for (const { foldedUntil, shares } of counters.values())
    latest = shares.reduce((later, { time }) => Math.max(later, time), Math.max(latest, foldedUntil));
  return latest + 1;
}

export function mergeSeen(items: readonly Seen[]): Seen {
  const merged = nothingSeen();
  for (const { seen, horizons, removedAt } of items) {
    for (const [editor, time] of seen) advance(merged.seen, editor, time);
    for (const [device, time] of horizons) advance(merged.horizons, device, time);
    merged.removedAt = Math.max(merged.removedAt, removedAt);
  }
  for (const name of new Set(items.flatMap(({ counters }) => [...counters.keys()])))
    merged.counters.set(name, mergeCounters(items.flatMap(({ counters }) => counters.get(name) ?? [])));
  return merged;
}

/**
 * Makes room for a new editor ([COLL-9]). Call it before that editor's first write: the item then still remembers the editors whose
 * values the write replaces. `held`: the stamps that the item's entries have.
 */
export function forgetOldEditors({ seen, horizons }: Seen, held: () => readonly Stamp[]): void {
  const latestFirst = (times: Map<string, number>) => [...times].sort(([, one], [, other]) => other - one);
  if (seen.size > limits.editors) {
    const holders = new Set(held().map(({ editor }) => editor));
    const others = latestFirst(seen).filter(([editor]) => !holders.has(editor));
    // Editors without a device leave no horizon, so page loads must not push them out.
    const withDevice = others.filter(([editor]) => deviceOf(editor) !== undefined);
    const withoutDevice = others.filter(([editor]) => deviceOf(editor) === undefined);
    for (const [editor, time] of [...withDevice.slice(limits.editors), ...withoutDevice.slice(limits.editors)]) {
      seen.delete(editor);
      const device = deviceOf(editor);
      if (device !== undefined) advance(horizons, device, time);
    }
  }
  if (horizons.size > limits.devices)
    for (const [device] of latestFirst(horizons).slice(limits.devices)) horizons.delete(device);
}
