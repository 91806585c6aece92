import { randomInt } from 'node:crypto';

/** Rolls dice such as `2d6`: two dice with six sides. Any tab may have written the text, so it is checked. */
export function roll(dice) {
  const match = /^\s*([1-9]\d?)?d([1-9]\d{0,2})\s*$/i.exec(dice);
  if (match === null) return 'Write dice as 2d6 or d20.';
  const [, count = 1, sides] = match;
  const values = Array.from({ length: Number(count) }, () => randomInt(Number(sides)) + 1);
  const sum = values.reduce((total, value) => total + value);
  return values.length === 1 ? `${sum}` : `${values.join(' + ')} = ${sum}`;
}
