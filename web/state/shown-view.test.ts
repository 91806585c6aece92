import { expect, test } from 'vitest';
import { idOf, isolate, nobody, primariesOf, ring, until, within } from '../../src/store/store.fixture.ts';
import { commandKey } from './network-partition.ts';
import { shownView } from './shown-view.ts';

test.each([
  [commandKey, 0],
  ['tea', 1],
])('a hint of %s counts as %i', async (key, held) => {
  const { opened, a } = await ring(4);
  const gone = opened.find((store) => store !== a && primariesOf(a, key).includes(idOf(store))) ?? nobody();
  const standIn = opened.find((store) => !primariesOf(a, key).includes(idOf(store))) ?? nobody();
  isolate(opened, gone);
  await until(() => a.view().members.some(({ id, status }) => id === idOf(gone) && status === 'unreachable'));
  await within(a.put(key, [], { w: 3 }));
  expect([standIn.view().hints.held, shownView(standIn).hints.held]).toEqual([1, held]);
});
