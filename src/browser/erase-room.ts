/**
 * Erases a room from this browser profile:
 *
 *   count unsynced keys ─► mark its invitations ─► close its stores in all tabs ─► lock its nodes ─► count again ─► delete databases, records and notes
 *
 * The invariant: without `force`, no write that the room may lack and no unconfirmed secret is deleted. The records go last, so that an erasure that was cut short can be repeated.
 */

import type { StoreOptions } from '../api/api.ts';
import { StorageError, UnsyncedError } from '../api/errors.ts';
import type { StoredRoom } from '../api/stored-room.ts';
import { sleep } from '../async/sleep.ts';
import { withTimeout } from '../async/timeout.ts';
import { markLoggedOut, removeMark } from '../room/invitations/logged-out.ts';
import { countEditing } from './edit-guard.ts';
import { evict, markErased } from './evictions.ts';
import { browserApis, hold, nodesAmong } from './identity/identity.ts';
import { forgetRoom, invitationsOf, type RoomHere } from './identity/room-notes.ts';
import { findRoom } from './identity/stored-rooms.ts';
import { clearDatabase, removeDatabase } from './indexeddb/contents.ts';
import { allRecords, deleteRecords, type NamespaceRecord } from './indexeddb/namespaces.ts';
import { unsyncedInAll } from './indexeddb/unsynced.ts';

/** In ms. A store first waits up to 3 s for its collections' edits. A tab that has not closed its store by then is frozen. */
const closingMs = 4000;
/** In ms. A frozen tab delays the deletion of a database that it has open, which the browser then completes by itself. */
const deletionMs = 1000;
/** In ms: the time for an open tab to take over closed ones and to confirm their keys, and the time between two counts. */
const heirMs = 2000;
const lookMs = 100;
/** In ms. An open tab asks the keeper about a photo of another device within this time ([SYNC-17]). */
const secondHandMs = 8000;
/** In ms. A browser that has not answered by then never will. */
const answerMs = 30_000;

/** Rejects with an UnsyncedError or a StorageError. */
export async function erase(given: StoreOptions<unknown> | StoredRoom, force: boolean): Promise<void> {
  const here = await answered(findRoom(given));
  const { prefixes } = here;
  const tell = (kind: 'counting' | 'erasing' | 'erased'): void => evict({ kind, ...here, prefixes: [...prefixes] });
  if (!force) await refuseAfterRevocation(prefixes);
  if (!force && (await countUnsynced(prefixes)) > 0) {
    tell('counting');
    refuseAny(await countAfterHeirs(prefixes));
  }
  if (!force && (await countSecondHand(prefixes)) > 0) {
    tell('counting');
    refuseAny(await countWithin(secondHandMs, () => countSecondHand(prefixes)), keeperMayLack);
  }
  const invitations = invitationsOf(here);
  // A page may reload, or open its store again, as soon as that closes.
  invitations.forEach(markLoggedOut);
  tell('erasing');
  try {
    await removeAll(here, force);
  } catch (error) {
    invitations.forEach(removeMark);
    throw error;
  }
  // A full storage has space for the marks now.
  invitations.forEach(markLoggedOut);
  tell('erased');
}

async function removeAll(here: RoomHere, force: boolean): Promise<void> {
  const { prefixes } = here;
  const lock = (database: string) => hold(browserApis.locks, database, { signal: AbortSignal.timeout(closingMs) });
  const nodes = await nodesOf(prefixes);
  const locks = await Promise.all(nodes.map(lock));
  try {
    // A tab may have written something since.
    if (!force) refuseAny(await countUnsynced(prefixes));
    for (const frozen of nodes.filter((_, at) => locks[at] === undefined)) markErased(frozen);
    const databases = await nodesOf(prefixes);
    await Promise.all([...databases, ...prefixes.map((prefix) => `copies of ${prefix}`)].map(remove));
    await answered(deleteRecords(prefixes));
    forgetRoom(here);
  } finally {
    for (const held of locks) held?.release();
  }
}

const nodesOf = async (prefixes: readonly string[]): Promise<string[]> =>
  nodesAmong(await answered(browserApis.databaseNames()), prefixes);

const unsyncedOf = (prefixes: readonly string[]) =>
  answered(unsyncedInAll(async () => nodesAmong(await browserApis.databaseNames(), prefixes)));

/** Edits that are on no disk yet count as at least one key. */
async function countUnsynced(prefixes: readonly string[]): Promise<number> {
  // In this order, an edit that is committed meanwhile is in one of the counts.
  const editing = await answered(countEditing(await nodesOf(prefixes)));
  const found = await unsyncedOf(prefixes);
  const keys = found.flatMap(({ states, damaged }) => [...states.map(({ key }) => key), ...damaged]);
  return Math.max(editing, new Set(keys).size);
}

/** An open tab may have synced the writes of a closed one. The disk says so only after the open tab has taken it over. */
async function countAfterHeirs(prefixes: readonly string[]): Promise<number> {
  const nodes = await nodesOf(prefixes);
  return countWithin(nodes.length > 1 ? heirMs : 0, () => countUnsynced(prefixes));
}

/** Their authors may never return. */
async function countSecondHand(prefixes: readonly string[]): Promise<number> {
  const found = await unsyncedOf(prefixes);
  return new Set(found.flatMap(({ secondHand }) => secondHand)).size;
}

const keeperMayLack =
  'this device has changes from other devices that the keeper may lack: open the room online for a moment, or erase it anyway';

/** Counts again until the result is 0, or the time is over. */
async function countWithin(ms: number, countOnce: () => Promise<number>): Promise<number> {
  const until = performance.now() + ms;
  for (;;) {
    const count = await countOnce();
    if (count === 0 || performance.now() >= until) return count;
    await sleep(lookMs);
  }
}

async function refuseAfterRevocation(prefixes: readonly string[]): Promise<void> {
  const all = await answered(allRecords());
  const records = prefixes.flatMap((prefix) => all.get(prefix) ?? []);
  const isUnconfirmed = ({ intendedAt, announced, wasKept, successor }: NamespaceRecord) =>
    successor === undefined && (intendedAt !== undefined || (wasKept && announced !== undefined));
  if (records.some(isUnconfirmed))
    throw new UnsyncedError(
      1,
      'only this device may have the new invitation of this room: open the room online until it is confirmed, and send it to the others',
    );
  const { length } = await nodesOf(records.flatMap(({ revoked = [] }) => revoked));
  if (length > 0)
    throw new UnsyncedError(
      length,
      'this device has data from a revoked invitation that the room may lack: open the room and add or discard that data, or erase it anyway',
    );
}

function refuseAny(unsynced: number, message?: string): void {
  if (unsynced > 0) throw new UnsyncedError(unsynced, message);
}

/** An open connection holds up a deletion, but no transaction. So the data go first. */
async function remove(database: string): Promise<void> {
  // A full disk may refuse this, and a deletion that waits for a frozen tab holds it up.
  await withTimeout(closingMs, clearDatabase(database), () => undefined).catch(() => undefined);
  await answered(withTimeout(deletionMs, removeDatabase(database), () => undefined));
}

async function answered<T>(answer: Promise<T>): Promise<T> {
  try {
    return await withTimeout(answerMs, answer, () => {
      throw new Error(`no answer within ${answerMs / 1000} s`);
    });
  } catch (cause) {
    const why = `the room was not erased completely, because IndexedDB failed (${cause})`;
    throw new StorageError(`${why}: close the other tabs of this page, then try again`, { cause });
  }
}
