/** Stories in which a member goes back to a snapshot. They use a list of their own, since the ledger lets no deleted edit return. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { fetchDay, listDays, openCollection, pageLink, restoreRoom, revokeInvitation } from '../../src/index.ts';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { SeededRandom } from '../world/random.ts';
import { type Page, roomName } from './page.ts';
import { clock, sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { kept, type Story } from './story.ts';
import { undoMishap } from './undo.ts';
import type { World } from './world.ts';

const [cards, photoBytes] = [50, 300_000];
const yearMs = 365 * 86_400_000;
const pixels = Buffer.alloc(photoBytes, 'an odd period');

const cardsOf = ({ store }: Page) => openCollection<{ photo?: FileReference }>(store, 'cards/');
const noteOf = ({ provider }: Page) => provider.doc.getText('own');

/** The device opens the room, catches up, acts, and leaves when all is synced. */
const act = (world: World, device: Device, work: (page: Page) => Promise<unknown>): Promise<void> =>
  world.visit(device, async (page) => {
    await sleep(5000);
    await page.tab.do(() => work(page));
    await world.synced(page);
  });

async function fill(page: Page): Promise<void> {
  const list = await cardsOf(page);
  for (const id of ['0', '1']) await list.set(id, { photo: await openFiles(page.store).put(new File([pixels], id)) });
  await Promise.all(Array.from({ length: cards - 2 }, (_, at) => list.set(`${at + 2}`, {})));
  noteOf(page).insert(0, 'Buy tea.');
}

/** The file of the second photo stays. */
async function wipe(page: Page): Promise<void> {
  const list = await cardsOf(page);
  await sleep(3000);
  await openFiles(page.store).delete(list.get('0')?.photo ?? assert.fail('there is no photo'));
  await Promise.all([...list.snapshot().items.keys()].map((id) => list.delete(id)));
  noteOf(page).delete(0, noteOf(page).length);
}

async function expectWhole(page: Page): Promise<void> {
  const list = await cardsOf(page);
  await sleep(3000);
  assert.deepEqual([list.snapshot().items.size, noteOf(page).toString()], [cards, 'Buy tea.']);
  for (const { photo } of list.snapshot().items.values())
    if (photo) assert.ok(pixels.equals(Buffer.from(await (await openFiles(page.store).get(photo)).arrayBuffer())));
}

async function fullSnapshot({ store }: Page, onProgress?: (done: number) => void) {
  const snapshot = (await listDays(store)).find(({ bytes }) => bytes > 2 * photoBytes);
  return fetchDay(store, snapshot ?? assert.fail('no snapshot has both photos'), { onProgress });
}

async function goBack(page: Page): Promise<void> {
  const { items, files, documents, problems } = await restoreRoom(page.store, await fullSnapshot(page));
  assert.deepEqual([items.missing, files.missing, files.present, documents.missing, problems], [cards, 1, 1, 1, []]);
}

/** Ada has filled the room today. */
const withSnapshots = (play: (world: World, ada: Device, ben: Device) => Promise<void>): Story =>
  kept(async (world) => {
    await world.server.stop();
    world.server.environment.TABRING_KEEPER_DAYS = '7';
    await world.server.start();
    const ada = await world.found();
    await act(world, ada, fill);
    await play(world, ada, world.addDevice());
  });

const afterWipe = (play: Parameters<typeof withSnapshots>[0]): Story =>
  withSnapshots(async (world, ada, ben) => {
    await world.pass(1);
    await act(world, ben, wipe);
    await play(world, ada, ben);
  });

export const snapshotStories: Readonly<Record<string, Story>> = {
  '[DAY-1] a member undoes a restore that closely follows an edit': withSnapshots((world) =>
    undoMishap({ world, random: new SeededRandom(1) }, 1000),
  ),

  'on a slow connection, a snapshot comes with progress, and only a lacking photo travels': afterWipe(
    async (world, ada, ben) => {
      const down = 0.2;
      const photoMs = (((photoBytes * 4) / 3) * 8) / (1000 * down);
      await act(world, world.addDevice({ up: 1, down, roundTripMs: 100 }), async (page) => {
        const [start, shares] = [clock.now, [] as number[]];
        const snapshot = await fullSnapshot(page, (done) => shares.push(done));
        const preview = await restoreRoom(page.store, snapshot, { dryRun: true });
        assert.ok(shares.length > 1 && shares.at(-1) === 1 && shares.every((done, at) => done > (shares[at - 1] ?? 0)));
        assert.ok(clock.now - start < photoMs / 2, `the preview took ${clock.now - start} ms`);
        const previewed = clock.now;
        assert.deepEqual(await restoreRoom(page.store, snapshot), preview);
        assert.ok(clock.now - previewed < 2 * photoMs, `the restore took ${clock.now - previewed} ms`);
      });
      for (const device of [ben, ada]) await act(world, device, expectWhole);
    },
  ),

  'a restore goes on when the server is back, and says so if it stays away': afterWipe(async (world, ada) => {
    const page = await world.open(world.addDevice({ up: 1, down: 0.3, roundTripMs: 100 }));
    const restoring = page.tab.do(() => goBack(page));
    await sleep(8000);
    await world.server.stop();
    await sleep(10_000);
    await world.server.start();
    await restoring;
    await world.synced(page);
    await act(world, ada, expectWhole);
    await world.server.stop();
    await page.tab.do(() => assert.rejects(listDays(page.store), { reason: 'unreachable' }));
  }),

  '[DAY-5] after a revocation, members get the snapshots, and the lost phone gets none': afterWipe(
    async (world, ada, ben) => {
      world.retire(ben);
      const lost = await world.open(ben);
      const [snapshot = assert.fail()] = (await lost.tab.do(() => listDays(lost.store))) ?? [];
      await act(world, ada, async (page) => {
        await revokeInvitation(page.store);
        world.invitation = pageLink(roomName);
        await goBack(page);
      });
      await lost.tab.do(() => assert.rejects(fetchDay(lost.store, snapshot), { name: 'KeepError' }));
      await act(world, world.addDevice(), expectWhole);
    },
  ),

  '[DAY-5] a restored room that a phone empties again comes back for good': withSnapshots(async (world, ada, ben) => {
    await world.backUpKeeper();
    await act(world, ben, wipe);
    await world.restoreKeeper();
    await act(world, ben, cardsOf);
    await act(world, ada, goBack);
    await act(world, ben, expectWhole);
  }),

  '[DAY-3] [DAY-5] [DAY-7] a first snapshot outlasts a new secret, jumps of the clock, and a forgotten option':
    withSnapshots(async (world, ada) => {
      const { server } = world;
      await act(world, ada, wipe);
      await act(world, ada, ({ store }) => store.rotate());
      server.environment.TABRING_KEEPER_UNUSED_DAYS = '30';
      delete server.environment.TABRING_KEEPER_DAYS;
      // The clock jumps while the server runs, and while it does not. The last start must remember that.
      for (const ms of [yearMs, 0]) {
        server.skewMs += ms;
        await sleep(3000);
        await server.stop();
        server.skewMs += ms;
        await server.start();
      }
      await world.pass(1);
      server.skewMs = 0;
      await act(world, ada, async (page) => {
        world.invitation = pageLink(roomName);
        await goBack(page);
      });
      await world.pass(9);
      await act(world, ada, async ({ store }) => assert.deepEqual(await listDays(store), []));
    }),

  '[DAY-3] the snapshots of a sleeping room end too': afterWipe(async (world, ada) => {
    const folder = new KeeperFolder(world.server.folder);
    const [id = ''] = folder.records().keys();
    const photosStored = () => Math.floor(readFileSync(folder.databasePath(id)).length / photoBytes);
    await world.pass(6);
    assert.equal(photosStored(), 2);
    await world.pass(2);
    assert.equal(photosStored(), 1);
    await act(world, ada, ({ store }) => assert.rejects(fetchDay(store, { id: 'old', at: 0, bytes: 0 }), /no longer/));
  }),

  'without the option, a room has no snapshots': kept(async (world) => {
    await act(world, await world.found(), async ({ store }) => assert.deepEqual(await listDays(store), []));
  }),
};
