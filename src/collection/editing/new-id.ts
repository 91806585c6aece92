/**
 * Ids for new items: a time and a random part. A new id sorts after all such ids that its collection has seen ([COLL-22]). After an id from
 * the future, it has that id's time, `~`, and its own time. So later items keep the order in which they were made.
 */
import { randomId } from '../../runtime/random-id.ts';
import { collectionLimits as limits } from '../limits.ts';

const idPattern = /^(\d[0-9a-z]{8})(?:~(\d[0-9a-z]{8}))?[a-z2-7]{12}$/;
const timeText = (time: number): string => time.toString(36).padStart(9, '0');

let lastTime = 0;

/** The later of both, if `id` is one of `newId`; else `latest`. */
export const laterId = (latest: string, id: string): string => (id > latest && idPattern.test(id) ? id : latest);

export function newIdAfter(latest: string): string {
  lastTime = Math.max(Date.now(), lastTime + 1);
  const [, first = '0', second = '0'] = idPattern.exec(latest) ?? [];
  const after = (time: string): number => Math.max(lastTime, Number.parseInt(time, 36) + 1);
  const isFuture = after(first) > lastTime + limits.clockSkewMs;
  return (isFuture ? `${first}~${timeText(after(second))}` : timeText(after(first))) + randomId();
}

export const newId = (): string => newIdAfter('');

/** Returns the earlier value. The search runs several pages in one process, and gives each its own. */
export function swapLastIdTime(time: number): number {
  const earlier = lastTime;
  lastTime = time;
  return earlier;
}
