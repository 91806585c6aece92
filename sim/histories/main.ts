/**
 * Seeded histories of the whole product: real stores, transport, server and keeper on a virtual clock.
 *
 *   npm run sim -- histories --seeds 200          run the seeds 1 to 200
 *   npm run sim -- histories --seed 7 --trace     replay one, and print its events
 *
 *   --from N        begin with this seed (1)
 *   --devices N     give each room so many devices; by default, a seed draws 2 to 6, and rarely up to 18
 *   --rescues       also draw new secrets, lost phones, log-outs, new server names, backups, freed files and wrong clocks
 *   --everyday      draw months of short visits that edit only a list, and also check what grows with a room's age
 *   --mixed         like --rescues for every fourth seed, and like --everyday for every eighth
 *   --story TEXT    play the scripted stories with this in their title; a seed then draws only names and delays
 *   --messages      like --trace, with the messages of all nodes
 *   --workers N     use N processes (2)
 *   --json          end with a line of JSON, which also counts the events
 *
 * Exits with 1 if a check has failed.
 */
import { parseArgs } from 'node:util';
import { cleanUpOnInterrupt, Runner } from './runner.ts';
import type { Outcome, Task } from './task.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string' },
    from: { type: 'string', default: '1' },
    seed: { type: 'string' },
    devices: { type: 'string' },
    rescues: { type: 'boolean' },
    everyday: { type: 'boolean' },
    mixed: { type: 'boolean' },
    story: { type: 'string' },
    trace: { type: 'boolean' },
    messages: { type: 'boolean' },
    workers: { type: 'string', default: '2' },
    json: { type: 'boolean' },
  },
});

class UsageError extends Error {}

function whole(name: string, text: string, least = 1): number {
  if (/^\d+$/.test(text) && Number(text) >= least) return Number(text);
  throw new UsageError(`--${name} must be a whole number from ${least} on, not '${text}'`);
}

function kindOf(seed: number): Pick<Task, 'rescues' | 'everyday'> {
  const { rescues, everyday, mixed } = values;
  return rescues || everyday || !mixed ? { rescues, everyday } : { rescues: seed % 4 === 3, everyday: seed % 8 === 2 };
}

function tasksOf(titles: readonly string[]): Task[] {
  const { seed, story: text, messages } = values;
  if (values.rescues && values.everyday) throw new UsageError('--rescues or --everyday, not both');
  const from = seed === undefined ? whole('from', values.from) : whole('seed', seed);
  const length = whole('seeds', values.seeds ?? ((seed ?? text) === undefined ? '20' : '1'));
  const devices = values.devices === undefined ? undefined : whole('devices', values.devices, 2);
  const trace = messages ? 'messages' : values.trace ? 'events' : undefined;
  const stories = text === undefined ? [undefined] : titles.filter((title) => title.includes(text));
  if (stories.length === 0) throw new UsageError(`no story has '${text}' in its title`);
  return stories.flatMap((story) =>
    Array.from({ length }, (_, at) => ({ seed: from + at, story, devices, ...kindOf(from + at), trace })),
  );
}

const commandOf = ({ seed, devices, rescues, everyday, story }: Task): string =>
  `npm run sim -- histories --seed ${seed}${devices ? ` --devices ${devices}` : ''}${rescues ? ' --rescues' : ''}${everyday ? ' --everyday' : ''}${story ? ` --story "${story}"` : ''} --trace`;

const totals = { seeds: 0, failedSeeds: [] as number[], processorMs: 0, counts: {} as Record<string, number> };

const summary = (): string =>
  `${totals.seeds} runs, ${totals.failedSeeds.length} failed; ${Math.round(totals.processorMs / totals.seeds)} ms of processor time each`;

function record(task: Task, { violations, counts, processorMs }: Outcome): void {
  if (totals.seeds > 0 && totals.seeds % 10 === 0) console.log(summary());
  totals.seeds += 1;
  totals.processorMs += Math.round(processorMs);
  for (const [what, count] of Object.entries(counts)) totals.counts[what] = (totals.counts[what] ?? 0) + count;
  if (violations.length === 0) return;
  totals.failedSeeds.push(task.seed);
  for (const { check, text } of violations) console.log(`seed ${task.seed}, ${check}: ${text}`);
  console.log(`  replay: ${commandOf(task)}`);
}

cleanUpOnInterrupt();

const first = await Runner.start();
const runners = [first];
try {
  const tasks = tasksOf(await first.titles());
  const workers = tasks[0]?.trace ? 1 : Math.min(tasks.length, whole('workers', values.workers));
  while (runners.length < workers) runners.push(await Runner.start());
  const queue = tasks.values();
  await Promise.all(
    runners.map(async (runner) => {
      for (const task of queue) record(task, await runner.play(task));
    }),
  );
  console.log(summary());
  if (values.json) console.log(JSON.stringify(totals));
  process.exitCode = totals.failedSeeds.length > 0 ? 1 : 0;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`${error.message}\n"npm run sim -- histories --help" lists the options.`);
  process.exitCode = 2;
} finally {
  await Promise.all(runners.map((runner) => runner.close()));
}
