import { expect, test } from 'vitest';
import { keyLineOf, lineOf } from '../../../src/backup/room-file/record.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { importRoom } from '../../../src/index.ts';
import { openPresence } from '../../../src/presence/open-presence.ts';
import { ring, within } from '../../../src/store/store.fixture.ts';

const nested = (levels: number, around: (inner: unknown) => unknown): unknown =>
  Array.from({ length: levels }).reduce(around, 0);

/** A value that fails the test if anything reads on behind its first member. */
const before = (first: unknown) => ({
  first,
  get rest(): never {
    throw new Error('the value was read to its end');
  },
});

test.each([
  ['20,000 levels', () => nested(20_000, (inner) => ({ inner })), /levels/],
  ['2^40 shared arrays', () => nested(40, (inner) => [inner, inner]), /bytes/],
  ['a long text', () => before('x'.repeat(2e6)), /bytes/],
  ['a long array', () => before(Array(2e6).fill(0)), /bytes/],
])('%s are refused by the error of a limit', async (_, make, message) => {
  const { a } = await ring(1);
  const [list, presence, value] = [await within(openCollection(a, 'todo/')), openPresence(a), make()];
  const calls = [
    () => list.set('1', { value }),
    () => list.patch('1', { value }),
    () => list.add('1', 'tags' as never, value as never),
    () => a.put('key', value as never),
    async () => presence.set({ value }),
  ];
  for (const call of calls)
    await expect(call(), `${call}`).rejects.toMatchObject({
      name: 'ValueTooLargeError',
      message: expect.stringMatching(message),
    });
});

test('an import refuses each oversized line by the error of its limit, and takes the others', async () => {
  const { a } = await ring(1);
  const values = ['['.repeat(20_000) + ']'.repeat(20_000), `"${'\\n'.repeat(1e7)}"`, `[${'1,'.repeat(2e6)}1]`, '1'];
  const file = values.map((value, at) => `{"key":"k${at}","value":${value}}\n`).join('');
  const outcomes: { line: number }[] = [];
  const read = async () => {
    for await (const outcome of importRoom(a, file)) outcomes[outcome.line - 1] = outcome;
  };
  await within(read());
  expect(outcomes).toMatchObject([
    ...[0, 1, 2].map((at) => ({ key: `k${at}`, status: 'rejected', reason: { name: 'ValueTooLargeError' } })),
    { key: 'k3', status: 'fulfilled' },
  ]);
});

test('[FILE-1] bytes that are JSON of 20,000 levels are exported, and read again as they were', () => {
  const values = [new TextEncoder().encode('['.repeat(20_000) + ']'.repeat(20_000))];
  expect(keyLineOf(JSON.parse(lineOf('deep', { values, context: '' }))).values).toEqual(values);
});
