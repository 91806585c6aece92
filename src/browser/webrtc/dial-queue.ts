/** Decides which connections are set up first, and how many at once: members before strangers ([MEM-8]). */
import type { Pair } from './peer-link.ts';

/** Connections that are set up at once: more would only be slower, until none is in time. */
const startsAtOnce = 4;
/** Those of them with strangers, while other peers wait for a link. */
const strangersAtOnce = 2;
/** Those of them after tries in vain: the first that succeeds hurries the others. */
const againAtOnce = 2;
/** More failures than any pair counts. */
const strangersLast = 1000;

/** Whether one more may begin now. */
export function mayStart(
  all: readonly Pair[],
  { isStranger, failures }: Pick<Pair, 'isStranger' | 'failures'>,
): boolean {
  const starting = all.filter((pair) => pair.starting);
  if (starting.length >= startsAtOnce) return false;
  if (failures > 0 && starting.filter((pair) => pair.failures > 0).length >= againAtOnce) return false;
  const othersWait = all.some((pair) => pair.wanted && !pair.open && !pair.isStranger);
  return !isStranger || !othersWait || starting.filter((pair) => pair.isStranger).length < strangersAtOnce;
}

/** When a start ends, another one may begin: members first, then the pairs that have failed least. */
export function resumeWaiting(all: readonly Pair[]): void {
  const order = (pair: Pair): number => pair.failures + (pair.isStranger ? strangersLast : 0);
  for (const pair of all.toSorted((a, b) => order(a) - order(b))) pair.resume();
}
