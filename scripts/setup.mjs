/**
 * Makes a fresh clone ready: checks the version of Node, and installs the packages of the lockfile. It uses only Node's
 * own modules, since no package is installed yet. If everything is there, it does nothing.
 */
import './node-version.mjs';
import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));

/**
 * No dependency needs its install scripts. If npm runs this script, as `npm pack --dry-run` does, it passes on its own
 * options, which these override.
 */
const whole = ['--include=dev', '--ignore-scripts', '--no-dry-run', '--no-global', '--no-package-lock-only'];

/**
 * The time at which the file was last written; 0 if there is no such file.
 * @param {string} path
 */
const writtenAt = (path) => statSync(`${root}/${path}`, { throwIfNoEntry: false })?.mtimeMs ?? 0;

// npm writes this file last, at the end of a complete install.
if (writtenAt('node_modules/.package-lock.json') < writtenAt('package-lock.json')) {
  console.log('Installing packages (npm ci) …');
  // On Windows, only a shell can start npm.
  const install = spawnSync(`npm ci ${whole.join(' ')} --no-fund --no-audit`, {
    cwd: root,
    stdio: 'inherit',
    shell: true,
  });
  if (install.status !== 0) {
    console.error('The packages could not be installed: see npm’s message above; "npm ci" tries again.');
    process.exit(1);
  }
}
