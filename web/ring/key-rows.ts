/** Reads the rows of the list of keys. Invariant: a node is named as a holder only if it has answered, and nothing is repaired. */
import { msg, str } from '@lit/localize';
import type { NodeId, ReplicaState, Store } from '../../src/index.ts';
import { commandKeys } from '../state/room-commands.ts';
import { bytes, count } from '../words.ts';
import { type HeldVersion, heldVersions } from './held-versions.ts';
import { valuesOf } from './stored-values.ts';
import { valueText } from './value-text.ts';

interface Preview {
  /** The siblings that it shows. */
  readonly dots: string;
  readonly text: string;
}

export interface KeyRow extends Preview {
  /** The nodes that have all current versions of the key. */
  readonly holders: readonly NodeId[];
  /** The nodes that have the key, and lack a current version. */
  readonly behind: readonly NodeId[];
}

/** A longer value is not fetched for the list. */
const previewBytes = 4096;

/** At most `most` keys with the prefix: the unsynced ones, deleted or not, and then the others. Each group is sorted. */
export async function firstKeys(
  store: Pick<Store<unknown>, 'keys'>,
  unsynced: ReadonlySet<string>,
  { prefix, most, signal }: { readonly prefix: string; readonly most: number; readonly signal?: AbortSignal },
): Promise<{ readonly keys: readonly string[]; readonly isComplete: boolean }> {
  const keys = [...unsynced]
    .filter((key) => key.startsWith(prefix))
    .sort()
    .slice(0, most);
  if (keys.length === most) return { keys, isComplete: true };
  try {
    const listing = store.keys({ prefix, ...(signal && { signal }) });
    for await (const key of listing) if (!unsynced.has(key) && keys.push(key) === most) break;
    return { keys, isComplete: listing.coverage === 1 };
  } catch {
    // No key can begin with this text, the store has closed, or the reader has typed on.
    return { keys, isComplete: true };
  }
}

/** `known`: the last row of the key. Its value is not fetched again. */
export async function rowOf(store: Store<unknown>, key: string, known: KeyRow | undefined): Promise<KeyRow> {
  const replicas = (await store.inspect(key)).filter(({ reachable, versions }) => reachable && versions.length > 0);
  const siblings = heldVersions(replicas).filter(({ isSibling }) => isSibling);
  const isCurrent = ({ node }: ReplicaState): boolean => siblings.every(({ holders }) => holders.includes(node));
  return {
    ...(await previewOf(store, key, siblings, known)),
    holders: replicas.filter(isCurrent).map(({ node }) => node),
    behind: replicas.filter((replica) => !isCurrent(replica)).map(({ node }) => node),
  };
}

async function previewOf(
  store: Store<unknown>,
  key: string,
  siblings: readonly HeldVersion[],
  known: Preview | undefined,
): Promise<Preview> {
  if (key.startsWith(commandKeys)) return { dots: '', text: msg('a command to all tabs') };
  // A deletion has the dot of the version that it has deleted.
  const dots = siblings.map(({ dot, deleted }) => (deleted ? 'deleted' : dot)).join();
  if (known?.dots === dots) return known;
  const [only, another] = siblings;
  if (!only || only.deleted) return { dots, text: only ? msg('a deletion') : '' };
  if (another) return { dots, text: msg(str`${count(siblings.length, 'version')}, written apart`) };
  if (only.bytes > previewBytes) return { dots, text: bytes(only.bytes) };
  const value = (await valuesOf(store, key)).get(only.dot);
  // The key may have been written again meanwhile.
  return value === undefined ? { dots: '', text: known?.text ?? '' } : { dots, text: valueText(value, 80).text };
}

/** Those of the keys that a visitor stores. No inspection asks a visitor, since it is in no preference list. */
export async function storedHere(store: Store<unknown>, keys: readonly string[]): Promise<ReadonlySet<string>> {
  const sought = new Set(keys);
  const found = new Set<string>();
  for await (const { key } of store.held()) if (sought.has(key) && found.add(key).size === sought.size) break;
  return found;
}
