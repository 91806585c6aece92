/**
 * Frees files by mark and sweep ([BLOB-13]). The invariant: a file goes only if two tabs that were up to date, a long time apart, have
 * found no value that names it, and no tab has found one in between.
 */
import { allFiles, allRecords } from '../core/file-keys.ts';
import { type KeyChange, openSync, type Store } from '../index.ts';
import type { FileReference, FreeOptions } from './api.ts';
import { linksMade } from './download.ts';
import { unusedKey } from './keys.ts';
import { unusedMs } from './limits.ts';
import { openFiles } from './open-files.ts';
import { type Transfer, until, withTransfer } from './transfer.ts';

/** In ms. A tab that is not up to date by then frees nothing. */
const catchUpMs = 60_000;

/**
 * Deletes the files that no value under these prefixes has named for 30 days, and resolves with them. Call it at each start, with the
 * prefixes of all collections and JSON values that have references. The tab holds these prefixes. It frees nothing while it is offline.
 */
export async function freeUnusedFiles(
  store: Store<unknown>,
  prefixes: readonly string[],
  { afterMs = unusedMs, signal }: FreeOptions = {},
): Promise<FileReference[]> {
  if (!Array.isArray(prefixes) || prefixes.length === 0 || !prefixes.every(isOfItems))
    throw new TypeError("freeUnusedFiles needs the prefixes of all items that name files, such as ['card/']");
  if (typeof afterMs !== 'number' || !(afterMs >= 0))
    throw new TypeError('afterMs must be a number of milliseconds, from 0 on');
  const files = openFiles(store);
  return withTransfer(store, { signal }, async (transfer) => {
    const whole = (await files.list({ signal })).filter(({ state }) => state === 'whole');
    if (whole.length === 0) return [];
    const wasCurrent = await isUpToDate(transfer);
    const marks = await keysOf(transfer, allRecords);
    const used = await idsIn(transfer, prefixes);
    const mayFree = wasCurrent && (await isUpToDate(transfer));
    const freed: FileReference[] = [];
    for (const { id, name, type, size } of whole) {
      const mark = marks.get(unusedKey(id));
      const since = timeIn(mark);
      const setMark = (value?: Uint8Array) =>
        transfer.port.putLocally(unusedKey(id), value, mark?.context, transfer.signal);
      const isUsed = used.has(id.slice(id.lastIndexOf('.')));
      if (isUsed && since !== undefined) await setMark();
      if (isUsed || !mayFree) continue;
      if (since === undefined) await setMark(new TextEncoder().encode(String(Date.now())));
      else if (Date.now() - since >= afterMs) {
        await setMark();
        await files.delete({ id, name, type, size }, { signal });
        freed.push({ id, name, type, size });
      }
    }
    return freed;
  });
}

/** A prefix that covers the files would bring all their bytes. */
const isOfItems = (prefix: unknown): boolean =>
  typeof prefix === 'string' && !allFiles.startsWith(prefix) && !prefix.startsWith(allFiles);

function timeIn(mark: KeyChange<Uint8Array> | undefined): number | undefined {
  const latest = Math.max(...(mark?.values ?? []).map((value) => Number(new TextDecoder().decode(value))));
  return latest > 0 ? latest : undefined;
}

async function isUpToDate(transfer: Transfer): Promise<boolean> {
  const { snapshot, devices } = openSync(transfer.store);
  await linksMade(transfer);
  await until(() => snapshot().freshness !== 'receiving', catchUpMs, transfer.signal);
  return snapshot().freshness === 'current' || (devices().length === 0 && !snapshot().waiting);
}

/** The random ends of all ids in the stored bytes. So it also finds those in siblings, and in fields that this version does not know. */
async function idsIn(transfer: Transfer, prefixes: readonly string[]): Promise<Set<string>> {
  const ids = new Set<string>();
  for (const prefix of prefixes) {
    for (const { values, error } of (await keysOf(transfer, prefix)).values()) {
      if (error) throw error;
      for (const value of values)
        for (const [id] of new TextDecoder().decode(value).matchAll(/\.[0-9a-f]{24}/g)) ids.add(id);
    }
  }
  return ids;
}

async function keysOf({ store, signal }: Transfer, prefix: string): Promise<Map<string, KeyChange<Uint8Array>>> {
  const keys = new Map<string, KeyChange<Uint8Array>>();
  for await (const { changes, status } of store.bytes.watchPrefix(prefix, { hold: true, signal })) {
    for (const [key, change] of changes) keys.set(key, change);
    if (status !== 'loading') return keys;
  }
  throw signal.reason ?? store.closed.reason;
}
