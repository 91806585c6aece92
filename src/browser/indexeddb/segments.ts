/** Which segment has which keys. A segment's own key names its first and its last row, so this needs no record that damage could take away. */
import { placeIn } from '../../core/basics/sorted.ts';
import type { SegmentKey } from './schema.ts';

/** The keys from `first` to `last`. They have one segment, unless damage has changed the key of a segment. */
export interface Span {
  readonly first: string;
  readonly last: string;
  readonly segments: readonly SegmentKey[];
}

/** The spans are sorted, and do not overlap. */
export function spansOf(segments: readonly SegmentKey[]): Span[] {
  const spans: Span[] = [];
  for (const segment of segments.toSorted(([, a], [, b]) => (a < b ? -1 : Number(a > b)))) {
    const [, first, last] = segment;
    const before = spans.at(-1);
    if (before === undefined || before.last < first) spans.push({ first, last, segments: [segment] });
    else
      spans[spans.length - 1] = {
        first: before.first,
        // biome-ignore lint/complexity/useMathMinMax: keys are text.
        last: before.last < last ? last : before.last,
        segments: [...before.segments, segment],
      };
  }
  return spans;
}

/** The place of the first span that ends with this key or after it. */
export const placeOf = (spans: readonly Span[], key: string): number => placeIn(spans, ({ last }) => last < key);

/** The span whose segment gets a row of this key. A key between two spans goes to the later one. */
export const spanFor = (spans: readonly Span[], key: string): Span | undefined =>
  spans[placeOf(spans, key)] ?? spans.at(-1);

/** Splits the segments where their numbers do not follow each other. A step of compaction writes such a run. */
export function runsOf(segments: readonly SegmentKey[]): SegmentKey[][] {
  const runs: SegmentKey[][] = [];
  for (const [at, segment] of segments.entries()) {
    if (segments[at - 1]?.[0] === segment[0] - 1) runs.at(-1)?.push(segment);
    else runs.push([segment]);
  }
  return runs;
}
