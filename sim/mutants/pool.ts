/**
 * Processes that hunt; a free process takes the next bug. Invariant: each hunt ends. If its process is silent for too
 * long, a new process goes on with the next bug.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Hunt, HuntResult } from './hunt.ts';
import type { Mutant } from './mutant.ts';
import type { HuntReport, HuntTask } from './worker.ts';

/** A seed that takes longer, in ms, hangs. */
const hangMs = 600_000;

export async function huntAll(
  mutants: readonly Mutant[],
  about: Hunt,
  workers: number,
  ended: (mutant: Mutant, finding: HuntResult) => void,
): Promise<void> {
  const left = [...mutants];
  await Promise.all(Array.from({ length: workers }, () => huntSome(left, about, ended)));
}

async function huntSome(
  left: Mutant[],
  about: Hunt,
  ended: (mutant: Mutant, finding: HuntResult) => void,
): Promise<void> {
  for (let mutant = left.shift(); mutant !== undefined;) {
    const child = fork(fileURLToPath(new URL('./worker.ts', import.meta.url)));
    try {
      while (mutant !== undefined) {
        const finding = await huntIn(child, { name: mutant.name, about });
        ended(mutant, finding ?? hung);
        mutant = left.shift();
        if (finding === undefined) break;
      }
    } finally {
      child.kill('SIGKILL');
    }
  }
}

/** Undefined if the process hangs. */
function huntIn(child: ChildProcess, task: HuntTask): Promise<HuntResult | undefined> {
  let stop = (): void => undefined;
  const ended = new Promise<HuntResult | undefined>((resolve, reject) => {
    const watchdog = setTimeout(() => resolve(undefined), hangMs);
    const heard = (report: HuntReport): void => {
      if (report.kind === 'found') resolve(report.finding);
      else watchdog.refresh();
    };
    const exited = (code: number | null, signal: string | null): void =>
      reject(new Error(`the worker at '${task.name}' ended with ${code ?? signal}`));
    child.on('message', heard).on('error', reject).on('exit', exited);
    stop = () => {
      clearTimeout(watchdog);
      child.off('message', heard).off('error', reject).off('exit', exited);
    };
    child.send(task);
  });
  return ended.finally(stop);
}

const hung: HuntResult = { killed: true, seeds: 1, by: 'hang' };
