/** Edits, tabs and devices stay with their rooms. `SEED` chooses another order of switches. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { Random } from '../../src/core/step/random.ts';
import { createInvitation, formatInvitation, type Invitation } from '../../src/room/invitations/invitation.ts';
import { figure } from '../support/fixtures.ts';
import { networks, test } from '../support/rooms-page/fixture.ts';
import type { Way } from '../support/rooms-page/main.ts';

const seed = Number(process.env.SEED ?? 1);

async function visit(device: BrowserContext, address: string): Promise<Page> {
  const page = await device.newPage();
  await page.goto(address);
  await opened(page);
  return page;
}

const opened = (page: Page) => page.waitForFunction(() => globalThis.roomsPage?.store !== undefined);
const show = (page: Page, room: Invitation) => page.evaluate((room) => roomsPage.show(room), room);
const add = (page: Page, id: string) => page.evaluate((id) => roomsPage.list.set(id, {}), id);
const itemsOf = (page: Page) => page.evaluate(() => [...roomsPage.list.items.keys()]);
const expectItems = (page: Page, items: string[]) => expect.poll(() => itemsOf(page)).toEqual(items);
const selfOf = (page: Page) => page.evaluate(() => roomsPage.store?.view().self);
const synced = (page: Page) =>
  expect
    .poll(() =>
      page.evaluate(() => ({ ...roomsPage.sync, status: roomsPage.list.status, pending: roomsPage.list.pending })),
    )
    .toMatchObject({ saved: 'server', freshness: 'current', status: 'live', pending: 0 });

type Stop = { room: Invitation; way: Way; id: string };

/** In the page: adds an item in each room without a pause, and notes the outcomes where they outlast a reload. */
async function hurry(stops: Stop[]): Promise<void> {
  for (const { room, way, id } of stops) {
    roomsPage.show(room, way);
    await new Promise((resolve) => setTimeout(resolve));
    const note = (outcome: string): void => sessionStorage.setItem(id, outcome);
    note('pending');
    roomsPage.list.set(id, {}).then(
      () => note('saved'),
      (error) => note(error.name),
    );
  }
}

test(`each edit is in its own room or has failed, through switches, fetches, outages and reloads (seed ${seed})`, async ({
  site,
  ring,
}) => {
  const random = new Random(seed);
  const pick = <T>(choices: readonly T[]): T => choices[random.below(choices.length)] as T;
  // The accounts share one room, and their other rooms differ only in their secrets.
  const team = createInvitation('team');
  const accounts = ['Ada', 'Ben'].map(() => [team, createInvitation('private'), createInvitation('work')]);
  const rooms = [...new Set(accounts.flat())];
  const edits: Stop[] = [];
  const page = await visit(await ring.newContext(), site.url);
  page.on('dialog', (dialog) => dialog.accept());
  const outcomeOf = (id: string) => page.evaluate((id) => sessionStorage.getItem(id), id);
  /** The edits that were pending when the user insisted on a reload. */
  const abandoned = new Set<string>();

  for (let round = 0; round < 16; round++) {
    const network = pick(networks);
    site.setNetwork(network);
    const account = pick(accounts);
    const ways: Way[][] = [
      [{ passesStore: true }, { passesStore: true }, { passesStore: true }],
      [{}, {}, {}],
      // A slow fetch: the user edits and switches twice before an invitation arrives.
      [{ fetches: 'options' }, { fetches: 'secret' }, {}],
      [{ among: account }, { among: account }, { among: account }],
    ];
    const stops = (ways[round % ways.length] ?? []).map((way, stop) => ({
      room: pick(account),
      way,
      id: `edit ${round}.${stop}`,
    }));
    edits.push(...stops);
    await page.evaluate(hurry, stops);
    if (random.below(4) === 0) {
      await page.reload();
      for (const { id } of edits) if ((await outcomeOf(id)) === 'pending') abandoned.add(id);
    } else if (network !== 'stalled' && !stops[2]?.way.passesStore) {
      // The user stays in the last room, so its edit must not fail. An undefined `store` names no room, though.
      await expect.poll(() => outcomeOf(`edit ${round}.2`)).toBe('saved');
    }
  }

  site.setNetwork('online');
  for (const room of rooms) {
    await show(page, room);
    await add(page, 'last');
    await synced(page);
  }
  const outcomes = await Promise.all(edits.map(({ id }) => outcomeOf(id)));
  const saved = edits.filter((_, at) => outcomes[at] === 'saved');
  const failed = edits.filter((_, at) => outcomes[at] === 'ClosedError');
  figure(`${saved.length} edits saved, ${failed.length} refused, ${abandoned.size} pending at a reload`);
  expect(saved.length + failed.length + abandoned.size).toBe(edits.length);
  expect(saved.filter(({ way }) => way.fetches)).toEqual([]);
  await page.close();

  const reader = await visit(await ring.newContext(), site.url);
  for (const room of rooms) {
    await show(reader, { ...room, invited: true });
    await synced(reader);
    const idsOf = (some: typeof edits) => some.filter((edit) => edit.room === room).map(({ id }) => id);
    const optional = idsOf(edits).filter((id) => abandoned.has(id));
    await expect
      .poll(async () => (await itemsOf(reader)).filter((id) => !optional.includes(id)))
      .toEqual([...idsOf(saved), 'last'].sort());
  }
});

test('a tab keeps its room at a link within the page, and forgets it at a logout', async ({ site, ring }) => {
  const device = await ring.newContext();
  const page = await visit(device, site.url);
  const link = page.url();
  await add(page, 'tea');
  const office = await visit(device, formatInvitation(createInvitation('list'), site.url));
  await page.getByRole('link', { name: 'Help' }).click();
  await page.reload();
  await expect(page).toHaveURL(link);
  await page.getByRole('link', { name: 'Help' }).click();
  await synced(page);
  await page.getByRole('button', { name: 'Room', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Invite', exact: true })).toBeVisible();

  await page.evaluate(() => roomsPage.erase());
  expect(await page.evaluate(() => Object.keys(sessionStorage))).toEqual([]);
  await page.reload();
  await expect(page).toHaveURL(office.url());

  await test.step('a dialog does not outlast its room', async () => {
    await office.getByRole('button', { name: 'Room', exact: true }).click();
    await expect(office.getByRole('dialog')).toBeVisible();
    await show(office, createInvitation('other'));
    await expect(office.getByRole('dialog')).toBeHidden();
  });
});

test('[ID-21] a copied profile becomes a new device with its unsynced edits, and the original stays a member', async ({
  site,
  ring,
  browser,
}) => {
  const laptop = await ring.newContext();
  const old = await visit(laptop, site.url);
  await add(old, 'tea');
  await synced(old);
  const original = await selfOf(old);
  await using copy = await browser.newContext({ storageState: await laptop.storageState({ indexedDB: true }) });
  site.setNetwork('stalled');
  const page = await visit(copy, old.url());
  expect((await selfOf(page))?.id).toBe(original?.id);
  await add(page, 'milk');
  await page.getByLabel('Draft').fill('rice');

  site.setNetwork('online');
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.startsWith('tabring/copied/')));
  await add(page, 'rice');
  await expect(page.locator('tabring-badge > output')).toContainText('Saved on this device');
  await expect(page.getByLabel('Draft')).toHaveValue('rice');
  await Promise.all([page.waitForEvent('load'), page.getByLabel('Draft').clear()]);
  for (const each of [old, page]) await expectItems(each, ['milk', 'rice', 'tea']);
  await synced(page);
  const self = await selfOf(page);
  expect(self?.id).not.toBe(original?.id);
  expect(self?.zone).not.toBe(original?.zone);

  // This takes over the copied database at once.
  await page.evaluate(() => roomsPage.store?.keep());
  expect(JSON.stringify(await page.evaluate(() => indexedDB.databases()))).not.toContain(original?.id);
  const members = await page.evaluate(() => roomsPage.store?.view().members);
  expect(members?.filter(({ status }) => status !== 'left').map(({ id }) => id)).toContain(original?.id);
});
