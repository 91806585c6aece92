/**
 * `npm run bench -- growth`: the CPU time of each feature at a usual size and at ten times that size, with stores in memory. It prints a
 * Markdown table, and exits with code 1 if a row grows more than 15 times.
 *
 *   --only A,B      these workloads, or these groups: lists, components, keys, files, texts, backups, searches
 *   --list          names the workloads
 */
import { parseArgs } from 'node:util';
import { backups } from './backups.ts';
import { components } from './components.ts';
import { cpuMs, onCpuClock } from './cpu-clock.ts';
import { files } from './files.ts';
import { keys } from './keys.ts';
import { lists } from './lists.ts';
import { searches } from './searches.ts';
import { texts } from './texts.ts';
import { pause, Room, type Workload } from './workload.ts';

const mostGrowth = 15;

/** In ms. The room settles for this long before the work, and what the work causes within this time after its end counts too. */
const settlingMs = 3000;

async function measure({ prepare, hasOwnClock }: Workload, size: number): Promise<number> {
  const settle = () => (hasOwnClock ? undefined : pause(settlingMs));
  const run = async (): Promise<number> => {
    const room = new Room();
    const work = await prepare(room, size);
    await settle();
    const before = cpuMs();
    await work();
    await settle();
    const used = cpuMs() - before;
    await room.close();
    return used;
  };
  return hasOwnClock ? run() : onCpuClock(run);
}

const { values } = parseArgs({ options: { only: { type: 'string' }, list: { type: 'boolean' } } });
const groups = { lists, keys, files, texts, backups, searches, components };
const all = Object.entries(groups).flatMap(([group, workloads]) =>
  Object.entries(workloads).map(([name, workload]) => ({ group, name, workload })),
);
const asked = values.only?.split(',') ?? Object.keys(groups);
const unknown = asked.find((each) => !all.some(({ group, name }) => each === group || each === name));
const chosen = all.filter(({ group, name }) => asked.includes(group) || asked.includes(name));

const figure = (number: number): string => Math.round(number).toLocaleString('en');

async function printRow(name: string, workload: Workload): Promise<void> {
  const { does, size, large } = workload;
  // The first run warms up the compiler.
  await measure(workload, size);
  const [usual, grown] = [await measure(workload, size), await measure(workload, large ?? 10 * size)];
  const sizes = `${figure(size)}${large ? ` (then ${large})` : ''} ${does}`;
  console.log(`| \`${name}\` | ${sizes} | ${figure(usual)} | ${figure(grown)} | ${(grown / usual).toFixed(1)} |`);
  if (grown > mostGrowth * usual) process.exitCode ??= 1;
}

if (unknown !== undefined) {
  console.error(`There is no workload "${unknown}": --list names them.`);
  process.exitCode = 2;
} else if (values.list) {
  for (const { group, name, workload } of chosen) console.log(`${group.padEnd(12)}${name.padEnd(20)}${workload.does}`);
} else {
  console.log('| Workload | Usual size | CPU time (ms) | At ten times the size (ms) | Ratio |\n|---|---|--:|--:|--:|');
  for (const { name, workload } of chosen)
    await printRow(name, workload).catch((error: unknown) => {
      console.error(`The workload ${name} has failed.`, error);
      process.exitCode = 2;
    });
}
