/** All that can happen in a seeded history. A new kind of event is one more row in one of the tables. */
import { openFiles } from '../../src/files/index.ts';
import { SeededRandom } from '../world/random.ts';
import { auditDevice, auditSynced } from './audits.ts';
import { patience } from './onlooker.ts';
import type { Page } from './page.ts';
import { sleep, within } from './platform/clock.ts';
import type { Tab } from './platform/tab.ts';
import type { World } from './world.ts';

export interface Scene {
  readonly world: World;
  /** The event's own chance, so its draws change no other event. */
  readonly random: SeededRandom;
}

export interface EventKind<On> {
  /** How often it is drawn, relative to the other rows of its table. */
  readonly weight: number;
  readonly isPossible?: (world: World) => boolean;
  play(scene: Scene & On): unknown;
}

export type Table<On = unknown> = Readonly<Record<string, EventKind<On>>>;

export const oneOf = <T>(random: SeededRandom, ...choices: [T, ...T[]]): T => random.pick(choices) ?? choices[0];

/** From 1 to `most`. Each order of magnitude is equally likely. */
export const someSteps = (random: SeededRandom, most: number): number => Math.ceil(most ** random.fraction());

export const fork = ({ world, random }: Scene): Scene => ({ world, random: new SeededRandom(random.int(0, 2 ** 31)) });

export async function playOne<On>(table: Table<On>, scene: Scene & On, subject: string): Promise<void> {
  const { world, random } = scene;
  const rows = Object.entries(table).filter(([, { isPossible }]) => isPossible?.(world) ?? true);
  let rest = random.fraction() * rows.reduce((sum, [, { weight }]) => sum + weight, 0);
  for (const [name, { weight, play }] of rows) {
    rest -= weight;
    if (rest >= 0) continue;
    world.log.note(`-- ${subject} ${name}`);
    world.log.count(name);
    await play(scene);
    return;
  }
}

export function withOne<T>(random: SeededRandom, choices: Iterable<T>, use: (choice: T) => unknown): unknown {
  const choice = random.pick([...choices]);
  return choice && use(choice);
}

/** A user's action in an open page. The tab may be killed at any step of it. */
export const actions: Table<{ readonly page: Page }> = {
  'adds an item': { weight: 5, play: ({ page }) => page.add() },
  // Beside the list, for `sent-once`. As an item, it could not cross a slow connection as soon as `same-list` asks.
  'puts a long value': {
    weight: 0.5,
    play: ({ page: { tab, store }, random }) =>
      tab.do(() => store.put(`long/${random.name()}`, '.'.repeat(oneOf(random, 5000, 40_000, 100_000, 260_000)))),
  },
  'renames an item': {
    weight: 4,
    play: ({ page, random }) => withOne(random, page.items.keys(), (id) => page.rename(id)),
  },
  'deletes an item': {
    weight: 2,
    play: ({ page, random }) => withOne(random, page.items.keys(), (id) => page.delete(id)),
  },
  types: {
    weight: 4,
    async play({ page, random }) {
      for (let left = oneOf(random, 1, 1, 5, 20); left > 0 && page.isOpen; left--) {
        await page.type(oneOf(random, 10, 10, 10, 1000));
        void page.whenSynced();
        await sleep(200);
      }
    },
  },
  'erases text': {
    weight: 1,
    play: ({ page, random }) => withOne(random, page.passages, (passage) => page.erase(passage)),
  },
  'adds a photo': {
    weight: 2,
    async play({ page, random }) {
      const adding = page.addPhoto(oneOf(random, 20_000, 100_000, 300_000, 300_000, 900_000));
      void page.whenSynced();
      await adding;
    },
  },
  'opens a photo': {
    weight: 3,
    play({ world, page, random }) {
      const files = [...page.items.values()].flatMap(({ photo }) => photo ?? []);
      return withOne(random, files, ({ name }) => page.openPhoto(world.ledger.named(name)));
    },
  },
  'holds all photos': { weight: 0.3, play: ({ page }) => page.tab.do(() => openFiles(page.store).holdAll()) },
};

const outage = (state: 'silent' | 'offline'): EventKind<{ readonly tab: Tab }> => ({
  weight: 3,
  async play({ tab: { device }, random }) {
    if (device.connection.state !== 'up') return;
    device.connection.state = state;
    await sleep(random.int(500, 20_000));
    device.connection.state = 'up';
  },
});

/** An event at a tab, also while it opens. */
export const mishaps: Table<{ readonly tab: Tab }> = {
  'gets a silent connection': outage('silent'),
  'goes offline': outage('offline'),
  'is killed soon': { weight: 2, play: ({ tab, random }) => tab.afterSteps(someSteps(random, 200)) },
  'is frozen soon': {
    weight: 2,
    async play({ world, tab, random }) {
      await Promise.race([new Promise<void>((resolve) => tab.afterSteps(someSteps(random, 100), resolve)), tab.ended]);
      const ms = random.int(1000, 30_000);
      world.log.note(`${tab.name} is frozen for ${ms} ms`);
      world.onlooker.excuse(ms + patience.linked);
      tab.freeze();
      await sleep(ms);
      tab.resume();
    },
  },
  'sees the server stop or crash': {
    weight: 1,
    async play({ world: { server }, random }) {
      await (random.chance(0.5) ? server.stop() : server.program?.kill());
      await sleep(random.int(1000, 15_000));
      await server.start();
    },
  },
};

/** Resolves after a few steps of the server, or after a while if it takes none. */
const serverSteps = ({ world, random }: Scene): Promise<unknown> =>
  within(3000, new Promise<void>((resolve) => world.server.program?.afterSteps(someSteps(random, 100), resolve)));

/** An event at the keeper's host, while tabs come and go. */
export const hostEvents: Table = {
  'sleeps soon': { weight: 4, play: (scene) => serverSteps(scene).then(() => scene.world.server.putToSleep()) },
  'is evicted soon': {
    weight: 1,
    async play(scene) {
      const { server, onlooker } = scene.world;
      await serverSteps(scene);
      if (!server.isUp) return;
      server.program?.kill();
      onlooker.excuse(patience.linked);
      await server.start();
    },
  },
};

export const isKept = ({ server }: World): boolean => server.hasKeeper;

/** An event while no tab is open. */
export const interludes: Table = {
  'the keeper is backed up': { weight: 3, isPossible: isKept, play: ({ world }) => world.backUpKeeper() },
  'the keeper is restored': {
    weight: 5,
    isPossible: ({ backedUpAt }) => backedUpAt !== undefined,
    play: ({ world }) => world.restoreKeeper(),
  },
  'the keeper is emptied': { weight: 2, isPossible: isKept, play: ({ world }) => world.emptyKeeper() },
  'a device is replaced': {
    weight: 1.5,
    play({ world, random }) {
      withOne(random, world.devices, (device) => world.retire(device));
      world.addDevice();
    },
  },
  'a device is audited': {
    weight: 2,
    play: ({ world, random }) => withOne(random, world.devices, (device) => auditDevice(world, device)),
  },
  'synced edits are audited': { weight: 2, play: ({ world }) => auditSynced(world) },
};
