import { generateKeyBetween } from 'fractional-indexing';

/** A position for the gap before `sorted[gap]`. It is random, so tabs that fill the same gap get different positions. */
export function positionAt(sorted: readonly string[], gap: number): string {
  let low = sorted[gap - 1];
  let high = sorted.slice(gap).find((position) => position !== low);
  for (let bit = 0; bit < 20; bit++) {
    if (Math.random() < 0.5) low = generateKeyBetween(low, high);
    else high = generateKeyBetween(low, high);
  }
  return generateKeyBetween(low, high);
}

/** Not `localeCompare`, which mixes upper and lower case. */
export const byPosition = (a: { position: string }, b: { position: string }): number =>
  Number(a.position > b.position) - Number(a.position < b.position);

/** The first version of the board has a number in `order`. Its digits become a position that sorts in the same way. */
export function migrate({ order, ...card }: { order?: number }): object {
  return order === undefined ? card : { position: `a0${(order + 2e6).toFixed(9).replace('.', '')}V`, ...card };
}
