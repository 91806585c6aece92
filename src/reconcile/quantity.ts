/**
 * The quantity that the shares of an item make up. The invariant: a subtraction never takes a unit that no subtraction has seen ([MAP-2]).
 *
 * A subtraction *exposes* the units that it sees. Subtractions are pooled, so concurrent ones all count, but they take only exposed units.
 *
 * A *life* of an item begins when an editor adds it to a map that lacks it, or types its quantity. Its number is that of the edits which
 * the editor has seen, so it is higher than that of each life that the editor has ended. A subtraction takes nothing of a higher life.
 */
import { isCount, isEnded, isTyped, type Share, type Units, unitsOf, withoutExposed } from './shares.ts';

export function quantityOf(shares: readonly Share[]): number {
  const units = unitsIn(shares);
  return Math.max(0, sum(units.map(({ safe }) => safe)) + drawn(units).left);
}

/** The life that an edit of these shares belongs to. */
export const lifeOf = (shares: readonly Share[]): number =>
  highest(shares.filter((share) => !isEnded(share)).map((share) => unitsOf(share).life));

/**
 * Subtractions can exceed the units that they may take, if they were concurrent with each other or with a removal. The excess must not
 * take the units that the next subtraction exposes. So that one first removes these subtractions together with their units, which leaves
 * the quantity as it is. Returns the function that gives the rest of each share.
 */
export function settled(shares: readonly Share[]): (share: Share) => Share | undefined {
  const { overdrawnLife } = drawn(unitsIn(shares));
  const typed = unitsOfTyped(shares);
  return (share) => {
    if ((isTyped(share) ? typed : unitsOf(share)).life > overdrawnLife) return share;
    if (isCount(share)) return withoutExposed(share);
    // Typed numbers overlap, so a number keeps the units that it has in common with a safe one.
    return isTyped(share) && typed.safe > 0 ? { ...share, typed: Math.min(share.typed, typed.safe) } : undefined;
  };
}

const unitsIn = (shares: readonly Share[]): Units[] => [
  unitsOfTyped(shares),
  ...shares.filter((share) => !isTyped(share)).map(unitsOf),
];

/** Of concurrently typed numbers, the largest holds. */
function unitsOfTyped(shares: readonly Share[]): Units {
  const numbers = shares.filter(isTyped).map(unitsOf);
  const safe = highest(numbers.map(({ safe }) => safe));
  return {
    safe,
    exposed: Math.max(0, highest(numbers.map(({ exposed }) => exposed)) - safe),
    life: numbers.reduce((lowest, { life }) => Math.min(lowest, life), numbers[0]?.life ?? 0),
  };
}

/** The exposed units that the subtractions leave, and the highest life whose subtractions exceed their units; -1 if there is none. */
function drawn(units: readonly Units[]): { left: number; overdrawnLife: number } {
  const byLife = new Map<number, number>();
  for (const { life, exposed } of units) byLife.set(life, (byLife.get(life) ?? 0) + exposed);
  let left = 0;
  let overdrawnLife = -1;
  for (const [life, exposed] of [...byLife].sort(([one], [other]) => one - other)) {
    if (left + exposed < 0) overdrawnLife = life;
    left = Math.max(0, left + exposed);
  }
  return { left, overdrawnLife };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
const highest = (numbers: readonly number[]): number => numbers.reduce((most, number) => Math.max(most, number), 0);
