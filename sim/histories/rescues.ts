/** The weeks of a room with `--rescues`: a few rescues between ordinary visits. In the end, all users open the newest invitation. */

import { accessEvents, vandalize } from './access-events.ts';
import { auditDevice, reunion } from './audits.ts';
import { dataEvents } from './data-events.ts';
import { fork, isKept, playOne, type Scene } from './events.ts';
import { patience } from './onlooker.ts';
import { Operator } from './operator.ts';
import { sleep, until } from './platform/clock.ts';
import { anyDevice, openNewest, type Rescue, waitMs } from './rescue-steps.ts';
import { undoMishap } from './undo.ts';
import { Users } from './users.ts';

const rescues = { ...accessEvents, ...dataEvents };

export async function playRescues(scene: Scene, playOccasion: (scene: Scene) => Promise<void>): Promise<void> {
  const { world, random } = scene;
  const users = new Users(fork(scene));
  const occasion = async (own: Scene): Promise<void> => {
    for (const device of world.devices) if (own.random.chance(0.4)) users.invite(device);
    await playOccasion(own);
    await world.pass(1);
  };
  const next = (): Rescue => ({ ...fork(scene), users, occasion });
  // One is lost, one revokes, and one is not told.
  if (world.devices.length < 3) world.addDevice();
  const operator = isKept(world) ? new Operator(world) : undefined;
  if (operator) {
    await world.server.stop();
    world.server.environment.TABRING_KEEPER_DAYS = '14';
    await world.server.start();
  }
  await fill(next());
  for (let left = random.int(2, 4); left > 0; left--) {
    if (isKept(world) && random.chance(world.backedUpAt === undefined ? 0.8 : 0.2)) {
      world.log.note('-- the keeper is backed up');
      await world.backUpKeeper();
    }
    if (random.chance(0.3)) await occasion(next());
    await playOne(rescues, next(), 'rescue:');
    await operator?.backUp();
    if (random.chance(0.15)) await auditDevice(world, anyDevice(next()));
  }
  if (users.invitations.length > 1) await gather(next());
  world.ledger.moving.clear();
  await reunion(world);
  if (random.chance(0.7)) await operator?.loseDiskAndRestore(next());
  if (operator) await undoMishap(fork(scene));
}

/** Most devices get something to lose. */
async function fill({ world, random }: Scene): Promise<void> {
  const pages = await Promise.all(world.devices.filter(() => random.chance(0.8)).map((device) => world.open(device)));
  await Promise.all(pages.flatMap((page) => [page.type(), page.addPhoto(20_000)]));
  await sleep(4000);
  await world.pass(1);
}

/** All users stay until their data has come along. Then the finder tries once more. */
async function gather(scene: Rescue): Promise<void> {
  const { world, users } = scene;
  world.log.note('-- all users open the newest invitation');
  const pages = await Promise.all(world.devices.map((device) => openNewest(scene, device)));
  await pages[0]?.add();
  const hasArrived = () =>
    pages.every(({ tab, state }) => !world.ledger.moving.has(tab.device) && state.freshness === 'current');
  await until(hasArrived, waitMs);
  if (users.lostPhone) {
    const outside = await world.open(users.lostPhone.device);
    await vandalize(scene, outside);
    await sleep(patience.equal);
  }
  await world.pass(1);
}
