/**
 * Processes that run seeds. A free process takes the next seed. Threads would not inherit the loader of TypeScript.
 * Invariant: each seed ends once. If its process is silent for too long, the seed hangs, which is a violation, and a
 * new process takes the next one.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { nodesOf, type RunSettings } from './replay.ts';
import type { Outcome } from './run.ts';
import type { Done, RunTask } from './worker.ts';

export interface Work {
  /** The next seed; undefined if there is none left. */
  next(): number | undefined;
  done(done: Done): void;
  readonly settings: RunSettings;
  readonly twice: boolean;
}

/**
 * A seed hangs if it takes longer: in ms for each of its steps, and at least. On a machine with ten times the load, it
 * is only slow.
 */
const hang = { perEvent: 60, least: 300_000 };

/** Most objects of a run are short-lived. If there is more room for them, V8 collects garbage less often. */
const youngSpace = ['--max-semi-space-size=64'];

export async function work(workers: number, about: Work): Promise<void> {
  await Promise.all(Array.from({ length: workers }, () => runSeeds(about)));
}

async function runSeeds(about: Work): Promise<void> {
  for (let seed = about.next(); seed !== undefined;) {
    const child = fork(fileURLToPath(new URL('./worker.ts', import.meta.url)), {
      execArgv: [...process.execArgv, ...youngSpace],
    });
    try {
      while (seed !== undefined) {
        const done = await runSeed(child, { seed, settings: about.settings, twice: about.twice });
        about.done(done ?? { outcome: hung(seed), again: undefined });
        seed = about.next();
        if (done === undefined) break;
      }
    } finally {
      child.kill('SIGKILL');
    }
  }
}

/** Undefined if the seed hangs. */
function runSeed(child: ChildProcess, task: RunTask): Promise<Done | undefined> {
  const { events } = task.settings;
  const patience =
    Math.max(hang.least * Math.max(1, nodesOf(task.seed, task.settings) / 10), hang.perEvent * events) *
    (task.twice ? 2 : 1);
  let stop = (): void => undefined;
  const ended = new Promise<Done | undefined>((resolve, reject) => {
    const exited = (code: number | null, signal: string | null): void =>
      reject(new Error(`the worker at seed ${task.seed} ended with ${code ?? signal}`));
    const watchdog = setTimeout(() => resolve(undefined), patience);
    child.on('message', resolve).on('error', reject).on('exit', exited);
    stop = () => {
      clearTimeout(watchdog);
      child.off('message', resolve).off('error', reject).off('exit', exited);
    };
    child.send(task);
  });
  return ended.finally(stop);
}

function hung(seed: number): Outcome {
  const violations = [{ checker: 'hang', at: 0, text: 'does not end' }];
  const nothing = { events: 0, simulatedMs: 0, operations: 0, scheduled: { faults: 0, operations: 0 } };
  return {
    seed,
    ...nothing,
    violations,
    faults: {},
    coverage: {},
    sets: {},
    traceHash: '',
    settledMs: undefined,
  };
}
