/** Decides how many connections this node initiates at once, and which first: members before strangers ([MEM-27]). */
import type { PeerLink } from './peer-link.ts';

/** Attempts at once. More would slow each other down, until none opens in time. */
const attemptsMax = 4;
/** Attempts with strangers at once, while other peers wait for a link. */
const strangersMax = 2;
/** Retries at once. A few are enough: the first that succeeds ends the backoff of the others. */
const retriesMax = 2;
/** More failures than any link counts. */
const strangersLast = 1000;

/** Whether a link with these properties may begin an attempt now. */
export function mayStart(
  all: readonly PeerLink[],
  { isStranger, failures }: Pick<PeerLink, 'isStranger' | 'failures'>,
): boolean {
  const underWay = all.filter((link) => link.isInitiating);
  if (underWay.length >= attemptsMax) return false;
  if (failures > 0 && underWay.filter((link) => link.failures > 0).length >= retriesMax) return false;
  const othersWait = all.some((link) => link.isWanted && !link.isOpen && !link.isStranger);
  if (isStranger && othersWait) return underWay.filter((link) => link.isStranger).length < strangersMax;
  return true;
}

/** Lets queued links begin, as far as there is room: members first, then the links that have failed least. */
export function resumeQueued(all: readonly PeerLink[]): void {
  const order = (link: PeerLink): number => link.failures + (link.isStranger ? strangersLast : 0);
  for (const link of all.toSorted((a, b) => order(a) - order(b))) link.resume();
}
