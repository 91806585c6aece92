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

/** Each script prints a line when a test or a file of tests ends. So a slow machine only takes longer. */
const silenceMinutes = 10;

/**
 * Runs a script and prints its output. Returns whether it succeeded, and its last line. Rejects if it hangs.
 * @param {string} name
 * @param {string[]} parameters without quotes, `$` or `%`
 */
export function runScript(name, ...parameters) {
  // On Windows, only a shell can start npm. Double quotes work in both cmd and sh.
  return runCommand(['npm run --silent', name, '--', ...parameters.map((parameter) => `"${parameter}"`)].join(' '));
}

/**
 * @param {string} command
 * @returns {Promise<{ ok: boolean, lastLine: string }>}
 */
export function runCommand(command) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, { shell: true, stdio: ['ignore', 'pipe', 'pipe'], detached: hasProcessGroups });
    running.add(child);
    let tail = '';
    const lastLine = () => tail.trimEnd().split('\n').at(-1) ?? '';
    const watchdog = setTimeout(() => {
      end(child);
      // A process that has left the group may keep the pipes open.
      for (const pipe of [child.stdout, child.stderr]) pipe.destroy();
      const where = `\n  its last line: ${lastLine()}\n  to run it alone: ${command}`;
      reject(new Error(`it made no progress for ${silenceMinutes} minutes, and was ended${where}`));
    }, silenceMinutes * 60_000);
    child.stdout.on('data', (data) => {
      watchdog.refresh();
      process.stdout.write(data);
      tail = (tail + data).slice(-100_000);
    });
    child.stderr.on('data', (data) => {
      watchdog.refresh();
      process.stderr.write(data);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(watchdog);
      running.delete(child);
      resolve({ ok: code === 0, lastLine: lastLine() });
    });
  });
}
