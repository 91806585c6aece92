/**
 * Merges the database of another tab of the profile into this tab's node. An heir does so with a closed tab, and then deletes the database
 * ([ID-2]). A frozen tab is only copied ([ID-11]). The invariant: a database is deleted only after the heir's disk has all that can be read of it.
 */
import type { Stored } from '../api/ports.ts';
import type { ClientRequest, InheritedState } from '../core/client-requests.ts';
import { type KeyState, onlyVersions, sizeOf, type Version } from '../core/dynamo/version/state.ts';
import { isChunk } from '../core/file-keys.ts';
import type { Dot, NodeId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import { isUnsynced } from '../core/notes/sync-note.ts';
import type { Entry, Found, StoredEntries } from '../core/storage.ts';
import { readInPieces, soundFound, soundStored } from './damaged-records.ts';
import type { Loans, NodeData, Orphan } from './host.ts';

/** Passes a request to this tab's node, and rejects if that fails. */
type Ask = (request: ClientRequest) => Promise<unknown>;

/** The orphan is released in any case. */
export async function inherit(
  node: NodeId,
  { storage, lost, release, isCopied }: Orphan,
  ask: Ask,
  loans?: Loans,
): Promise<void> {
  const lapses = loans?.lapses;
  const held = new AbortController();
  const lose = (): void => held.abort(new Error('another tab has taken the database, or the browser has closed it'));
  void lost.then(lose);
  try {
    try {
      const data = await sound({ stored: await storage.open(lose), read: (read) => storage.read(read) });
      const askWhileHeld: Ask = async (request) => {
        held.signal.throwIfAborted();
        await ask(request);
      };
      await mergeNotes(data.stored, askWhileHeld);
      for await (const entries of entriesOf(data)) await mergeEntries(entries, data, askWhileHeld);
      // The merge has passed over the chunks that the node had borrowed.
      await loans?.redeem(async (key, dot) => (await valuesOf(data, key, [dot]))[0]);
      if (loans?.lapses !== lapses) throw new Error('this tab has lost track of files that it had borrowed');
      await askWhileHeld({ kind: 'inherited', node: isCopied ? '' : node, history: data.stored.history });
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
  /** Whether the node's storage can borrow chunks ([ID-13]). */
  readonly mayBorrow?: boolean;
  lacks(key: string, state: KeyState): boolean;
  /** The node has the ring, and all keys but those with long values. */
  hasShortValues(): void;
}

/** In bytes. Longer values are copied last, so that no list waits for them. */
const shortBytes = 65_536;

/** Gives the node what it lacks of the other database. */
export async function copy(other: NodeData, { ask, lacks, mayBorrow, hasShortValues }: Copier): Promise<void> {
  const data = await sound(other);
  const isLong = ([, { live }]: StoredEntries[number]): boolean => sizeOf(live) > shortBytes;
  const isLent = ([key, { live, heldOnly }]: StoredEntries[number]) =>
    mayBorrow && isChunk(key) && heldOnly && live.length === 1;
  const long: StoredEntries[] = [];
  await mergeNotes(data.stored, ask);
  for await (const entries of entriesOf(data)) {
    const lacking = entries.filter(([key, entry]) => lacks(key, entry));
    await borrow(lacking.filter(isLent), data, ask);
    const copied = lacking.filter((each) => !isLent(each));
    long.push(copied.filter(isLong));
    await mergeEntries(
      copied.filter((each) => !isLong(each)),
      data,
      ask,
    );
  }
  await ask({ kind: 'inherited', node: '', history: data.stored.history });
  hasShortValues();
  await mergeEntries(long.flat(), data, ask);
  await ask({ kind: 'inherited', node: '', history: [] });
}

/** Gives the node the held prefixes of another database, and the chosen part of each key. Its ring and its reaped set stay behind ([SEC-22]). */
export async function copyParts(
  other: NodeData,
  choose: (entries: StoredEntries) => StoredEntries,
  ask: Ask,
): Promise<void> {
  const data = await sound(other);
  await mergeNotes({ ...data.stored, reaped: [] }, ask);
  // Without the note, each key is unsynced.
  const { alive: _, ...stored } = data.stored;
  const pages: StoredEntries[] = [];
  for await (const entries of entriesOf(data)) pages.push(entries);
  await mergeEntries(choose(pages.flat()), { ...data, stored }, ask);
  // This waits for the disk, which may not have the keys yet that were left out.
  await ask({ kind: 'inherit', states: [], reaped: [] });
  await ask({ kind: 'inherited', node: '', history: [] });
}

/** Leaves out what is damaged. */
async function sound(data: NodeData): Promise<NodeData> {
  const { stored } = await soundStored(data.stored, () => undefined);
  return { ...data, stored };
}

/** The held prefixes and the reaped set, which decide what becomes of the entries. */
async function mergeNotes({ alive, reaped = [] }: Stored, ask: Ask): Promise<void> {
  const [watched, unloaded] = [new Set(alive?.watched), new Set(alive?.unloaded)];
  for (const prefix of alive?.holds ?? [])
    await ask({ kind: 'hold', prefix, was: watched.has(prefix) ? 'watched' : 'asked', hasCopy: !unloaded.has(prefix) });
  for (const { records } of reaped) await ask({ kind: 'inherit', states: [], reaped: records });
}

async function mergeEntries(entries: StoredEntries, data: NodeData, ask: Ask): Promise<void> {
  for (const page of split(entries)) {
    const states = await Promise.all(page.map(([key, entry]) => withValues(data, key, entry)));
    await ask({ kind: 'inherit', states, reaped: [] });
  }
}

/** Reads no bytes: the storage takes an empty value for a loan. */
async function borrow(entries: StoredEntries, data: NodeData, ask: Ask): Promise<void> {
  const states = entries.map(([key, entry]) =>
    stateOf(
      data,
      key,
      entry,
      entry.live.map((version) => ({ ...version, value: new Uint8Array() })),
    ),
  );
  for (let at = 0; at < states.length; at += limits.pageKeys)
    await ask({ kind: 'inherit', states: states.slice(at, at + limits.pageKeys), reaped: [] });
}

async function* entriesOf({ stored }: NodeData): AsyncGenerator<StoredEntries> {
  yield stored.entries;
  yield* stored.rest ?? [];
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

/** Leaves out the versions whose values are lost, or were replaced during the read, so that other replicas keep theirs. */
async function withValues(data: NodeData, key: string, entry: Entry): Promise<InheritedState> {
  const values = await valuesOf(
    data,
    key,
    entry.live.map(({ dot }) => dot),
  );
  const versions = entry.live.flatMap((version, at) => {
    const value = values[at] ?? new Uint8Array();
    return value.length === version.size ? [{ ...version, value }] : [];
  });
  return stateOf(data, key, entry, versions);
}

async function valuesOf(data: NodeData, key: string, dots: readonly Dot[]): Promise<Found['values']> {
  const read = { id: 0, key, dots, withEntry: false };
  return soundFound(await data.read(read).catch(() => readInPieces(data, read))).values;
}

function stateOf(data: NodeData, key: string, entry: Entry, versions: readonly Version[]): InheritedState {
  const note = data.stored.alive?.synced;
  const syncedBy = isUnsynced(entry, note) ? undefined : note;
  return {
    key,
    // Without all its versions, an entry would remove older values and bring no newer one ([REAP-9]).
    ...(versions.length < entry.live.length ? onlyVersions(entry, versions) : { seen: entry.seen, live: versions }),
    heldOnly: entry.heldOnly === true,
    syncedBy,
  };
}
