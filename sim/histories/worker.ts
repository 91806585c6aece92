/** Plays one history after the other, in a process whose globals are the virtual platform's. runner.ts bundles and starts it. */
import './platform/globals.ts';

import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'node:util';
import { defaultOptions } from '../../src/core/config.ts';
import { playMonths } from './everyday/months.ts';
import { drawsKeeper, playHistory } from './history.ts';
import { Log } from './log.ts';
import { clock } from './platform/clock.ts';
import { seedPlatform } from './platform/globals.ts';
import { measure } from './shop/measure.ts';
import { stories } from './stories.ts';
import { type Story, unkept } from './story.ts';
import type { Outcome, Request, Task } from './task.ts';
import { tapCores } from './wiretap.ts';
import { World } from './world.ts';

/** A run may change the defaults, for settings that `openStore` does not take. */
const productOptions = { ...defaultOptions };
/** The shop is never empty, so it needs more tasks than a history may take. */
const shopTasksPerDay = 500_000_000;
const print = console.log;
let log = new Log();

type Measurements = Pick<Outcome, 'figures'>;

/** Undefined if the seed draws a history. */
function storyOf({ story: title, shop }: Task, measured: (result: Measurements) => void): Story | undefined {
  if (shop) return unkept(async (world) => measured({ figures: await measure(world, shop) }));
  if (title !== undefined && !stories[title]) throw new Error(`there is no story "${title}"`);
  return title === undefined ? undefined : stories[title];
}

async function play(task: Task): Promise<Outcome> {
  const { seed, trace } = task;
  const before = process.cpuUsage();
  const measured: Measurements = {};
  const story = storyOf(task, (result) => Object.assign(measured, result));
  const playDrawn = task.everyday ? playMonths : playHistory;
  const scratch = mkdtempSync(join(import.meta.dirname, 'run-'));
  log = new Log(trace && print);
  // Most rings have fewer partitions, which is cheaper.
  Object.assign(defaultOptions, productOptions, !story && seed % 20 !== 0 && { partitions: 16 });
  seedPlatform(seed);
  const wiretap = tapCores(log, trace === 'messages');
  let world: World | undefined;
  await clock
    .run(
      async () => {
        world = new World(log, wiretap, scratch, story?.hasKeeper ?? drawsKeeper(seed));
        await world.server.start();
        const found = new Promise<void>((resolve) => {
          log.onViolation = (check) => check === task.endsAt && resolve();
        });
        await Promise.race([story ? story.play(world) : playDrawn(world, task), found]);
      },
      task.shop && shopTasksPerDay * Math.ceil(task.shop.days),
    )
    .catch(log.failed);
  world?.end();
  rmSync(scratch, { recursive: true });
  const { user, system } = process.cpuUsage(before);
  return {
    violations: log.violations,
    counts: log.counts,
    steps: clock.tasks,
    simulatedMs: clock.now,
    hash: log.hash,
    processorMs: (user + system) / 1000,
    ...measured,
  };
}

console.log = (...parts) => log.detail(format(...parts));
console.warn = console.log;
console.error = (...parts) => log.failed(format(...parts));
process.on('uncaughtException', (error) => log.failed(error));
process.on('message', (request: Request) => {
  if (request === 'titles') return process.send?.(Object.keys(stories));
  return play(request).then(
    (outcome) => process.send?.(outcome),
    (error) => {
      print(error);
      process.exit(1);
    },
  );
});
