/** The features that a store needs of its browser. The invariant: a missing one is named before anything is opened. */
import { supportedBrowsers } from '../api/browsers.ts';
import { UnsupportedError } from '../api/errors.ts';

/** Features that browsers of 2022 and before may lack. tests/repository/browsers.test.ts says which ones belong here. */
export const recent = [
  'AbortSignal.prototype.throwIfAborted',
  'AbortSignal.timeout',
  'Array.prototype.at',
  'Array.prototype.findLast',
  'Array.prototype.findLastIndex',
  'Array.prototype.toReversed',
  'Array.prototype.toSorted',
  'Array.prototype.toSpliced',
  'Array.prototype.with',
  'Object.hasOwn',
  'structuredClone',
];

const isThere = (path: string): boolean => {
  let found: unknown = globalThis;
  try {
    for (const name of path.split('.')) found = Reflect.get(Object(found), name);
  } catch {
    // A browser that blocks site data may throw at the mere name of a storage.
    return false;
  }
  return found !== undefined && found !== null;
};

/** Throws UnsupportedError if the browser is too old for this package. */
export function checkBrowser(): void {
  for (const path of ['crypto.getRandomValues', ...recent]) if (!isThere(path)) throw lacking(path);
}

/** The first of them that is missing. */
export const missingOf = (natives: readonly string[]): string | undefined => natives.find((path) => !isThere(path));

const causes: Readonly<Record<string, string>> = {
  indexedDB: 'no IndexedDB, where a tab stores its data. Leave the private window, or allow this page to store data',
};

export const lacking = (missing: string): UnsupportedError =>
  new UnsupportedError(
    missing,
    `openStore: this browser has ${causes[missing] ?? `no ${missing}: it is too old, or something turns that off`}. ` +
      `Tabring runs in ${supportedBrowsers}; in a test without a browser, pass your own ports, such as those of tabring/testing`,
  );
