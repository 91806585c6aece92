/** Dynamo's service level, and the search for the highest rate that meets it. */

/** Of the gets, and of the puts, at most one in `oneIn` takes longer than `ms`. No request fails. */
export const level = { ms: 300, oneIn: 1000 };

/** Counts of a run so far. A request is late as soon as its time is over, whether or not it has ended. */
export interface Misses {
  readonly lateGets: number;
  readonly latePuts: number;
  readonly failed: number;
}

/** Whether a run that will have so many requests, half of them puts, can still meet the level. */
export const canMeet = ({ lateGets, latePuts, failed }: Misses, requests: number): boolean =>
  failed === 0 && Math.max(lateGets, latePuts) <= requests / 2 / level.oneIn;

/** Requests per second. From 300 on, each is at most 17% above the one before it. */
export const rates = [
  100, 150, 200, 250, 300, 350, 400, 450, 500, 550, 600, 700, 800, 900, 1000, 1100, 1200, 1400, 1600, 1800, 2000, 2200,
  2400, 2800, 3200, 3600, 4000, 4500, 5000, 5500, 6000, 7000, 8000,
];

/** A `short` run is the beginning of a `whole` one. So if it misses the level, the whole run would have missed it too. */
export type Trial = (rate: number, length: 'short' | 'whole') => Promise<boolean>;

/** Bisects with short runs, and then steps down until a whole run meets the level. Undefined if none does. */
export async function highestRate(meets: Trial): Promise<number | undefined> {
  let left = rates;
  const passed: number[] = [];
  while (left.length > 0) {
    const middle = left.length >> 1;
    const isMet = await meets(left[middle] ?? 0, 'short');
    if (isMet) passed.push(...left.slice(0, middle + 1));
    left = isMet ? left.slice(middle + 1) : left.slice(0, middle);
  }
  for (const rate of passed.toReversed()) if (await meets(rate, 'whole')) return rate;
  return undefined;
}
