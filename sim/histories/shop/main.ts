/**
 * Simulates days in the room of a corner shop, with and without the mechanisms that keep such a room alive.
 * The days are a history of the whole product.
 *
 *   npm run sim -- week                            seed 1, one day, and prints
 *   npm run sim -- week --seed 3 --days 30         another seed, other days; 0.25 is six hours
 *   npm run sim -- week --without heirs,out        any of heirs, out, visitors
 *   npm run sim -- week --days 30 --slower 3       with pings, background work, writes and reads three times as rare
 *
 * To compare several runs:
 *
 *   npm run --silent sim -- week --seed 1 --json >> weeks.json
 *   npm run --silent sim -- week --seed 1 --without heirs,out,visitors --json >> weeks.json
 *   npm run --silent sim -- week --seed 1 --days 7 --json >> weeks.json
 *   npm run sim -- week --sum weeks.json           prints them as one table
 *
 * Exits with 1 if a checker objects, with 2 if the options make no sense.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { cleanUpOnInterrupt, Runner } from '../runner.ts';
import type { Measured } from './measure.ts';
import { mechanisms, type WeekSetup } from './setup.ts';
import { daysTable, figuresTable } from './tables.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    days: { type: 'string', default: '1' },
    without: { type: 'string', default: '' },
    slower: { type: 'string', default: '1' },
    json: { type: 'boolean', default: false },
    sum: { type: 'string' },
  },
});

if (values.sum !== undefined) sumUp(readFileSync(values.sum, 'utf8'));
else await run(Number(values.seed), Number(values.days), values.without.split(',').filter(Boolean));

async function run(seed: number, days: number, names: readonly string[]): Promise<void> {
  const without = mechanisms.filter((mechanism) => names.includes(mechanism));
  const slower = Number(values.slower);
  const areWhole = [seed, slower].every((value) => Number.isSafeInteger(value)) && slower >= 1;
  if (!areWhole || !(days > 0 && Number.isFinite(days)) || without.length < names.length) {
    process.stderr.write(
      `--seed and --slower must be whole, --days above 0, and --without takes only ${mechanisms.join(', ')}\n`,
    );
    process.exitCode = 2;
    return;
  }
  const measured = await measure({ seed, days, without, slower });
  for (const violation of measured.violations) process.stderr.write(`${violation}\n`);
  if (measured.violations.length > 0) process.exitCode = 1;
  process.stdout.write(
    values.json ? `${JSON.stringify(measured)}\n` : `\n${daysTable(measured)}\n\n${figuresTable([measured])}\n`,
  );
}

async function measure(shop: WeekSetup): Promise<Measured> {
  cleanUpOnInterrupt();
  const runner = await Runner.start();
  const outcome = await runner.play({ seed: shop.seed, shop }).finally(() => runner.close());
  const { figures, steps, hash, processorMs } = outcome;
  const violations = outcome.violations.map(({ check, text }) => `${check} at ${text}`);
  if (figures === undefined) throw new Error(`the run has failed: ${violations.join('\n')}`);
  return { ...shop, ...figures, violations, steps, hash, seconds: Math.round(processorMs / 1000) };
}

/** Prints the first run, the same days without some mechanisms, and the longest run. */
function sumUp(pieces: string): void {
  const all = pieces.split('\n').flatMap((line): Measured[] => (line === '' ? [] : [JSON.parse(line)]));
  const [first, ...others] = all.filter(({ without }) => without.length === 0);
  if (first === undefined) throw new RangeError('there is no run with all mechanisms');
  const same = all.filter(
    ({ seed, days, without }) => seed === first.seed && days === first.days && without.length > 0,
  );
  const longest = others.reduce((most, run) => (run.days > most.days ? run : most), first);
  const shown = [...new Set([first, ...same, longest])];
  process.stdout.write(`${figuresTable(shown)}\n`);
}
