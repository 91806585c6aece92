/** `--everyday` plays histories (sim/histories/everyday), and reports them like the other runs. */
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { Runner } from '../histories/runner.ts';
import type { Outcome as History, Task } from '../histories/task.ts';
import type { Work } from './pool.ts';
import { nodesOf, UsageError } from './replay.ts';
import type { Outcome } from './run.ts';

/** The names of faults in the totals, and their events. */
const faultEvents = {
  'device-lost': 'a device is replaced',
  'device-restored': 'a device is restored',
  'keeper-lost': 'the keeper is emptied',
  'keeper-restored': 'the keeper is restored',
};

export async function workEveryday(workers: number, about: Work, trace?: Task['trace']): Promise<void> {
  if (findNewerNode() === undefined) throw new UsageError(withoutNewerNode);
  await Promise.all(Array.from({ length: workers }, () => playSeeds(about, trace)));
}

async function playSeeds({ next, done, settings, twice }: Work, trace: Task['trace']): Promise<void> {
  const runner = await Runner.start();
  try {
    for (let seed = next(); seed !== undefined; seed = next()) {
      const task = { seed, devices: nodesOf(seed, settings), everyday: true };
      const history = await runner.play({ ...task, trace });
      const again = twice ? (await runner.play(task)).hash === history.hash : undefined;
      done({ outcome: outcomeOf(seed, history), again });
    }
  } finally {
    await runner.close();
  }
}

function outcomeOf(seed: number, { violations, counts, hash, steps, simulatedMs }: History): Outcome {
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
