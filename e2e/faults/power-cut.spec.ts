/**
 * The power of all replicas fails at once ([STO-9]): strictly acknowledged writes are there when it is back. Each of
 * three browsers has its profile on a disk image. The test stops them, copies the images as they are, without the
 * memory of the file system, and starts the browsers again on the copies.
 *
 * A block that has reached the device counts as durable. The test does not model devices that lose their own cache.
 */
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { type Cluster, nth } from '../support/cluster.ts';
import type { Device } from '../support/faults/device.ts';
import { DiskImage } from '../support/faults/disk-image.ts';
import { test } from '../support/faults/fixtures.ts';
import { figure, skip } from '../support/fixtures.ts';
import type { Tab } from '../support/tab.ts';

const replicas = 3;
const cuts = Number(process.env.CUTS ?? 1);
/** Puts that a tab has under way at once. */
const atOnce = 8;
const readAtOnce = 200;

/** Every browser takes strict for relaxed, like a disk that says "done" too early. */
function forceRelaxed(): void {
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (stores, mode) {
    return transaction.call(this, stores, mode, { durability: 'relaxed' });
  };
}

interface Machine {
  readonly device: Device;
  readonly image: DiskImage;
  readonly tab: Tab;
}

class Machines {
  readonly #cluster: Cluster;
  readonly #folder: string;
  readonly #start: (profile: string) => Promise<Device>;
  #images: DiskImage[] = [];
  #made = 0;
  running: readonly Machine[] = [];

  constructor(cluster: Cluster, folder: string, start: (profile: string) => Promise<Device>) {
    this.#cluster = cluster;
    this.#folder = folder;
    this.#start = start;
  }

  async setUp(): Promise<void> {
    for (let at = 0; at < replicas; at++) {
      const folder = this.#newFolder();
      await mkdir(folder);
      this.#images.push(await DiskImage.create(folder));
    }
    await this.#startAll();
  }

  /** The power fails everywhere, and comes back. */
  async cutPower(): Promise<void> {
    for (const { tab } of this.running) this.#cluster.forget(tab);
    for (const { device } of this.running) device.stop();
    const copies = await Promise.all(this.#images.map((image) => image.afterPowerCut(this.#newFolder())));
    await Promise.all(this.running.map(({ device }) => device.kill()));
    await this.unmount();
    for (const mount of copies) this.#images.push(await mount());
    await this.#startAll();
  }

  async unmount(): Promise<void> {
    const images = this.#images;
    this.#images = [];
    for (const image of images) await image.unmount();
  }

  async #startAll(): Promise<void> {
    this.running = await Promise.all(
      this.#images.map(async (image) => {
        const device = await this.#start(join(image.folder, 'profile'));
        return { image, device, tab: await this.#cluster.openIn(device.context) };
      }),
    );
    await this.#cluster.agreed();
  }

  #newFolder(): string {
    return join(this.#folder, `disk-${this.#made++}`);
  }
}

/** Puts one key after another from all tabs, until enough disks have acknowledged this many. Stops with the tabs. */
class Writers {
  /** Acknowledged, and how many disks had committed it strictly. */
  readonly acked = new Map<string, number>();
  readonly #cluster: Cluster;
  #next = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async write(tabs: readonly Tab[], count: number): Promise<void> {
    const enough = this.acked.size + count;
    for (const tab of tabs) for (let at = 0; at < atOnce; at++) void this.#writeIn(tab);
    await this.#cluster.until(async () => expect(this.acked.size).toBeGreaterThan(enough));
  }

  async #writeIn(tab: Tab): Promise<void> {
    while (this.#cluster.tabs.includes(tab)) {
      const key = `key ${this.#next++}`;
      const w = this.#next % 2 === 0 ? 3 : 2;
      try {
        const { durable, acks } = await tab.put(key, key, { w });
        if (acks.length >= w) this.acked.set(key, durable);
      } catch {
        // The power failed before the answer came.
        return;
      }
    }
  }
}

async function withMachines(
  cluster: Cluster,
  start: (profile: string) => Promise<Device>,
  use: (machines: Machines) => Promise<void>,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'tabring-power-'));
  const machines = new Machines(cluster, folder, start);
  try {
    await machines.setUp();
    await use(machines);
  } finally {
    for (const { device } of machines.running) await device.kill();
    await machines.unmount();
    await rm(folder, { recursive: true, force: true });
  }
}

/** The acknowledged keys that all replicas say they lack. */
async function lost(machines: Machines, writers: Writers): Promise<string[]> {
  const reader = nth(
    machines.running.map(({ tab }) => tab),
    0,
  );
  const gone: string[] = [];
  let left = [...writers.acked.keys()];
  while (left.length > 0) {
    const some = left.slice(0, readAtOnce);
    const got = await reader.getAll(some, { r: replicas });
    const isDue = (at: number): boolean => got[at]?.quorum !== 'met';
    gone.push(...some.filter((key, at) => !isDue(at) && got[at]?.values[0] !== key));
    left = [...left.slice(readAtOnce), ...some.filter((_, at) => isDue(at))];
  }
  return gone;
}

const nodesOf = (machines: Machines) => machines.running.map(({ tab }) => tab.id);

// Each cut begins with new profiles. Chromium goes on writing at the torn end of a log that it has recovered; when the
// next cut makes it read that log again, it takes it for corrupt and deletes the whole database.
for (let cut = 1; cut <= cuts; cut++) {
  test(`[STO-1] [PUT-3] the power of all replicas fails at once: no strict ack is lost (${cut} of ${cuts})`, async ({
    cluster,
    startDevice,
  }) => {
    const reason = await DiskImage.unavailable();
    if (reason !== undefined) return skip(reason);
    await withMachines(cluster, startDevice, async (machines) => {
      const writers = new Writers(cluster);
      const nodes = nodesOf(machines);
      await writers.write(cluster.tabs, 50 + Math.floor(Math.random() * 400));
      await machines.cutPower();
      // The identity of a node was committed strictly, too.
      expect(nodesOf(machines)).toEqual(nodes);
      expect(await lost(machines, writers)).toEqual([]);
      expect(Math.min(...writers.acked.values())).toBeGreaterThanOrEqual(2);
      figure(`a power cut of all: ${writers.acked.size} strict acks, 0 lost`);
    });
  });
}

test('the same with disks that take strict for relaxed loses acks: the test above can fail', async ({
  cluster,
  startDevice,
}) => {
  const reason = await DiskImage.unavailable();
  if (reason !== undefined) return skip(reason);
  const start = (profile: string) => startDevice(profile, { scripts: [forceRelaxed] });
  await withMachines(cluster, start, async (machines) => {
    const writers = new Writers(cluster);
    await writers.write(cluster.tabs, 150);
    await machines.cutPower();
    const gone = await lost(machines, writers);
    expect(gone.length).toBeGreaterThan(0);
    figure(`relaxed: ${gone.length} of ${writers.acked.size} acks lost in one power cut`);
  });
});
