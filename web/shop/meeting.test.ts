import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type AddWinsMap, addWinsMap, createEditor } from '../../src/index.ts';
import { includes } from './added-by.ts';
import { Meeting, type Met, type Parting } from './meeting.ts';

const { add, addWins, emptyMap, merge, remove, setQuantity } = addWinsMap;
const before = add(add(emptyMap(), 'lemon', 5, 'a.1#1'), 'honey', 1, 'a.1#2');

/** The nodes a and b are on side A, all others on side B. */
const splitOf = (own: number) => ({ own, sideOf: (node: string) => (node < 'c' ? 0 : 1) });
const buy = (cart: AddWinsMap, item: string, node: string) => add(cart, item, 1, createEditor(node)());

/** A tab that has had these carts, and then hears versions as a page does. `hear` returns the merge that it then explains. */
function tab(parting: Parting | undefined, ...carts: AddWinsMap[]) {
  const meeting = new Meeting();
  let local = carts.at(-1) ?? emptyMap();
  let met: Met | undefined;
  for (const cart of carts) meeting.had(cart);
  meeting.part(parting);
  return (versions: AddWinsMap[], isSealed = false) => {
    met = meeting.hear(local, versions, isSealed) ?? met;
    local = versions.reduce(merge, local);
    meeting.had(local);
    return met && { ...met, sides: met.sides.map(({ cart }) => cart), own: met.sides.findIndex(({ isOwn }) => isOwn) };
  };
}

const [ours, theirs] = [buy(before, 'pear', 'a'), buy(before, 'milk', 'c')];
const inSplit = { isCut: true, before, split: splitOf(0) };

test('both sides of a split give the sides the same letters, even if the store never shows them together', () => {
  const met = { sides: [ours, theirs], before, isFromCut: true, apart: true };
  expect(tab(inSplit, before, ours)([theirs])).toEqual({ ...met, own: 0 });
  expect(tab({ ...inSplit, split: splitOf(1) }, before, theirs)([ours, theirs])).toEqual({ ...met, own: 1 });
});

test('a tab that has disconnected itself is side A, also for the tab that has seen only its silence', () => {
  expect(tab({ isCut: true, before }, before, ours)([theirs, ours])?.sides).toEqual([ours, theirs]);
  expect(tab({ isCut: false }, before, theirs)([theirs, ours])).toMatchObject({
    sides: [ours, theirs],
    before,
    isFromCut: false,
  });
});

test('versions of one side are no merge, and count as one side later', () => {
  const hear = tab(inSplit, before, ours);
  const near = [ours, buy(before, 'fish', 'b'), remove(before, 'honey')];
  expect(hear(near, true)).toBeUndefined();
  const far = [theirs, buy(before, 'oil', 'd')];
  expect(hear([...near, ...far])?.sides).toEqual([addWins(near), addWins(far)]);
});

test('a version that continues another one was not edited apart from it', () => {
  expect(tab(inSplit, before)([before, theirs])).toBeUndefined();
  expect(tab(undefined)([before, remove(before, 'lemon')])).toBeUndefined();
});

test('three sides that meet in stages stay three sides', () => {
  const hear = tab({ isCut: true, before }, before, ours);
  const third = remove(before, 'honey');
  hear([ours, theirs]);
  hear([merge(ours, theirs)]);
  expect(hear([merge(ours, theirs), third])).toMatchObject({ sides: [ours, theirs, third], before });
});

test('clicks at the same time after the merge are no part of the cut', () => {
  const hear = tab(inSplit, before, ours);
  hear([ours, theirs]);
  const both = merge(ours, theirs);
  expect(hear([buy(both, 'oil', 'b'), buy(both, 'fish', 'c')])).toMatchObject({
    before: both,
    isFromCut: false,
    apart: false,
  });
});

test('clicks at the same time are no part of a cut in which only one side has shopped', () => {
  const hear = tab(inSplit, before);
  hear([theirs]);
  expect(hear([buy(theirs, 'oil', 'b'), buy(theirs, 'fish', 'c')])).toMatchObject({ before: theirs, apart: false });
});

test('the cart before the cut stays unknown to a tab that has not had it', () => {
  const late = { isCut: true, split: splitOf(0) };
  expect(tab(undefined)([ours, theirs])).toMatchObject({ before: undefined, own: -1 });
  expect(tab(late, ours)([ours, theirs])).toMatchObject({ sides: [ours, theirs], before: undefined });
  // A read under quorum has found nothing, but the sides share the lemons.
  expect(tab(late, emptyMap(), ours)([ours, theirs])).toMatchObject({ before: undefined });
});

test('a change that the cut has kept from the other side is not shown as removed there', () => {
  const last = buy(before, 'fish', 'a');
  const hear = tab({ ...inSplit, before: last }, before, last);
  expect(hear([last, theirs])).toMatchObject({ sides: [last, theirs], before, isFromCut: false });
});

test('in any order of arrival, each side has a cart of its own, and their merge lacks nothing', async () => {
  const edits = fc.array(fc.tuple(fc.constantFrom('lemon', 'honey', 'milk'), fc.integer({ min: -2, max: 3 })), {
    minLength: 1,
    maxLength: 5,
  });
  const cartsOf = (node: string, steps: [string, number][]): AddWinsMap[] => {
    const tag = createEditor(node);
    const carts: AddWinsMap[] = [];
    for (const [item, more] of steps) {
      const cart = carts.at(-1) ?? before;
      if (more === 0) carts.push(remove(cart, item));
      else carts.push(more === 3 ? setQuantity(cart, item, 3, tag()) : add(cart, item, more, tag()));
    }
    return carts;
  };
  const arrivals = fc.array(fc.tuple(fc.nat(4), fc.boolean()), { maxLength: 5 });
  await fc.assert(
    fc.property(edits, edits, arrivals, (here, there, early) => {
      const [near, far] = [cartsOf('a', here), cartsOf('c', there)];
      const [own = before, other = before] = [near.at(-1), far.at(-1)];
      fc.pre(!includes(own, other) && !includes(other, own));
      const hear = tab(inSplit, before, ...near);
      let stored = own;
      for (const [at, isWrittenBack] of early) {
        const version = far[at] ?? other;
        hear([stored, version]);
        if (isWrittenBack) stored = merge(stored, version);
      }
      hear([stored, other]);
      const met = hear([merge(own, other)]);
      expect(met).toMatchObject({ before, isFromCut: true, apart: true });
      const [first, second = before] = met?.sides ?? [];
      expect(first).toEqual(own);
      // A last removal that this side has made too cannot be told from a merge.
      expect(far).toContainEqual(second);
      expect(merge(own, second)).toEqual(merge(own, other));
    }),
    { seed: 1, numRuns: 200 },
  );
});
