/** The devices of household-page.ts: how a recording makes and reads their profiles, and how a test brings one back. */
import { type Browser, expect as impatient, type Page } from '@playwright/test';
import type { TabRing } from '../../src/testing/playwright.ts';
import { readDatabases, writeDatabases } from './databases.ts';
import type { Device } from './household.ts';
import { savedIn, shownIn, unsyncedCardsIn } from './household-page.ts';

export const expect = impatient.configure({ timeout: 60_000 });

export function newDevice(browser: Browser): Promise<Page> {
  return browser.newPage({ permissions: ['microphone'] });
}

/** Leaves the page as a user does, without `close`. */
export async function leave(page: Page): Promise<Device> {
  const seen = { shown: await shownIn(page)(), unsyncedCards: await unsyncedCardsIn(page)() };
  const node = await page.evaluate(() => tabring.view().self.id);
  // The server may be stopped.
  const blank = new URL('/', page.url()).href;
  await page.route(blank, (route) => route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 });
  await page.goto(blank);
  const databases = await page.evaluate(readDatabases, '');
  expect(JSON.parse(JSON.stringify(databases)), 'JSON can hold the databases').toEqual(databases);
  return { node, ...seen, databases, localStorage: await page.evaluate(() => ({ ...localStorage })) };
}

export async function inStep(one: Page, other: Page): Promise<void> {
  for (const page of [one, other]) await expect.poll(savedIn(page)).toBe('server');
  await expect(async () => expect(await shownIn(one)()).toEqual(await shownIn(other)())).toPass({ timeout: 60_000 });
}

export async function restored(
  ring: TabRing,
  server: { readonly url: string },
  device: Pick<Device, 'databases' | 'localStorage'>,
): Promise<Page> {
  const page = await (await ring.newContext()).newPage();
  await page.goto(server.url);
  await page.evaluate(writeDatabases, ['', device.databases] as const);
  await page.evaluate((stored) => void Object.assign(localStorage, stored), device.localStorage);
  return page;
}
