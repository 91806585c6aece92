/** Links into rooms as people copy, keep and forward them. web/routes/router.shared-link.test.ts tests how a link is read. */
import { expect, type Page } from '@playwright/test';
import { createSecret } from '../../src/index.ts';
import { type Cluster, nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { invitation, type Tab } from '../support/tab.ts';

test.use({ serviceWorkers: 'allow' });

/** A tab in a new room, which has a secret. */
async function host(cluster: Cluster, url: string): Promise<Tab> {
  const [tab] = await cluster.open(1, { url });
  await tab.put('pantry', 'saffron');
  return tab;
}

const hasPantry = async (tab: Tab): Promise<void> => expect((await tab.get('pantry')).values).toEqual(['saffron']);

test('the address bar is the invitation on each page of the room, and every way back to the room works', {
  tag: '@ci',
}, async ({ cluster, server }) => {
  const first = await host(cluster, server.url);
  const link = await invitation(first);
  expect(link).toMatch(/\?s=[\w-]{43}$/);
  expect(first.page.url()).toBe(link);
  const [guest] = await cluster.open(1, { url: link });
  const { page } = guest;
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await expect(page.getByTestId('ring-sentence')).toBeVisible();
  const [onRing] = await cluster.open(1, { url: page.url() });
  expect(onRing?.page.url()).toBe(page.url());
  await page.goBack();
  await expect(page).toHaveURL(link);

  const idBefore = guest.id;
  await cluster.reload(guest);
  expect(guest.id).toBe(idBefore);
  const popup = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'Open another tab' }).click();
  const opened = await cluster.adopt(await popup);
  const duplicated = page.waitForEvent('popup');
  await page.evaluate(() => void window.open(location.href));
  await cluster.adopt(await duplicated);
  await cluster.agreed();
  expect(opened.page.url()).toBe(link);
  for (const tab of cluster.tabs) await hasPantry(tab);

  // The address of a lesson names no room. Still, each lesson leads back to the room, also after a reload.
  await page.getByRole('link', { name: 'Lessons' }).click();
  await page.reload();
  await page.getByRole('link', { name: 'Shop' }).click();
  await expect(page).toHaveURL(link);
});

test('[SEC-3] any tab can replace the secret: all address bars follow, and old addresses lead to the new one', async ({
  cluster,
  server,
}) => {
  const first = await host(cluster, server.url);
  const link = await invitation(first);
  const [guest] = await cluster.open(1, { url: link });
  const { page } = guest;
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await cluster.agreed();
  await first.page.evaluate(() => tabring.rotate());
  const now = await invitation(first);
  expect(now).not.toBe(link);
  await expect(first.page).toHaveURL(now);
  const secret = now.slice(-43);
  await expect.poll(() => page.url()).toContain(secret);
  await page.goBack();
  await expect(page).toHaveURL(now);
  // An old bookmark.
  cluster.forget(guest);
  await page.goto('about:blank');
  await page.goto(link);
  const again = await cluster.adopt(page);
  await expect(page).toHaveURL(now);
  await cluster.agreed();
  await hasPantry(again);
});

test('for a link that was cut short, the page says how to get a whole one', async ({ cluster, server }) => {
  const link = await invitation(await host(cluster, server.url));
  const stranger = await (await cluster.newContext()).newPage();
  for (const length of [link.length - 1, link.length - 20, link.indexOf('?')]) {
    await stranger.goto('about:blank');
    await stranger.goto(link.slice(0, length));
    await expect(stranger.getByTestId('wrong-address')).toContainText('cut short');
    await expect(stranger.getByTestId('wrong-address')).toContainText('press “Copy link”');
  }
});

test('[SEC-1] a room whose secret an earlier build has stored opens by its old address', { tag: '@ci' }, async ({
  cluster,
  server,
}) => {
  const first = await host(cluster, server.url);
  const link = await invitation(first);
  const [plain = '', secret = ''] = link.split('?s=');
  const room = /~[\w-]+/.exec(plain)?.[0] ?? '';
  const context = await cluster.newContext();
  const page = await context.newPage();
  await page.goto(`${server.url}/404.html`);
  const old = createSecret();
  // In the form in which that build noted a replaced secret.
  await page.evaluate(
    ([room, old, secret]) => {
      localStorage.setItem(`tabring/secret-of/${room}`, old);
      localStorage.setItem(`tabring/secret-after/${old}`, secret);
    },
    [room, old, secret] as const,
  );
  const tab = await cluster.openIn(context, { url: plain });
  await expect(tab.page).toHaveURL(link);
  await hasPantry(tab);
});

const isKept = (page: Page) => page.evaluate(async () => (await navigator.serviceWorker.ready).active !== null);

test('links with parameters, or with an encoded #, lead into the room, also without the server', async ({
  cluster,
  server,
}) => {
  const first = await host(cluster, server.url);
  const link = await invitation(first);
  const forms = [
    link.replace('#', '%23'),
    link.replace('#', '%2523'),
    link.replace('/#', '/?gclid=1&si=2&ref=3&fbclid=4#'),
    `${link}?fbclid=5`,
  ];
  const context = await cluster.newContext();
  const page = await context.newPage();
  for (const form of forms) {
    await page.goto('about:blank');
    await page.goto(form);
    await expect(page).toHaveURL(link);
    await expect(page.getByTestId('health')).toContainText(/^2 tabs connected/);
  }
  const tab = await cluster.adopt(page);
  expect(await invitation(tab)).toBe(link);
  await hasPantry(tab);
  expect(await isKept(page)).toBe(true);

  cluster.forget(tab);
  await server.close();
  for (const form of forms) {
    await page.goto('about:blank');
    await page.goto(form);
    await expect(page).toHaveURL(link);
    await expect(page.getByTestId('cart')).toBeVisible();
  }
});

test('names that look the same are one room, even if the browser has it under an old spelling', async ({
  cluster,
  server,
}) => {
  const at = (name: string): string => `${server.url}/#/r/${name}/cart/main`;
  const [composed, decomposed] = await Promise.all(
    ['caf%C3%A9', 'cafe%CC%81%20'].map((name) => cluster.open(1, { url: at(name) })),
  );
  await cluster.agreed();
  expect(composed?.[0]?.page.url()).toBe(decomposed?.[0]?.page.url());
  await cluster.close();

  // An address can give the exact bytes of a name, here with a space at its end. If the browser has a room or a cart
  // with such a name, a plain address leads there, too.
  const old = await cluster.openIn(await cluster.newContext(), { url: at(':6b69746368656e20') });
  await old.put('pantry', 'saffron');
  const { page } = old;
  cluster.forget(old);
  await page.goto('about:blank');
  await page.goto(at('kitchen%20'));
  const again = await cluster.adopt(page);
  expect(again.id).toBe(old.id);
  // Its invitation leads other tabs to the same room.
  const [other] = await cluster.open(1, { url: await invitation(again) });
  await cluster.agreed();
  await hasPantry(nth([other ?? again], 0));
  await again.put('cart/two ', {});
  await page.goto(`${at(':6b69746368656e20')}`.replace('main', 'two%20'));
  await expect(page).toHaveURL(/cart\/:74776f20$/);
  await page.goto(`${at(':6b69746368656e20')}`.replace('main', 'three%20'));
  await expect(page).toHaveURL(/cart\/three$/);
});
