/** Finds actionlint, which checks the GitHub workflow. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** `npm test` installs it here (install-programs.mjs). */
export const actionlintFolder = fileURLToPath(new URL('../node_modules/.cache/actionlint', import.meta.url));

/** Returns its path; undefined if there is none. */
export function findActionlint() {
  const folders = [join(actionlintFolder, 'bin'), ...(process.env.PATH ?? '').split(delimiter)];
  return folders.map((folder) => join(folder, 'actionlint')).find((path) => existsSync(path));
}

export const withoutActionlint = 'no actionlint: put it on the PATH, or micromamba, with which "npm test" installs it';
