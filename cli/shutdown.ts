/** Ends a command that keeps running: by a signal, with its terminal, or with the npm that started it. */
import { basename } from 'node:path';

const lookMs = 500;
const parent = process.ppid;

interface ShutdownOptions {
  /** Whether the command goes on after an npm script that has started it with `&`, or by way of another program. */
  readonly outlivesScript?: boolean;
}

/** Calls `close`, then ends the process. A second signal ends it at once. */
export function onShutdown(close: () => Promise<unknown>, { outlivesScript = false }: ShutdownOptions = {}): void {
  // The shell that npm starts for a command does not pass on its signals. So the command ends when its parent process
  // changes. On Windows, the parent stays the same for ever.
  let followsParent = belongsToNpm(outlivesScript);
  const look = setInterval(() => {
    if (followsParent && process.ppid !== parent) end();
  }, lookMs);
  const end = (): void => {
    clearInterval(look);
    void close().finally(() => process.exit());
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, end);

  // Node.js forgets that nohup has told it to ignore SIGHUP. But nohup also takes the output away from the terminal.
  const endsWithTerminal = process.stdout.isTTY || process.stderr.isTTY || process.platform === 'win32';
  process.on('SIGHUP', () => {
    // Under "nohup npx", the same signal ends npm.
    followsParent = false;
    if (endsWithTerminal) end();
  });
  // If the reader of the log has ended, or the log's disk is full, the lines are lost and the command goes on.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
}

/** Whether the process ends with the shell of an npm script. */
function belongsToNpm(outlivesScript: boolean): boolean {
  const { npm_lifecycle_event: event, npm_lifecycle_script: script } = process.env;
  if (event === undefined) return false;
  if (script === undefined) return true;
  const words = script.split(/[\s"'/\\;&|]+/);
  if (words.includes('nohup') || words.includes('setsid')) return false;
  if (!outlivesScript) return true;
  // A shell script or a process manager that npm has started passes npm's variables on, too.
  const isNamed = words.includes('tabring') || words.includes(basename(process.argv[1] ?? ''));
  const isInBackground = /[^&]&(\s|$)/.test(script);
  return isNamed && !isInBackground;
}
