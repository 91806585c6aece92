/** The page's scenes for people who use no mouse, have the page read out, choose its colours, or want no motion. */
import { expect, type Page } from '@playwright/test';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { fixtures } from '../../web/fixtures/fixtures.ts';
import { problemsOf } from '../support/accessibility.ts';
import { pageFolder, test } from '../support/fixtures.ts';

const screens = { light: { width: 1280, height: 800 }, dark: { width: 390, height: 844 } };

async function show(page: Page, address: string, scene: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${address}/#/states/${scene}`);
  await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
}

/** Presses Tab until the end of the page. Returns the controls that Tab should reach, and did not. */
async function missedByTab(page: Page): Promise<string[]> {
  const walk = await page.evaluateHandle(() => {
    const below = (root: ParentNode): HTMLElement[] =>
      [...root.querySelectorAll<HTMLElement>('*')].flatMap((one) => [
        one,
        ...(one.shadowRoot ? below(one.shadowRoot) : []),
      ]);
    const left = new Set(
      below(document).filter(
        (one) =>
          one.matches('a[href], button, input, select, summary, [tabindex]') &&
          one.tabIndex >= 0 &&
          !one.matches(':disabled') &&
          one.checkVisibility({ visibilityProperty: true }),
      ),
    );
    let first: Element | undefined;
    /** Whether Tab goes on: the focus is on the page, and not back where it began. */
    const goOn = (): boolean => {
      let element = document.activeElement;
      while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      if (element === null || element === document.body || element === first) return false;
      first ??= element;
      if (element instanceof HTMLElement) left.delete(element);
      return true;
    };
    return { goOn, left };
  });
  // A scene may have moved the focus.
  await page.locator('button.skip').focus();
  while (await walk.evaluate(({ goOn }) => goOn())) await page.keyboard.press('Tab');
  return walk.evaluate(({ left }) => [...left].map((one) => `${one.localName} ${one.ariaLabel ?? one.textContent}`));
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

test.describe('each scene', () => {
  // The scenes share one page. After a failure, the next test gets a new one.
  let server: RunningServer;
  let page: Page;
  test.beforeAll(async ({ browser }) => {
    server = await startServer({ dist: pageFolder() });
    page = await browser.newPage({ serviceWorkers: 'block' });
  });
  test.afterAll(async () => {
    await page.close();
    await server.close();
  });

  for (const scene of Object.keys(fixtures)) {
    test(`Tab leads to every control, and axe finds nothing, light and dark, large and small: ${scene}`, async () => {
      await page.setViewportSize(screens.light);
      await show(page, server.url, scene);
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize(screens[colorScheme]);
        expect(await problemsOf(page)).toEqual([]);
      }
      expect(await missedByTab(page)).toEqual([]);
    });
  }
});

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
