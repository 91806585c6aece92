import { expect, test, vi } from 'vitest';
import type { CutRule } from '../../../src/api/fault-port.ts';
import { faultPortOf } from '../../../src/store/internals.ts';
import { idOf, open, ring, until, within } from '../../../src/store/store.fixture.ts';

test('a rule cuts off a later peer before its first message, until the rule ends', async () => {
  const { hub, a } = await ring(1);
  await within(a.put('cart', ['tea']));
  const rule: CutRule = { cuts: () => true };
  faultPortOf(a).follow(rule);
  const late = await open(hub);
  late.faults.heal();
  await vi.advanceTimersByTimeAsync(10_000);
  expect([late.view().members.length, late.view().keys]).toEqual([1, 0]);
  faultPortOf(a).unfollow(rule);
  await until(() => late.view().keys === 1);
});

test('a rule may give way to a heal of the other end', async () => {
  const { a, b, c } = await ring(3);
  const healed = new Set<string>();
  faultPortOf(a).follow({ cuts: (_, { id }) => !healed.has(id), healed: (id) => void healed.add(id) });
  b.faults.heal();
  expect(a.view().links.filter(({ state }) => state === 'cut')).toMatchObject([{ peer: idOf(c) }]);
});

test('the end of a rule leaves the cuts of `faults.cut` at both ends', async () => {
  const { a, b, c } = await ring(3);
  const rule: CutRule = { cuts: () => true };
  a.faults.cut([idOf(b)]);
  c.faults.cut([idOf(a)]);
  faultPortOf(a).follow(rule);
  faultPortOf(a).unfollow(rule);
  const cuts = [a, c].map((store) => store.view().links.filter(({ state }) => state === 'cut'));
  expect(cuts).toMatchObject([[{ peer: idOf(b) }], [{ peer: idOf(a) }]]);
});

test('a rule may cut one direction, and `faults.cut` adds the other', async () => {
  const { a, b } = await ring(2);
  const rule: CutRule = { cuts: (_, { way }) => way === 'send' };
  const cut = () => faultPortOf(a).transport.links()[0]?.cut;
  faultPortOf(a).follow(rule);
  expect(cut()).toBe('send');
  a.faults.cut([idOf(b)], { direction: 'receive' });
  expect(cut()).toBe('both');
  faultPortOf(a).unfollow(rule);
  expect(cut()).toBe('receive');
});
