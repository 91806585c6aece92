/** Shortens values for a message, without hiding how they differ. */

/** In characters. */
const longest = 200;
const beforeDifference = 40;

/** A value without an item's metadata, or its size if it is no text. */
export function shownValue(text: string | undefined, size: number): string {
  const own = text?.replace(/,?"\$tabring":\{.*/s, '}');
  return own === undefined || /[\p{Cc}\uFFFD]/u.test(own.replaceAll(/\s/g, '')) ? `${size} bytes` : own;
}

function commonLength(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  return at;
}

/** One line of a text, with the first place where it differs from the most similar of the others. */
export function excerptOf(text: string, others: readonly string[]): string {
  const common = Math.max(0, ...others.filter((other) => other !== text).map((other) => commonLength(text, other)));
  const from = common < longest - beforeDifference ? 0 : common - beforeDifference;
  const shown = text.slice(from, from + longest).replaceAll('\n', '\\n');
  return `${from > 0 ? '…' : ''}${shown}${from + longest < text.length ? '…' : ''}`;
}
