import { beforeEach, expect, test, vi } from 'vitest';
import type { KeyOutcome } from '../../api/request-options.ts';
import { onAbort } from '../../async/on-abort.ts';
import { type BulkOperation, outcomesOf } from './bulk-requests.ts';

/** All requests start within one turn of the page, however busy the machine is. */
beforeEach(() => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
});

/** The test answers the requests. There is always room for more. */
function manyOf(more: Partial<BulkOperation<string, string>> = {}) {
  const answers = new Map<string, { resolve: (value: string) => void; reject: (error: unknown) => void }>();
  const many: BulkOperation<string, string> = {
    signals: [],
    requests: { isBusy: false, room: async () => undefined },
    answerBytes: 0,
    take: (key) => ({
      key,
      request: (signal) =>
        new Promise((resolve, reject) => {
          answers.set(key, { resolve, reject });
          onAbort([signal], reject);
        }),
    }),
    ...more,
  };
  const answer = (key: string): void => answers.get(key)?.resolve(`${key}!`);
  return { many, answers, answer };
}

/** Resolves when nothing more happens by itself. */
const quiet = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Waits until there is no room for more requests. A busy machine needs several turns for that. */
async function full(answers: ReadonlyMap<string, unknown>): Promise<void> {
  while (answers.size < 512) await quiet();
  await quiet();
}

/** A million entries, and how many of them were taken. */
function million() {
  const source = { taken: 0, ended: false };
  function* entries(): Generator<string> {
    try {
      for (; source.taken < 1_000_000; source.taken++) yield `${source.taken}`;
    } finally {
      source.ended = true;
    }
  }
  return { source, entries: entries() };
}

async function all(
  outcomes: AsyncIterable<KeyOutcome<string>>,
): Promise<{ told: KeyOutcome<string>[]; error?: unknown }> {
  const told: KeyOutcome<string>[] = [];
  try {
    for await (const outcome of outcomes) told.push(outcome);
  } catch (error) {
    return { told, error };
  }
  return { told };
}

test('each entry has its outcome, with its place, in the order in which they end', async () => {
  const { many, answers, answer } = manyOf();
  const outcomes = all(outcomesOf(['a', 'b', 'c'], many));
  await quiet();
  answer('c');
  answers.get('a')?.reject('no');
  await quiet();
  answer('b');
  expect(await outcomes).toEqual({
    told: [
      { index: 2, key: 'c', status: 'fulfilled', value: 'c!' },
      { index: 0, key: 'a', status: 'rejected', reason: 'no' },
      { index: 1, key: 'b', status: 'fulfilled', value: 'b!' },
    ],
  });
});

test('nothing is taken before the iteration, and then only as outcomes are read', async () => {
  const { many, answers, answer } = manyOf();
  const { source, entries } = million();
  const outcomes = outcomesOf(entries, many)[Symbol.asyncIterator]();
  await quiet();
  expect(source.taken).toBe(0);
  const first = outcomes.next();
  await full(answers);
  expect(answers.size).toBe(512);
  for (const key of [...answers.keys()]) answer(key);
  await quiet();
  // The reader has one outcome, and has not taken the others.
  expect(answers.size).toBe(512);
  expect((await first).value).toMatchObject({ index: 0, key: '0' });
  await outcomes.return?.();
  await quiet();
  expect(source).toEqual({ taken: 511, ended: true });
});

test('a full window is filled again a half at a time', async () => {
  const { many, answers, answer } = manyOf();
  const outcomes = all(outcomesOf(million().entries, many));
  await full(answers);
  for (let at = 0; at < 255; at++) answer(`${at}`);
  await quiet();
  expect(answers.has('512')).toBe(false);
  answer('255');
  await Promise.race([quiet(), outcomes]);
  expect([answers.has('767'), answers.has('768')]).toEqual([true, false]);
});

test('without room for a request no entry is taken', async () => {
  let room: () => void = () => undefined;
  const wait = () =>
    new Promise<void>((resolve) => {
      room = resolve;
    });
  const { many, answers } = manyOf({ requests: { isBusy: true, room: wait } });
  const { source, entries } = million();
  const outcomes = outcomesOf(entries, many)[Symbol.asyncIterator]();
  const first = outcomes.next();
  await quiet();
  expect(answers.size).toBe(0);
  room();
  await quiet();
  expect([...answers.keys()]).toEqual(['0']);
  answers.get('0')?.resolve('');
  await first;
  await outcomes.return?.();
  expect(source.taken).toBe(0);
});

test('an aborted signal ends the iteration, after the outcomes of all taken entries', async () => {
  const stop = new AbortController();
  const { many, answers, answer } = manyOf({ signals: [stop.signal] });
  const { source, entries } = million();
  const outcomes = all(outcomesOf(entries, many));
  await full(answers);
  answer('5');
  await quiet();
  stop.abort('enough');
  const { told, error } = await outcomes;
  expect(error).toBe('enough');
  expect(told).toHaveLength(512);
  expect(
    told.filter(({ status }) => status === 'rejected').map((outcome) => 'reason' in outcome && outcome.reason),
  ).toEqual(Array.from({ length: 511 }, () => 'enough'));
  expect(source.ended).toBe(true);
  expect(await all(outcomesOf(['a'], { ...many, signals: [stop.signal] }))).toEqual({ told: [], error: 'enough' });
});

test('a source that fails, or hangs, ends cleanly', async () => {
  const { many, answer } = manyOf();
  async function* failing(): AsyncGenerator<string> {
    yield 'a';
    throw new Error('no more');
  }
  const failed = all(outcomesOf(failing(), many));
  await quiet();
  answer('a');
  expect(await failed).toMatchObject({ told: [{ key: 'a', status: 'fulfilled' }], error: new Error('no more') });

  const stop = new AbortController();
  const hanging = { [Symbol.asyncIterator]: () => ({ next: () => new Promise<never>(() => undefined) }) };
  const hung = all(outcomesOf(hanging, { ...many, signals: [stop.signal] }));
  await quiet();
  stop.abort('enough');
  expect(await hung).toEqual({ told: [], error: 'enough' });
});

test('an iterator with invalid steps does not go on for ever', async () => {
  const nonsense = { [Symbol.iterator]: () => ({ next: () => 7 as never }) };
  expect(await all(outcomesOf(nonsense, manyOf().many))).toMatchObject({ told: [], error: expect.any(TypeError) });
});

test('an invalid entry has an outcome, and stops no other', async () => {
  const { many, answer } = manyOf();
  const take: typeof many.take = (key) => {
    if (key === 'bad') throw new TypeError('no entry');
    return many.take(key);
  };
  const outcomes = all(outcomesOf(['bad', 'a'], { ...many, take }));
  await quiet();
  answer('a');
  expect((await outcomes).told).toEqual([
    { index: 0, key: undefined, status: 'rejected', reason: new TypeError('no entry') },
    { index: 1, key: 'a', status: 'fulfilled', value: 'a!' },
  ]);
});

test('a text, or a source that cannot be iterated, is a TypeError at once', () => {
  const { many } = manyOf();
  for (const source of [undefined, null, 7, 'abc', {}, () => 1, { [Symbol.iterator]: 1 }]) {
    expect(() => outcomesOf(source as never, many)).toThrow(TypeError);
  }
});

test('a page has its turn even while all answers come from memory', async () => {
  vi.restoreAllMocks();
  const stop = new AbortController();
  const { many } = manyOf({ signals: [stop.signal], take: (key) => ({ key, request: async () => key }) });
  const { entries, source } = million();
  setTimeout(() => stop.abort(), 20);
  const all = async () => {
    for await (const _ of outcomesOf(entries, many));
  };
  await expect(all()).rejects.toThrow('aborted');
  expect(source.taken).toBeLessThan(1_000_000);
});
