/** The notes of 1.4.0: `[kept, ...after, short passages, { blocks, seen, long, ends, version: 3 }]`. */
import type { Doc } from 'yjs';
import { restoresName } from '../restores/notes.ts';
import type { Passage } from './passages.ts';
import type { RemovedBlocks } from './removed-blocks.ts';
import type { FormatEnds } from './removed-formats.ts';

export interface Restore extends RemovedBlocks {
  readonly client: number;
  /** The length of the content that it has left in place. */
  readonly kept: number;
  /** The restores that its document had. */
  readonly after: readonly number[];
  readonly ends: FormatEnds;
  readonly passages: readonly Passage[];
}

/** Earlier ones come first. */
export function restoresIn(doc: Doc): Restore[] {
  const notes = doc.share.has(restoresName) ? [...doc.getMap(restoresName)] : [];
  return notes
    .flatMap(([client, note]) => {
      if (!Array.isArray(note) || note.at(-1)?.version !== 3) return [];
      const [kept, ...rest] = note;
      const { blocks, seen, long, ends } = rest.at(-1);
      return {
        client: Number(client),
        kept,
        after: rest.filter(Number.isInteger),
        passages: [...rest.at(-2), ...long],
        blocks,
        seen,
        ends,
      };
    })
    .sort((a, b) => a.after.length - b.after.length || a.client - b.client);
}
