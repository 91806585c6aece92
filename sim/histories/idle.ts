/** `stays-awake`: a kept room in which nobody acts falls asleep, whatever fault came before ([RETRY-5]). */
import { listenToKey } from '../../src/bindings/shared-watch.ts';
import { type FileUrl, showFile } from '../../src/files/shown-file.ts';
import { actions, fork, hostEvents, mishaps, oneOf, playOne, type Scene, type Table } from './events.ts';
import { patience } from './onlooker.ts';
import type { Page } from './page.ts';
import { clock, sleep, until, within } from './platform/clock.ts';
import type { World } from './world.ts';

/** In ms. Enough to finish all transfers, and to give up a frozen tab. */
const settleMs = 240_000;
/** In ms. Longer than any delay of a retry that may not wake the keeper. */
const sleepMs = 35_000;

/** Resolves when the room has slept for a while without a break. */
export async function expectSleep({ server, log }: World): Promise<void> {
  const wakesBefore = server.wakes;
  let awake = { at: clock.now, wakes: server.wakes };
  const hasSlept = (): boolean => {
    if (!server.isAsleep || server.wakes !== awake.wakes) awake = { at: clock.now, wakes: server.wakes };
    return clock.now - awake.at >= sleepMs;
  };
  if (await until(hasSlept, settleMs + sleepMs)) return log.count('idle room slept');
  log.report('stays-awake', `nobody acts, and the room does not stay asleep (${server.wakes - wakesBefore} wakes)`);
}

/** Shows the photos of the list as components do. Returns their latest states, by name. */
export function showPhotos({ tab, store, items }: Page): ReadonlyMap<string, FileUrl> {
  const states = new Map<string, FileUrl>();
  for (const { photo } of items.values()) {
    const show = (state: FileUrl): void => {
      if (state.url) URL.revokeObjectURL(state.url);
      if (photo) states.set(photo.name, state);
    };
    if (photo) tab.call(() => showFile(store, photo, show));
  }
  return states;
}

/** Restarts the server with this limit for the room. */
export async function limitRoom({ server, onlooker }: World, bytes: number): Promise<void> {
  server.environment.TABRING_KEEPER_ROOM_BYTES = String(bytes);
  onlooker.excuse(patience.linked);
  await server.stop();
  await server.start();
}

/** A new phone adds an item with a photo, and is closed before the photo has left it. */
export async function abandonUpload(world: World) {
  const device = world.addDevice();
  const page = await world.open(device, world.invitation);
  const photo = await page.addPhoto(900_000);
  await sleep(3000);
  await page.tab.close();
  return { device, photo };
}

/** Faults that do not end by themselves. */
const lastingFaults: Table<{ readonly page: Page }> = {
  'meets no lasting fault': { weight: 1, play: () => undefined },
  'misses a photo': { weight: 2, play: ({ world }) => abandonUpload(world) },
  'finds the room full': {
    weight: 3,
    async play({ world, page, random }) {
      await limitRoom(world, 100_000);
      await page.addPhoto(oneOf(random, 20_000, 300_000));
      await page.tab.do(() => page.store.put('long', '.'.repeat(oneOf(random, 5000, 100_000))));
      for (let left = oneOf(random, 1, 20); left > 0; left--) await page.add();
    },
  },
  "finds that the keeper's disk refuses every write": {
    weight: 2,
    async play({ world, page, random }) {
      world.server.diskFault = oneOf(random, 'full', 'broken');
      await page.add();
    },
  },
  'shows a key that it cannot decode': {
    weight: 1,
    async play({ page: { tab, store } }) {
      await tab.do(() => store.bytes.put('no json', Uint8Array.of(123)));
      tab.call(() => listenToKey(store, 'no json', () => undefined));
    },
  },
  'is frozen for good': { weight: 1, play: ({ page }) => page.tab.freeze() },
};

/** Some tabs act and meet faults, and are then left open. This comes last in a history, since the faults stay. */
export async function playIdleRoom(scene: Scene): Promise<void> {
  const { world, random } = scene;
  const devices = Array.from({ length: random.int(1, 3) }, () => random.pick([...world.devices]) ?? world.addDevice());
  const pages: Page[] = [];
  for (const device of devices) pages.push(await world.open(device, world.invitation));
  for (const page of pages) await playOne(actions, { ...fork(scene), page }, page.tab.name);
  const [page, { tab } = {}] = [pages[0], pages.at(-1)];
  if (page) await playOne(lastingFaults, { ...fork(scene), page }, page.tab.name);
  await playOne(hostEvents, fork(scene), 'the keeper');
  if (tab?.state === 'running') await within(60_000, playOne(mishaps, { ...fork(scene), tab }, tab.name));
  for (const each of pages) if (each.isOpen) showPhotos(each);
  await expectSleep(world);
}
