/**
 * Merges the database of another tab of the profile into this tab's node. An heir does so with a closed tab, and then deletes the database
 * ([ID-2]). A frozen tab is only copied ([ID-11]). The invariant: a database is deleted only after the heir's disk has all that can be read of it.
 */
import type { Stored } from '../api/ports.ts';
import type { ClientRequest, InheritedState } from '../core/client-requests.ts';
import type { NodeId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { Entry, StoredEntries } from '../core/storage.ts';
import { isUnsynced, mayLackOwnWrite } from '../core/sync-note.ts';
import { type KeyState, partOf, sizeOf } from '../core/version/state.ts';
import { readInPieces, soundFound, soundStored } from './damaged-records.ts';
import type { NodeData, Orphan } from './host.ts';

/** Passes a request to this tab's node, and rejects if that fails. */
type Ask = (request: ClientRequest) => Promise<unknown>;

/** The orphan is released in any case. */
export async function inherit(node: NodeId, { storage, lost, release, isRevoked }: Orphan, ask: Ask): Promise<void> {
  const held = new AbortController();
  const lose = (): void => held.abort(new Error('another tab has taken the database, or the browser has closed it'));
  void lost.then(lose);
  try {
    try {
      const data = await sound({ stored: await storage.open(lose), read: (read) => storage.read(read), isRevoked });
      const askWhileHeld: Ask = async (request) => {
        held.signal.throwIfAborted();
        await ask(request);
      };
      await mergeNotes(data.stored, askWhileHeld);
      for await (const entries of entriesOf(data)) await mergeEntries(entries, data, askWhileHeld);
      await askWhileHeld({ kind: 'inherited', node, history: data.stored.history });
    } finally {
      await storage.close();
    }
    held.signal.throwIfAborted();
    await storage.destroy();
  } finally {
    release();
  }
}

export interface Copier {
  readonly ask: Ask;
  lacks(key: string, state: KeyState): boolean;
  /** The node has the ring, and all keys but those with long values. */
  hasShortValues(): void;
}

/** In bytes. Longer values are copied last, so that no list waits for photos. */
const shortBytes = 65_536;

/** Gives the node what it lacks of the other database. */
export async function copy(other: NodeData, { ask, lacks, hasShortValues }: Copier): Promise<void> {
  const data = await sound(other);
  const isLong = ([, { live }]: StoredEntries[number]): boolean => sizeOf(live) > shortBytes;
  const long: StoredEntries[] = [];
  await mergeNotes(data.stored, ask);
  for await (const entries of entriesOf(data)) {
    const lacking = entries.filter(([key, entry]) => lacks(key, entry));
    long.push(lacking.filter(isLong));
    await mergeEntries(
      lacking.filter((each) => !isLong(each)),
      data,
      ask,
    );
  }
  await ask({ kind: 'inherited', node: '', history: data.stored.history });
  hasShortValues();
  await mergeEntries(long.flat(), data, ask);
  await ask({ kind: 'inherited', node: '', history: [] });
}

/** Leaves out what is damaged. A device that was shut out may have changed the ring and the reaped set ([SEC-22]). */
async function sound(data: NodeData): Promise<NodeData> {
  const { stored } = await soundStored(data.stored, () => undefined);
  return { ...data, stored: data.isRevoked ? { ...stored, history: [], reaped: [] } : stored };
}

/** The held prefixes and the reaped set, which decide what becomes of the entries. */
async function mergeNotes({ alive, reaped = [] }: Stored, ask: Ask): Promise<void> {
  for (const prefix of alive?.holds ?? [])
    await ask({ kind: 'hold', prefix, was: alive?.watched?.includes(prefix) ? 'watched' : 'asked' });
  for (const { records } of reaped) await ask({ kind: 'inherit', states: [], reaped: records });
}

async function mergeEntries(entries: StoredEntries, data: NodeData, ask: Ask): Promise<void> {
  for (const page of split(entries)) {
    const states = await Promise.all(page.map(([key, entry]) => withValues(data, key, entry)));
    await ask({ kind: 'inherit', states, reaped: [] });
  }
}

async function* entriesOf({ stored, isRevoked }: NodeData): AsyncGenerator<StoredEntries> {
  const trusted = (entries: StoredEntries): StoredEntries =>
    isRevoked ? entries.filter(([, entry]) => mayLackOwnWrite(entry, stored.alive?.synced)) : entries;
  yield trusted(stored.entries);
  for await (const more of stored.rest ?? []) yield trusted(more);
}

/** The node takes a page in one step ([OVR-1]). */
function* split(entries: StoredEntries): Generator<StoredEntries> {
  let from = 0;
  let bytes = 0;
  for (const [at, [, { live }]] of entries.entries()) {
    bytes += sizeOf(live);
    const end = at + 1;
    if (end < entries.length && end - from < limits.pageKeys && bytes < limits.partBytes) continue;
    yield entries.slice(from, end);
    from = end;
    bytes = 0;
  }
}

/** Leaves out the versions whose values the disk has lost, so that other replicas keep theirs. */
async function withValues(data: NodeData, key: string, entry: Entry): Promise<InheritedState> {
  const note = data.stored.alive?.synced;
  const read = { id: 0, key, dots: entry.live.map(({ dot }) => dot), withEntry: false };
  const { values } = soundFound(await data.read(read).catch(() => readInPieces(data, read)));
  const versions = entry.live.flatMap((version, at) => {
    const value = values[at] ?? new Uint8Array();
    return value.length === version.size ? [{ ...version, value }] : [];
  });
  const syncedBy = isUnsynced(entry, note) ? undefined : note;
  return {
    key,
    ...partOf(entry, versions),
    heldOnly: entry.heldOnly === true,
    syncedBy,
    isOwn: mayLackOwnWrite(entry, note),
  };
}
