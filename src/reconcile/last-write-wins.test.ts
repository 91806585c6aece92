import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { lastWriteWins, type Timed, written } from './last-write-wins.ts';

fc.configureGlobal({ seed: 20_071_014 });

const anyTimed: fc.Arbitrary<Timed<string>> = fc.record({ at: fc.nat({ max: 3 }), value: fc.string({ maxLength: 2 }) });

describe('last write wins', () => {
  test('takes the latest, whatever the order of the siblings', async () => {
    await fc.assert(
      fc.property(fc.array(anyTimed, { minLength: 1 }), (siblings) => {
        const last = lastWriteWins(siblings);
        expect(lastWriteWins(siblings.toReversed())).toEqual(last);
        expect(last?.at).toBe(Math.max(...siblings.map(({ at }) => at)));
        expect(siblings).toContainEqual(last);
      }),
    );
  });

  test('is undefined without siblings', () => {
    expect(lastWriteWins([])).toBeUndefined();
  });

  test('a write is later than all that its writer has seen, even under a slow clock', () => {
    const seen = [
      { at: 90, value: 'a' },
      { at: 100, value: 'b' },
    ];
    expect(written(seen, 'c', 50)).toEqual({ at: 101, value: 'c' });
    expect(written(seen, 'c', 150)).toEqual({ at: 150, value: 'c' });
    expect(lastWriteWins([...seen, written(seen, 'c', 50)])?.value).toBe('c');
    // A value with an impossible time does not win over later writes.
    const wrong = [
      { at: Number.MAX_VALUE, value: 'x' },
      { at: Number.NaN, value: 'y' },
    ];
    expect(written(wrong, 'd', 50)).toEqual({ at: 50, value: 'd' });
    expect(lastWriteWins([...wrong, { at: 50, value: 'd' }])?.value).toBe('d');
    const [inNanoseconds] = [{ at: 1.7e18, value: 'z' }];
    expect(written([inNanoseconds], 'a', 1.7e12).at).toBeGreaterThan(1.7e18);
  });
});

test.each([['tea', 'rum'], [['tea'], ['rum']], [1, 2], [null], [{ title: 'tea' }], [{ at: '2027-01-08', value: 1 }]])(
  'a version without a time is refused, and a timed write replaces it: %j',
  (...plain) => {
    const siblings = [{ at: 9, value: 'a' }, ...plain] as Timed<string>[];
    expect(() => lastWriteWins(siblings)).toThrow(/has no time.*written/);
    expect(written(siblings, 'b', 5)).toEqual({ at: 10, value: 'b' });
  },
);

test('a write without a time is refused', () => {
  expect(() => written([], 'a', undefined as never)).toThrow('Date.now()');
});
