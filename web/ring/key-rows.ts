/** Reads the rows of the list of keys. Invariant: a node is named as a holder only if it has answered, and no key of the application is repaired. */
import { msg, str } from '@lit/localize';
import { isCommandKey } from '../../src/api/command-keys.ts';
import type { NodeId, Store } from '../../src/index.ts';
import { mergedItem, valueText } from '../words/value-text.ts';
import { bytes, count } from '../words/words.ts';
import { type HeldVersion, holdingOf } from './held-versions.ts';
import { documentIn, groupOf, groupRow } from './key-groups.ts';
import { valuesOf } from './stored-values.ts';

interface Preview {
  /** The siblings that it shows. */
  readonly dots: string;
  readonly text: string;
}

export interface KeyRow extends Preview {
  /** Of a file or a document. */
  readonly name?: string;
  /** The nodes that have all current versions of the key. */
  readonly holders: readonly NodeId[];
  /** The nodes that have the key, and lack a current version. */
  readonly behind: readonly NodeId[];
}

/** A longer value is not fetched for the list. */
const previewBytes = 4096;
const previewSiblings = 10;
/** In characters. */
const previewLength = { text: 1000, hex: 80 };

export const unsyncedRows = (unsynced: ReadonlySet<string>, prefix: string): ReadonlySet<string> =>
  new Set(
    [...unsynced].filter((key) => key.startsWith(prefix) && !isCommandKey(key)).map((key) => groupOf(key, prefix)),
  );

/** At most `most` rows with the prefix: the unsynced ones, deleted or not, and then the others. Each kind is sorted. */
export async function firstKeys(
  store: Pick<Store<unknown>, 'keys'>,
  unsynced: ReadonlySet<string>,
  { prefix, most, signal }: { readonly prefix: string; readonly most: number; readonly signal?: AbortSignal },
): Promise<{ readonly keys: readonly string[]; readonly isComplete: boolean }> {
  const keys = [...unsyncedRows(unsynced, prefix)].sort().slice(0, most);
  if (keys.length === most) return { keys, isComplete: true };
  try {
    const listing = store.keys({ prefix, ...(signal && { signal }) });
    for await (const key of listing) {
      if (isCommandKey(key)) continue;
      const row = groupOf(key, prefix);
      if (!keys.includes(row) && keys.push(row) === most) break;
    }
    return { keys, isComplete: listing.coverage === 1 };
  } catch {
    // No key can begin with this text, the store has closed, or the reader has typed on.
    return { keys, isComplete: true };
  }
}

/** `known`: the last row of the key. Its value is not fetched again. */
export async function rowOf(store: Store<unknown>, key: string, known: KeyRow | undefined): Promise<KeyRow> {
  const group = await groupRow(store, key);
  if (group) return { ...group, dots: '' };
  const { siblings, ...nodes } = holdingOf(await store.inspect(key));
  const { dots, text } = await previewOf(store, key, siblings, known);
  return { dots, text, ...nodes };
}

async function previewOf(
  store: Store<unknown>,
  key: string,
  siblings: readonly HeldVersion[],
  known: Preview | undefined,
): Promise<Preview> {
  // A deletion has the dot of the version that it has deleted.
  const dots = siblings.map(({ dot, deleted }) => (deleted ? 'deleted' : dot)).join();
  if (known?.dots === dots) return known;
  const [only, another] = siblings;
  if (!only || only.deleted) return { dots, text: only ? msg('a deletion') : '' };
  if (another) return { dots, text: await siblingsText(store, key, siblings) };
  if (only.bytes > previewBytes || documentIn(key)) return { dots, text: bytes(only.bytes) };
  const value = (await valuesOf(store, key)).get(only.dot);
  // The key may have been written again meanwhile.
  return value === undefined ? { dots: '', text: known?.text ?? '' } : { dots, text: previewText(value) };
}

async function siblingsText(store: Store<unknown>, key: string, siblings: readonly HeldVersion[]): Promise<string> {
  const isShort = siblings.length <= previewSiblings && siblings.every(({ bytes }) => bytes <= previewBytes);
  const values = isShort ? await valuesOf(store, key) : undefined;
  const item = mergedItem(siblings.map(({ dot }) => values?.get(dot)));
  return item ? previewText(item) : msg(str`${count(siblings.length, 'version')}, written concurrently`);
}

function previewText(value: unknown): string {
  const { kind, text } = valueText(value, previewLength.text);
  return kind === 'binary' ? valueText(value, previewLength.hex).text : text;
}

/** Those of the keys that a visitor stores. No inspection asks a visitor, since it is in no preference list. */
export async function storedHere(store: Store<unknown>, keys: readonly string[]): Promise<ReadonlySet<string>> {
  const sought = new Set(keys);
  const found = new Set<string>();
  for await (const { key } of store.held()) if (sought.has(key) && found.add(key).size === sought.size) break;
  return found;
}
