/**
 * Searches an application for merge bugs, on real stores in virtual time. It works in any test runner in Node.js, and needs the packages
 * `fast-check` and `@sinonjs/fake-timers`.
 *
 * @module
 */
import type { SearchOptions } from './api.ts';
import { checkModel } from './calls.ts';
import { type Concurrency, checkCalls, checkConcurrency, type TriedCall, triedOf } from './coverage.ts';
import { errorOf, type Failure } from './failure.ts';
import { loadPeers, type Peers } from './peers.ts';
import { shrink } from './shrink.ts';
import { type History, historyOf, isBetween, numbersTo, sourceOf } from './steps.ts';
import { type Outcome, play } from './virtual-ring.ts';
import type { Application } from './virtual-tab.ts';

export type { ActionContext, Call, Calls, HistoryOptions, Model, SearchOptions, Step } from './api.ts';

const defaultRuns = 100;
/** Shrinking ends after this many tasks, which take some tens of seconds. A limit in time would differ between machines. */
const shrinkingTasks = 500_000;
/** How often shrunk steps are played with other node ids. Each time, two siblings may change their order. */
const otherIds = 6;
/** In ms of real time. */
const progressMs = 10_000;

/**
 * Plays histories of actions and faults that seeds choose, and checks how each ends. Rejects at the first that fails. That error has the
 * shrunk history as a timeline, and as its `replay` the options that play it again. Also rejects if the histories have tested no merge.
 */
export function search<App, State, T = Uint8Array>(options: SearchOptions<App, State, T>): Promise<void>;
export async function search(options: Application): Promise<void> {
  const actions = checkModel('search', options, ['open'], ['store', 'runs']);
  const areStepsListed = Array.isArray(options.steps);
  const { seed: first } = historyOf('search', options, actions);
  const { runs = options.seed === undefined && !areStepsListed ? defaultRuns : 1 } = options;
  if (!isBetween(runs, 1)) throw new RangeError(`search: runs must be a number above 0, not ${sourceOf(runs)}`);

  const peers = await loadPeers();
  const calls: TriedCall[] = [];
  const concurrency: Concurrency[] = [];
  const showProgress = progressOf(runs);
  for (let run = 0; run < runs; run++) {
    const history = historyOf('search', { ...options, seed: first + run }, actions);
    const outcome = await play(options, history, peers);
    const { failure } = outcome;
    if (failure && areStepsListed) throw errorOf('These steps fail.', history, failure, outcome.timeline());
    if (failure) throw await shrunkError(options, { history, outcome, failure }, peers);
    calls.push(...outcome.calls.map(triedOf));
    concurrency.push(outcome.concurrency);
    showProgress(run + 1);
  }
  checkCalls('search', calls);
  if (!areStepsListed) checkConcurrency(concurrency);
}

interface Failed {
  readonly history: History;
  readonly outcome: Outcome;
  readonly failure: Failure;
}

async function shrunkError(application: Application, found: Failed, peers: Peers): Promise<Error> {
  let [last, tasks] = [found, 0];
  const fails = async (history: History): Promise<boolean> => {
    if (tasks > shrinkingTasks) return false;
    const outcome = await play(application, history, peers);
    const { failure } = outcome;
    tasks += outcome.tasks;
    if (failure?.kind !== found.failure.kind) return false;
    last = { history, outcome, failure };
    return true;
  };
  const { seed, steps } = found.history;
  const report = (heading: string) => errorOf(heading, last.history, last.failure, last.outcome.timeline());
  // Each further try would repeat the I/O, or take seconds.
  if (['io', 'spin'].includes(found.failure.kind)) return report(`Seed ${seed} fails.`);
  const repeats = await fails(found.history);
  // The wait was for real work that has ended since, such as an import.
  if (!repeats && found.failure.kind === 'wait') return report(`Seed ${seed} fails.`);
  if (!repeats)
    return report(
      `Seed ${seed} failed once, but not when it was repeated. The application keeps state outside of \`open\`, or has a clock or random numbers that the search does not control.`,
    );
  const { length } = (await shrink(found.history, fails, peers)).steps;
  const heading = `Seed ${seed} fails. Shrinking left ${length} of its ${steps.length} steps.`;
  const byChance =
    'Their failure depends on chance, such as the order of siblings. Real tabs get random ids, so repeat ring.play, as with --repeat-each=8.';
  for (const other of found.failure.kind === 'check' ? numbersTo(otherIds) : [])
    if (!(await play(application, last.history, peers, seed + other)).failure) return report(`${heading}\n${byChance}`);
  return report(heading);
}

function progressOf(runs: number): (passed: number) => void {
  // Test runners may fake all other clocks.
  let shownAt = process.uptime();
  return (passed) => {
    if (process.uptime() - shownAt < progressMs / 1000) return;
    shownAt = process.uptime();
    console.log(`search: ${passed} of ${runs} histories have passed`);
  };
}
