/**
 * What an item keeps of the editors that have left its `seen`: one time, the *horizon*, for each device ([COLL-30]).
 *
 * A device holds its own writes, so an item that has seen one of them has seen the earlier ones. That is false for two copies of a
 * disk. So a horizon alone drops no write: the item must also have a later write of the field, or a later removal.
 */
import { type Fields, fieldOf, isSameJson } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { textsOf } from './arrays.ts';
import { deviceOf } from './stamp.ts';

/** By device, the time of its last forgotten write. */
export type Horizons = Map<string, number>;

export function advanceHorizon(horizons: Horizons, device: string, time: number): void {
  horizons.set(device, Math.max(time, horizons.get(device) ?? 0));
}

/** The horizon of the editor's device; 0 if it has none. */
export const horizonOf = (horizons: Horizons, editor: string): number =>
  horizons.size > 0 ? (horizons.get(deviceOf(editor) ?? '') ?? 0) : 0;

export function forgetOldDevices(horizons: Horizons): void {
  if (horizons.size <= limits.devices) return;
  const latestFirst = [...horizons].sort(([, one], [, other]) => other - one);
  for (const [device] of latestFirst.slice(limits.devices)) horizons.delete(device);
}

/** Whether `after` lacks a field of `before`, or an element of an array. */
export const hasRemoval = (before: Fields, after: Fields): boolean =>
  Object.entries(before).some(([name, value]) => {
    const left = fieldOf(after, name);
    if (left === value || !Array.isArray(value)) return left === undefined;
    if (!Array.isArray(left)) return left === undefined || value.length > 0;
    if (value.every((element, at) => isSameJson(element, left[at]))) return false;
    const elements = new Set(textsOf(left));
    return textsOf(value).some((text) => !elements.has(text));
  });
