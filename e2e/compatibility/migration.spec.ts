/** The databases of 1.8.0 become logs: beside its open tabs, after its closed ones, on a full disk, and in a browser that is killed. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { databaseVersion } from '../../src/browser/indexeddb/version.ts';
import { earlierRecordsIn } from '../../tests/releases/databases.ts';
import { lastWithoutLog } from '../../tests/releases/deployment.ts';
import type { Item } from '../../tests/releases/family.ts';
import { itemsIn, itemsOf, openList, setAll } from '../../tests/releases/list-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { test as base } from '../support/deployed.ts';
import { Device } from '../support/faults/device.ts';
import { Firefox } from '../support/firefox.ts';
import { skip } from '../support/fixtures.ts';
import { inSqlite } from '../support/launch.ts';

const room = { room: 'pantry' };

interface Fixtures {
  /** The page of each build, on one server. */
  addresses: Record<typeof lastWithoutLog | 'this', string>;
  /** Starts a browser, each time on the same profile. */
  startBrowser: () => Promise<Device>;
}

const test = base.extend<Fixtures>({
  // A tab of 1.8.0 founds its room only with a server of its own protocol. The other build opens the room from the disk.
  addresses: async ({ deployment }, use) => {
    await using server = await deployment.serve(lastWithoutLog);
    await use({ [lastWithoutLog]: addressOf(server, lastWithoutLog), this: addressOf(server, 'this') });
  },
  startBrowser: async ({ launchOptions }, use) => {
    const profile = await mkdtemp(join(tmpdir(), 'tabring-profile-'));
    const args = launchOptions.args?.filter((flag) => flag === inSqlite) ?? [];
    let device: Device | undefined;
    await use(async () => {
      device = await Device.start(profile, { args });
      return device;
    });
    await device?.[Symbol.asyncDispose]();
    await rm(profile, { recursive: true, force: true });
  },
});

async function tabWith(device: BrowserContext, address: string, items = {}): Promise<Page> {
  const page = await device.newPage();
  await openList(page, address, room);
  await setAll(page, items);
  return page;
}

/** The versions of the nodes' databases, ascending. */
const versionsIn = (page: Page) => () =>
  page.evaluate(async () =>
    (await indexedDB.databases())
      .flatMap(({ name = '', version }) => (name.includes('/pantry/') ? [version] : []))
      .sort(),
  );

/** Resolves with the error's name. */
const erase = (page: Page) =>
  page.evaluate(
    (room) =>
      library.eraseRoom(room).then(
        () => 'erased',
        ({ name }) => name,
      ),
    room,
  );

const unsyncedIn = (page: Page) => () => page.evaluate(() => todoList.snapshot().unsynced.size);

test(`[STO-4] [ID-11] a new tab shows what a frozen tab of ${lastWithoutLog} has, which then saves on, and merges after its reload`, async ({
  ring,
  addresses,
}) => {
  const phone = await ring.newContext();
  const [before, ofNew, later] = [itemsOf(600, 'before '), itemsOf(3, 'new '), itemsOf(3, 'later ')];
  const old = await tabWith(phone, addresses[lastWithoutLog], before);
  // The fixture's `freeze` takes only tabs of this build.
  const session = await phone.newCDPSession(old);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  const resumed = session.send('Runtime.evaluate', { expression: 'debugger' });
  await paused;

  const fresh = await tabWith(phone, addresses.this, ofNew);
  await expect.poll(itemsIn(fresh)).toEqual({ ...before, ...ofNew });
  expect(await versionsIn(fresh)()).toEqual([4, databaseVersion]);
  await fresh.close();

  await session.send('Debugger.resume');
  await resumed;
  await setAll(old, later);
  await old.evaluate(() => todoList.delete('before 1'));
  await openList(old, addresses.this, room);
  const { 'before 1': _, ...left } = before;
  await expect.poll(itemsIn(old)).toEqual({ ...left, ...ofNew, ...later });
});

test(`[STO-4] [ID-2] closed tabs of ${lastWithoutLog} hold up an erasure, and an heir takes them over`, async ({
  ring,
  addresses,
}) => {
  const laptop = await ring.newContext();
  const [ofFirst, ofSecond] = [itemsOf(3, 'first '), itemsOf(3, 'second ')];
  const first = await tabWith(laptop, addresses[lastWithoutLog], ofFirst);
  const second = await tabWith(laptop, addresses[lastWithoutLog]);
  await first.close();
  await setAll(second, ofSecond);
  await second.close();

  const page = await laptop.newPage();
  await page.goto(addresses.this);
  await page.waitForFunction(() => 'library' in globalThis);
  expect(await erase(page)).toBe('UnsyncedError');
  expect(await versionsIn(page)()).toEqual([4, 4]);

  await openList(page, addresses.this, room);
  await page.evaluate(() => tabring.configure({ heirAfterMs: 1000 }));
  await expect.poll(versionsIn(page)).toEqual([databaseVersion]);
  await openList(page, addresses.this, room);
  expect(await itemsIn(page)()).toEqual({ ...ofFirst, ...ofSecond });
  await expect.poll(unsyncedIn(page)).toBe(6);
});

test(`[STO-4] a tab of ${lastWithoutLog} erases no unsynced write of a new tab`, async ({ ring, addresses }) => {
  const laptop = await ring.newContext();
  await (await tabWith(laptop, addresses[lastWithoutLog])).close();
  await (await tabWith(laptop, addresses.this, itemsOf(3))).close();
  const page = await laptop.newPage();
  await page.goto(addresses[lastWithoutLog]);
  await page.waitForFunction(() => 'library' in globalThis);
  expect(await erase(page)).not.toBe('erased');
  await openList(page, addresses.this, room);
  expect(await itemsIn(page)()).toEqual(itemsOf(3));
});

test(`[STO-4] [STO-30] on a full disk, a list of ${lastWithoutLog} shows, and takes edits once there is space`, async ({
  addresses,
  startBrowser,
}) => {
  const items = itemsOf(700);
  {
    await using before = await startBrowser();
    await tabWith(before.context, addresses[lastWithoutLog], items);
  }
  const { context } = await startBrowser();
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  const { origin } = new URL(addresses.this);
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  const edited = { 7: { title: 'edited', likes: 1 } };
  for (const visit of ['first visit', 'second visit']) {
    await openList(page, addresses.this, room);
    await expect.poll(itemsIn(page), visit).toEqual(items);
    await expect.poll(unsyncedIn(page), visit).toBe(700);
    await expect(page.evaluate(() => tabring.put('theme', 'dark'))).rejects.toThrow(/no space left/);
  }

  await session.send('Storage.overrideQuotaForOrigin', { origin });
  await expect(() => setAll(page, edited)).toPass();
  // The conversion waits for a visit that has space.
  await openList(page, addresses.this, room);
  await expect.poll(() => page.evaluate(earlierRecordsIn)).toBe(0);
  await openList(page, addresses.this, room);
  expect(await itemsIn(page)()).toEqual({ ...items, ...edited });
  expect(await page.evaluate(() => tabring.view().alarms.map(({ code }) => code))).not.toContain('records-lost');
});

/** Runs in the page: reports the upgrade and each step of the migration, as their commits begin. */
function reportSteps(): void {
  const { commit } = IDBTransaction.prototype;
  IDBTransaction.prototype.commit = function () {
    const isStep =
      this.mode !== 'readonly' && ['entries', 'earlier entries'].every((name) => this.objectStoreNames.contains(name));
    commit.call(this);
    if (isStep) console.log('step');
  };
}

test(`[STO-4] a browser that is killed again and again while it migrates loses no item of ${lastWithoutLog}`, async ({
  addresses,
  startBrowser,
}) => {
  const items = itemsOf(4500);
  {
    await using before = await startBrowser();
    await tabWith(before.context, addresses[lastWithoutLog], items);
  }
  for (let kills = 0; kills < 3; kills++) {
    const device = await startBrowser();
    const page = await device.context.newPage();
    await page.addInitScript(reportSteps);
    const reached = page.waitForEvent('console', (message) => message.text() === 'step');
    openList(page, addresses.this, room).catch(() => undefined);
    await reached;
    await device.kill();
  }
  const page = await tabWith((await startBrowser()).context, addresses.this);
  expect(await itemsIn(page)()).toEqual(items);
  await expect.poll(() => page.evaluate(earlierRecordsIn)).toBe(0);
  await openList(page, addresses.this, room);
  expect(await itemsIn(page)()).toEqual(items);
  await expect.poll(unsyncedIn(page)).toBe(4500);
});

test(`[STO-4] in Firefox, a list and a long value of ${lastWithoutLog} open whole, and take edits`, async ({
  addresses,
}) => {
  const reason = Firefox.unavailable();
  if (reason !== undefined) return skip(reason);
  await using firefox = await Firefox.start();
  const call = <A, R>(work: (argument: A) => R, argument: A) =>
    firefox.evaluate<Awaited<R>>(`(${work})(${JSON.stringify(argument)})`);
  /** Resolves with what the room had before these items and this value were written. */
  async function visit(build: keyof typeof addresses, items: ReturnType<typeof itemsOf>, value: string) {
    await firefox.goto(addresses[build]);
    await expect.poll(() => firefox.evaluate(`'library' in globalThis`)).toBe(true);
    return call(
      async ({ room, items, value }) => {
        const store = await library.openStore({ ...room, codec: library.json() });
        const list = await library.openCollection<Item>(store, 'todo/');
        const had = { items: Object.fromEntries(list.snapshot().items), values: (await store.get('long')).values };
        await Promise.all([...Object.entries(items).map((item) => list.set(...item)), store.put('long', value)]);
        return had;
      },
      { room, items, value },
    );
  }
  const [items, added] = [itemsOf(1200), itemsOf(3, 'added ')];
  const [first, second] = ['first'.repeat(1000), 'second'.repeat(1000)];
  await visit(lastWithoutLog, items, first);
  expect(await visit('this', added, second)).toEqual({ items, values: [first] });
  await expect.poll(() => call(earlierRecordsIn, 0)).toBe(0);
  const again = await visit('this', {}, '');
  expect({ ...again, values: again.values.toSorted() }).toEqual({
    items: { ...items, ...added },
    values: [first, second],
  });
});
