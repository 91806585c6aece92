/** A *pack* has the entries of a range of keys as one text and one buffer, which a browser reads far sooner than their records. */
import { concatBytes } from '@noble/hashes/utils.js';
import type { Entry, StoredEntries } from '../../core/storage.ts';
import type { Checked } from './checksums.ts';

/** The range has `from`, and the keys before `to`. */
export type PackKey = [kind: 'pack', from: string, to: string];

export interface Pack extends Checked {
  /** The rows as JSON. */
  readonly text: string;
  /** The small values of all rows, one after the other. */
  readonly bytes: Uint8Array;
}

type Row = readonly [key: string, entry: Entry, ...lengths: (readonly [dot: string, length: number])[]];

export function pack(entries: StoredEntries): Pack {
  const rows = entries.map(
    ([key, { preloaded = [], ...entry }]): Row => [
      key,
      entry,
      ...Array.from(preloaded, ([dot, { length }]) => [dot, length] as const),
    ],
  );
  const values = entries.flatMap(([, { preloaded }]) => [...(preloaded?.values() ?? [])]);
  return { text: JSON.stringify(rows), bytes: concatBytes(...values) };
}

export function unpack({ text, bytes }: Pack): StoredEntries {
  let at = 0;
  return (JSON.parse(text) as Row[]).map(([key, entry, ...lengths]) => {
    const preloaded = new Map<string, Uint8Array>();
    for (const [dot, length] of lengths) {
      preloaded.set(dot, bytes.subarray(at, at + length));
      at += length;
    }
    return [key, Object.assign(entry, { preloaded })];
  });
}
