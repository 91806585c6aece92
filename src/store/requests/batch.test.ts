import { expect, test } from 'vitest';
import { KeyError } from '../../api/errors.ts';
import { importRoom } from '../../backup/restore/import-room.ts';
import { type CartItems, ring, within } from '../store.fixture.ts';

const entriesOf = (...keys: string[]) => keys.map((key): [string, CartItems] => [key, ['tea']]);

test('an awaited putMany writes each entry once, however often it is awaited', async () => {
  const { a } = await ring(1);
  const batch = a.putMany(entriesOf('a', 'b'));
  const [outcomes, again] = await within(Promise.all([batch, batch.finally(() => undefined)]));
  expect(outcomes.map(({ key }) => key).sort()).toEqual(['a', 'b']);
  expect(again).toBe(outcomes);
  expect((await within(a.get('b'))).values).toEqual([['tea']]);
});

test('it rejects with each failure, after it has written the other entries', async () => {
  const { a } = await ring(1);
  const error = await within(a.putMany(entriesOf('', 'a', '')).catch((error: unknown) => error));
  expect(error).toBeInstanceOf(AggregateError);
  expect(error).toMatchObject({
    message: expect.stringMatching(/2 of 3 entries failed.*at least one character/),
    errors: [expect.any(KeyError), expect.any(KeyError)],
  });
  expect((await within(a.get('a'))).values).toEqual([['tea']]);
});

test('it rejects with the reason of its signal', async () => {
  const { a } = await ring(1);
  const reason = new Error('mine');
  await expect(within(Promise.resolve(a.putMany(entriesOf('a'), { signal: AbortSignal.abort(reason) })))).rejects.toBe(
    reason,
  );
});

test('a loop over an awaited batch gets each outcome, also those that have failed', async () => {
  const { a } = await ring(1);
  const batch = a.putMany(entriesOf('a', '', 'b'));
  const failing = batch.catch((error: unknown) => error);
  const keysOf = async () => (await within(Array.fromAsync(batch))).map(({ key }) => key).sort();
  expect(await keysOf()).toEqual(['', 'a', 'b']);
  expect(await failing).toBeInstanceOf(AggregateError);
  expect(await keysOf()).toEqual(['', 'a', 'b']);
});

test('awaiting a batch that a loop has begun is refused, and takes no outcome from the loop', async () => {
  const { a } = await ring(1);
  const batch = a.putMany(entriesOf('a', '', 'b'));
  const looping = Array.fromAsync(batch);
  await expect(within(Promise.resolve(batch))).rejects.toThrow('a loop is already reading');
  expect(await within(looping)).toHaveLength(3);
});

test('an awaited import names the line that has failed', async () => {
  const { a } = await ring(1);
  const file = new Blob(['{"key":"a","value":[]}\n{"ke\n{"key":"b","value":[]}\n']);
  await expect(within(importRoom(a, file).then())).rejects.toThrow('The first, in line 2:');
});
