/**
 * A ring of an earlier build as test data: what its nodes had on disk, and what it answered for each key. Each line has
 * one JSON value, so a change of one record changes one line.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { ReplicaState, Versions } from '../../src/index.ts';

export const recordedRings = [
  'tabring-0.1.0',
  'tabring-12d161e',
  'tabring-0.2.0',
  'tabring-4fdff1c',
  'tabring-1.0.0',
] as const;

/** One database. Values are bytes, kept as base64. */
export interface RecordedNode {
  readonly node: string;
  readonly version: number;
  readonly stores: Readonly<Record<string, readonly StoredRecord[]>>;
}

/** All keys are texts, numbers, or lists of those. */
export type StoredRecord = readonly [key: string | number | (string | number)[], value: unknown];

export interface Recording {
  readonly build: string;
  /** Wall time in ms. */
  readonly at: number;
  /** The local storage of the profile that all its nodes shared. */
  readonly zone: string;
  /** A member that was closed. It is not among the nodes, and they hold hints for it. */
  readonly away: string;
  /** The ring's answer for each key. */
  readonly got: Readonly<Record<string, Versions<unknown>>>;
  /** The versions of the key that each node held. Only the recording of 12d161e has them. */
  readonly inspected: Readonly<Record<string, readonly ReplicaState<unknown>[]>>;
  readonly nodes: readonly RecordedNode[];
}

/** The database of a lone device with a long list, in version 3. README.md describes its items. */
export const recordedList = (): RecordedNode[] =>
  JSON.parse(gunzipSync(readFileSync(new URL('tabring-674a24ef.list.json.gz', import.meta.url))).toString());

/** Records belong to the node that the last line before them names. */
export function recordingOf(build: (typeof recordedRings)[number]): Recording {
  const text = gunzipSync(readFileSync(new URL(`${build}.ring.jsonl.gz`, import.meta.url))).toString();
  const [head, ...lines] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const got: Record<string, Versions<unknown>> = {};
  const inspected: Record<string, ReplicaState<unknown>[]> = {};
  const nodes: { node: string; version: number; stores: Record<string, StoredRecord[]> }[] = [];
  for (const line of lines) {
    const stores = nodes.at(-1)?.stores;
    if ('got' in line) got[line.key] = line.got;
    if ('inspected' in line) inspected[line.key] = line.inspected;
    if ('node' in line) {
      const { stores: names = [], ...node } = line;
      nodes.push({ ...node, stores: Object.fromEntries(names.map((name: string) => [name, []])) });
    } else if ('store' in line && stores !== undefined)
      stores[line.store] = [...(stores[line.store] ?? []), line.record];
  }
  return { ...head, got, inspected, nodes };
}

/**
 * The versions and keys of a replica, without the writes that it has seen: earlier builds noted these with each
 * version, and kept deletions as versions.
 */
export const heldBy = (replicas: readonly ReplicaState<unknown>[]) =>
  replicas.map(({ versions, ...replica }) => ({
    ...replica,
    versions: versions.filter(({ deleted }) => !deleted).map(({ dot, bytes }) => ({ dot, bytes })),
  }));
