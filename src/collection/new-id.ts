/** Ids for new items. They sort by the time at which they were made, and within one page by the order of the calls. */
import { randomId } from '../runtime/random-id.ts';

let lastTime = 0;

export function newId(): string {
  lastTime = Math.max(Date.now(), lastTime + 1);
  return lastTime.toString(36).padStart(9, '0') + randomId();
}
