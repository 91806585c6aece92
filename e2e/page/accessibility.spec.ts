/** The page for people who choose its colours, or want no motion. scenes.spec.ts checks each scene with axe and the keyboard. */
import { expect, type Page } from '@playwright/test';
import { problemsOf } from '../support/accessibility.ts';
import { test } from '../support/fixtures.ts';

async function show(page: Page, address: string, scene: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${address}/#/states/${scene}`);
  await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
}

/** Runs in the page: each animation that a script starts stays at its beginning. */
function holdHighlights(): void {
  const { animate } = Element.prototype;
  Element.prototype.animate = function (...options) {
    const animation = animate.apply(this, options);
    animation.pause();
    return animation;
  };
}

test('a highlighted line of the cart stays readable if the colours turn dark meanwhile', async ({ page, server }) => {
  await page.addInitScript(holdHighlights);
  await show(page, server.url, 'first-visit');
  const background = () => page.getByTestId('line-loaf').evaluate((line) => getComputedStyle(line).backgroundColor);
  const isClear = (color: string): boolean => /[,/] 0\)$/.test(color);
  await expect.poll(async () => isClear(await background())).toBe(false);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await problemsOf(page)).toEqual([]);
});

test('with reduced motion a change waits at its first step; in forced colours its messages stand out', async ({
  page,
  server,
}) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await show(page, server.url, 'ring-write');
  const steps = page.getByTestId('life').getByRole('listitem');
  await expect(steps).toHaveCount(6);
  await expect(steps.first()).toHaveAttribute('aria-current', 'step');
  await page.getByRole('group', { name: 'Change' }).getByRole('button', { name: 'Next' }).click();
  await expect(steps.nth(1)).toHaveAttribute('aria-current', 'step');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const colors = await page
    .locator('tb-picture canvas i')
    .evaluateAll((inks) => inks.map((ink) => [ink.className, getComputedStyle(ink).color]));
  const { paper, ...inks } = Object.fromEntries(colors);
  expect(Object.keys(inks)).toHaveLength(4);
  for (const [ink, color] of Object.entries(inks)) expect(color, ink).not.toBe(paper);
  // If the legend explains something by a mark alone, the mark must still be visible.
  await page.getByRole('link', { name: 'Key', exact: true }).click();
  const mark = page.locator('tb-ring .legend i').first();
  await expect(mark).not.toHaveCSS('background-color', paper);
});
