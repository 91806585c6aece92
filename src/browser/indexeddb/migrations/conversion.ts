/**
 * Moves the records of databases 1 to 4 into segments ([STO-4]). That only makes openings faster: `readEarlier` reads them where they are.
 * So it waits for a visit with enough space, and ends at the first step that the disk refuses.
 */
import { moveToSegments, presentRows } from '../compaction.ts';
import type { Log } from '../log.ts';
import { bytesIn } from '../records.ts';
import { noise } from '../reserve.ts';
import { isFull, writeAtOnce } from '../writing.ts';
import { earlierEntries } from './reader.ts';

/** An unsynced row is stored twice, and Chromium frees the space of the old records much later. As much again must be left afterwards. */
const spaceFactor = 4;

export async function convert(log: Log): Promise<void> {
  const { earlier } = log;
  if (earlier === undefined) return;
  try {
    await demandSpace(log.database, spaceFactor * bytesIn(earlier.rows));
    await moveToSegments(log, presentRows(log, earlier.rows), false);
    await writeAtOnce(log.database, [...earlier.stores, 'damaged'], true, (transaction) => {
      earlier.finish(transaction);
      log.damage.storeWith(transaction);
    });
  } catch (error) {
    if (isFull(error)) return;
    throw error;
  }
  log.earlier = undefined;
  log.forget(earlier.rows);
}

/**
 * Rejects as a full disk does, unless so many bytes are free. Chromium's estimate hides the quota. But it refuses a transaction by the sum of
 * its puts, even if they replace each other and leave nothing.
 */
async function demandSpace(database: IDBDatabase, bytes: number): Promise<void> {
  // A page that came by plain http gets no estimate.
  const { quota = bytes, usage = 0 } = (await globalThis.navigator?.storage?.estimate?.().catch(() => undefined)) ?? {};
  if (quota - usage < bytes) throw new DOMException('too little space is left', 'QuotaExceededError');
  const filler = noise();
  await writeAtOnce(database, [earlierEntries], false, (transaction) => {
    // No earlier record has a number as its key.
    for (let sum = 0; sum < bytes; sum += filler.length) transaction.objectStore(earlierEntries).put(filler, 1);
    transaction.objectStore(earlierEntries).delete(1);
  });
}
