/** The ring's configuration, between the public API and the core ([CFG-1]). */
import type { RingConfig } from '../api/api.ts';
import { checkNames, describeValue } from '../api/options.ts';
import {
  boundsOf,
  defaultTimes,
  isRingTime,
  type RingSettings,
  type RingTimes,
  ringTimeNames,
} from '../core/config.ts';
import { checkQuorums } from './validation.ts';

/** Ring events also have the time `tombstone`, which has no effect. */
type TimeName = Exclude<keyof RingTimes, 'tombstone'>;
type Named = { readonly [K in TimeName as `${K}Ms`]: number };

const timeNames = ringTimeNames.filter((name) => name !== 'tombstone');

export const inMs = (times: RingTimes): Named =>
  Object.fromEntries(timeNames.map((name): readonly unknown[] => [`${name}Ms`, times[name]]));

/** Throws a RangeError that names a wrong value, and its range. `now`: the present configuration. */
export function changed(change: Partial<RingConfig>, now: RingConfig): RingSettings {
  const names = ['n', 'r', 'w', ...timeNames.map((name) => `${name}Ms`)];
  checkNames('configure: the change', change, names, RangeError);
  const wanted = { ...now, ...change };
  const { n, r, w } = wanted;
  checkQuorums('configure: ', wanted, RangeError);
  const timeOf = (name: TimeName): readonly unknown[] => [name, checkedTime(name, wanted[`${name}Ms`])];
  return { n, r, w, times: { ...Object.fromEntries(timeNames.map(timeOf)), tombstone: defaultTimes.tombstone } };
}

function checkedTime(name: TimeName, ms: unknown): number {
  if (typeof ms === 'number' && isRingTime(name, ms)) return ms;
  const { least, most, orNever } = boundsOf(name);
  const range = `${orNever ? `0 for never, or ${least}` : least} to ${most}`;
  throw new RangeError(`configure: ${name}Ms must be a number of ms from ${range}, not ${describeValue(ms)}`);
}
