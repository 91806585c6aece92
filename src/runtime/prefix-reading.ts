/**
 * Reads the keys of a prefix with their values, for a watcher that need not wait for the node ([STO-7]).
 * The invariant: the watcher hears `complete` only if it has got every stored value of the prefix.
 */
import type { StoragePort } from '../api/ports.ts';
import { type KeyState, sizeOf, type Version } from '../core/dynamo/version/state.ts';
import { dotName } from '../core/ids.ts';
import { limits } from '../core/limits.ts';
import type { OpenedEntry, StoredEntries } from '../core/storage.ts';

export interface PrefixReader {
  /** Only the values of the state are checked. */
  found(key: string, state: KeyState<Version>, entry: Pick<OpenedEntry, 'serial'>): void;
  complete(): void;
}

type Storage = Pick<StoragePort, 'read'>;
export type Pages = AsyncIterable<StoredEntries> | Iterable<StoredEntries>;

/** Resolves with the entries, which are not checked yet. Rejects if the storage cannot give them. */
export async function readPrefix(
  storage: Storage,
  pagesOfPrefix: () => Pages,
  reader: PrefixReader,
): Promise<StoredEntries[]> {
  const pages: StoredEntries[] = [];
  const left = { keys: limits.prefixKeys, bytes: limits.prefixBytes };
  let isWhole = true;
  for await (const page of pagesOfPrefix()) {
    // The node deals with a damaged record, a lost value, an entry of an earlier format and a prefix that is too large.
    const shown: StoredEntries | false = isWhole && (await show(page, storage, reader, left).catch(() => false));
    isWhole = shown !== false;
    pages.push(shown || page);
  }
  if (isWhole) reader.complete();
  return pages;
}

/** Resolves with the entries and all their values, so that the node need not read these again. */
async function show(
  page: StoredEntries,
  storage: Storage,
  reader: PrefixReader,
  left: { keys: number; bytes: number },
): Promise<StoredEntries | false> {
  for (const [, { live }] of page) {
    left.keys -= Math.min(1, live.length);
    left.bytes -= sizeOf(live);
  }
  if (left.keys < 0 || left.bytes < 0) return false;
  const whole = page.every(hasValues) ? page : await Promise.all(page.map((each) => withValues(storage, each)));
  for (const [key, entry] of whole) if (entry.live.length > 0) reader.found(key, stateOf(entry), entry);
  return whole;
}

type KeyEntry = StoredEntries[number];

const hasValues = ([, { live, preloaded }]: KeyEntry): boolean => live.length === (preloaded?.size ?? 0);

async function withValues(storage: Storage, [key, entry]: KeyEntry): Promise<KeyEntry> {
  if (hasValues([key, entry])) return [key, entry];
  const dots = entry.live.map(({ dot }) => dot);
  const { values } = await storage.read({ id: 0, key, dots, withEntry: false });
  const preloaded = new Map(dots.map((dot, at) => [dotName(dot), values[at] ?? new Uint8Array()]));
  return [key, { ...entry, preloaded }];
}

const stateOf = ({ seen, live, preloaded }: OpenedEntry): KeyState<Version> => ({
  seen,
  live: live.map(({ dot, size, time }) => {
    const value = preloaded?.get(dotName(dot));
    if (!(value instanceof Uint8Array) || value.length !== size) throw new Error('the disk lacks a value');
    return { dot, size, time, value };
  }),
});
