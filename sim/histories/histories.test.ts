import { afterAll, expect, test } from 'vitest';
import { Runner } from './runner.ts';

const runner = await Runner.start();
afterAll(() => runner.close());

test('a history is the same when it is replayed after another one', async () => {
  const hashOf = async (seed: number) => (await runner.play({ seed })).hash;
  const first = await hashOf(1);
  expect(await hashOf(2)).not.toBe(first);
  expect(await hashOf(1)).toBe(first);
});

for (const story of (await runner.titles()) ?? [])
  test(story, async () => {
    const outcome = await runner.play({ seed: 1, story });
    expect(outcome?.violations, `npm run sim -- histories --story "${story}" --trace`).toEqual([]);
  });
