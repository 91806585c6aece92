/** Runs the scripts of package.json for the test runner. No process that a script starts outlives the runner. */
import { spawn, spawnSync } from 'node:child_process';

/** Windows has none, and opens a console window for a detached process. */
const hasProcessGroups = process.platform !== 'win32';

/** @type {Set<import('node:child_process').ChildProcess>} */
const running = new Set();

/**
 * Ends a script with all processes that it has started.
 * @param {import('node:child_process').ChildProcess} script
 */
function end({ pid }) {
  if (pid === undefined) return;
  try {
    if (hasProcessGroups) process.kill(-pid, 'SIGKILL');
    else spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  } catch {
    // The group has ended already.
  }
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => {
    for (const script of running) end(script);
    process.exit(1);
  });
}

/**
 * Runs a script and prints its output. Returns whether it succeeded, and its last line.
 * @param {number} minutes after which the script counts as hung, and is ended
 * @param {string} name
 * @param {string[]} parameters without quotes, `$` or `%`
 * @returns {Promise<{ ok: boolean, lastLine: string }>}
 */
export function runScript(minutes, name, ...parameters) {
  return new Promise((resolve, reject) => {
    // On Windows, only a shell can start npm. Double quotes work in both cmd and sh.
    const command = ['npm run --silent', name, '--', ...parameters.map((parameter) => `"${parameter}"`)].join(' ');
    const child = spawn(command, { shell: true, stdio: ['ignore', 'pipe', 'inherit'], detached: hasProcessGroups });
    running.add(child);
    const timer = setTimeout(() => {
      console.error(`${name} was ended, since it took more than ${minutes} minutes`);
      end(child);
    }, minutes * 60_000);
    let tail = '';
    child.stdout.on('data', (data) => {
      process.stdout.write(data);
      tail = (tail + data).slice(-100_000);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(timer);
      running.delete(child);
      resolve({ ok: code === 0, lastLine: tail.trimEnd().split('\n').at(-1) ?? '' });
    });
  });
}
