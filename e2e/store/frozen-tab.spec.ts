/** A phone freezes the old tab, and a tap on the link opens a new one. Each browser context is one device. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { ofProtocol9 } from '../builds/deployment.ts';
import { attach, openHousehold, savedIn, shownIn, write } from '../builds/household-page.ts';
import { addressOf } from '../builds/served.ts';
import { test } from '../support/deployed.ts';
import { pause } from '../support/faults/pause.ts';

async function visit(device: BrowserContext, address: string): Promise<Page> {
  const page = await device.newPage();
  await openHousehold(page, address);
  return page;
}

const like = (page: Page) => page.evaluate(() => household.cards.increment('tea', 'likes', 1));

for (const build of ['this', ofProtocol9])
  test(`[ID-11] a new tab shows and sends what a frozen tab of ${build} has, and nothing doubles when that wakes`, async ({
    ring,
    deployment,
  }) => {
    const rooms = await deployment.newFolder();
    await using server = await deployment.serve('this', { rooms });
    const phone = await ring.newContext();
    const old = await visit(phone, addressOf(server, build));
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
    const wake = await pause(old);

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
    const wakeFresh = await pause(fresh);
    const laptop = await visit(await ring.newContext(), link);
    await expect.poll(shownIn(laptop)).toEqual(after);
    await laptop.close();

    // Offline, the user returns to the old tab. An earlier build cannot read the new one while that is frozen.
    await kept.stop('SIGTERM');
    await wake();
    if (build === 'this') await expect.poll(shownIn(old)).toEqual(after);
    await wakeFresh();
    for (const page of [old, fresh]) await expect.poll(shownIn(page)).toEqual(after);
  });
