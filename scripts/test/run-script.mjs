/** Runs commands for the test runner. No process that a command starts outlives the runner. */
import { spawn, spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';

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

/** A command in the background gets about a quarter of a core that another one wants, and all of an idle one. */
const niceness = 5;

/**
 * @param {string} command
 * @param {boolean} inBackground
 */
function start(command, inBackground) {
  const yields = inBackground && hasProcessGroups;
  // On Windows, only a shell can start npm.
  const child = spawn(yields ? `nice -n ${niceness} ${command}` : command, {
    shell: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: hasProcessGroups,
  });
  // Linux may weigh each detached process as a group, whatever the niceness within it. Other systems have no such file.
  if (yields) writeFile(`/proc/${child.pid}/autogroup`, `${niceness}`).catch(() => undefined);
  return child;
}

/**
 * Runs a command and prints its output. Returns whether it succeeded, and its last line. Rejects if it hangs.
 * @param {string} command
 * @param {(output: string) => void} [keep] makes it run in the background, and takes its output in place of the terminal
 * @returns {Promise<{ ok: boolean, lastLine: string }>}
 */
export function runCommand(command, keep) {
  return new Promise((resolve, reject) => {
    const child = start(command, keep !== undefined);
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
    for (const stream of /** @type {const} */ (['stdout', 'stderr'])) {
      child[stream].setEncoding('utf8').on('data', (text) => {
        watchdog.refresh();
        if (keep) keep(text);
        else process[stream].write(text);
        if (stream === 'stdout') tail = (tail + text).slice(-100_000);
      });
    }
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(watchdog);
      running.delete(child);
      resolve({ ok: code === 0, lastLine: lastLine() });
    });
  });
}
