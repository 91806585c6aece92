import { expect, test } from 'vitest';
import { KeyError } from '../../api/errors.ts';
import { type CartItems, ring, within } from '../store.fixture.ts';

const entriesOf = (...keys: string[]) => keys.map((key): [string, CartItems] => [key, ['tea']]);

test('[API-41] an awaited putMany writes each entry once, however often it is awaited', async () => {
  const { a } = await ring(1);
  const batch = a.putMany(entriesOf('a', 'b'));
  const [outcomes, again] = await within(Promise.all([batch, batch.finally(() => undefined)]));
  expect(outcomes.map(({ key }) => key).sort()).toEqual(['a', 'b']);
  expect(again).toBe(outcomes);
  expect((await within(a.get('b'))).values).toEqual([['tea']]);
});

test('[API-41] it rejects with each failure, after it has written the other entries', async () => {
  const { a } = await ring(1);
  const error = await within(a.putMany(entriesOf('', 'a', '')).catch((error: unknown) => error));
  expect(error).toBeInstanceOf(AggregateError);
  expect(error).toMatchObject({
    message: expect.stringMatching(/2 of 3 entries have failed.*at least one character/),
    errors: [expect.any(KeyError), expect.any(KeyError)],
  });
  expect((await within(a.get('a'))).values).toEqual([['tea']]);
});

test('[API-41] it rejects with the reason of its signal', async () => {
  const { a } = await ring(1);
  const reason = new Error('mine');
  await expect(within(Promise.resolve(a.putMany(entriesOf('a'), { signal: AbortSignal.abort(reason) })))).rejects.toBe(
    reason,
  );
});
