/** As much of Vitest as the storage's contract uses, for browsers that Vitest cannot drive. Any other matcher is a TypeError. */

type Step = () => unknown;

const before: Step[] = [];
const tests = new Map<string, Step>();

export const describe = (_: string, define: Step): void => void define();
export const beforeEach = (step: Step): void => void before.push(step);
export const test = (title: string, step: Step): void => void tests.set(title, step);

export const titles = (): string[] => [...tests.keys()];

/** Rejects if the test fails. */
export async function run(title: string): Promise<void> {
  const step = tests.get(title);
  if (step === undefined) throw new Error(`no test "${title}"`);
  for (const each of [...before, step]) await each();
}

/** The same text for values that `toEqual` calls equal. */
const textOf = (value: unknown): string =>
  JSON.stringify(value, (_, part) => {
    if (part instanceof Uint8Array) return `bytes ${part.join()}`;
    if (part instanceof Map) return { map: [...part].map(textOf).sort() };
    const isPlain = typeof part === 'object' && part !== null && !Array.isArray(part);
    return isPlain ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part;
  });

function matchersOf(actual: unknown, holds: boolean) {
  const check = (found: unknown, expected: unknown, isSame = textOf(found) === textOf(expected)): void => {
    const [is, should] = [found, expected].map((value) => String(textOf(value)).slice(0, 500));
    if (isSame !== holds) throw new Error(`expected ${is} ${holds ? '' : 'not '}to match ${should}`);
  };
  return {
    toEqual: (expected: unknown) => check(actual, expected),
    toBe: (expected: unknown) => check(actual, expected, Object.is(actual, expected)),
    toBeUndefined: () => check(actual, undefined),
    toMatch: (pattern: RegExp) => check(actual, String(pattern), pattern.test(String(actual))),
    toHaveLength: (length: number) => check(Object(actual).length, length),
    toHaveBeenCalledTimes: (times: number) => check(Object(actual).mock.calls.length, times),
    toMatchObject(expected: object) {
      for (const [name, value] of Object.entries(expected)) check(Object(actual)[name], value);
    },
  };
}

export const expect = (actual: unknown) => ({
  ...matchersOf(actual, true),
  not: matchersOf(actual, false),
  rejects: {
    toMatchObject: (expected: object) =>
      Promise.resolve(actual).then(
        () => Promise.reject(new Error('expected a rejection')),
        (error: unknown) => matchersOf(error, true).toMatchObject(expected),
      ),
  },
});

export const vi = {
  fn() {
    const calls: unknown[] = [];
    return Object.assign((...given: unknown[]) => void calls.push(given), { mock: { calls } });
  },
  async waitUntil(isTrue: () => boolean): Promise<void> {
    for (let tries = 0; !isTrue(); tries++) {
      if (tries === 1000) throw new Error(`never true: ${isTrue}`);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  },
};
