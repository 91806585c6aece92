/** The ring's configuration, between the public API and the core ([CFG-1]). */
import type { RingConfig } from '../api/api.ts';
import { boundsOf, isRingTime, type RingSettings, type RingTimes, ringTimeNames } from '../core/config.ts';
import { checkNames, checkQuorums, describeValue } from './validation.ts';

type Named = { readonly [K in keyof RingTimes as `${K}Ms`]: number };

export const inMs = (times: RingTimes): Named =>
  Object.fromEntries(ringTimeNames.map((name): readonly unknown[] => [`${name}Ms`, times[name]]));

/** Throws a RangeError that names a wrong value, and its range. `now`: the present configuration. */
export function changed(change: Partial<RingConfig>, now: RingConfig): RingSettings {
  const names = ['n', 'r', 'w', ...ringTimeNames.map((name) => `${name}Ms`)];
  checkNames('configure: the change', change, names, RangeError);
  const wanted = { ...now, ...change };
  const { n, r, w } = wanted;
  checkQuorums('configure: ', wanted, RangeError);
  const timeOf = (name: keyof RingTimes): readonly unknown[] => [name, checkedTime(name, wanted[`${name}Ms`])];
  return { n, r, w, times: Object.fromEntries(ringTimeNames.map(timeOf)) };
}

function checkedTime(name: keyof RingTimes, ms: unknown): number {
  if (typeof ms === 'number' && isRingTime(name, ms)) return ms;
  const { least, most, orNever } = boundsOf(name);
  const range = `${orNever ? `0 for never, or ${least}` : least} to ${most}`;
  throw new RangeError(`configure: ${name}Ms must be a number of ms from ${range}, not ${describeValue(ms)}`);
}
