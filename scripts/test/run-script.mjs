/** Runs the scripts of package.json for the test runner. No process that a script starts outlives the runner. */
import { spawn } from 'node:child_process';

/** The process groups of the scripts that run. @type {Set<number>} */
const groups = new Set();

/** @param {number} group */
function end(group) {
  try {
    process.kill(-group, 'SIGKILL');
  } catch {
    // The group has ended already.
  }
}

for (const signal of ['SIGINT', 'SIGTERM']) {
  process.on(signal, () => {
    for (const group of groups) end(group);
    process.exit(1);
  });
}

/**
 * Runs a script and prints its output. Returns whether it succeeded, and its last line.
 * @param {number} minutes after which the script counts as hung, and is ended
 * @param {string} name
 * @param {string[]} parameters
 * @returns {Promise<{ ok: boolean, lastLine: string }>}
 */
export function runScript(minutes, name, ...parameters) {
  return new Promise((resolve, reject) => {
    const child = spawn('npm', ['run', '--silent', name, '--', ...parameters], {
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    });
    const group = child.pid ?? 0;
    if (child.pid) groups.add(group);
    const timer = setTimeout(() => {
      console.error(`${name} was ended, since it took more than ${minutes} minutes`);
      end(group);
    }, minutes * 60_000);
    let tail = '';
    child.stdout.on('data', (data) => {
      process.stdout.write(data);
      tail = (tail + data).slice(-100_000);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      groups.delete(group);
      resolve({ ok: code === 0, lastLine: tail.trimEnd().split('\n').at(-1) ?? '' });
    });
  });
}
