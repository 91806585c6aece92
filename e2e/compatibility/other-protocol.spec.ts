/** Tabs of the last release and of this build, each beside a server of the other. They work apart, say what to update, and then unite. */
import { expect, type Page } from '@playwright/test';
import { createSecret } from '../../src/index.ts';
import { type Build, lastRelease } from '../../tests/releases/deployment.ts';
import { itemsIn, itemsOf, type ListOptions, openList, setAll } from '../../tests/releases/list-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { test } from '../support/deployed.ts';

const alarmIn = (page: Page, code: string) => () =>
  page.evaluate((code) => tabring.view().alarms.find((alarm) => alarm.code === code)?.message ?? '', code);
const syncIn = (page: Page) => () => page.evaluate(() => library.openSync(tabring).snapshot());

/** When the page has made each of its sockets from now on. */
function socketsOf(page: Page): number[] {
  const times: number[] = [];
  page.on('websocket', () => times.push(performance.now()));
  return times;
}

for (const isKept of [false, true])
  test(`[SIG-47] [NET-5] tabs of ${lastRelease} keep saving beside a new server, ask for a reload, and merge after it; keeper: ${isKept}`, {
    tag: '@ci',
  }, async ({ ring, deployment }) => {
    test.slow();
    const folder = isKept ? { rooms: await deployment.newFolder() } : {};
    await using oldServer = await deployment.serve(lastRelease, folder);
    const shared: ListOptions = { room: 'kitchen', secret: createSecret(), ...(isKept && { keep: true }) };
    const solitary: ListOptions = { ...shared, room: 'diary', secret: createSecret() };
    const open = (page: Page, build: Build, place = shared) => openList(page, addressOf(oldServer, build), place);
    const [laptop, phone] = [await ring.newContext(), await ring.newContext()];
    const [old, neighbour, alone] = [await laptop.newPage(), await phone.newPage(), await phone.newPage()];
    await open(old, lastRelease);
    await open(neighbour, lastRelease);
    await open(alone, lastRelease, solitary);
    const before = itemsOf(3, 'before ');
    for (const page of [old, alone]) await setAll(page, before);
    await expect.poll(itemsIn(neighbour)).toEqual(before);
    if (isKept) for (const page of [old, alone]) await expect.poll(syncIn(page)).toMatchObject({ saved: 'server' });

    // The server is updated, and one device reloads.
    await using server = await deployment.serve('this', { ...folder, after: oldServer });
    await open(neighbour, 'this');
    for (const page of [old, alone]) {
      await expect.poll(alarmIn(page, 'signaling'), { timeout: 30_000 }).toMatch(/newer version .* reload the page/);
      await expect.poll(syncIn(page), { timeout: 30_000 }).toMatchObject({ server: 'newer' });
    }
    expect(server.log).toContain('with an older version than this server');
    const sockets = socketsOf(old);

    // A new tab of the same browser meets the old one without the server.
    const beside = await laptop.newPage();
    await open(beside, 'this');
    await expect.poll(alarmIn(old, 'other-version'), { timeout: 30_000 }).toContain('reload this tab');
    await expect.poll(alarmIn(beside, 'other-version')).toContain('reload that tab');
    // It would upload the old tab's writes from the disk, as it does for a frozen tab.
    await beside.close();

    const [ofOld, ofNew] = [itemsOf(3, 'old '), itemsOf(3, 'new ')];
    for (const page of [old, alone]) await setAll(page, ofOld);
    await setAll(neighbour, ofNew);
    for (const page of [old, neighbour]) await page.evaluate(() => todoList.increment('before 0', 'likes', 1));
    await old.evaluate(() => todoList.delete('before 1'));
    await expect.poll(syncIn(old)).toMatchObject({ saved: 'device', saving: false });

    // A refused tab tries again after 30 s, and then only every 5 minutes.
    expect(sockets.length).toBeLessThanOrEqual(2);
    expect(await itemsIn(old)()).not.toHaveProperty(['new 0']);
    expect(await itemsIn(neighbour)()).not.toHaveProperty(['old 0']);

    await open(old, 'this');
    await open(alone, 'this', solitary);
    const { 'before 1': _, ...left } = before;
    const merged = { ...left, ...ofOld, ...ofNew, 'before 0': { title: 'item 0', likes: 2 } };
    for (const page of [old, neighbour]) {
      await expect.poll(itemsIn(page), { timeout: 30_000 }).toEqual(merged);
      await expect.poll(alarmIn(page, 'other-version')).toBe('');
    }
    await expect.poll(itemsIn(alone)).toEqual({ ...before, ...ofOld });
    if (isKept) for (const page of [old, alone]) await expect.poll(syncIn(page)).toMatchObject({ saved: 'server' });
  });

test(`[SIG-47] a new tab keeps saving beside a server of ${lastRelease}, says that the server must be updated, and then syncs by itself`, {
  tag: '@ci',
}, async ({ ring, deployment }) => {
  test.slow();
  const rooms = await deployment.newFolder();
  await using oldServer = await deployment.serve(lastRelease, { rooms });
  const place: ListOptions = { room: 'kitchen', secret: createSecret(), keep: true };
  const [page, guest] = [await (await ring.newContext()).newPage(), await (await ring.newContext()).newPage()];
  await openList(page, addressOf(oldServer, lastRelease), place);
  await setAll(page, itemsOf(3, 'before '));
  await expect.poll(syncIn(page)).toMatchObject({ saved: 'server' });

  const sockets = socketsOf(page);
  await openList(page, addressOf(oldServer, 'this'), place);
  const toUpdate = /has an older version of Tabring than this page: update Tabring on the server/;
  await expect.poll(alarmIn(page, 'signaling')).toMatch(toUpdate);
  await setAll(page, itemsOf(3, 'after '));
  await expect.poll(syncIn(page)).toMatchObject({ server: 'older', saved: 'device', saving: false });
  await expect(openList(guest, addressOf(oldServer, 'this'), place)).rejects.toThrow(toUpdate);
  expect(await deployment.run('this', 'check', oldServer.url)).toContain('update Tabring on the server');
  expect(sockets.length).toBeLessThanOrEqual(2);

  await using server = await deployment.serve('this', { rooms, after: oldServer });
  await expect.poll(syncIn(page), { timeout: 90_000 }).toMatchObject({ saved: 'server', unsynced: 0 });
  await page.close();
  await openList(guest, addressOf(server, 'this'), place);
  await expect.poll(itemsIn(guest)).toEqual({ ...itemsOf(3, 'before '), ...itemsOf(3, 'after ') });
});

test(`[ID-11] a new tab beside an open tab of ${lastRelease} has that tab's data at once, and its later writes`, {
  tag: '@ci',
}, async ({ ring, deployment }) => {
  await using server = await deployment.serve(lastRelease);
  const laptop = await ring.newContext();
  const [old, fresh] = [await laptop.newPage(), await laptop.newPage()];
  const [before, later] = [itemsOf(3, 'before '), itemsOf(3, 'later ')];
  await openList(old, addressOf(server, lastRelease), { room: 'kitchen' });
  await setAll(old, before);
  await old.evaluate(() => tabring.put('theme', 'dark'));

  expect(await openList(fresh, addressOf(server, 'this'), { room: 'kitchen' })).toBe(3);
  expect(await fresh.evaluate(async () => (await tabring.get('theme')).values)).toEqual(['dark']);
  await setAll(old, later);
  await expect.poll(itemsIn(fresh), { timeout: 30_000 }).toEqual({ ...before, ...later });
});
