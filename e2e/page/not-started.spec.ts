/** The page if its script does not run. */
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { pageFolder, test } from '../support/fixtures.ts';

test.use({ serviceWorkers: 'allow' });

const source = fileURLToPath(new URL('../..', import.meta.url));

/** An animation delays the message. While animations stand still, the message is visible at once or never. */
async function stopAnimations(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Animation.enable');
  await session.send('Animation.setPlaybackRate', { playbackRate: 0 });
}

for (const [what, folder] of [
  ['the built page', pageFolder],
  ['its source', () => source],
] as const) {
  test(`${what}, opened from the disk, says at once what to do, in both languages`, async ({ page }) => {
    await stopAnimations(page);
    await page.goto(pathToFileURL(join(folder(), 'index.html')).href);
    await expect(page.getByText('run npm start in Tabring’s folder instead')).toBeVisible();
    await expect(page.getByText('im Ordner von Tabring npm start auf')).toBeVisible();
    await expect(page.getByText('This browser is too old')).toBeHidden();
  });
}

test('if only the script is missing, the page says so after a while', async ({ page, server }) => {
  await page.route('**/*.js', (route) => route.abort());
  await stopAnimations(page);
  await page.goto(server.url);
  const message = page.getByText('Tabring has not started');
  await expect(message).toBeHidden();
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish();
  });
  await expect(message).toBeVisible();
});

test('a page that starts never shows this message', async ({ page, server }) => {
  await page.addInitScript(() => {
    const look = () => {
      const message = document.querySelector('.not-started');
      if (message?.checkVisibility({ visibilityProperty: true })) Object.assign(globalThis, { flashed: true });
      requestAnimationFrame(look);
    };
    look();
  });
  await stopAnimations(page);
  await page.goto(server.url);
  await expect(page.getByTestId('health')).toBeVisible();
  expect(await page.evaluate(() => 'flashed' in globalThis)).toBe(false);
  await expect(page.locator('.not-started')).toHaveCount(0);
});

test('without JavaScript, the page asks for it at once', async ({ browser, server }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await stopAnimations(page);
  await page.goto(server.url);
  await expect(page.getByText('It needs JavaScript')).toBeVisible();
  await expect(page.getByText('Es braucht JavaScript')).toBeVisible();
  await context.close();
});
