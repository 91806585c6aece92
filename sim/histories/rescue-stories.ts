/** Stories in which people replace a secret, restore the keeper or rename the server. Each must pass with every seed. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eraseRoom, holdPrefix, joinBranches, pageLink, resolveSetAside, revokeInvitation } from '../../src/index.ts';
import { reunion } from './audits.ts';
import type { Edit } from './ledger.ts';
import { dayMs } from './log.ts';
import { LostPhone } from './lost-phone.ts';
import { type Page, roomName } from './page.ts';
import { sleep, until } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { kept, type Story, unkept } from './story.ts';
import type { World } from './world.ts';

const linkOf = (page: Page): string => page.tab.call(() => pageLink(roomName));

const keptRooms = ({ server }: World): number =>
  readdirSync(join(server.folder, 'rooms')).filter((name) => name.endsWith('.sqlite')).length;

const soon = async (isSo: () => unknown): Promise<void> =>
  assert.ok(await until(() => Boolean(isSo()), 30_000), `never: ${isSo}`);

/** Returns the photo. */
async function write(page: Page): Promise<Edit> {
  await Promise.all([page.add(), page.type()]);
  return page.addPhoto(20_000);
}

/** The devices meet, and each writes an item, text and a photo. */
async function meet(world: World, ...devices: Device[]): Promise<Edit[]> {
  const pages = await Promise.all(devices.map((device) => world.open(device)));
  const photos = await Promise.all(pages.map(write));
  await sleep(8000);
  await world.pass(1);
  return photos;
}

async function revoke(world: World, device: Device): Promise<void> {
  const page = await world.open(device);
  await page.tab.do(() => revokeInvitation(page.store));
  world.invitation = linkOf(page);
  await world.pass(1);
}

/** The finder of a phone deletes all, and writes. Afterwards, the ledger excuses nothing for that. Returns the finder's edits. */
async function vandalize(world: World, phone: Device): Promise<Edit[]> {
  const { ledger } = world;
  const before = ledger.edits.length;
  const page = await world.open(phone);
  await sleep(4000);
  for (const id of [...page.items.keys()]) await page.delete(id);
  for (const passage of page.passages.reverse()) await page.erase(passage);
  await write(page);
  await sleep(6000);
  await world.pass(1);
  const edits = ledger.edits.slice(before).filter(({ author }) => author === phone);
  ledger.disown(edits);
  ledger.forgetDevice(phone);
  return edits;
}

const expectNone = (page: Page, edits: Edit[]): void =>
  assert.deepEqual(
    edits.filter((edit) => page.shown.has(edit)).map(({ name }) => name),
    [],
  );

/** The keeper forgets a revocation, and the lost phone comes before any member does. */
const forgetfulKeeper = (forget: 'restoreKeeper' | 'emptyKeeper'): Story =>
  kept(async (world) => {
    const [ada, ben, phone] = [await world.found(), world.addDevice(), world.addDevice()];
    await meet(world, ada, ben, phone);
    world.retire(phone);
    await world.backUpKeeper();
    await revoke(world, ada);
    await world[forget]();
    await meet(world, ben);
    const ofFinder = await vandalize(world, phone);
    await meet(world, world.addDevice());
    await reunion(world);
    expectNone(await world.open(ada), ofFinder);
    const outside = await world.open(phone);
    await soon(() => outside.state.replaced);
    assert.equal(keptRooms(world), 1);
  });

/** The tab dies at each step after the keeper's first answer. A new device must get in by the link that the device has afterwards. */
const cutOff = (replace: (page: Page) => Promise<unknown>): Story =>
  kept(async (world) => {
    const ada = await world.found();
    for (let left = 3; left > 0; left--) {
      const page = await world.open(ada);
      await sleep(3000);
      const before = world.server.secrets();
      void page.tab.do(() => replace(page));
      await until(() => world.server.secrets() !== before, 30_000, 1);
      page.tab.afterSteps(left ** 3 - 1);
      await sleep(1000);
      await world.pass(1);
      const again = await world.open(ada);
      await soon(() => again.state.reach === 'keeper');
      world.invitation = linkOf(again);
      await world.pass(1);
    }
    await reunion(world);
    assert.equal(keptRooms(world), 1);
  });

export const rescueStories: Readonly<Record<string, Story>> = {
  '[SEC-21] a lost phone that is linked during the revocation stays outside': unkept(async (world) => {
    const [ada, phone] = [await world.found(), world.addDevice()];
    await meet(world, ada, phone);
    const [page, outside] = await Promise.all([world.open(ada), world.open(phone)]);
    await soon(() => page.state.reach === 'devices');
    const revoked = outside.tab.address;
    new LostPhone(world, phone, (address) => address !== revoked);
    await page.tab.do(() => revokeInvitation(page.store));
    world.invitation = linkOf(page);
    await write(page);
    await sleep(8000);
    assert.ok(outside.state.replaced);
    await world.pass(1);
    world.retire(phone);
  }),

  '[SEC-22] a member brings the whole room to the invitation of an empty phone': unkept(async (world) => {
    const [phone, ben] = [await world.found(), world.addDevice()];
    const [photo] = await meet(world, phone, ben);
    world.retire(phone);
    const ada = world.addDevice();
    await revoke(world, ada);
    await reunion(world);
    assert.ok(photo && (await (await world.open(ada)).openPhoto(photo)));
  }),

  '[SEC-22] [SEC-29] after a contact with the lost phone, only own writes come unasked': unkept(async (world) => {
    const [ada, ben, phone] = [await world.found(), world.addDevice(), world.addDevice()];
    await meet(world, ada, ben, phone);
    world.retire(phone);
    await revoke(world, ada);
    await world.open(ben);
    const ofFinder = await vandalize(world, phone);
    world.ledger.forgetDevice(ben);
    await world.visit(ben, (page) => page.addPhoto(20_000));
    // This lets Ben's tab free the deleted text. His passage follows that of the finder, and shows only with it.
    const [passage] = await world.visit(ben, (page) => Promise.all([page.type(), sleep(30_000)]));
    await world.pass(1);
    world.ledger.disown([...ofFinder, passage]);
    await reunion(world);
    const [adas, bens] = [await world.open(ada), await world.open(ben)];
    await soon(() => bens.state.setAside);
    expectNone(adas, ofFinder);
    await bens.tab.do(() => assert.rejects(eraseRoom(bens.options), /revoked invitation/));
    await bens.tab.do(() => resolveSetAside(bens.store, 'discard'));
    await world.synced(bens);
    expectNone(adas, ofFinder);
    await bens.tab.do(() => eraseRoom(bens.options));
  }),

  '[SEC-20] members complete the lineage of a device that has revoked without knowing it': unkept(async (world) => {
    const [ben, cleo] = [await world.found(), world.addDevice()];
    await meet(world, cleo);
    await revoke(world, ben);
    await revoke(world, world.addDevice());
    await reunion(world);
  }),

  '[SEC-31] a member is offered its data if only the lost phone had the lineage': unkept(async (world) => {
    const [phone, ben] = [await world.found(), world.addDevice()];
    await meet(world, phone, ben);
    await revoke(world, phone);
    world.retire(phone);
    world.ledger.moving.add(ben);
    const page = await world.open(ben, world.invitation);
    await soon(() => page.state.branched);
    assert.equal(page.shown.size, 0);
    await page.tab.do(() => joinBranches(page.store));
    await soon(() => page.state.setAside && !page.state.branched);
    await page.tab.do(() => resolveSetAside(page.store, 'bring'));
    await world.pass(1);
    world.ledger.moving.clear();
    world.addDevice();
    await reunion(world);
  }),

  '[SEC-30] clocks that are set after a revocation let no write of the lost phone in': unkept(async (world) => {
    const [ada, ben, phone] = [await world.found(), world.addDevice(), world.addDevice()];
    world.retire(phone);
    await meet(world, ben, phone);
    await revoke(world, ada);
    await world.open(ben);
    const ofFinder = await vandalize(world, phone);
    world.ledger.forgetDevice(ben);
    [ada.skewMs, ben.skewMs] = [-40 * dayMs, 40 * dayMs];
    const [adas, bens] = [await world.open(ada), await world.open(ben, world.invitation)];
    await soon(() => bens.state.setAside);
    expectNone(adas, ofFinder);
  }),

  '[SEC-30] a wrong clock does not time a revocation that the keeper tells before its welcome': kept(async (world) => {
    const [ada, ben, phone] = [await world.found(), world.addDevice(), world.addDevice()];
    world.retire(phone);
    await meet(world, ben, phone);
    await world.backUpKeeper();
    await revoke(world, ada);
    await world.restoreKeeper();
    await world.open(ben);
    const ofFinder = await vandalize(world, phone);
    world.ledger.forgetDevice(ben);
    await meet(world, ada);
    ben.skewMs = 40 * dayMs;
    const page = await world.open(ben, world.invitation);
    await soon(() => page.state.setAside);
    expectNone(page, ofFinder);
  }),

  '[SEC-22] an own delete in a database that is set aside outlasts a silent connection': kept(async (world) => {
    const [ada, ben, phone] = [await world.found(), world.addDevice(), world.addDevice()];
    world.retire(phone);
    await world.visit(ada, ({ tab, store }) => tab.do(() => store.put('plain/key', 1)));
    // Ben deletes the key offline, whoever its owners are.
    await world.visit(ben, ({ tab, store }) => tab.do(() => holdPrefix(store, 'plain/')));
    await Promise.all([ben, phone].map((device) => world.visit(device, () => sleep(5000))));
    await world.backUpKeeper();
    await revoke(world, ada);
    await world.restoreKeeper();
    await Promise.all([ben, phone].map((device) => world.visit(device, () => sleep(5000))));
    await meet(world, ada);
    ben.connection.state = 'offline';
    await world.visit(ben, ({ tab, store }) => tab.do(() => store.delete('plain/key')));
    ben.connection.state = 'up';
    world.ledger.moving.add(ben);
    await world.open(ben, world.invitation, { join: 'visit' });
    // The tab learns of the revocation, but cannot ask for the room's keys any more.
    await sleep(400);
    ben.connection.state = 'silent';
    await sleep(30_000);
    await world.pass(1);
    const { tab, store } = await world.open(ben);
    await sleep(15_000);
    assert.equal((await tab.do(() => store.get('plain/key')))?.found, 'deleted');
  }),

  '[SEC-22] data that is set aside comes along when the user agrees': unkept(async (world) => {
    const [ben, cleo] = [await world.found(), world.addDevice()];
    const ada = world.addDevice();
    await meet(world, ben, cleo);
    await revoke(world, ada);
    await meet(world, ben, cleo);
    world.retire(cleo);
    const due = world.ledger.heldBy(ben);
    world.ledger.forgetDevice(ben);
    const [, page] = [await world.open(ada), await world.open(ben, world.invitation)];
    world.onlooker.excuse(10_000);
    await soon(() => page.state.setAside);
    await page.tab.do(() => resolveSetAside(page.store, 'bring'));
    assert.equal(page.state.setAside, undefined);
    for (const edit of due) world.ledger.stored(edit, ben);
    await world.pass(1);
    await reunion(world);
  }),

  '[SEC-22] a member brings what a restored keeper has lost before a revocation': kept(async (world) => {
    const ada = await world.found();
    await world.backUpKeeper();
    await meet(world, world.addDevice());
    await world.restoreKeeper();
    await revoke(world, ada);
    await reunion(world);
  }),

  '[SEC-25] [SEC-26] a restored keeper is one room again, without the lost phone': forgetfulKeeper('restoreKeeper'),
  '[SEC-25] [SEC-26] an emptied keeper is one room again, without the lost phone': forgetfulKeeper('emptyKeeper'),

  '[SEC-26] a keeper deletes no file that it has set aside, and waits if they take too much space': kept(
    async (world) => {
      const [ada, ben] = [await world.found(), world.addDevice()];
      await meet(world, ben);
      await world.backUpKeeper();
      await revoke(world, ada);
      await world.restoreKeeper();
      await meet(world, ben);
      const aside = join(world.server.folder, 'aside');
      const id = readdirSync(join(world.server.folder, 'rooms'))[0]?.slice(0, 16);
      for (const at of [1, 2, 3, 4]) mkdirSync(join(aside, `${id}.${at}-merged/rooms`), { recursive: true });
      const large = join(aside, `${id}.1-merged/rooms/${id}.sqlite`);
      writeFileSync(large, '');
      truncateSync(large, 150_000_000);
      await meet(world, ada);
      assert.equal(readdirSync(aside).length, 4);
      rmSync(large);
      await reunion(world);
      assert.equal(readdirSync(aside).length, 5);
    },
  ),

  '[SEC-25] an emptied keeper refuses the old invitation once a member has come': kept(async (world) => {
    const [phone, ada] = [await world.found(), world.addDevice()];
    await revoke(world, ada);
    await world.emptyKeeper();
    await meet(world, ada);
    const outside = await world.open(phone, undefined, { keep: false });
    await soon(() => outside.state.replaced);
  }),

  '[SEC-21] a tab that dies during a revocation finds the room again': cutOff((page) => revokeInvitation(page.store)),
  '[SEC-3] a tab that dies during a rotation finds the kept room again': cutOff((page) => page.store.rotate()),

  '[SEC-21] [SEC-29] a revocation without an answer is unknown, and keeps the room on the device': kept(
    async (world) => {
      const page = await world.open(await world.found());
      const before = world.server.secrets();
      const revoking = page.tab.do(() => assert.rejects(revokeInvitation(page.store), /unknown whether/));
      await until(() => world.server.secrets() !== before, 30_000, 1);
      page.tab.device.connection.state = 'offline';
      await revoking;
      assert.equal(page.state.revoking, true);
      await page.tab.do(() => assert.rejects(eraseRoom(page.options), /new invitation/));
      page.tab.device.connection.state = 'up';
      await soon(() => page.state.reach === 'keeper' && !page.state.revoking);
      world.invitation = linkOf(page);
      await world.pass(1);
      await reunion(world);
    },
  ),

  '[SEC-27] two members who have revoked the same invitation end in one room': unkept(twoBranches),
  '[SEC-27] two members who have revoked at a forgetful keeper end in one room': kept(twoBranches),

  '[SEAL-8] the data key of a joined branch is not behind its values': unkept(async (world) => {
    const [ada, ben] = [await world.found(), world.addDevice()];
    await meet(world, ada, ben, world.addDevice());
    await revoke(world, ada);
    await revoke(world, ben);
    await meet(world, ada);
    const ofBranch = world.ledger.edits.findLast(({ name }) => name.startsWith('title'));
    const [bens, adas] = [await world.open(ben), await world.open(ada, world.invitation)];
    await soon(() => adas.state.branched);
    await adas.tab.do(() => joinBranches(adas.store));
    await soon(() => ofBranch && adas.shown.has(ofBranch) && adas.state.saved === 'devices');
    await adas.tab.close();
    await soon(() => ofBranch && bens.shown.has(ofBranch));
  }),

  '[SEC-29] edits that only the lost phone has confirmed are unsynced again': unkept(async (world) => {
    const ada = await world.found();
    await meet(world, ada, world.addDevice());
    const page = await world.open(ada);
    await soon(() => page.state.saved === 'devices');
    await page.tab.do(() => revokeInvitation(page.store));
    await soon(() => page.state.saved === 'device');
  }),

  '[ID-20] offline edits arrive under a new name of the server': kept(async (world) => {
    const device = await world.found();
    device.connection.state = 'offline';
    await meet(world, device);
    await world.server.stop();
    world.server.host = 'moved.invalid';
    await world.pass(1);
    await reunion(world);
  }),
};

async function twoBranches(world: World): Promise<void> {
  const { ledger, server } = world;
  const [ada, ben, cleo] = [await world.found(), world.addDevice(), world.addDevice()];
  await meet(world, ada, ben, cleo);
  if (server.hasKeeper) await world.backUpKeeper();
  await revoke(world, ada);
  cleo.lastAddress = world.invitation;
  if (server.hasKeeper) await world.restoreKeeper();
  await revoke(world, ben);
  await meet(world, ada, cleo);
  await meet(world, ben);
  const [, page] = [await world.open(ben), await world.open(ada, world.invitation)];
  await soon(() => page.state.branched);
  expectNone(
    page,
    ledger.heldBy(ada).filter(({ holders }) => !holders.has(ben)),
  );
  await page.tab.do(() => joinBranches(page.store));
  await sleep(5000);
  await world.pass(1);
  await reunion(world);
  if (server.hasKeeper) assert.equal(keptRooms(world), 1);
}
