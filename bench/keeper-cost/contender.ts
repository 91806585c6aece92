/** A server under measurement, and its phones. */
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Phone {
  /** Resolves when the server has confirmed the edit. */
  edit(): Promise<void>;
  close(): Promise<void>;
}

export interface Server extends AsyncDisposable {
  readonly pid: number;
  /** The rooms in its memory. */
  openRooms(): Promise<number>;
  /** The room's phone returns. Resolves when it is in step with the server. `isBehind`: it has the list as it was first filled. */
  enter(room: number, isBehind?: boolean): Promise<Phone>;
}

/** Fills the folder with rooms, and starts a new server on them. */
export type Contender = (folder: string, rooms: number, items: number) => Promise<Server>;

export const itemAt = (at: number) => ({ title: `Something to buy, number ${at}`, done: false, at: Date.now() });

export const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);

export async function until(isSo: () => boolean | Promise<boolean>, pauseMs = 25): Promise<void> {
  for (const end = Date.now() + 120_000; !(await isSo()); await sleep(pauseMs))
    if (Date.now() > end) throw new Error(`the benchmark has waited in vain for ${isSo}`);
}

/** Five rooms at a time. */
export async function inEachRoom(rooms: number, use: (room: number) => Promise<unknown>): Promise<void> {
  const left = upTo(rooms).values();
  await Promise.all(
    upTo(5).map(async () => {
      for (const room of left) await use(room);
    }),
  );
}

/** Of all threads, in ms. */
export const processorMsOf = ({ pid }: Server): number =>
  readdirSync(`/proc/${pid}/task`)
    .map((thread) => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10) / 1e6)
    .reduce((sum, ms) => sum + ms);

/** Resident, in MB. */
export const memoryOf = ({ pid }: Server): number =>
  (Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024) / 1e6;
