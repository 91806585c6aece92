/** Finds a Node.js with SQLite for the tests of kept nodes, if the one that runs them has none. */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The long suite installs one here (install-programs.mjs). */
export const newerNodeFolder = fileURLToPath(new URL('../node_modules/.cache/newer-node', import.meta.url));

/** Returns its path; undefined if there is none. `NEWER_NODE` can name one. */
export function findNewerNode() {
  if (process.getBuiltinModule?.('node:sqlite')) return process.execPath;
  return [process.env.NEWER_NODE, `${newerNodeFolder}/bin/node`].find((path) => path && existsSync(path));
}

export const withoutNewerNode =
  'no Node.js with SQLite (22.13 or later): run this with a newer one, or set NEWER_NODE to its path';
