/** Which page has which keys. A page's own key names its first and its last row, so this needs no record that damage could take away. */
import { placeIn } from '../../core/basics/sorted.ts';
import type { PageKey } from './schema.ts';

/** The keys from `first` to `last`. They have one page, unless damage has changed the key of a page. */
export interface Span {
  readonly first: string;
  readonly last: string;
  readonly pages: readonly PageKey[];
}

/** The spans are sorted, and do not overlap. */
export function spansOf(pages: readonly PageKey[]): Span[] {
  const spans: Span[] = [];
  for (const page of pages.toSorted(([, a], [, b]) => (a < b ? -1 : Number(a > b)))) {
    const [, first, last] = page;
    const before = spans.at(-1);
    if (before === undefined || before.last < first) spans.push({ first, last, pages: [page] });
    else
      spans[spans.length - 1] = {
        first: before.first,
        // biome-ignore lint/complexity/useMathMinMax: keys are text.
        last: before.last < last ? last : before.last,
        pages: [...before.pages, page],
      };
  }
  return spans;
}

/** The place of the first span that ends with this key or after it. */
export const placeOf = (spans: readonly Span[], key: string): number => placeIn(spans, ({ last }) => last < key);

/** Splits the pages where their numbers do not follow each other. A step of compaction writes such a run. */
export function runsOf(pages: readonly PageKey[]): PageKey[][] {
  const runs: PageKey[][] = [];
  for (const [at, page] of pages.entries()) {
    if (pages[at - 1]?.[0] === page[0] - 1) runs.at(-1)?.push(page);
    else runs.push([page]);
  }
  return runs;
}
