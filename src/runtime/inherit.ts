/**
 * Moves the database of a closed tab into the node of its heir ([ID-2]). The invariant: the database is deleted only after the
 * heir's disk has all that can be read of it.
 */
import type { StoragePort, Stored } from '../api/ports.ts';
import type { ClientRequest, InheritedState } from '../core/client-requests.ts';
import type { NodeId } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { Entry, StoredEntries } from '../core/storage.ts';
import { isUnsynced, type SyncNote } from '../core/sync-note.ts';
import { partOf, sizeOf } from '../core/version/state.ts';
import { readInPieces, soundFound, soundStored } from './damaged-records.ts';
import type { Orphan } from './host.ts';

/** `ask` passes a request to the heir's node, and rejects if that fails. The orphan is released in any case. */
export async function inherit(
  node: NodeId,
  { storage, lost, release }: Orphan,
  ask: (request: ClientRequest) => Promise<unknown>,
): Promise<void> {
  const held = new AbortController();
  const lose = (): void => held.abort(new Error('another tab has taken the database, or the browser has closed it'));
  void lost.then(lose);
  try {
    try {
      const { stored } = await soundStored(await storage.open(lose), () => undefined);
      for await (const request of requestsFor(node, storage, stored)) {
        held.signal.throwIfAborted();
        await ask(request);
      }
    } finally {
      await storage.close();
    }
    held.signal.throwIfAborted();
    await storage.destroy();
  } finally {
    release();
  }
}

async function* requestsFor(node: NodeId, storage: StoragePort, stored: Stored): AsyncGenerator<ClientRequest> {
  for (const prefix of stored.alive?.holds ?? []) yield { kind: 'hold', prefix };
  for (const { records } of stored.reaped ?? []) yield { kind: 'inherit', states: [], reaped: records };
  for await (const page of pagesOf(stored)) {
    const states = page.map(([key, entry]) => withValues(storage, key, entry, stored.alive?.synced));
    yield { kind: 'inherit', states: await Promise.all(states), reaped: [] };
  }
  yield { kind: 'inherited', node, history: stored.history };
}

async function* pagesOf({ entries, rest }: Stored): AsyncGenerator<StoredEntries> {
  yield* split(entries);
  for await (const more of rest ?? []) yield* split(more);
}

/** The heir's node takes a page in one step ([OVR-1]). */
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
async function withValues(
  storage: StoragePort,
  key: string,
  entry: Entry,
  note: SyncNote | undefined,
): Promise<InheritedState> {
  const read = { id: 0, key, dots: entry.live.map(({ dot }) => dot), withEntry: false };
  const { values } = soundFound(await storage.read(read).catch(() => readInPieces(storage, read)));
  const versions = entry.live.flatMap((version, at) => {
    const value = values[at] ?? new Uint8Array();
    return value.length === version.size ? [{ ...version, value }] : [];
  });
  const syncedBy = isUnsynced(entry, note) ? undefined : note?.by;
  return { key, ...partOf(entry, versions), heldOnly: entry.heldOnly === true, syncedBy };
}
