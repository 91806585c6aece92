/**
 * Planted bugs: `npm run sim -- mutants` breaks the core in many small ways, one at a time, and the simulator's checkers must find
 * each of them. This shows that they can fail.
 *
 *   npm run sim -- mutants                    run all
 *   npm run sim -- mutants --only hint        run those with this in their name
 *
 *   --quick         run every tenth bug that seeds show, and every twentieth that a test shows
 *   --record        note in first-tests.json which test has found each bug; later runs try that test first
 *   --seeds N       try at most N seeds for each bug (60): first the seed that is known to show it, then from 1 on
 *   --nodes N       nodes of the ring at the start (6), unless the bug needs others
 *   --events N      end the faults of a run after N steps of nodes (5000), unless the bug needs others
 *   --workers N     use N processes (2)
 *
 * The last line is JSON. Exits with 1 if a bug was not found.
 */
import { parseArgs } from 'node:util';
import { UsageError, whole } from '../run/replay.ts';
import { recordFirstTest } from './first-tests.ts';
import type { Hunt, HuntResult } from './hunt.ts';
import { mutants } from './list.ts';
import { huntAll } from './pool.ts';

function options() {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '60' },
      nodes: { type: 'string', default: '6' },
      events: { type: 'string', default: '5000' },
      workers: { type: 'string', default: '2' },
      only: { type: 'string', default: '' },
      record: { type: 'boolean', default: false },
      quick: { type: 'boolean', default: false },
    },
  });
  const about: Hunt = {
    seeds: whole('seeds', values.seeds),
    nodes: whole('nodes', values.nodes),
    events: whole('events', values.events),
  };
  return { ...values, workers: whole('workers', values.workers), about };
}

async function main(): Promise<void> {
  const { only, quick, record, workers, about } = options();
  const named = mutants.filter(({ name }) => name.includes(only));
  const byTest = named.filter(({ test }) => test);
  const bySeeds = named.filter(({ test }) => !test);
  const some = [...bySeeds.filter((_, at) => at % 10 === 0), ...byTest.filter((_, at) => at % 20 === 0)];
  const chosen = quick ? some : named;
  if (chosen.length === 0) throw new UsageError(`no mutant has '${only}' in its name`);
  const started = performance.now();
  const found: ({ name: string } & HuntResult)[] = [];
  await huntAll(chosen, about, workers, ({ name }, finding) => {
    found.push({ name, ...finding });
    if (record && finding.title) recordFirstTest(name, finding.title);
    say(describe(name, finding));
  });
  const killed = found.filter((each) => each.killed).length;
  const seeds = found.reduce((sum, each) => sum + each.seeds, 0);
  say(`killed ${killed} of ${found.length} planted, in ${seeds} seeds`);
  const seconds = Math.round((performance.now() - started) / 1000);
  process.stdout.write(`${JSON.stringify({ planted: found.length, killed, seeds, seconds, mutants: found })}\n`);
  process.exitCode = killed === found.length ? 0 : 1;
}

function describe(name: string, { killed, seeds, seed, by }: HuntResult): string {
  if (!killed) return `ALIVE   ${name}${seeds > 0 ? `: not found in ${seeds} seeds` : ''}`;
  const where = seed === undefined ? '' : `, seed ${seed}`;
  return `killed  ${name}: ${by}${where}${seeds > 1 ? ` after ${seeds - 1} others` : ''}`;
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}

try {
  await main();
} catch (error) {
  const isUsage = error instanceof UsageError || (error instanceof TypeError && 'code' in error);
  if (!isUsage) throw error;
  say(`${error.message}\n"npm run sim -- mutants --help" lists the options.`);
  process.exitCode = 2;
}
