/** A file and a Yjs document have many keys, and one row in the list of keys. */
import { msg, str } from '@lit/localize';
import type { FileReference } from '../../src/files/api.ts';
import { recordKey } from '../../src/files/keys.ts';
import { locateFile } from '../../src/files/locate.ts';
import type { NodeId, Store } from '../../src/index.ts';
import { recordIn } from '../../src/store/extensions/file-record.ts';
import { bytes } from '../words/words.ts';
import { holdingOf } from './held-versions.ts';

interface GroupRow extends Copies {
  readonly name: string;
  readonly text: string;
}

export interface Copies {
  /** The nodes that have all of it. */
  readonly holders: readonly NodeId[];
  /** The nodes that have a part. */
  readonly behind: readonly NodeId[];
  /** Set if all owners have a deletion, and no node that has answered has a later version. */
  readonly isDeleted?: boolean;
}

/** Of a longer document, only so many keys are inspected. */
const mostKeys = 64;

const fileIn = (key: string): string | undefined => /^tabring\.files\/(?:about|chunk)\/([^/]+)/.exec(key)?.[1];
export const documentIn = (key: string): string | undefined => /^yjs\/[^/]+\//.exec(key)?.[0];

/** The key that stands for this one: a file's record, or a document's prefix. A `prefix` within the group shows its single keys. */
export function groupOf(key: string, prefix: string): string {
  if (fileIn(prefix) || documentIn(prefix)) return key;
  const id = fileIn(key);
  return id === undefined ? (documentIn(key) ?? key) : recordKey(id);
}

export const isGroup = (key: string): boolean => key === documentIn(key) || key === recordKey(fileIn(key) ?? '');

/** Undefined if the key stands for no group. */
export async function groupRow(store: Store<unknown>, key: string): Promise<GroupRow | undefined> {
  if (key === documentIn(key)) return documentRow(store, key);
  const id = fileIn(key);
  return id !== undefined && key === recordKey(id) ? fileRow(store, id) : undefined;
}

async function fileRow(store: Store<unknown>, id: string): Promise<GroupRow | undefined> {
  const record = recordIn((await store.bytes.get(recordKey(id))).values);
  if (record === undefined || record.state === 'deleted') return undefined;
  const { name, type, size } = record;
  const copies = await copiesOfFile(store, { id, name, type, size });
  return { name: name || id, text: msg(str`file, ${bytes(size)}`), ...copies };
}

export async function copiesOfFile(store: Store<unknown>, file: FileReference): Promise<Copies> {
  const copies = await locateFile(store, file);
  return {
    holders: copies.filter(({ isWhole }) => isWhole).map(({ node }) => node),
    behind: copies.filter(({ isWhole }) => !isWhole).map(({ node }) => node),
  };
}

async function documentRow(store: Store<unknown>, prefix: string): Promise<GroupRow> {
  const keys: string[] = [];
  for await (const key of store.keys({ prefix })) if (keys.push(key) > mostKeys) break;
  const parts = await Promise.all(keys.slice(0, mostKeys).map(async (key) => holdingOf(await store.inspect(key))));
  const sum = parts.flatMap(({ siblings }) => siblings).reduce((sum, version) => sum + version.bytes, 0);
  const size = keys.length > mostKeys ? `> ${bytes(sum)}` : bytes(sum);
  const nodes = [...new Set(parts.flatMap(({ holders, behind }) => [...holders, ...behind]))];
  const hasAll = (node: NodeId): boolean => parts.every(({ holders }) => holders.includes(node));
  return {
    name: prefix.slice('yjs/'.length, -1).replace(/%2[5F]/g, decodeURIComponent),
    text: msg(str`Yjs document, ${size}`),
    holders: nodes.filter(hasAll),
    behind: nodes.filter((node) => !hasAll(node)),
  };
}
