/**
 * The one alarm of a room's object. Cloudflare retries a failed alarm six times within about two minutes, and then drops it.
 * The invariant: the next alarm is set before any work begins, so no failure ends the series ([EDGE-24]).
 */
import type { ObjectStorage } from './platform.ts';

export const dayMs = 86_400_000;
const afterFailureMs = 3_600_000;

/** Leaves an earlier alarm as it is. */
export async function alarmWithin(storage: ObjectStorage, ms: number): Promise<void> {
  const [set, latest] = [await storage.getAlarm(), Date.now() + ms];
  if (set === null || set > latest) await storage.setAlarm(latest);
}

/** `work` deletes the next alarm if it needs none. */
export async function runAlarm(storage: ObjectStorage, work: () => Promise<void>): Promise<void> {
  await storage.setAlarm(Date.now() + dayMs);
  try {
    await work();
  } catch (error) {
    console.error("A room's alarm failed, and will run again within an hour:", error);
    await alarmWithin(storage, afterFailureMs);
  }
}
