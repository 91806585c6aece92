/** The built page as its visitors have it: what it sends, what it shows, and what no input can make it do. */
import { expect, type Locator, type Page, type Response } from '@playwright/test';
import decodeQR from 'qr/decode.js';
import { addWinsMap } from '../../src/index.ts';
import type { Invite } from '../../web/shell/invite.ts';
import { problemsOf } from '../support/accessibility.ts';
import { Cluster, nth } from '../support/cluster.ts';
import { figure, test } from '../support/fixtures.ts';
import { openPanel, openRing } from '../support/ring.ts';
import { heal, nameOf } from '../support/tab.ts';

test.use({ serviceWorkers: 'allow' });

declare global {
  /** Directives of the content security policy that were violated. */
  var violations: string[];
  /** Set if markup from stored data ever runs. */
  var injected: unknown;
}

function watchViolations(): void {
  globalThis.violations = [];
  addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => {
    violations.push(`${violatedDirective} ${blockedURI}`);
  });
}

/** All requests and all complaints of the page. */
function overhear(page: Page) {
  const heard = { addresses: new Set<string>(), complaints: [] as string[], documents: [] as Response[] };
  page.on('request', (request) => heard.addresses.add(request.url()));
  page.on('websocket', (socket) => heard.addresses.add(socket.url()));
  page.on('response', (response) => {
    if (response.request().isNavigationRequest()) heard.documents.push(response);
  });
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) heard.complaints.push(message.text());
  });
  return heard;
}

/** Reads the QR code in this element. */
async function scanned(code: Locator): Promise<string> {
  const picture = (await code.screenshot()).toString('base64');
  const { width, height, data } = await code.page().evaluate(async (picture) => {
    const bytes = Uint8Array.from(atob(picture), (letter) => letter.charCodeAt(0));
    const bitmap = await createImageBitmap(new Blob([bytes], { type: 'image/png' }));
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d');
    context?.drawImage(bitmap, 0, 0);
    const { width, height, data } = context?.getImageData(0, 0, bitmap.width, bitmap.height) ?? new ImageData(1, 1);
    return { width, height, data: Array.from(data) };
  }, picture);
  return decodeQR({ width, height, data: Uint8Array.from(data) });
}

const add = (page: Page, product: string) => page.getByRole('button', { name: `Add ${product}` }).click();
const line = (page: Page, item: string) => page.getByTestId(`line-${item}`);
const openShop = (page: Page) => page.getByRole('link', { name: 'Shop', exact: true }).click();

test('no request leaves the origin, nothing violates the policy, and the clock runs in a worker', async ({
  cluster,
  server,
}) => {
  const context = await cluster.newContext({ scripts: [watchViolations] });
  let heard: ReturnType<typeof overhear> | undefined;
  const { page } = await cluster.openIn(context, {
    prepare: async (page) => {
      heard = overhear(page);
    },
  });
  await cluster.open(1);
  await cluster.agreed();
  await add(page, 'Sourdough');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 2 tabs');
  await page.getByRole('button', { name: /^Theme/ }).click();
  await page.getByRole('button', { name: 'More about this link' }).click();
  await page.getByRole('button', { name: 'Close' }).click();
  await openRing(page, 'Key');
  await page.getByRole('textbox', { name: 'Any key, stored or not' }).fill('cart/main');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('walk')).toContainText('owner');
  await page.getByRole('link', { name: 'Log', exact: true }).click();
  await expect(page.getByTestId('latencies')).toBeVisible();
  await openShop(page);
  await expect(line(page, 'loaf')).toBeVisible();

  const origins = [...(heard?.addresses ?? [])].map((address) => new URL(address).host);
  expect(new Set(origins)).toEqual(new Set([new URL(server.url).host]));
  expect(heard?.complaints).toEqual([]);
  expect(await page.evaluate(() => violations)).toEqual([]);
  expect(page.workers().map((worker) => worker.url())).toEqual([expect.stringContaining('clock-worker')]);
  const policy = (await heard?.documents[0]?.headerValue('content-security-policy')) ?? '';
  for (const part of [
    "default-src 'none'",
    "script-src 'self'",
    "connect-src 'self'",
    "require-trusted-types-for 'script'",
  ]) {
    expect(policy.split('; ')).toContain(part);
  }

  // The browser stops requests that violate the policy, and the checks above would have noticed them.
  const outside = () =>
    fetch('https://example.invalid/').then(
      () => 'answered',
      () => 'stopped',
    );
  expect(await page.evaluate(outside)).toBe('stopped');
  await expect.poll(() => page.evaluate(() => violations)).toEqual([expect.stringContaining('connect-src')]);
});

test('markup in values, keys and the name of a room is shown as text and runs nothing', { tag: '@ci' }, async ({
  browser,
  server,
}) => {
  const markup = '<img src=x onerror="globalThis.injected=1">';
  const cluster = new Cluster(browser, server.url, encodeURIComponent(`${markup}<script>injected=2</script>`), 'shop');
  try {
    const [writer, reader] = await cluster.open(2, { scripts: [watchViolations] });
    await cluster.agreed();
    const tags = [`${markup}#1`, `a${markup}#1`];
    const [first = '', second = ''] = tags;
    const map = addWinsMap.add(addWinsMap.emptyMap(), markup, 2, first);
    await writer.put('cart/main', addWinsMap.add(map, '"><svg onload=injected=3>', 1, second));
    await writer.put(markup, [markup, { html: markup }]);
    await writer.put('cart/main', markup);
    const { page } = reader;
    await expect(page.getByTestId('cart')).toContainText('<img src=x onerror=');
    await expect(page.getByTestId('cart')).toContainText('cannot be read');
    await openRing(page, 'Key');
    await page.getByRole('button', { name: 'All keys' }).click();
    await page.getByTestId('keys').getByRole('button', { name: markup }).first().click();
    await expect(page.getByTestId('walk')).toContainText(markup);
    await expect(page.locator('.room')).toContainText(markup);
    await expect(page.locator('img, script[src=x], svg[onload]')).toHaveCount(0);
    await openShop(page);
    await add(page, 'Lemons');
    await expect(line(page, 'lemon')).toBeVisible();
    expect(await page.evaluate(() => [globalThis.injected, violations])).toEqual([undefined, []]);
    expect(cluster.errors).toEqual([]);
  } finally {
    await cluster.close();
  }
});

test('two tabs fill a cart by its buttons, edit it apart, and see it merged', { tag: '@ci' }, async ({ cluster }) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  await cluster.agreed();
  await add(mine, 'Sourdough');
  await expect(mine.getByTestId('receipt')).toContainText('Saved on 2 tabs');
  await expect(line(theirs, 'loaf')).toBeVisible();
  await theirs.getByRole('button', { name: 'One Sourdough more' }).click();
  await expect(line(mine, 'loaf').getByRole('spinbutton')).toHaveValue('2');

  await openRing(theirs, 'Faults');
  await theirs.getByRole('button', { name: 'Disconnect this tab' }).click();
  await expect(theirs.getByTestId('cut-banner')).toContainText('cut off');
  await openShop(theirs);
  await add(theirs, 'Honey');
  await add(mine, 'Lemons');
  await expect(theirs.getByTestId('receipt')).toContainText('Saved here only');
  await expect(theirs.getByTestId('facts')).toContainText('changes are saved on 1 of 2 tabs');
  await expect(mine.getByTestId('receipt')).toContainText('Saved here only');
  // A tab that was only late is not explained as disconnected.
  await expect
    .poll(() => mine.evaluate(() => tabring.view().members.map(({ status }) => status)))
    .toContain('unreachable');
  await heal(theirs);
  for (const page of [mine, theirs]) {
    await expect(page.getByTestId('merge-side')).toContainText([/Side A.*Honey/s, /Side B.*Lemons/s]);
    await expect(page.getByTestId('merge-before').getByRole('listitem')).toHaveText(['2 × Sourdough']);
    for (const [item, quantity] of Object.entries({ loaf: '2', honey: '1', lemon: '1' }))
      await expect(line(page, item).getByRole('spinbutton')).toHaveValue(quantity);
    await expect(page.getByTestId('total')).toHaveText('€18.70');
    for (const item of ['honey', 'lemon']) await expect(line(page, item)).toHaveAttribute('data-merged');
    // The page names the tab that wrote each half.
    await page.getByRole('button', { name: 'Full history' }).click();
    for (const [editor, own] of [
      [mine, 'Lemons'],
      [theirs, 'Honey'],
    ] as const) {
      const added = page.locator('.part.added', { hasText: `1 × ${own}` });
      const half = page.getByTestId('history').getByRole('listitem').filter({ has: added });
      await expect(half.locator('.head')).toContainText(await nameOf(editor));
    }
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('health')).toContainText(/^2 tabs connected/);
  }
  await mine.getByRole('button', { name: 'Remove Sourdough' }).click();
  await expect(line(theirs, 'loaf')).toHaveCount(0);
  await mine.getByRole('button', { name: 'Undo' }).click();
  await expect(line(theirs, 'loaf')).toBeVisible();
});

test('a merge says what each tab has changed: one removed the honey, the other added a jar', async ({ cluster }) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  await cluster.agreed();
  await add(mine, 'Honey');
  await expect(line(theirs, 'honey')).toBeVisible();
  await mine.evaluate(() => tabring.faults.cut(tabring.view().members.map(({ id }) => id)));
  await expect(mine.getByTestId('cut-banner')).toBeVisible();
  await mine.getByRole('button', { name: 'Remove Honey' }).click();
  await theirs.getByRole('button', { name: 'One Honey more' }).click();
  await expect(theirs.getByTestId('receipt')).toContainText('Saved here only');
  await heal(mine);
  await expect(mine.getByTestId('merge-result').getByRole('listitem')).toHaveText(['1 × Honey']);
  await expect(mine.getByTestId('merge-notice').getByTestId('merge-reasons')).toHaveText(
    'Honey: Side A removed this and Side B added 1; a removal takes only what its side has seen, so the cart has 1.',
  );
  await expect(line(mine, 'honey')).toContainText(`1 added by ${await nameOf(theirs)}, removed on Side A`);
});

test('[MAP-1] everything that is pressed and typed in two tabs counts once, linked or apart', { tag: '@ci' }, async ({
  cluster,
}) => {
  const [mine, theirs] = (await cluster.open(2)).map(({ page }) => page);
  if (mine === undefined || theirs === undefined) throw new Error('two tabs');
  const both = [mine, theirs];
  await cluster.agreed();
  const quantity = (page: Page) => line(page, 'lemon').getByRole('spinbutton');
  const press = (page: Page, what: 'more' | 'less') => page.getByRole('button', { name: `One Lemons ${what}` }).click();
  const type = async (page: Page, text: string) => {
    await quantity(page).fill(text);
    await quantity(page).press('Enter');
  };
  const expectBoth = async (text: string) => {
    for (const page of both) await expect(quantity(page)).toHaveValue(text);
  };
  await add(mine, 'Lemons');
  await type(mine, '5');
  await expectBoth('5');
  await Promise.all(both.map((page) => press(page, 'more')));
  await expectBoth('7');
  await Promise.all(both.map((page) => press(page, 'less')));
  await expectBoth('5');
  // An arrow key is a press, too.
  for (const [key, result] of [
    ['ArrowUp', '9'],
    ['ArrowDown', '5'],
  ] as const) {
    for (let i = 0; i < 2; i++) await Promise.all(both.map((page) => quantity(page).press(key)));
    await expectBoth(result);
  }

  const apart = async (edit: (page: Page) => Promise<void>) => {
    await openRing(theirs, 'Faults');
    await theirs.getByRole('button', { name: 'Disconnect this tab' }).click();
    await openShop(theirs);
    for (const page of both) await edit(page);
    await heal(theirs);
  };
  await apart((page) => press(page, 'less'));
  await expectBoth('3');
  await apart((page) => type(page, page === mine ? '8' : '9'));
  await expectBoth('9');
});

test('a first visit shows a cart and an invitation, by which another tab joins', async ({ page, server }) => {
  await page.goto(server.url, { waitUntil: 'commit' });
  // Checked in each frame, since the test itself is slower.
  const usable = page.waitForFunction(() => 'tabring' in globalThis && performance.now());
  await expect(page.getByTestId('health')).toHaveText('5 tabs connected');
  figure(`a cart ${Math.round(Number(await (await usable).jsonValue()))} ms after the navigation began`);
  await add(page, 'Honey');
  await expect(line(page, 'honey')).toBeVisible();
  const ms = Math.round(await page.evaluate(() => performance.now()));
  figure(`a line in it after ${ms} ms`);
  const invitation = page.getByRole('link', { name: 'Open another tab' });
  await expect(invitation).toBeInViewport({ ratio: 1 });

  const opened = page.context().waitForEvent('page');
  await invitation.click();
  const other = await opened;
  for (const tab of [other, page]) await expect(tab.getByTestId('health')).toContainText(/^2 tabs connected/);
  const joined = Math.round(await other.evaluate(() => performance.now()));
  figure(`another tab had joined ${joined} ms after its navigation began`);
  await expect(line(other, 'honey')).toBeVisible();
});

test('a link that only this computer can open has no QR code, and any other link has one', async ({ page, server }) => {
  // No test may open the other address: the browser itself refuses it, and nothing here presses the link.
  await page.context().route(/shop\.example/, (route) => route.abort());
  await page.goto(server.url);
  await page.getByRole('button', { name: 'More about this link' }).click();
  const code = page.getByRole('dialog').locator('.code');
  await expect(page.getByTestId('invite-link')).toContainText(server.url);
  await expect(code).toHaveCount(0);
  await page.locator('tb-invite').evaluate((invite: Invite) => {
    invite.link = invite.link.replace(/127\.0\.0\.1/, 'shop.example');
  });
  await expect(page.getByTestId('invite-link')).toContainText('shop.example');
  expect(await scanned(code)).toBe(await page.getByTestId('invite-link').textContent());
  expect(await problemsOf(page)).toEqual([]);
});

test('the chosen theme applies to the page, whatever the system prefers', async ({ page, server }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${server.url}/#/states/three-tabs`);
  const paper = { light: 'rgb(248, 246, 241)', dark: 'rgb(19, 21, 20)' };
  await expect(page.locator('body')).toHaveCSS('background-color', paper.dark);
  await page.getByRole('button', { name: 'Theme: auto' }).click();
  await expect(page.locator('body')).toHaveCSS('background-color', paper.light);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.getByRole('button', { name: 'Theme: light' }).click();
  await expect(page.locator('body')).toHaveCSS('background-color', paper.dark);
});

test('the shop works by the keyboard alone', { tag: '@ci' }, async ({ cluster }) => {
  const { page } = nth(await cluster.open(1), 0);
  const focused = () =>
    page.evaluate(() => {
      let element = document.activeElement;
      while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      return element?.getAttribute('aria-label') ?? element?.textContent?.trim() ?? '';
    });
  const reach = async (name: string): Promise<void> => {
    for (let presses = 0; presses < 80; presses++) {
      if ((await focused()) === name) return;
      await page.keyboard.press('Tab');
    }
    throw new Error(`"${name}" is not reached with Tab`);
  };
  await page.keyboard.press('Tab');
  expect(await focused()).toBe('Skip to the content');
  await page.keyboard.press('Enter');
  await reach('Add Honey');
  await page.keyboard.press('Enter');
  await expect(line(page, 'honey')).toBeVisible();
  await reach('One Honey more');
  await page.keyboard.press('Space');
  await expect(line(page, 'honey').getByRole('spinbutton')).toHaveValue('2');
  await reach('Remove Honey');
  await page.keyboard.press('Enter');
  await expect.poll(focused).toBe('Undo');
  await page.keyboard.press('Enter');
  await expect(line(page, 'honey')).toBeVisible();
});

test('neither the shop nor the ring scrolls sideways at 360 px', async ({ cluster }) => {
  const { page } = nth(await cluster.open(3), 0);
  await cluster.agreed();
  await page.setViewportSize({ width: 360, height: 740 });
  const excess = () => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  for (const product of ['Sourdough', 'Olive oil']) await add(page, product);
  await expect(page.getByTestId('receipt')).toContainText('Saved on');
  expect(await excess()).toBe(0);
  await openRing(page, 'Key');
  await page.getByRole('textbox', { name: 'Any key, stored or not' }).fill('cart/main');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('walk')).toBeVisible();
  expect(await excess()).toBe(0);
  await openPanel(page, 'Faults');
  await page.getByRole('button', { name: 'Disconnect this tab' }).click();
  await expect(page.getByTestId('cut-banner')).toBeVisible();
  await openPanel(page, 'Settings');
  await page.getByRole('spinbutton', { name: 'A save waits for (W)' }).fill('1');
  await expect(page.getByTestId('effects')).toContainText('R + W is not more than N');
  await expect(page.getByTestId('settings-bar')).toBeInViewport();
  expect(await excess()).toBe(0);
});
