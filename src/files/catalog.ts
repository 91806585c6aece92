/** The records of all files, as this node holds them. */
import { allRecords } from '../core/file-keys.ts';
import type { PrefixChanges, Store } from '../index.ts';
import { recordIn } from '../store/extensions/file-record.ts';
import type { ListedFile } from './api.ts';
import { isId } from './keys.ts';
import type { Transfer } from './transfer.ts';

/** `hasSiblings`: the record has several values, such as a manifest beside its deletion. */
export type Entry = ListedFile | { state: 'deleted'; hasSiblings: boolean };

export interface Catalog {
  readonly entries: ReadonlyMap<string, Entry>;
  /** The ids of the entries whose state is `uploading`. */
  readonly uploading: ReadonlySet<string>;
  /** The ids of the files that several devices have restored concurrently. */
  readonly restoredTwice: ReadonlySet<string>;
  /** Whether the status of the watch has changed, so that other nodes may be within reach. */
  readonly hasNewStatus: boolean;
  readonly mayFree: boolean;
  readonly isLoading: boolean;
}

/**
 * Yields one map, by id, after each change. `isLoading`: the node has yet to compare with the nodes within reach. `mayFree`: a
 * file was deleted or restored twice, or the status is new.
 */
export async function* catalogOf(store: Store<unknown>, signal: AbortSignal): AsyncGenerator<Catalog, undefined> {
  const entries = new Map<string, Entry>();
  const uploading = new Set<string>();
  const restoredTwice = new Set<string>();
  let lastStatus: PrefixChanges<unknown>['status'] = 'loading';
  for await (const { changes, status } of store.bytes.watchPrefix(allRecords, { hold: true, signal })) {
    const hasNewStatus = status !== lastStatus;
    let mayFree = hasNewStatus;
    lastStatus = status;
    for (const [key, { values }] of changes) {
      const id = key.slice(allRecords.length);
      const entry = isId(id) ? entryOf(id, values) : undefined;
      if (entry === undefined) entries.delete(id);
      else entries.set(id, entry);
      if (entry?.state === 'uploading') uploading.add(id);
      else uploading.delete(id);
      if (values.length > 1 && new Set(values.flatMap(restoreOf)).size > 1) restoredTwice.add(id);
      else restoredTwice.delete(id);
      mayFree ||= entry?.state === 'deleted' || restoredTwice.has(id);
    }
    yield { entries, uploading, restoredTwice, hasNewStatus, mayFree, isLoading: status === 'loading' };
  }
}

/** The writer of a restored manifest's chunks. */
const restoreOf = (value: Uint8Array): unknown =>
  (recordIn([value]) && JSON.parse(new TextDecoder().decode(value)).restoredAs) ?? [];

function entryOf(id: string, values: readonly Uint8Array[]): Entry | undefined {
  const record = recordIn(values);
  if (record === undefined) return undefined;
  if (record.state === 'deleted') return { state: 'deleted', hasSiblings: values.length > 1 };
  const { name, type, size, state, time } = record;
  return { id, name, type, size, state, time };
}

export async function listFiles({ store, signal }: Transfer): Promise<ListedFile[]> {
  for await (const { entries, isLoading } of catalogOf(store, signal)) {
    if (isLoading) continue;
    const files = [...entries.values()].filter((entry) => entry.state !== 'deleted');
    return files.sort((one, other) => one.time - other.time);
  }
  throw signal.reason ?? store.closed.reason;
}
