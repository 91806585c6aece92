/** Finds and runs the programs of this machine, for the set-up of the tests. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/**
 * The paths of all programs of this name on the PATH.
 * @param {string} name
 */
export function onPath(name) {
  const file = process.platform === 'win32' ? `${name}.exe` : name;
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.map((folder) => join(folder, file)).filter((path) => existsSync(path));
}

/** @param {string} name */
export const isOnPath = (name) => onPath(name).length > 0;

/**
 * Prints a command and runs it. The caller finds out whether it has had its effect.
 * @param {string} command
 * @param {string[]} parameters
 * @param {number} minutes after which the command is ended
 */
export function run(command, parameters, minutes) {
  console.log(`  ${command} ${parameters.join(' ')}`);
  spawnSync(command, parameters, {
    stdio: 'inherit',
    timeout: minutes * 60_000,
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
}

/** The tests never ask for more rights than their user has. */
export const canInstallPackages = () => process.getuid?.() === 0 && isOnPath('apt-get');

/** @param {string[]} packages by Debian's names */
export function installPackages(packages) {
  run('apt-get', ['update', '-q'], 5);
  run('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], 15);
}
