/** No single message keeps a node busy for long, be it sound or not ([VER-8], [NET-3]). */
import { expect, test, vi } from 'vitest';
import { joinSeen, seenOf } from '../core/dynamo/version/seen.ts';
import { type KeyState, merge, type VersionMetadata } from '../core/dynamo/version/state.ts';
import { compareDots } from '../core/ids.ts';
import { decode } from './codec.ts';
import { rejected } from './rejected.ts';
import { unpack } from './unpack.ts';

vi.mock('./unpack.ts');

/** A list that throws after this many reads of its items. Reads measure work in the same way on every machine. */
function withReadLimit<T>(list: readonly T[], limit: number): readonly T[] {
  let reads = 0;
  return new Proxy(list, {
    get(target, name) {
      if (name !== 'length' && ++reads > limit)
        throw new Error(`a list of ${list.length} was read over ${limit} times`);
      return Reflect.get(target, name);
    },
  });
}

test('[VER-8] a merge of large states does not compare each version with each other', () => {
  const count = 5000;
  // Enough for some binary searches for each version.
  const limited = ({ seen, live }: KeyState): KeyState => ({
    seen: withReadLimit(seen, 100 * count),
    live: withReadLimit(live, 100 * count),
  });
  const actor = (at: number) => `${at.toString(32).padStart(10, '2').replaceAll('0', 'y').replaceAll('1', 'z')}`;
  const stateOf = (from: number) => {
    const dots = Array.from({ length: count }, (_, at) => [actor(at * 2 + from), 1] as const).sort(compareDots);
    return { seen: seenOf(dots, 0), live: dots.map((dot): VersionMetadata => ({ dot, size: 1, time: 0 })) };
  };
  const [a, b] = [stateOf(0), stateOf(1)];
  const both = { seen: joinSeen(a.seen, b.seen), live: a.live };
  expect(merge(limited(a), limited(b)).live.length).toBe(2 * count);
  expect(merge(limited(both), limited(b)).live.length).toBe(count);
});

test('[NET-3] each event of a junk history is refused at its first fault', () => {
  const events = Array.from({ length: 40 }, (_, at) => ({
    stamp: [at, 'aaaaaaaaaaaa'],
    kind: 'checkpoint',
    members: withReadLimit(new Array(1000).fill(0), 10),
  }));
  vi.mocked(unpack).mockReturnValueOnce({ type: 'history', events });
  expect(decode(new Uint8Array())).toEqual(rejected('schema'));
});
