/**
 * Even a delete needs space: for its row, and for the browser's journal. So an origin has a *reserve*, which a full disk gives up for
 * deletes ([STO-45]). It is a database of its own, since each browser can delete a whole database without any space.
 *
 * The invariant: once a tab knows that the reserve is missing, it stores no new value until the reserve is back.
 */
import { deleteDB } from 'idb';
import { sleep } from '../../async/sleep.ts';
import { withTimeout } from '../../async/timeout.ts';
import { endOf } from './reading.ts';
import { isFull } from './writing.ts';

const name = 'tabring/reserve';

/** Enough for a small step of compaction. Chromium keeps a record of over 64 KiB in a file, whose space it frees without a compaction. */
const reserveBytes = 256 * 1024;

/** In ms. A frozen tab may hold up the reserve's database, and no write waits for that tab. */
const answerMs = 2000;

/** The pauses between the tries of a write. Chromium frees a database's file some ms after its deletion, and tells nobody. */
const freeingMs = [25, 100, 300, 600];

export class Reserve {
  #state: 'unknown' | 'kept' | 'missing' = 'unknown';

  get isMissing(): boolean {
    return this.#state === 'missing';
  }

  /** Makes the reserve in the background, if the origin has none. */
  ensure(): void {
    if (this.#state === 'unknown') this.restore().catch(() => undefined);
  }

  /** Rejects only if the disk is full. */
  async restore(): Promise<void> {
    this.#state = 'kept';
    await withTimeout(answerMs, create(), () => undefined).catch((error: unknown) => {
      if (!isFull(error)) return;
      this.#state = 'missing';
      throw error;
    });
  }

  /** Answers the failure of a write that frees space. If the disk is full, it gives up the reserve and repeats the write. */
  async spend(error: unknown, repeat: () => Promise<unknown>): Promise<void> {
    if (!isFull(error)) throw error;
    const pauses = this.isMissing ? [] : freeingMs;
    this.#state = 'missing';
    await withTimeout(answerMs, deleteDB(name), () => undefined).catch(() => undefined);
    for (const ms of pauses) {
      try {
        return void (await repeat());
      } catch (again) {
        if (!isFull(again)) throw again;
        await sleep(ms);
      }
    }
    await repeat();
  }
}

/** The upgrade writes the bytes, so the database exists only with them. */
async function create(): Promise<void> {
  const request = indexedDB.open(name, 1);
  await new Promise<void>((resolve, reject) => {
    request.addEventListener('upgradeneeded', () => {
      const store = request.result.createObjectStore('reserve');
      store.put(noise(), 0);
      endOf(store.transaction).catch(reject);
    });
    request.addEventListener('success', () => resolve(request.result.close()));
    request.addEventListener('error', () => reject(request.error));
  });
}

/** Browsers compress their records. `getRandomValues` fills 64 KiB at most. */
export function noise(): Uint8Array {
  const bytes = new Uint8Array(reserveBytes);
  for (let at = 0; at < bytes.length; at += 65_536) crypto.getRandomValues(bytes.subarray(at, at + 65_536));
  return bytes;
}
