/** Checks the options of public calls. The invariant: a call obeys an option, or refuses it with a TypeError. */

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Half of a surrogate pair at the end would be printed as an escape. */
const beginningOf = (text: string): string =>
  text.length > 100 ? `${text.slice(0, 100).replace(/[\uD800-\uDBFF]$/, '')}…` : text;

/** Describes a value for an error message: a string in quotes, a number or the like as it is, anything else by its type. Calls no method of the value. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(beginningOf(value));
  if (typeof value === 'bigint') return `${value}n`;
  if (value === null || ['number', 'boolean', 'undefined'].includes(typeof value)) return String(value);
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/**
 * Throws a TypeError for an unknown name: a misspelt `secret` would open a room without one, a misspelt `context` would replace nothing.
 */
export function checkNames(
  what: string,
  given: unknown,
  known: readonly string[],
  Refusal: ErrorConstructor = TypeError,
): void {
  if (!isObject(given)) throw new TypeError(`${what} must be an object, not ${describeValue(given)}`);
  for (const name in given) {
    if (known.includes(name) || isFromObjectPrototype(given, name)) continue;
    const meant = known.find((each) => isTypoOf(name.toLowerCase(), each.toLowerCase()));
    const advice = meant ? `did you mean ${meant}?` : `leave it out, and pass only ${known.join(', ')}`;
    throw new Refusal(`${what} must not have ${describeValue(name)}: ${advice}`);
  }
}

/** Whether two names differ in one letter, or in the order of two. Long names may differ in two adjacent letters, and short ones in none. */
function isTypoOf(name: string, known: string): boolean {
  const shorter = Math.min(name.length, known.length);
  let [start, end] = [0, 0];
  while (start < shorter && name[start] === known[start]) start++;
  while (start + end < shorter && name[name.length - 1 - end] === known[known.length - 1 - end]) end++;
  const [typed = '', right = ''] = [name, known].map((each) => each.slice(start, each.length - end));
  const isSwap = typed.length === 2 && `${typed[1]}${typed[0]}` === right;
  return isSwap || Math.max(typed.length, right.length) <= Math.min(2, Math.floor(known.length / 4));
}

/**
 * Whether the object has this member only from `Object.prototype`, of whatever window. A script of the page may have
 * added it there, and it is no option.
 */
function isFromObjectPrototype(given: object, name: string): boolean {
  let holder: object | null = given;
  while (holder !== null && !Object.hasOwn(holder, name)) holder = Object.getPrototypeOf(holder);
  if (holder === null || holder === given) return false;
  return Object.getPrototypeOf(holder) === null && Object.hasOwn(holder, 'constructor');
}

/** An option as it was given. It may be inherited or computed. */
export const optionOf = <O extends object, K extends keyof O & string>(options: O, name: K): O[K] | undefined =>
  isFromObjectPrototype(options, name) ? undefined : options[name];

/** Throws a TypeError if an option that narrows a call is there and undefined: a missing id must not widen the call to everything. */
export function checkFilter(call: string, options: unknown, name: string): void {
  if (!isObject(options) || !(name in options) || isFromObjectPrototype(options, name)) return;
  if (Reflect.get(options, name) === undefined)
    throw new TypeError(`${call}: ${name} is undefined: pass a value, or leave the option out if you mean everything`);
}

/** Throws a TypeError unless the option is true, false or left out: the text 'false' would count as true. */
export function checkFlag(call: string, name: string, value: unknown): void {
  if (value !== undefined && typeof value !== 'boolean')
    throw new TypeError(`${call}: ${name} must be true or false, not ${describeValue(value)}`);
}
