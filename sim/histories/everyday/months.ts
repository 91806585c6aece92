/** The months of a room with `--everyday`: many short visits that edit only the list, mostly alone. */
import { defaultOptions, defaultTimes } from '../../../src/core/config.ts';
import { memoryOf } from '../../world/plan.ts';
import { SeededRandom } from '../../world/random.ts';
import { auditSynced, reunion } from '../audits.ts';
import { actions, fork, interludes, oneOf, playOne, type Scene, type Table, withOne } from '../events.ts';
import { addPhone, type Habits, playOccasion, playVisit } from '../history.ts';
import { patience } from '../onlooker.ts';
import { clock, sleep } from '../platform/clock.ts';
import type { Device } from '../platform/device.ts';
import { backUpProfile } from '../platform/profile-backup.ts';
import type { Task } from '../task.ts';
import type { World } from '../world.ts';
import { checkCoreRules } from './core-rules.ts';
import { checkGrowth } from './growth.ts';
import { checkPromptSync } from './prompt-sync.ts';
import { drawnDevices } from './size.ts';

const itemActions = Object.fromEntries(Object.entries(actions).filter(([name]) => name.endsWith(' an item')));

export async function playMonths(world: World, { seed, devices = drawnDevices(seed) }: Task): Promise<void> {
  const random = new SeededRandom(seed + 3_300_000_001);
  const scene = { world, random };
  // Only a room with many page loads shows what grows with them.
  const hasManyLoads = random.chance(0.03);
  const occasions = hasManyLoads ? random.int(130, 200) : devices + random.int(6, 16);
  const habits = drawHabits(random, hasManyLoads);
  const privateWindows = oneOf(random, 0, 0.05, 0.3);
  const lateServers = oneOf(random, 0, 0.05, 0.15);
  const meanGapDays = random.int(60, 240) / occasions;
  const keptFrom = random.chance(0.25) ? random.int(1, occasions - 1) : undefined;
  const storageEvents = { ...interludes, ...deviceBackups() };
  // With so short a memory of deletes, nodes also forget during a visit.
  if (random.chance(0.25)) Object.assign(defaultOptions, { times: { ...defaultTimes, ...memoryOf(60_000) } });
  checkCoreRules(world);
  checkGrowth(world);
  checkPromptSync(world);
  if (devices >= 10) waitForLinks(world);

  // The reunion needs a second device.
  for (let left = Math.max(2, devices); left > 0; left--) addPhone(scene);
  const length = oneOf(random, 0, 3, 3, 8, 8, 30);
  await world.visit(await world.found(world.devices[0]), (page) =>
    Promise.all(Array.from({ length }, () => page.add())),
  );
  for (let at = 0; at < occasions; at++) {
    await world.pass(1 + Math.floor(2 * meanGapDays * random.fraction()));
    if (at === keptFrom && !world.server.hasKeeper) await addKeeper(world);
    if (random.chance(habits.interlude)) await playOne(storageEvents, fork(scene), 'between visits,');
    await Promise.all([
      random.chance(lateServers) && startServerLate(fork(scene)),
      playOccasion(fork(scene), habits),
      random.chance(privateWindows) && visitPrivately(fork(scene), habits),
    ]);
  }
  await world.pass(1);
  await auditSynced(world);
  await reunion(world, patience.linked);
}

/** Without a keeper, all tabs link with each other. In a large group, the handshakes alone fill thin uplinks for seconds. */
function waitForLinks({ wiretap, server, onlooker, log }: World): void {
  wiretap.listeners.push(({ name }, input) => {
    if (input.type !== 'peer-up' || server.hasKeeper) return;
    log.detail(`${name} has a new link`);
    onlooker.excuse(0);
  });
}

function drawHabits(random: SeededRandom, hasManyLoads: boolean): Habits {
  return {
    meeting: hasManyLoads ? 0.03 : oneOf(random, 0.15, 0.3, 0.5),
    secondTab: oneOf(random, 0, 0.05, 0.2),
    offline: oneOf(random, 0, 0.1, 0.3),
    mishap: 0,
    cutOff: 0,
    interlude: oneOf(random, 0, 0.15, 0.5),
    longVisitMs: hasManyLoads ? 11_000 : oneOf(random, 25_000, 25_000, 25_000, 25_000, 120_000),
    actions: { ...itemActions, counts: { weight: hasManyLoads ? 100 : 6, play: ({ page }) => page.count() } },
  };
}

async function addKeeper({ server, ledger, log }: World): Promise<void> {
  log.note('-- the room gets a keeper');
  log.count('the room gets a keeper');
  await server.stop();
  server.hasKeeper = true;
  ledger.forgetSynced();
  await server.start();
}

async function startServerLate({ world: { server, log }, random }: Scene): Promise<void> {
  log.note('-- the server is late');
  log.count('the server is late');
  await server.stop();
  await sleep(random.int(1000, 20_000));
  await server.start();
}

/** The storage of a private window ends with its visit. */
async function visitPrivately(scene: Scene, habits: Habits): Promise<void> {
  const { world, random } = scene;
  const device = world.addDevice();
  world.log.count('private window');
  await playVisit(scene, habits, device, random.int(0, 3000));
  world.retire(device);
}

function deviceBackups(): Table {
  const backups = new Map<Device, { readonly at: number; restore(): Promise<void> }>();
  return {
    'a device is backed up': {
      weight: 4,
      play: ({ world, random }) =>
        withOne(random, world.devices, async (device) => {
          backups.set(device, { at: clock.now, restore: await backUpProfile(device) });
        }),
    },
    'a device is restored': {
      weight: 5,
      isPossible: () => backups.size > 0,
      play: ({ world: { ledger, log, server }, random }) =>
        withOne(random, backups, ([device, { at, restore }]) => {
          log.note(`${device.name} returns to its backup`);
          ledger.forgetDevice(device, at);
          if (!server.hasKeeper) ledger.forgetSynced();
          return restore();
        }),
    },
  };
}
