/** The checks that need visits of their own. Like a user, they open a tab and look. Each begins and ends with all tabs closed. */
import { type FileCopy, locateFile, openTransfers } from '../../src/files/index.ts';
import { type Edit, flawsOf, isAccountedFor, isPhoto, isSynced } from './ledger.ts';
import { patience } from './onlooker.ts';
import type { Page } from './page.ts';
import { clock, sleep, until, within } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import type { World } from './world.ts';

/** In ms. Enough for all photos of a history on its slowest connection. */
const transferMs = 180_000;

const fastConnection = { up: 50, down: 100, roundTripMs: 20 };

async function expectShown({ log }: World, check: string, page: Page, due: Edit[], mostMs: number): Promise<void> {
  if (!(await until(() => flawsOf(page.shown, due).length === 0, mostMs)))
    log.report(check, `${page.tab.name} ${flawsOf(page.shown, due).slice(0, 3).join(', ')}`);
}

async function expectPhotos({ log }: World, check: string, page: Page, due: Edit[]): Promise<void> {
  for (const photo of due.filter(isPhoto))
    if (!(await within(transferMs, page.openPhoto(photo))))
      log.report(check, `${page.tab.name} cannot open ${photo.name} of ${photo.author.name}`);
}

/** `own-disk`: without a network, the device has all that it has stored. Resolves with those of the `sought` edits that it has. */
export async function auditDevice(world: World, device: Device, sought: readonly Edit[] = []): Promise<Edit[]> {
  const due = world.ledger.atHand(device);
  device.connection.state = 'offline';
  const found = await world.visit(device, async (page) => {
    await sleep(patience.inherited);
    await expectShown(world, 'own-disk', page, due, 0);
    await expectPhotos(world, 'own-disk', page, due);
    const { shown } = page;
    for (const photo of sought.filter(isPhoto))
      if (due.includes(photo) || (await within(transferMs, page.openPhoto(photo)))) shown.add(photo);
    return sought.filter((edit) => isAccountedFor(edit, shown));
  });
  device.connection.state = 'up';
  return found;
}

/** A new device gets these edits from the keeper alone. */
export async function auditKeeper(world: World, check: string, due: Edit[]): Promise<void> {
  const newcomer = world.addDevice(fastConnection);
  await world.visit(newcomer, async (page) => {
    await expectShown(world, check, page, due, 30_000);
    await expectPhotos(world, check, page, due);
  });
  world.retire(newcomer);
}

/** `says-synced`: the keeper has each synced edit. Without a keeper, a device other than its author has it. */
export async function auditSynced(world: World): Promise<void> {
  let sought = world.ledger.edits.filter(isSynced);
  if (world.server.hasKeeper) return auditKeeper(world, 'says-synced', sought);
  for (const device of world.devices) {
    const ofOthers = sought.filter(({ author }) => author !== device);
    const found = ofOthers.length > 0 ? await auditDevice(world, device, ofOthers) : [];
    sought = sought.filter((edit) => !found.includes(edit));
  }
  for (const { name, author } of sought) world.log.report('says-synced', `no device but ${author.name} has ${name}`);
}

/** The whole copies of a photo that the tab reaches. */
export async function copiesOf({ tab, store }: Page, { file }: Edit): Promise<FileCopy[]> {
  const copies = file && (await tab.do(() => locateFile(store, file)));
  return copies?.filter(({ isWhole }) => isWhole) ?? [];
}

/** `photo-stays-away`: each photo gets to the keeper, or without one to each member, though no tab opens it. */
async function expectCopies(world: World, page: Page, due: Edit[]): Promise<void> {
  const { hasKeeper } = world.server;
  const isDue = (): boolean => {
    const { self, members } = page.tab.call(() => page.store.view());
    return hasKeeper || members.some(({ id, status }) => id === self.id && status !== 'out' && status !== 'left');
  };
  const isSought = ({ isKeeper, isHere }: FileCopy): boolean => (hasKeeper ? isKeeper : isHere);
  for (const photo of due.filter(isPhoto))
    if (!(await until(async () => !isDue() || (await copiesOf(page, photo)).some(isSought), transferMs, 3000)))
      return world.log.report('photo-stays-away', `${hasKeeper ? 'the keeper' : page.tab.name} lacks ${photo.name}`);
}

/** `lost`: all remaining devices meet. Then each of them, and the keeper alone, has all that any of them had. */
export async function reunion(world: World, calmWithinMs = 0): Promise<void> {
  const { ledger, log, devices, server } = world;
  log.note('all devices meet');
  const due = ledger.edits.filter((edit) => isSynced(edit) || devices.some((device) => edit.holders.has(device)));
  const attend = async (device: Device, at: number): Promise<Page> => {
    await sleep((2000 * at) / devices.length);
    const page = await world.open(device, world.invitation);
    await expectShown(world, 'lost', page, due, transferMs);
    await world.synced(page, transferMs);
    if (at === 0 || !server.hasKeeper) await expectCopies(world, page, due);
    const transfers = () => page.tab.call(() => openTransfers(page.store).snapshot());
    if (!(await until(() => transfers().length === 0, transferMs)))
      log.report('stays-unsynced', `${page.tab.name} still has the transfers ${JSON.stringify(transfers())}`);
    return page;
  };
  const pages = await Promise.all(devices.map(attend));
  // `same-list` gets its turn.
  await sleep(Math.max(...pages.map(({ shownAt }) => shownAt)) + patience.equal + 600 - clock.now);
  await until(() => world.onlooker.calmMs >= patience.equal + 600, calmWithinMs);
  // A visitor has only the photos that it has opened, so the others must be there.
  if (pages[0] && !server.hasKeeper) await expectPhotos(world, 'lost', pages[0], due);
  const texts = () => new Set(pages.map(({ provider }) => provider.doc.getText().toString()));
  if (!(await until(() => texts().size === 1, patience.equal)))
    log.report('same-text', 'the devices show different texts');
  await world.pass(1);
  if (server.hasKeeper) await auditKeeper(world, 'lost', due);
}
