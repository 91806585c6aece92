/** A phone freezes the old tab, and a tap on the link opens a new one. Each browser context is one device. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { attach, openHousehold, savedIn, shownIn, write } from '../../tests/releases/household-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { test } from '../support/deployed.ts';

async function visit(device: BrowserContext, address: string): Promise<Page> {
  const page = await device.newPage();
  await openHousehold(page, address);
  return page;
}

const like = (page: Page) => page.evaluate(() => household.cards.increment('tea', 'likes', 1));

test('[ID-11] a new tab shows and sends what a frozen tab has, and nothing doubles when that wakes', async ({
  ring,
  deployment,
}) => {
  const rooms = await deployment.newFolder();
  await using server = await deployment.serve('this', { rooms });
  const phone = await ring.newContext();
  const old = await visit(phone, addressOf(server, 'this'));
  const link = addressOf(server, 'this') + new URL(old.url()).hash;
  await attach(old, 'rum', 1000);
  await old.evaluate(() => household.cards.set('tea', { title: 'tea', likes: 0 }));
  await expect.poll(savedIn(old)).toBe('server');

  // This server has no keeper, and still lists the frozen tab.
  await using bare = await deployment.serve('this', { after: server });
  await attach(old, 'photo', 600_000);
  await write(old, 'recipes', 'Soup.');
  await like(old);
  await old.evaluate(() => Promise.all([household.cards.delete('rum'), tabring.put('theme', 'dark')]));
  const before = await shownIn(old)();
  const oldTab = await ring.adopt(old);
  await ring.freeze(oldTab, { silent: true });

  const fresh = await visit(phone, link);
  expect(await shownIn(fresh)()).toMatchObject({ cards: before.cards, files: before.files, theme: ['dark'] });
  await expect.poll(shownIn(fresh)).toEqual(before);
  await expect.poll(savedIn(fresh)).toBe('device');

  await using kept = await deployment.serve('this', { rooms, after: bare });
  await expect.poll(savedIn(fresh)).toBe('server');
  await like(fresh);
  await write(fresh, 'recipes', ' Cake.');
  await expect.poll(savedIn(fresh)).toBe('server');
  const after = await shownIn(fresh)();
  expect(after).toMatchObject({ cards: { tea: { likes: 2 } }, notes: { recipes: 'Soup. Cake.' } });
  const freshTab = await ring.adopt(fresh);
  await ring.freeze(freshTab, { silent: true });
  const laptop = await visit(await ring.newContext(), link);
  await expect.poll(shownIn(laptop)).toEqual(after);
  await laptop.close();

  // Offline, the user returns to the old tab.
  await kept.stop('SIGTERM');
  await ring.resume(oldTab);
  await expect.poll(shownIn(old)).toEqual(after);
  await ring.resume(freshTab);
  for (const page of [old, fresh]) await expect.poll(shownIn(page)).toEqual(after);
});

/** Stops the page before it takes the first answer of each transaction, and before it makes a database. */
function stopAtEachStep(): void {
  const stop = new Function('debugger') as () => void;
  const met = new WeakSet<IDBTransaction>();
  const { addEventListener } = IDBRequest.prototype;
  IDBRequest.prototype.addEventListener = function (...given: Parameters<typeof addEventListener>) {
    if (given[0] === 'upgradeneeded') addEventListener.call(this, 'upgradeneeded', stop);
    addEventListener.apply(this, given);
  };
  for (const method of ['get', 'getAll', 'getAllKeys', 'count', 'add', 'put', 'delete', 'clear'] as const) {
    const ask = IDBObjectStore.prototype[method];
    IDBObjectStore.prototype[method] = function (this: IDBObjectStore, ...given: unknown[]) {
      const request = Reflect.apply(ask, this, given);
      if (!met.has(this.transaction)) request.addEventListener('success', stop);
      met.add(this.transaction);
      return request;
    };
  }
}

/** Resolves when each database has taken a transaction that may write. */
async function writeEverywhere(): Promise<void> {
  const resultOf = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
  for (const { name = '' } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name));
    const stores = [...database.objectStoreNames];
    await resultOf(
      database
        .transaction(stores, 'readwrite')
        .objectStore(stores[0] ?? '')
        .get(''),
    );
    database.close();
  }
}

async function stoppingTab(device: BrowserContext) {
  const page = await device.newPage();
  await page.addInitScript(stopAtEachStep);
  const session = await device.newCDPSession(page);
  await session.send('Debugger.enable');
  return { page, session };
}

test('[ID-12] a tab that is frozen within any transaction blocks no database', async ({ ring, deployment }) => {
  await using server = await deployment.serve('this', { rooms: await deployment.newFolder() });
  const phone = await ring.newContext();
  const other = await phone.newPage();
  let link = addressOf(server, 'this');
  await other.goto(link);
  let stops = 0;
  // The first tab makes the shared databases, and the second one copies from the first.
  for (const photo of ['first', 'second']) {
    const { page, session } = await stoppingTab(phone);
    session.on('Debugger.paused', () => {
      stops += 1;
      // If a database is blocked, the tab never goes on.
      other
        .evaluate(writeEverywhere)
        .then(() => session.send('Debugger.resume'))
        .catch(() => undefined);
    });
    await openHousehold(page, link);
    await attach(page, photo, 1000);
    await shownIn(page)();
    link = page.url();
    await session.detach();
    await ring.freeze(await ring.adopt(page), { silent: true });
  }
  expect(stops).toBeGreaterThan(20);
});

test('[ID-12] [ID-7] a tab opens beside one that was frozen while it made the shared databases', async ({
  ring,
  deployment,
}) => {
  await using server = await deployment.serve('this', { rooms: await deployment.newFolder() });
  const phone = await ring.newContext();
  const { page, session } = await stoppingTab(phone);
  const stopped = new Promise((resolve) => session.once('Debugger.paused', resolve));
  const opening = openHousehold(page, addressOf(server, 'this'));
  await stopped;
  const fresh = await visit(phone, addressOf(server, 'this'));
  await attach(fresh, 'photo', 1000);
  await expect.poll(savedIn(fresh)).toBe('server');
  await session.detach();
  await opening;
  const zoneOf = (tab: Page) => tab.evaluate(() => tabring.view().self.zone);
  expect(await zoneOf(page)).toBe(await zoneOf(fresh));
});
