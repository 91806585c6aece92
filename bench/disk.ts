/**
 * `npm run bench -- disk`: what edits cost Chromium's disk, beside the recorded releases. Each run has a new profile, and a server of its
 * own build. It needs Linux, whose /proc counts the bytes that a process writes.
 *
 *   --only NAMES    some of the works: edits-10000, edits-100000, rewrite, items
 *   --builds NAMES  some of: this, tabring-2.0.0, tabring-1.8.0
 */
import { mkdtempSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { Device } from '../e2e/support/faults/device.ts';
import { createSecret } from '../src/index.ts';
import { type Build, lastRelease, lastWithoutLog, prepareDeployment } from '../tests/releases/deployment.ts';
import { addressOf } from '../tests/releases/served.ts';
import { withFolder } from './served.ts';

interface Visit extends AsyncDisposable {
  readonly page: Page;
  /** The bytes of the files of IndexedDB. */
  used(): number;
  /** Waits until the browser has hardly written for longer than any delay of the storage. Resolves with all bytes that it has written. */
  rest(): Promise<number>;
}

interface Work {
  readonly hasKeeper: boolean;
  /** Each call of `visit` starts a browser on the same profile. Resolves with bytes. */
  run(visit: () => Promise<Visit>): Promise<Record<string, number>>;
}

const secret = createSecret();
const restMs = 7000;
const runMs = 1_800_000;

/** Runs in the page: sets the keys with these numbers to random texts of this length, 200 at a time. */
async function write([numbers, length, isNew]: readonly [readonly number[], number, boolean]): Promise<void> {
  const noise = () => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(length)))).slice(0, length - 2);
  const keys = numbers.map((number) => `k/${1e6 + number}`);
  if (isNew) {
    for await (const result of tabring.putMany(keys.map((key) => [key, noise()])))
      if ('reason' in result) throw result.reason;
    return;
  }
  const next = keys.values();
  const work = async (): Promise<void> => {
    for (const key of next) await tabring.update(key, noise);
  };
  await Promise.all(Array.from({ length: 200 }, work));
}

const whenSynced = (page: Page) => page.evaluate(() => library.openSync(tabring).whenSynced());
const upTo = (length: number): number[] => Array.from({ length }, (_, at) => at);

const scatteredEdits = (keys: number): Work => ({
  hasKeeper: false,
  async run(visit) {
    await using tab = await visit();
    await tab.page.evaluate(write, [upTo(keys), 100, true] as const);
    const before = await tab.rest();
    for (const burst of upTo(3)) {
      // The step has no divisor in common with the number of keys.
      await tab.page.evaluate(write, [upTo(200).map((at) => ((200 * burst + at) * 7919) % keys), 100, false] as const);
      await sleep(3000);
    }
    return { written: (await tab.rest()) - before };
  },
});

const rewrite: Work = {
  hasKeeper: true,
  async run(visit) {
    const figures = { before: 0, peak: 0, 'next visit': 0 };
    for (const isNew of [true, false]) {
      await using tab = await visit();
      figures.before = tab.used();
      const sampling = setInterval(() => {
        if (!isNew) figures.peak = Math.max(figures.peak, tab.used());
      }, 50);
      await tab.page.evaluate(write, [upTo(10_000), 500, isNew] as const);
      await whenSynced(tab.page);
      await tab.rest();
      clearInterval(sampling);
    }
    await using tab = await visit();
    await tab.rest();
    return { ...figures, 'next visit': tab.used(), ...(await tab.page.evaluate(storedBytes)) };
  },
};

/** Runs in the page: the bytes of the records and sidecars of the tab's database. */
async function storedBytes(): Promise<Record<string, number>> {
  const resultOf = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const { name = '' } = (await indexedDB.databases()).find(({ name }) => name?.endsWith(tabring.view().self.id)) ?? {};
  const database = await resultOf(indexedDB.open(name));
  const bytesIn = async (store: string): Promise<number> =>
    (await resultOf(database.transaction(store).objectStore(store).getAll())).reduce(
      (sum, { length }) => sum + length,
      0,
    );
  const hasLog = database.objectStoreNames.contains('spares');
  return hasLog ? { records: await bytesIn('entries'), sidecars: await bytesIn('spares') } : {};
}

const items: Work = {
  hasKeeper: true,
  async run(visit) {
    await using tab = await visit();
    await tab.page.evaluate(async () => {
      const list = await library.openCollection(tabring, 'todo/');
      await Promise.all(
        Array.from({ length: 500 }, (_, at) => list.set(`${at}`, { title: `item ${at}`, done: false })),
      );
    });
    await whenSynced(tab.page);
    await tab.rest();
    return tab.page.evaluate(storedBytes);
  },
};

const works: Record<string, Work> = {
  'edits-10000': scatteredEdits(10_000),
  'edits-100000': scatteredEdits(100_000),
  rewrite,
  items,
};

const bytesBelow = (folder: string): number =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).reduce(
    (sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

async function begin(profile: string, address: string, keep: boolean): Promise<Visit> {
  const device = await Device.start(profile);
  const page = await device.context.newPage();
  await page.goto(address);
  await page.waitForFunction(() => 'library' in globalThis);
  await page.evaluate(
    async ([keep, secret]) => {
      const reach = keep ? { keep, secret, iceServers: [] } : { signaling: false as const };
      globalThis.tabring = await library.openStore({ room: 'disk', codec: library.json(), ...reach });
    },
    [keep, secret] as const,
  );
  const written = (): number => Number(/wchar: (\d+)/.exec(readFileSync(`/proc/${device.pid}/io`, 'utf8'))?.[1]);
  return {
    page,
    used: () => bytesBelow(join(profile, 'Default/IndexedDB')),
    async rest() {
      for (let tries = 0; tries < 30; tries++) {
        const before = written();
        await sleep(restMs);
        if (written() - before < 200_000) return written();
      }
      throw new Error('the browser does not stop writing');
    },
    [Symbol.asyncDispose]: () => device[Symbol.asyncDispose](),
  };
}

const { values: options } = parseArgs({ options: { only: { type: 'string' }, builds: { type: 'string' } } });
const isAmong = (name: string, names: string | undefined): boolean => names?.split(',').includes(name) ?? true;
const builds = (['this', lastRelease, lastWithoutLog] satisfies Build[]).filter((name) =>
  isAmong(name, options.builds),
);

await withFolder(runMs, async (folder) => {
  await using deployment = await prepareDeployment();
  for (const [name, { hasKeeper, run }] of Object.entries(works).filter(([name]) => isAmong(name, options.only)))
    for (const build of builds) {
      await using server = await deployment.serve(build, hasKeeper ? { rooms: await deployment.newFolder() } : {});
      const profile = mkdtempSync(join(folder, 'profile-'));
      const figures = await run(() => begin(profile, addressOf(server, build), hasKeeper));
      const cells = Object.entries(figures).map(([what, bytes]) => `${what} ${(bytes / 1e6).toFixed(2)} MB`);
      console.log(`${name.padEnd(14)}${build.padEnd(15)}${cells.join(', ')}`);
    }
});
