/** Converts the records of database 1. The invariant: a record that does not fit that version is returned as it is. */
import { joinSeen } from '../../../core/dynamo/version/seen.ts';
import { partOf } from '../../../core/dynamo/version/state.ts';
import { soundEntry } from '../../../wire/stored.ts';

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

export function entryFromOne(stored: unknown): unknown {
  if (!isObject(stored) || !('clocks' in stored)) return stored;
  const { clocks, owners, grave } = stored;
  const entry = soundEntry({ versions: versionsOf(clocks), hintFor: owners });
  if (entry === undefined) return stored;
  // The state of the key when some of it was reaped. A version that was there then is there still, or was replaced since.
  const reaped = isObject(grave) ? soundEntry({ versions: versionsOf(grave.clocks), hintFor: [] }) : undefined;
  return reaped ? { ...entry, seen: joinSeen(entry.seen, partOf(reaped, []).seen) } : entry;
}

function versionsOf(clocks: unknown): unknown {
  if (!Array.isArray(clocks)) return clocks;
  return clocks.map((clock: unknown) => {
    if (!isObject(clock)) return clock;
    const { context, beyond, ...rest } = clock;
    return { ...rest, context: { vector: context, dots: beyond } };
  });
}

export const historyFromOne = (history: readonly unknown[]): unknown[] => history.map(eventOf);

function eventOf(event: unknown): unknown {
  if (!isObject(event)) return event;
  if (event.kind === 'checkpoint' && 'config' in event) return { ...event, config: eventOf(event.config) };
  if (event.kind !== 'config' || !isObject(event.times)) return event;
  const { grace, grave, ...times } = event.times;
  return { ...event, times: { ...times, tombstone: grace, reapMemory: grave } };
}
