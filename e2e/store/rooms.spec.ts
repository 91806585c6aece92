/** A device and its rooms: replaced links, and erasing. Each browser context is one device. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { createInvitation, formatInvitation } from '../../src/room/invitations/invitation.ts';
import { Tabring } from '../../tests/servers/keeper.fixture.ts';
import type {} from '../support/bare-page/invited.ts';
import { builtCommand } from '../support/built-command.ts';
import { pageFolder, test } from '../support/fixtures.ts';

async function visit(device: BrowserContext, url: string): Promise<Page> {
  const page = await device.newPage();
  await page.goto(url);
  await page.waitForFunction(() => 'invitedPage' in globalThis);
  return page;
}

const add = (page: Page, title: string) => page.evaluate((title) => invitedPage.list.set(title, { title }), title);
const titles = (page: Page) => page.evaluate(() => [...invitedPage.list.snapshot().items.keys()].sort());
const alarms = (page: Page) => page.evaluate(() => tabring.view().alarms.map(({ code }) => code));
const rooms = (page: Page) => page.evaluate(() => invitedPage.library.listRooms());
const synced = (page: Page) => page.evaluate(() => invitedPage.library.openSync(tabring).whenSynced());

/** Resolves with 'erased', or with the error's name and its number of keys, or else its message. */
const erase = (page: Page, force = false): Promise<string> =>
  page.evaluate(
    (force) =>
      invitedPage.library.eraseRoom(invitedPage.options, { force }).then(
        () => 'erased',
        ({ name, unsynced, message }) => `${name} ${unsynced ?? message}`,
      ),
    force,
  );

/** All that a tab can find on its device, apart from the profile and the marks of a logout. */
const traces = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const places = await resultOf(indexedDB.open('tabring/places'));
    const records = await resultOf(places.transaction('places').objectStore('places').getAllKeys());
    places.close();
    const databases = (await indexedDB.databases()).map(({ name = '' }) => name);
    const all = [...databases, ...records.map(String), ...Object.keys(localStorage), ...Object.keys(sessionStorage)];
    return [...all, location.hash].filter(
      (name) => !/^(tabring\/(profile|places|reserve|zone|secret|logged-out\/\w{8}))?$/.test(name),
    );
  });

test('a room is erased offline, with open and closed tabs and former secrets, and another room stays', async ({
  cluster,
  server,
}) => {
  const device = await cluster.newContext();
  const first = await visit(device, `${server.url}/invited.html`);
  await add(first, 'tea');
  await first.evaluate(() => tabring.rotate());
  const second = await visit(device, first.url());
  const closed = await visit(device, first.url());
  await add(closed, 'rum');
  await closed.close();
  await first.evaluate(() => invitedPage.list.delete('tea'));
  const before = await traces(first);
  await second.evaluate(async () => {
    const { openStore, createInvitation } = invitedPage.library;
    await (await openStore(createInvitation('list'))).close();
  });
  const both = await rooms(first);
  expect(both).toMatchObject([1, 2].map(() => ({ room: '~list', app: '', hasSecret: true })));
  await server.close();
  await device.setOffline(true);

  expect(await erase(first)).toBe('UnsyncedError 2');
  expect(await second.evaluate(() => tabring.closed.aborted)).toBe(false);
  // The options of the first tab have the former secret.
  expect(await erase(first, true)).toBe('erased');
  for (const page of [first, second]) expect(await alarms(page)).toContain('erased');
  const left = await rooms(second);
  expect(left).toHaveLength(1);
  expect(before.join()).not.toContain(left[0]?.id);
  await second.evaluate((left) => Promise.all(left.map((room) => invitedPage.library.eraseRoom(room))), left);
  for (const page of [first, second]) await expect.poll(() => traces(page)).toEqual([]);
});

test('a page without secrets in its address lists its rooms, and returns to each', async ({ cluster, server }) => {
  const device = await cluster.newContext();
  const home = `${server.url}/invited.html?hidden`;
  const first = await visit(device, home);
  const bookmark = first.url();
  await add(first, 'tea');
  const secret = await first.evaluate(() => tabring.rotate());
  const own = await first.evaluate(() => invitedPage.library.pageLink('list'));
  expect(own).toContain(secret);
  expect(first.url()).not.toContain('s=');
  await first.close();

  const grans = formatInvitation(createInvitation('list'), home);
  const second = await visit(device, grans);
  const listed = await second.evaluate(() => invitedPage.library.pageRooms('list'));
  expect(listed.map(({ link }) => link)).toEqual([grans, own]);
  expect(await erase(second)).toBe('erased');
  await expect(second).toHaveURL(home);
  for (const url of [home, bookmark]) {
    const again = await visit(device, url);
    await expect.poll(() => titles(again)).toEqual(['tea']);
  }
});

test('a tab that is frozen during an erasure leaves nothing when it wakes', async ({ cluster, server }) => {
  const device = await cluster.newContext();
  const first = await visit(device, `${server.url}/invited.html`);
  const frozen = await visit(device, first.url());
  await add(frozen, 'tea');
  const tab = await cluster.adopt(frozen);
  await cluster.freeze(tab, { silent: true });
  expect(await erase(first, true)).toBe('erased');
  await cluster.resume(tab);
  for (const page of [frozen, first]) await expect.poll(() => traces(page)).toEqual([]);
  expect(await alarms(frozen)).toContain('erased');
});

test('the writes of a closed tab do not count once an open tab has synced them', async ({ cluster, server }) => {
  const [anns, bens] = [await cluster.newContext(), await cluster.newContext()];
  const ann = await visit(anns, `${server.url}/invited.html`);
  await ann.evaluate(() => tabring.configure({ heirAfterMs: 3_600_000 }));
  const closed = await visit(anns, ann.url());
  await add(closed, 'tea');
  await expect.poll(() => titles(ann)).toEqual(['tea']);
  await closed.close();
  const ben = await visit(bens, ann.url());
  await expect.poll(() => titles(ben)).toEqual(['tea']);
  // A busy machine may need more than one try.
  await expect.poll(() => erase(ann)).toBe('erased');
});

test('[SEC-20] without a keeper, a member tells a device which link it has left behind', async ({
  cluster,
  server,
}) => {
  const [anns, bens] = [await cluster.newContext(), await cluster.newContext()];
  const ann = await visit(anns, `${server.url}/invited.html?ordinary`);
  const bookmark = ann.url();
  await ann.evaluate(() => tabring.rotate());
  await ann.reload();
  const stranger = await visit(bens, `${server.url}/invited.html?ordinary`);
  await add(stranger, 'of another room');
  await stranger.close();
  const late = await visit(bens, bookmark);
  await add(late, 'rum');
  await late.close();

  const ben = await visit(bens, ann.url());
  await expect.poll(() => titles(ann)).toEqual(['rum']);
  expect(await rooms(ben)).toHaveLength(2);
});

test('[KEEP-20] [SEC-20] [XFER-11] an old bookmark says so, and its writes come along to the new link', async ({
  cluster,
}) => {
  const folder = await mkdtemp(join(tmpdir(), 'tabring-'));
  try {
    const command = new Tabring(builtCommand());
    const options = ['--static', pageFolder(), '--keep', folder];
    await using server = await command.serve(options);
    const [anns, bens] = [await cluster.newContext(), await cluster.newContext()];
    let ann = await visit(anns, `${server.url}/invited.html`);
    const bookmark = ann.url();
    await add(ann, 'tea');
    await ann.evaluate(() => tabring.keep());
    const early = await visit(bens, bookmark);
    await expect.poll(() => titles(early)).toEqual(['tea']);
    await early.close();
    await ann.evaluate(() => tabring.rotate());
    const link = ann.url();
    await ann.close();

    const late = await visit(bens, bookmark);
    await expect.poll(() => alarms(late)).toContain('link-replaced');
    await add(late, 'rum');
    await late.evaluate(() => invitedPage.list.delete('tea'));
    expect(await late.evaluate(() => invitedPage.list.snapshot().status)).not.toBe('live');

    // The tab with the old link is still open.
    const ben = await visit(bens, link);
    await expect.poll(() => titles(ben)).toEqual(['rum']);
    expect(await late.evaluate(() => tabring.closed.aborted)).toBe(true);
    await late.reload();
    await expect(late).toHaveURL(link);
    await late.close();
    await synced(ben);
    expect(await rooms(ben)).toHaveLength(1);
    expect(await erase(ben)).toBe('erased');
    await expect.poll(() => traces(ben)).toEqual([]);

    ann = await visit(anns, link);
    await expect.poll(() => titles(ann)).toEqual(['rum']);
    await (await visit(anns, link)).close();
    await expect.poll(() => ann.evaluate(async () => (await navigator.locks.query()).held?.length)).toBe(1);
    await ann.evaluate(() => tabring.leave());
    expect(await rooms(ann)).toEqual([]);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
});

test('the options from before a logout open the room no more, unlike its invitation', async ({ cluster, server }) => {
  const device = await cluster.newContext();
  const first = await visit(device, `${server.url}/invited.html`);
  const link = first.url();
  const second = await visit(device, link);
  const reopening = await second.evaluateHandle(() => {
    const closed = new Promise((resolve) => tabring.closed.addEventListener('abort', resolve));
    return { error: closed.then(() => invitedPage.library.openStore({ ...invitedPage.options })).catch(String) };
  });
  expect(await erase(first)).toBe('erased');
  expect(await reopening.evaluate(({ error }) => error)).toContain('was removed from this device');
  expect(await rooms(first)).toEqual([]);
  await second.evaluate(async (link) => {
    const { openStore, readInvitation } = invitedPage.library;
    await openStore(readInvitation(link));
  }, link);
  expect(await rooms(first)).toHaveLength(1);
});

test('after a logout, the user is asked if her invitation passes a login page that reloads', async ({
  cluster,
  server,
}) => {
  const device = await cluster.newContext();
  const first = await visit(device, `${server.url}/invited.html`);
  const link = first.url();
  const questions: string[] = [];
  const logIn = async (page: Page, agrees: boolean): Promise<string> => {
    page.once('dialog', (dialog) => {
      questions.push(dialog.message());
      void (agrees ? dialog.accept() : dialog.dismiss());
    });
    const body = '<button onclick="location.reload()">Log in</button>';
    await page.route('**/invited.html', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
    await page.goto('about:blank');
    await page.goto(link);
    await page.getByRole('button', { name: 'Log in' }).click();
    await page.waitForFunction(() => 'invitedPage' in globalThis);
    return page.url();
  };
  expect(await erase(first)).toBe('erased');

  const fresh = await device.newPage();
  expect(await logIn(fresh, false)).not.toBe(link);
  expect(await logIn(fresh, true)).toBe(link);
  expect(questions).toEqual(Array(2).fill(expect.stringContaining('Open that room again?')));
});
