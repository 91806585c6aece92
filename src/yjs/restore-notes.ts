/** Each restore is one Yjs client, and notes itself in a map of the document. */
import type { Doc } from 'yjs';
import { isLong, type Passage } from './passages.ts';
import type { RemovedBlocks } from './removed-blocks.ts';
import type { FormatEnds } from './removed-formats.ts';

export const restoresName = '$tabring.restores';

export interface Restore extends RemovedBlocks {
  readonly client: number;
  /** The length of the content that it has left in place. */
  readonly kept: number;
  /** The restores that its document had. */
  readonly after: readonly number[];
  /** Older notes have no blocks. */
  readonly isOlder: boolean;
  /** As in its passages. Notes before version 3 have neither this nor `ends`. */
  readonly version?: 3;
  readonly ends?: FormatEnds;
  readonly passages: readonly Passage[];
}

/** Earlier ones come first. */
export function restoresIn(doc: Doc): Restore[] {
  const notes = doc.share.has(restoresName) ? [...doc.getMap(restoresName)] : [];
  return notes
    .flatMap(([client, note]) => {
      if (!Array.isArray(note)) return [];
      const [kept, ...rest] = note;
      const { blocks, seen = {}, long = [], ends, version } = rest.find((part) => part?.blocks) ?? {};
      return {
        client: Number(client),
        kept,
        after: rest.filter(Number.isInteger),
        passages: [...(rest.find(Array.isArray) ?? []), ...long],
        blocks: blocks ?? [],
        seen,
        ends,
        version,
        isOlder: !blocks,
      };
    })
    .sort((a, b) => a.after.length - b.after.length || a.client - b.client);
}

export function noteRestore(
  doc: Doc,
  kept: number,
  passages: readonly Passage[],
  removed: RemovedBlocks,
  ends: FormatEnds,
): void {
  const after = restoresIn(doc).map(({ client }) => client);
  // Older tabs must not find the long passages, or they would make a second copy by character.
  const [short, long] = [passages.filter((each) => !isLong(each)), passages.filter(isLong)];
  doc
    .getMap(restoresName)
    .set(`${doc.clientID}`, [kept, ...after.sort(), short, { ...removed, long, ends, version: 3 }]);
}
