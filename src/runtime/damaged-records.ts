/** The contents of a database without damaged records ([STO-14]). */

import type { StoragePort, Stored } from '../api/ports.ts';
import { nextTask } from '../async/next-task.ts';
import { type KeyState, nothing, partOf, type Version, type VersionMetadata } from '../core/dynamo/version/state.ts';
import { isUnparsed } from '../core/forgetting/reaped-shard.ts';
import type { Entry, Found, OpenedEntry, Read, ReapedShard, StoredEntries } from '../core/storage.ts';
import { isKey, soundAlive, soundEntry, soundShard, soundValue } from '../wire/stored.ts';
import { soundHistory } from '../wire/valid-history.ts';

/** Called with the number of records that are left out, each time that there are any. */
type Lost = (records: number) => void;

/** The damage that a storage has found by its checksums since its opening, also in values and notes ([STO-43]). */
export interface FoundDamage {
  readonly count: number;
  /** Whether it may have cost the last copy of a write, also in an earlier opening, and the user has yet to dismiss that. */
  readonly hasCostUnsynced: boolean;
  /** Forgets `count` at once, and resolves when the disk knows too. Never rejects. */
  dismiss(): Promise<void>;
  onFound(listener: () => void): void;
}

/** Entries that are checked in one task. */
const atOnce = 500;

/** `unsound`: events of the history that were left out. `isKnown`: the keys to leave out of `rest`, since the caller has got them otherwise. */
export async function soundStored(
  { storeId, epoch, history, alive, reaped, entries, rest }: Stored,
  lost: Lost,
  isKnown = (_key: string): boolean => false,
): Promise<{ readonly stored: Stored; readonly unsound: number }> {
  const { events, unsound } = soundHistory(history);
  const soundlyAlive = soundAlive(alive);
  const known = { storeId, epoch, history: events, ...(soundlyAlive && { alive: soundlyAlive }) };
  const more = rest && { rest: soundParts(rest, lost, isKnown) };
  const shards = Array.isArray(reaped) ? { reaped: await soundShards(reaped) } : undefined;
  const stored = { ...known, ...shards, entries: await soundEntries(entries, lost), ...more };
  return { stored, unsound };
}

/** One shard in a task ([OVR-5]). A damaged shard raises no alarm: it has no data of the user, and every member has a copy. */
async function soundShards(shards: readonly unknown[]): Promise<ReapedShard[]> {
  if (shards.every(isUnparsed)) return [...shards];
  const sound: ReapedShard[] = [];
  for (const stored of shards) {
    const shard = soundShard(stored);
    if (shard) sound.push(shard);
    if (shard && shard.records.length > atOnce) await nextTask();
  }
  return sound;
}

async function* soundParts(
  parts: AsyncIterable<StoredEntries>,
  lost: Lost,
  isKnown: (key: string) => boolean,
): AsyncGenerator<StoredEntries, void> {
  for await (const entries of parts)
    yield await soundEntries(
      entries.filter(([key]) => !isKnown(key)),
      lost,
    );
}

/** Checks so few in a task that a page with 100,000 keys does not stand still ([OVR-5]). */
export async function soundEntries(entries: StoredEntries, lost: Lost): Promise<StoredEntries> {
  const sound: [key: string, entry: OpenedEntry][] = [];
  for (let from = 0; from < entries.length; from += atOnce) {
    if (from > 0) await nextTask();
    for (const [key, stored] of entries.slice(from, from + atOnce)) {
      const entry = isKey(key) ? soundEntry(stored) : undefined;
      if (entry !== undefined) sound.push([key, withPreloaded(entry, stored)]);
    }
  }
  if (sound.length < entries.length) lost(entries.length - sound.length);
  return sound;
}

/** If a value is damaged, none is preloaded. The read that follows then finds the loss. */
function withPreloaded(entry: Entry, { preloaded }: OpenedEntry): OpenedEntry {
  const isSound = preloaded instanceof Map && [...preloaded.values()].every((value) => value instanceof Uint8Array);
  return isSound ? { ...entry, preloaded } : entry;
}

/** For a state that has come from the disk unchecked. */
export const soundOrNothing = (state: KeyState<Version>): KeyState<Version> =>
  soundEntry({ ...state, hintFor: [] }) ? state : nothing;

/** An entry as if it had never seen the versions whose values are lost. Undefined if it is damaged, or has lost all of them. */
export function salvagedEntry(stored: unknown, hasValue: (version: VersionMetadata) => boolean): Entry | undefined {
  const entry = soundEntry(stored);
  const found = entry?.live.filter(hasValue) ?? [];
  if (entry === undefined || found.length === entry.live.length) return entry;
  return found.length === 0 ? undefined : { ...entry, ...partOf(entry, found) };
}

export function soundFound({ entry, values }: Found): Found {
  return { entry: soundEntry(entry), values: values.map(soundValue) };
}

/** If a block of the disk is damaged, only the pieces that cannot be read are lost, as long as the database can be read. */
export async function readInPieces(storage: Pick<StoragePort, 'read'>, read: Read): Promise<Found> {
  const part = async (dots: Read['dots'], withEntry: boolean) => storage.read({ ...read, dots, withEntry });
  const lost = (): undefined => undefined;
  const values = await Promise.all(
    read.dots.map((dot) => part([dot], false).then(({ values: [value] }) => value, lost)),
  );
  const entry = read.withEntry ? await part([], true).then((found) => found.entry, lost) : undefined;
  // No key is empty: this read fails only if nothing can be read.
  await storage.read({ ...read, key: '', dots: [], withEntry: true });
  return { entry, values };
}
