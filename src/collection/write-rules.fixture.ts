/** A device whose connection and disk can fail, in a room with one other device. */
import { vi } from 'vitest';
import type { Store } from '../api/api.ts';
import { sleep } from '../async/sleep.ts';
import type { WriteBatch } from '../core/storage.ts';
import { newDisk, open, optionsOn, until, within } from '../store/store.fixture.ts';
import { type MemoryDisk, MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { delayed } from './call-order.fixture.ts';
import { isLive } from './collection.fixture.ts';
import { readFields } from './item/item-format.ts';
import { openCollection } from './open-collection.ts';

export type Item = Record<string, number>;
export type Items = Record<string, Item | undefined>;

/** `silent`: the link seems open, and drops all messages. `offline`: the other device has closed. */
export type Connection = 'quick' | 'slow' | 'silent' | 'offline';

/** Commits one batch at a time, and takes `commitMs` for each. */
class SlowStorage extends MemoryStorage {
  commitMs = 0;
  committed = (): void => undefined;
  #last: Promise<unknown> = Promise.resolve();

  /** Resolves when the batches given so far are committed. */
  drained(): Promise<unknown> {
    return this.#last;
  }

  override write(batch: WriteBatch): Promise<void> {
    const { commitMs } = this;
    const written = this.#last.then(async () => {
      if (commitMs > 0) await sleep(commitMs);
      await super.write(batch);
      this.committed();
    });
    this.#last = written.catch(() => undefined);
    return written;
  }
}

/** A store with two collections: the stock and the sales. */
async function openApp(hub: MemoryHub, disk: MemoryDisk, zone: string, delayMs = () => 0) {
  const storage = new SlowStorage(disk);
  const ports = { ...(delayed(hub, disk, delayMs) ?? optionsOn(hub)).ports, storage };
  const store = (await open(hub, disk, { ports, zone })) as unknown as Store<Item>;
  const [stock, sales] = await within(
    Promise.all([openCollection<Item>(store, 'stock/'), openCollection<Item>(store, 'sales/')]),
  );
  const placeOf = (key: string) => [key.startsWith('stock/') ? stock : sales, key.slice(key.indexOf('/') + 1)] as const;
  const get = (key: string): Item | undefined => placeOf(key)[0].get(placeOf(key)[1]);
  const shown = (keys: readonly string[]): Items => Object.fromEntries(keys.map((key) => [key, get(key)]));
  return { store, storage, placeOf, shown, isLive: () => isLive(stock) && isLive(sales) };
}
export type App = Awaited<ReturnType<typeof openApp>>;

/** Both devices have the items `loaded`. The items `unloaded` reach the device only after `reconnect`, if its connection is down. */
export async function troubledDevice(connection: Connection, loaded: Items, unloaded: Items = {}) {
  const [hub, disk, otherDisk] = [new MemoryHub(), newDisk(), newDisk()];
  let delayMs = 0;
  let other = await openApp(hub, otherDisk, 'other');
  let app = await openApp(hub, disk, 'own', () => delayMs);
  const store = (items: Items) =>
    within(
      Promise.all(
        Object.entries(items).map(([key, item = {}]) => other.placeOf(key)[0].set(other.placeOf(key)[1], item)),
      ),
    );
  await until(() => app.isLive() && other.isLive());
  await store(loaded);
  await vi.advanceTimersByTimeAsync(500);
  if (connection === 'slow') delayMs = 300;
  if (connection === 'silent' || connection === 'offline') {
    app.store.faults.cut([other.store.view().self.id]);
    await store(unloaded);
  }
  if (connection === 'offline') await within(other.store.close());

  return {
    app,
    /** The items on the device's disk at this moment. */
    onDisk(keys: readonly string[]): Items {
      const textsOf = (key: string) =>
        Array.from(disk.keys.get(key)?.values.values() ?? [], (value) => new TextDecoder().decode(value));
      return Object.fromEntries(keys.map((key) => [key, readFields(textsOf(key)) as Item | undefined]));
    },
    /** Kills the tab, unless its store is closed, and opens the device without a network. */
    async reloadOffline(): Promise<App> {
      await within(app.store.faults.crash());
      app = await openApp(new MemoryHub(), disk, 'own');
      return app;
    },
    /** Ends all faults. Returns the apps of both devices. */
    async reconnect(): Promise<App[]> {
      delayMs = 0;
      app.store.faults.heal();
      if (connection === 'offline') other = await openApp(hub, otherDisk, 'other');
      return [app, other];
    },
    end: () => within(Promise.all([app.store.faults.crash(), other.store.faults.crash()])),
  };
}
