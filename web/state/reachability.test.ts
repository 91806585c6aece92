import { expect, test } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { ownFirst } from './reachability.ts';

test('the own node is the first, and the others follow as round a circle; without it they stay', () => {
  const view = new FixtureStore({ members: [{ status: 'up' }] }).view();
  const of = (...ids: string[]) =>
    ownFirst(
      ids.map((id) => ({ id })),
      view,
    ).map(({ id }) => id);
  expect(of('a', 'b', view.self.id, 'c')).toEqual([view.self.id, 'c', 'a', 'b']);
  expect(of('a', 'b')).toEqual(['a', 'b']);
});
