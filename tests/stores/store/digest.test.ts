import { expect, test } from 'vitest';
import { idOf, isolate, nobody, primariesOf, ring, until, within } from '../../../src/store/store.fixture.ts';

test('the view of another node has its links both ways, its keys and its hints', async () => {
  const { opened, a } = await ring(4);
  const gone = opened.find((store) => store !== a && primariesOf(a, 'k').includes(idOf(store))) ?? nobody();
  const fallback = opened.find((store) => !primariesOf(a, 'k').includes(idOf(store))) ?? nobody();
  isolate(opened, gone);
  await until(() => a.view().members.some(({ id, status }) => id === idOf(gone) && status === 'unreachable'));
  await within(a.put('k', ['tea'], { w: 3 }));
  const digest = await within(a.ask(idOf(fallback)));
  expect(digest).toMatchObject({ node: idOf(fallback), keys: 1, hints: [{ for: idOf(gone), held: 1 }] });
  expect(digest.members.map(({ id }) => id).toSorted()).toEqual(
    opened
      .map(idOf)
      .filter((id) => id !== idOf(fallback))
      .toSorted(),
  );
  expect(digest.members).toContainEqual({ id: idOf(gone), status: 'unreachable', to: 'cut', from: 'cut' });
  expect(digest.p99).toEqual({ get: 0, put: 0 });
  expect((await within(a.ask(idOf(a)))).p99.put).toBeGreaterThanOrEqual(0);
});

test('the view of a node shows the direction of a cut', async () => {
  const { a, b, c } = await ring(3);
  b.faults.cut([idOf(c)], { direction: 'send' });
  const { members } = await within(a.ask(idOf(b)));
  expect(members).toContainEqual(expect.objectContaining({ id: idOf(c), to: 'cut', from: 'open' }));
  expect(members).toContainEqual({ id: idOf(a), status: 'up', to: 'open', from: 'open' });
});

test('a node is asked once a second, and one that is cut off is an error after 2 s', async () => {
  const { a, b, c } = await ring(3);
  const first = await within(a.ask(idOf(b)));
  const { at } = first;
  Object.assign(first, { keys: 99, at: 0 });
  // This is the earlier answer, and not the object that its reader has changed.
  expect(await within(a.ask(idOf(b)))).toMatchObject({ keys: 0, at });
  await until(async () => (await a.ask(idOf(b))).at !== at, 2000);
  b.faults.cut([idOf(c)], { direction: 'send' });
  await expect(within(c.ask(idOf(b)))).rejects.toMatchObject({ name: 'TimeoutError' });
  await expect(within(a.ask('nobody'))).rejects.toMatchObject({ name: 'TimeoutError' });
  const open = expect(a.ask('nobody')).rejects.toMatchObject({ name: 'ClosedError' });
  await within(a.close());
  await open;
  await expect(a.ask(idOf(c))).rejects.toMatchObject({ name: 'ClosedError' });
});
