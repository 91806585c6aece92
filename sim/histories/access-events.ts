/** The rescues that change who gets into the room, or by which way. Each begins and ends with all tabs closed. */
import { eraseRoom, KeepError, revokeInvitation, UnsyncedError } from '../../src/index.ts';
import { isAllWell } from '../../web/elements/sync-words.ts';
import { fork, isKept, oneOf, type Table, withOne } from './events.ts';
import type { Page } from './page.ts';
import { sleep, until, within } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import {
  anyDevice,
  bystanders,
  type Cast,
  endDay,
  openNewest,
  perhapsCutOff,
  type Rescue,
  waitMs,
  wipe,
} from './rescue-steps.ts';

const calls = { revokes: ({ store }: Page) => revokeInvitation(store), rotates: ({ store }: Page) => store.rotate() };

type Way = keyof typeof calls;

/** Resolves with true if the call succeeds. */
async function replaceIn({ world: { log } }: Rescue, page: Page, way: Way): Promise<boolean> {
  log.note(`${page.tab.name} ${way}`);
  try {
    return (await page.tab.do(() => calls[way](page))) !== undefined;
  } catch (error) {
    if (!(error instanceof KeepError)) throw error;
    log.note(`${page.tab.name} is told: ${error.message}`);
    return false;
  }
}

/** The devices replace their invitation at about the same time. Each that has no success returns later to see the outcome. */
async function replace(scene: Rescue, way: Way, devices: readonly Device[]): Promise<void> {
  const { world, random } = scene;
  const later = { ...scene, ...fork(scene) };
  const [pages] = await Promise.all([
    Promise.all(devices.map((device) => world.open(device))),
    bystanders(scene, devices, 0.25),
  ]);
  await sleep(oneOf(random, 300, 2000, 4000));
  const successes = await Promise.all(
    pages.map((page) => perhapsCutOff(scene, page.tab, () => replaceIn(scene, page, way))),
  );
  await endDay(scene);
  if (successes.every(Boolean)) return;
  if (isKept(world) && later.random.chance(0.2)) await forget(later);
  if (later.random.chance(0.3)) await scene.occasion(later);
  for (const device of devices.filter((_, at) => !successes[at])) {
    const page = await world.open(device);
    await sleep(4000);
    if (!(await until(() => !page.state.revoking, waitMs)))
      world.log.report('stays-unrevoked', `${page.tab.name} never learns the outcome`);
  }
  await world.pass(1);
}

function withNewest({ world, random, users }: Rescue, count: number): Device[] {
  const devices = random.shuffle(world.devices).slice(0, count);
  for (const device of devices) users.invite(device);
  return devices;
}

async function losePhone(scene: Rescue): Promise<void> {
  const { world, random, users } = scene;
  const [phone, before] = [anyDevice(scene), world.invitation];
  phone.lastAddress ??= before;
  world.retire(phone);
  const replacement = world.addDevice();
  await replace(scene, 'revokes', withNewest(scene, oneOf(random, 1, 1, 1, 2)));
  if (world.invitation === before) {
    await within(waitMs, replaceIn(scene, await openNewest(scene, replacement), 'revokes'));
    await world.pass(1);
  }
  if (world.invitation === before) return world.log.report('stays-unrevoked', `${replacement.name} cannot revoke`);
  users.shutOut(phone);
  if (isKept(world) && random.chance(0.5)) await forget(scene);
  await finderComes(scene);
}

export async function vandalize(scene: Rescue, page: Page): Promise<void> {
  const { random } = fork(scene);
  const share = oneOf(random, 0.3, 1);
  for (const { photo } of page.items.values()) if (photo && random.chance(share)) await page.deletePhoto(photo);
  await withOne(random, page.items.keys(), (id) => page.rename(id));
  await wipe(page, () => random.chance(share));
  await Promise.all([page.type(), page.addPhoto(20_000)]);
}

async function finderComes(scene: Rescue): Promise<void> {
  const { world, users } = scene;
  if (users.lostPhone === undefined) return;
  const [page] = await Promise.all([world.open(users.lostPhone.device), bystanders(scene, [], 0.75)]);
  await sleep(2000);
  await vandalize(scene, page);
  await sleep(2000);
  await endDay(scene);
}

function forget({ world, random }: Rescue): Promise<void> {
  const isRestored = random.chance(0.7) && world.backedUpAt !== undefined;
  world.log.note(`-- the keeper is ${isRestored ? 'restored' : 'emptied'}`);
  return isRestored ? world.restoreKeeper() : world.emptyKeeper();
}

/** The visit in which a device moves its data, or mends the keeper. */
async function firstVisit(scene: Rescue): Promise<void> {
  const { world, users } = scene;
  const device = anyDevice(scene);
  users.invite(device);
  await bystanders(scene, [device]);
  const tab = world.newTab(device);
  await perhapsCutOff(scene, tab, () => Promise.all([world.load(tab), sleep(4000)]), 300);
  await endDay(scene);
}

/** The user never forces it. Unless the menu warns of a last copy, the room still owes the device's edits. */
async function logOut(scene: Rescue): Promise<void> {
  const { world, random } = scene;
  const { ledger, log } = world;
  const device = anyDevice(scene);
  const [page] = await Promise.all([world.open(device), bystanders(scene, [device], 0.6)]);
  if (random.chance(0.5)) await page.add();
  await sleep(oneOf(random, 500, 3000, 5000));
  const isWarned = !isAllWell(page.state);
  if (random.chance(0.5) && isWarned) return endDay(scene);
  const owed = isWarned || page.isOutdated() ? [] : ledger.atHand(device);
  const erase = () => page.tab.do(() => eraseRoom(page.options)).catch((error: unknown) => error);
  const error = await perhapsCutOff(scene, page.tab, erase, 40);
  log.note(`${page.tab.name} logs out${isWarned ? ' despite a warning' : ''}: ${error ?? 'no refusal'}`);
  await endDay(scene);
  if (error instanceof UnsyncedError) return;
  if (error) throw error;
  ledger.forgetDevice(device);
  if (!isKept(world)) ledger.forgetSynced();
  for (const edit of owed) ledger.synced(edit);
  scene.users.invite(device);
}

export const accessEvents: Table<Cast> = {
  'a phone is lost': { weight: 12, isPossible: ({ ledger }) => !ledger.finder, play: losePhone },
  'the finder comes again': { weight: 2, isPossible: ({ ledger }) => Boolean(ledger.finder), play: finderComes },
  'a member revokes': { weight: 2, play: (scene) => replace(scene, 'revokes', withNewest(scene, 1)) },
  'two members revoke at once': { weight: 2, play: (scene) => replace(scene, 'revokes', withNewest(scene, 2)) },
  'a member rotates': { weight: 3, play: (scene) => replace(scene, 'rotates', withNewest(scene, 1)) },
  'a member replaces the invitation that it has': {
    weight: 2,
    isPossible: ({ ledger }) => !ledger.finder,
    play: (scene) => replace(scene, oneOf<Way>(scene.random, 'revokes', 'rotates'), [anyDevice(scene)]),
  },
  'a member opens the newest invitation': {
    weight: 3,
    isPossible: ({ devices, invitation }) => devices.some(({ lastAddress = invitation }) => lastAddress !== invitation),
    play: firstVisit,
  },
  'a member logs out': { weight: 3, play: logOut },
  'the keeper forgets': {
    weight: 4,
    isPossible: isKept,
    async play(scene) {
      await forget(scene);
      if (scene.random.chance(0.5)) await finderComes(scene);
      await firstVisit(scene);
    },
  },
  'the server gets a new name': {
    weight: 2,
    async play(scene) {
      const { server } = scene.world;
      await server.stop();
      server.host = `new.${server.host}`;
      await server.start();
      await firstVisit(scene);
    },
  },
};
