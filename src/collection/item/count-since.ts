/**
 * Says how a counter has come to its value: each device's increments since its number was written ([COLL-42]). For that, a written
 * number records the sums of the devices whose increments it replaces. No merge depends on them.
 */
import { collectionLimits as limits } from '../limits.ts';
import { type Counter, noIncrements, totalOf } from './counter.ts';
import type { Write } from './item.ts';
import { deviceOf } from './stamp.ts';

interface DeviceCount {
  /** Undefined for the increments whose devices the item does not name. */
  readonly device: string | undefined;
  readonly sum: number;
}

function sumsByDevice({ shares }: Counter): Map<string, number> {
  const sums = new Map<string, number>();
  for (const { first, sum } of shares) {
    const device = deviceOf(first.editor);
    if (device !== undefined) sums.set(device, (sums.get(device) ?? 0) + sum);
  }
  return sums;
}

/** When an edit writes a field, its write records the counter's total. For a number, it also records each device's sum. */
export function countedIn(counter: Counter | undefined, value: unknown): Pick<Write, 'counted' | 'countedBy'> {
  const counted = totalOf(counter);
  const countedBy = counter && typeof value === 'number' ? [...sumsByDevice(counter)] : [];
  return countedBy.length > 0 && countedBy.length <= limits.devices ? { counted, countedBy } : { counted };
}

/** The increments that add to the written number. If the write does not say whose it has replaced, they are one sum. */
export function countsSince(
  { counted, countedBy = [] }: Pick<Write, 'counted' | 'countedBy'>,
  counter: Counter = noIncrements,
): DeviceCount[] {
  const [before, now] = [new Map(countedBy), sumsByDevice(counter)];
  const sumOf = (sums: Map<string, number>): number => [...sums.values()].reduce((total, sum) => total + sum, 0);
  const total = totalOf(counter);
  const isKnown = difference(counted, sumOf(before)) === 0;
  const named = isKnown
    ? Array.from(now, ([device, sum]) => ({ device, sum: difference(sum, before.get(device) ?? 0) }))
    : [];
  const unnamed = { device: undefined, sum: difference(total, isKnown ? sumOf(now) : counted) };
  return [...named, unnamed].filter(({ sum }) => sum !== 0);
}

/** Without the noise of fractions that were added in different orders. */
function difference(one: number, other: number): number {
  if (Number.isInteger(one) && Number.isInteger(other)) return one - other;
  const digits = 12 - Math.ceil(Math.log10(Math.max(Math.abs(one), Math.abs(other))));
  return Number((one - other).toFixed(Math.min(100, Math.max(0, digits))));
}
