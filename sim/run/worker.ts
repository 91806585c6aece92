/** Runs seeds in its own process, one at a time, and sends the outcome of each. */
import { outcomeOf, type RunSettings } from './replay.ts';
import type { Outcome } from './run.ts';

export interface RunTask {
  readonly seed: number;
  readonly settings: RunSettings;
  readonly twice: boolean;
}

export interface Done {
  readonly outcome: Outcome;
  /** Whether both runs were the same to the last step; undefined if the seed ran once. */
  readonly again: boolean | undefined;
}

process.on('message', ({ seed, settings, twice }: RunTask) => {
  const run = (): Outcome => outcomeOf(seed, settings);
  const outcome = run();
  const again = twice ? JSON.stringify(run()) === JSON.stringify(outcome) : undefined;
  process.send?.({ outcome, again } satisfies Done);
});
