// @vitest-environment happy-dom
import type { StandardSchemaV1 } from '@standard-schema/spec';
import { expect, test, vi } from 'vitest';
import { ring, until, within } from '../../store/store.fixture.ts';
import { openCollection } from '../open-collection.ts';

const slowSchema: StandardSchemaV1<unknown, { title: string }> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value: unknown) =>
      new Promise<{ value: { title: string } }>((resolve) => setTimeout(resolve, 200, { value })),
  },
};

test('a control keeps its typed text under a slow schema, while another device edits another field', async () => {
  const { a, b } = await ring(2);
  const theirs = await within(openCollection(b, 'todo/'));
  await within(theirs.set('1', { title: '', likes: 0 }));
  const control = document.body.appendChild(document.createElement('input'));
  const todos = await within(openCollection(a, 'todo/', { schema: slowSchema }));
  await until(() => todos.get('1') !== undefined);
  todos.subscribe(({ items }) => {
    control.value = items.get('1')?.title ?? '';
  });
  control.addEventListener('input', () => void todos.patch('1', { title: control.value }));
  for (const [at, letter] of [...'the quick brown fox'].entries()) {
    control.value += letter;
    control.dispatchEvent(new Event('input', { bubbles: true }));
    if (at % 3 === 0) void theirs.increment('1', 'likes');
    await vi.advanceTimersByTimeAsync(120);
  }
  await vi.advanceTimersByTimeAsync(60_000);
  expect([control.value, theirs.get('1')]).toEqual(['the quick brown fox', { title: 'the quick brown fox', likes: 7 }]);
  await within(todos.close());
});
