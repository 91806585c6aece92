/** JSON as people write it. The invariant: a number that JavaScript would change is refused, and never rounded. */

/** Each pattern below matches texts first, so that nothing within them is taken for a comma or a number. */
export const jsonString = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const spareComma = new RegExp(String.raw`(${jsonString})|,(?=\s*(?:[}\]]|$))`, 'g');
const textOrNumber = new RegExp(String.raw`${jsonString}|(-?\d[\d.eE+-]*)`, 'g');

/** Throws a RangeError that names a number which JavaScript would change. */
export function checkNumbers(json: string): void {
  for (const [, number] of json.matchAll(textOrNumber)) {
    if (number !== undefined) checkNumber(number);
  }
}

/** Allows commas with nothing behind them. Throws a SyntaxError that says what is wrong. */
export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    // It is tried again below.
  }
  try {
    return JSON.parse(json.replace(spareComma, '$1'));
  } catch (error) {
    if (/^\s*\{\s*[“”„«»]/.test(json)) throw new SyntaxError('it has curly quotation marks: use straight ones (")');
    throw new SyntaxError(`it is not valid JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function checkNumber(written: string): void {
  const stored = JSON.stringify(Number(written));
  if (stored === written || (stored !== 'null' && digitsOf(stored) === digitsOf(written))) return;
  throw new RangeError(
    `the number ${written.slice(0, 60)} would be stored as ${stored}: put it in quotes, or write the whole value as "text"`,
  );
}

/** The significant digits: '15' for 1.50 and for 1500. Reading a number changes its magnitude only by changing these. */
function digitsOf(number: string): string {
  const [mantissa = ''] = number.split(/e/i);
  return /[1-9](?:\d*[1-9])?/.exec(mantissa.replace('.', ''))?.[0] ?? '';
}
