/**
 * Frees files by mark and sweep ([BLOB-13]). The invariant: unless the user has chosen it, a file goes only if two tabs that were up to
 * date, a long time apart, have found no value that names it, and no tab has found one in between.
 */

import { checkNames } from '../api/options.ts';
import { allFiles, allRecords } from '../core/file-keys.ts';
import { type KeyChange, openSync, type Store } from '../index.ts';
import { isUpToDate } from '../store/extensions/up-to-date.ts';
import { asUpkeep } from '../store/extensions/upkeep.ts';
import { attachmentsOf, forElementsOf } from '../store/internals.ts';
import type { FileReference, FreeOptions, ListedFile } from './api.ts';
import { bytesOfChunks, checked, unusedKey } from './keys.ts';
import { unusedMs } from './limits.ts';
import { openFiles } from './open-files.ts';
import { keysOf, ReferenceSearch } from './references.ts';
import { type Transfer, withTransfer } from './transfer.ts';

/** In ms. Nodes tell their time in minutes, so two clocks that differ by less count as one. */
const agreementMs = 120_000;

/**
 * Deletes the files that no value of the room has named for 30 days, and resolves with them. Call it at each start, with the prefixes of
 * the collections that have references. The tab holds these prefixes, and reads all other keys if they leave a file unnamed. It frees
 * nothing while it is offline, or cannot read a value. From this call on, the room's menu offers to free unused files at once.
 */
export async function freeUnusedFiles(
  store: Store<unknown>,
  prefixes: readonly string[],
  options: FreeOptions = {},
): Promise<FileReference[]> {
  checkNames('freeUnusedFiles: options', options, ['afterMs', 'now', 'signal']);
  const { afterMs = unusedMs, now = [], signal } = options;
  checkPrefixes('freeUnusedFiles', prefixes);
  if (typeof afterMs !== 'number' || !(afterMs >= 0))
    throw new TypeError('afterMs must be a number of milliseconds, 0 or more');
  if (!Array.isArray(now)) throw new TypeError('now must be an array of files: pass the result of findUnusedFiles');
  const chosen = new Set(now.map((file) => checked(file).id));
  const files = openFiles(store);
  forElementsOf(store).fileCleanup = {
    find: (signal) => findUnusedFiles(store, prefixes, { signal }),
    free: (now, signal) => freeUnusedFiles(store, prefixes, { afterMs, now, signal }),
  };
  // Applications call this at their start, and their list comes first ([STO-40]).
  await attachmentsOf(store).starting();
  return withTransfer(store, { signal }, async (transfer) => {
    const { whole, search, isSure } = await survey(transfer, prefixes);
    const marks = await keysOf(transfer, allRecords);
    const time = timeByTwoClocks(transfer);
    const freed: FileReference[] = [];
    for (const file of whole) {
      const mark = marks.get(unusedKey(file.id));
      const since = timeIn(mark);
      const setMark = (value?: Uint8Array) =>
        asUpkeep(store, () => transfer.port.putLocally(unusedKey(file.id), value, mark?.context, transfer.signal));
      const isUsed = !search.unnamed.has(file.id);
      const isDue = chosen.has(file.id) || (time && since !== undefined && time.earliest - since >= afterMs);
      if (mark?.values.length && (isUsed || (isSure && isDue))) await setMark();
      if (isUsed || !isSure) continue;
      if (isDue) {
        await files.delete(file, { signal });
        freed.push(checked(file));
      } else if (time && (since === undefined || since > time.latest + agreementMs)) {
        await setMark(markOf(time.isConfirmed ? time.latest : Math.max(time.latest, file.time)));
      }
    }
    return freed;
  });
}

/**
 * The files that no value of the room names now. Show them to the user, and pass them to `freeUnusedFiles` as `now`. Resolves with
 * undefined if the tab cannot tell, as while it is offline.
 */
export async function findUnusedFiles(
  store: Store<unknown>,
  prefixes: readonly string[],
  options: Pick<FreeOptions, 'signal'> = {},
): Promise<FileReference[] | undefined> {
  checkNames('findUnusedFiles: options', options, ['signal']);
  const { signal } = options;
  checkPrefixes('findUnusedFiles', prefixes);
  const { whole, search, isSure } = await withTransfer(store, { signal }, (transfer) => survey(transfer, prefixes));
  // If a file is still on its way, so may be the item that names it.
  const hasArrived = (file: ListedFile): boolean => bytesOfChunks(search.chunks, file) === file.size;
  return isSure ? whole.filter((file) => search.unnamed.has(file.id) && hasArrived(file)).map(checked) : undefined;
}

async function survey(transfer: Transfer, prefixes: readonly string[]) {
  const { store, signal } = transfer;
  const whole = (await openFiles(store).list({ signal })).filter(({ state }) => state === 'whole');
  const ids = whole.map(({ id }) => id);
  const search = new ReferenceSearch(transfer, ids);
  if (whole.length === 0) return { whole, search, isSure: true };
  const wasCurrent = await isUpToDate(store, signal);
  await search.run(prefixes);
  return { whole, search, isSure: wasCurrent && search.isComplete && (await isUpToDate(store, signal)) };
}

function checkPrefixes(caller: string, prefixes: readonly string[]): void {
  if (!Array.isArray(prefixes) || prefixes.length === 0 || !prefixes.every(isOfItems))
    throw new TypeError(`${caller} needs the prefixes of the items that name files, such as ['card/']`);
}

/** A prefix that covers the files would bring all their bytes. */
const isOfItems = (prefix: unknown): boolean =>
  typeof prefix === 'string' && !allFiles.startsWith(prefix) && !prefix.startsWith(allFiles);

/**
 * The time by this device and by another one. A mark gets the later, and is judged by the earlier, so one wrong clock only delays
 * ([BLOB-13]). Undefined if the room has other devices, and none has told its time.
 */
function timeByTwoClocks({ store, port }: Transfer) {
  const [own, told] = [Date.now(), port.otherWall()];
  if (told === undefined && openSync(store).devices().length > 0) return undefined;
  const other = told === undefined || Math.abs(told - own) < agreementMs ? own : Math.round(told);
  return { earliest: Math.min(own, other), latest: Math.max(own, other), isConfirmed: told !== undefined };
}

/** A mark of 1.2.0 is a bare number. It does not count, since it was made by one clock and after reading only some prefixes. */
const markOf = (since: number): Uint8Array => new TextEncoder().encode(`since ${since}`);

function timeIn(mark: KeyChange<Uint8Array> | undefined): number | undefined {
  const times = (mark?.values ?? []).map((value) => Number(/^since (\d+)$/.exec(new TextDecoder().decode(value))?.[1]));
  const latest = Math.max(...times);
  return latest > 0 ? latest : undefined;
}
