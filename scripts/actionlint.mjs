/** Finds actionlint, which checks the GitHub workflow. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onPath } from './programs.mjs';

/** The long suite installs it here (install-programs.mjs). */
export const actionlintFolder = fileURLToPath(new URL('../node_modules/.cache/actionlint', import.meta.url));

/** Returns its path; undefined if there is none. */
export function findActionlint() {
  return [join(actionlintFolder, 'bin/actionlint'), ...onPath('actionlint')].find((path) => existsSync(path));
}

export const withoutActionlint =
  'no actionlint: put it on the PATH, or micromamba, with which "npm run test:long -- --install" installs it';
