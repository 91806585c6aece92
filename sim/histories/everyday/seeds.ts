/** Plays the seeds of everyday rooms for `npm run sim -- --everyday`, and reports them in the form that its totals add up. */
import { Runner } from '../runner.ts';
import type { Outcome, Task } from '../task.ts';

export interface Played {
  readonly outcome: ReturnType<typeof reportOf>;
  /** Whether a second run was the same; undefined if the seed ran once. */
  readonly again: boolean | undefined;
}

interface Seeds extends Pick<Task, 'trace'> {
  /** The next seed; undefined if there is none left. */
  next(): number | undefined;
  devicesOf(seed: number): number;
  done(played: Played): void;
  readonly twice: boolean;
}

/** The names of faults in the totals, and their events. */
const faultEvents = {
  'device-lost': 'a device is replaced',
  'device-restored': 'a device is restored',
  'keeper-lost': 'the keeper is emptied',
  'keeper-restored': 'the keeper is restored',
};

export async function playEveryday(workers: number, seeds: Seeds): Promise<void> {
  await Promise.all(Array.from({ length: workers }, () => playSeeds(seeds)));
}

async function playSeeds({ next, devicesOf, done, twice, trace }: Seeds): Promise<void> {
  const runner = await Runner.start();
  try {
    for (let seed = next(); seed !== undefined; seed = next()) {
      const task = { seed, devices: devicesOf(seed), everyday: true };
      const history = await runner.play({ ...task, trace });
      const again = twice ? (await runner.play(task)).hash === history.hash : undefined;
      done({ outcome: reportOf(seed, history), again });
    }
  } finally {
    await runner.close();
  }
}

function reportOf(seed: number, { violations, counts, hash, steps, simulatedMs }: Outcome) {
  const sum = (...names: string[]): number => names.reduce((total, name) => total + (counts[name] ?? 0), 0);
  const operations = sum('title', 'delete', 'increment');
  return {
    seed,
    events: steps,
    simulatedMs,
    operations,
    scheduled: { faults: sum(...Object.values(faultEvents)), operations },
    faults: Object.fromEntries(Object.entries(faultEvents).map(([fault, event]) => [fault, sum(event)])),
    violations: violations.map(({ check, at, text }) => ({ checker: check, at, text })),
    coverage: counts,
    sets: {},
    traceHash: hash,
    settledMs: undefined,
  };
}
