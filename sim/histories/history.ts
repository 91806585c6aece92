/**
 * Some weeks of a room, as a seed draws them: *occasions* with a few short visits, and then a reunion of all devices.
 * Invariant: no draw depends on the product's timing, so a change of the product changes no visit.
 */
import { SeededRandom } from '../world/random.ts';
import { auditSynced, reunion } from './audits.ts';
import { restoreChosen } from './chosen-restores.ts';
import { actions, fork, hostEvents, interludes, mishaps, oneOf, playOne, type Scene, someSteps } from './events.ts';
import { playIdleRoom } from './idle.ts';
import { sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { playRescues } from './rescues.ts';
import type { Task } from './task.ts';
import type { World } from './world.ts';

/** How one room differs from another. The plain numbers are probabilities. */
export interface Habits
  extends Readonly<Record<'meeting' | 'secondTab' | 'offline' | 'mishap' | 'cutOff' | 'interlude', number>> {
  readonly longVisitMs: number;
  readonly actions: typeof actions;
  readonly usesPlainKeys?: boolean;
}

export const drawsKeeper = (seed: number): boolean => seed % 3 !== 0;

/** A few kept rooms have three times the devices, which also meet for a lesson. */
const isOfClass = (seed: number): boolean => drawsKeeper(seed) && seed % 50 === 49;

export async function playHistory(world: World, { seed, devices: givenDevices, rescues }: Task): Promise<void> {
  const random = new SeededRandom(seed + 3_700_000_003);
  const scene = { world, random };
  const drawnDevices = random.chance(0.04) ? random.int(5, 6) : oneOf(random, 2, 2, 3, 3, 4);
  const devices = givenDevices ?? (isOfClass(seed) && !rescues ? 3 * drawnDevices : drawnDevices);
  const habits: Habits = {
    meeting: oneOf(random, 0.3, 0.5, 0.7),
    secondTab: oneOf(random, 0, 0.15, 0.4),
    offline: oneOf(random, 0, 0.1, 0.3),
    mishap: oneOf(random, 0, 0.2, 0.5),
    cutOff: oneOf(random, 0, 0.1, 0.2),
    interlude: oneOf(random, 0.2, 0.5, 0.8),
    longVisitMs: 25_000,
    // Tabs that use plain keys link with each other, so the other rooms do without.
    usesPlainKeys: seed % 5 >= 3,
    actions,
  };
  for (let left = devices; left > 0; left--) addPhone(scene);
  await world.found(world.devices[0]);
  const host = { world, random: new SeededRandom(seed + 3_900_000_007) };
  const hostEventsMax = world.server.hasKeeper ? oneOf(host.random, 0, 1, 4) : 0;
  const occasion = async (own: Scene): Promise<void> => {
    await Promise.all([playOccasion(own, habits), playHost(fork(host), hostEventsMax)]);
  };
  if (rescues) {
    await playRescues(scene, occasion);
    return restoreChosen({ world, random: new SeededRandom(seed + 4_100_000_011) });
  }
  if (isOfClass(seed)) await playOccasion(fork(scene), { ...habits, meeting: 1, mishap: 0.5 });
  for (let left = devices + random.int(0, 2); left > 0; left--) {
    await world.pass(oneOf(random, 1, 1, 2, 7, 40));
    if (random.chance(habits.interlude)) await playOne(interludes, fork(scene), 'between visits,');
    await occasion(fork(scene));
  }
  await world.pass(1);
  if (random.chance(0.5)) await auditSynced(world);
  await reunion(world);
  if (world.server.hasKeeper) await playIdleRoom({ world, random: new SeededRandom(seed + 4_200_000_013) });
}

export function addPhone({ world, random }: Scene): void {
  const up = oneOf(random, 0.5, 1, 2, 5);
  const speed = { up, down: up * random.int(2, 8), roundTripMs: random.int(20, 200) };
  const { connection } = world.addDevice(speed, oneOf(random, 2, 10, 25));
  connection.hasUdp = random.chance(0.8) || !world.server.hasKeeper;
}

async function playHost(scene: Scene, most: number): Promise<void> {
  for (let left = most; left > 0; left--) {
    await sleep(scene.random.int(0, 8000 / most));
    await playOne(hostEvents, fork(scene), 'the keeper');
  }
}

export async function playOccasion(scene: Scene, habits: Habits): Promise<void> {
  const { world, random } = scene;
  let count = 1;
  while (count < world.devices.length && random.chance(habits.meeting)) count++;
  const visits = random
    .shuffle(world.devices)
    .slice(0, count)
    .flatMap((device) => {
      if (random.chance(habits.offline)) device.connection.state = 'offline';
      const starts = [random.int(0, 3000), ...(random.chance(habits.secondTab) ? [random.int(0, 10_000)] : [])];
      return starts.map((startMs) => playVisit(fork(scene), habits, device, startMs));
    });
  await Promise.all(visits);
}

export async function playVisit(scene: Scene, habits: Habits, device: Device, startMs: number): Promise<void> {
  const { world, random } = scene;
  await sleep(startMs);
  const lastsMs = random.int(2500, random.chance(0.15) ? habits.longVisitMs : 11_000);
  const tab = world.newTab(device);
  const loading = world.load(tab);

  const act = async (own: Scene): Promise<void> => {
    // Most actions come early, so that tabs have time to become equal. Some come in the last moment.
    await sleep(own.random.chance(0.8) ? own.random.int(300, 2900) : lastsMs - own.random.int(1, 2000));
    const page = await loading;
    if (!page?.isOpen) return;
    if (own.random.chance(habits.cutOff)) tab.afterSteps(someSteps(own.random, 100));
    await playOne(habits.actions, { ...own, page }, tab.name);
  };
  const suffer = async (own: Scene): Promise<void> => {
    await sleep(oneOf(own.random, 0, own.random.int(0, 3000), own.random.int(0, lastsMs)));
    await playOne(mishaps, { ...own, tab }, tab.name);
  };
  const playPlainKeys = async (own: Scene): Promise<void> => {
    const page = await loading;
    if (page) await world.plainKeys.use(page, own.random);
  };
  const end = async (isKilled: boolean): Promise<void> => {
    await sleep(lastsMs);
    await (isKilled ? tab.kill() : tab.close());
  };
  await Promise.all([
    loading,
    ...Array.from({ length: random.int(1, 5) }, () => act(fork(scene))),
    random.chance(habits.mishap) && suffer(fork(scene)),
    end(random.chance(0.5)),
    habits.usesPlainKeys && playPlainKeys(fork(scene)),
  ]);
}
