import { expect, test } from 'vitest';
import { Buckets } from './buckets.ts';
import { Comparison } from './comparison.ts';

/** The second question of a holder whose first key differs at the source. */
function secondQuery(keys: number) {
  const [own, theirs] = [new Buckets(), new Buckets()];
  const state = (count: number) => ({ seen: [], live: [{ dot: ['writer', count] as const }] });
  for (let at = 0; at < keys; at++) {
    own.set(`todo/${at}`, state(1));
    theirs.set(`todo/${at}`, state(at === 0 ? 2 : 1));
  }
  const comparison = Comparison.ofCovered(own, [0], 1, 'exact');
  const query = comparison.next([]) ?? expect.unreachable();
  const checksums = query.kind === 'checksums' ? query.ranges.map((range) => theirs.checksum([range], true)) : [];
  comparison.answered(query, { type: 'prefix-fetched', id: 1, seq: 1, checksums, states: [], next: 0 });
  return comparison.next([]);
}

test('[PREFIX-6] a holder of a short list asks for the range that differs with its values', () => {
  expect(secondQuery(40)).toMatchObject({ kind: 'list', brief: false, ranges: { length: 1 } });
});

test('[PREFIX-6] a holder of a long list searches further', () => {
  expect(secondQuery(400)?.kind).toBe('checksums');
});
