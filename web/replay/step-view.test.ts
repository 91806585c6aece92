import { expect, test } from 'vitest';
import { recorded } from '../fixtures/recorded.ts';
import { viewOfStep } from './step-view.ts';

test('the merge says where each line has changed, also one that has gone', () => {
  const merged = {
    kind: 'merged' as const,
    ms: 1,
    lines: [
      { item: 'eggs', quantity: 1 },
      { item: 'lemon', quantity: 2 },
    ],
    messages: [],
  };
  const [cart] = viewOfStep({ ...recorded, steps: recorded.steps.with(4, merged) }, 4).carts;
  expect(cart?.lines?.map(({ item, quantity, origin }) => [item, quantity, origin])).toEqual([
    ['eggs', 1, 'the other side'],
    ['lemon', 2, 'Ada’s side'],
    ['honey', 0, 'the other side'],
  ]);
});

test('a side with tabs that the recording does not list is counted', () => {
  const { carts } = viewOfStep(
    {
      ...recorded,
      unlisted: [
        { count: 7, isExact: true },
        { count: 0, isExact: false },
      ],
    },
    2,
  );
  expect(carts.map(({ title }) => title)).toEqual(['9 tabs', 'at least 2 tabs']);
});

test.each([
  [4, 'adds Honey.'],
  [1, 'reduces Honey from 3 to 1.'],
  [0, 'removes Honey.'],
])('a change from 3 jars to %i: "%s"', (quantity, words) => {
  const steps = recorded.steps.map((step, at) => ({
    ...step,
    lines: [{ item: 'honey', quantity: at < 2 ? 3 : quantity }].filter((line) => line.quantity > 0),
  }));
  expect(viewOfStep({ ...recorded, steps }, 2).sentence).toContain(`Ada’s side ${words}`);
});
