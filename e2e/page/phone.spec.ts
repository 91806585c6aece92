/** The page on a phone: controls are large enough, stay where they are, and have their effect in view. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel } from '../support/ring.ts';

const phone = { width: 390, height: 844 };

async function show(page: Page, address: string, scene: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize(phone);
  await page.goto(`${address}/#/states/${scene}`);
  await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
}

/** Controls that are less than 44 px high or wide, in all components. For a checkbox, its label counts. */
const tooSmall = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const below = (root: ParentNode): HTMLElement[] =>
      [...root.querySelectorAll<HTMLElement>('*')].flatMap((one) => [
        one,
        ...(one.shadowRoot ? below(one.shadowRoot) : []),
      ]);
    const controls = 'button, .button, select, summary, nav a, input:not([type=checkbox], [type=file])';
    return below(document)
      .filter(
        (one) => one.matches(controls) && !one.matches('.skip') && one.checkVisibility({ visibilityProperty: true }),
      )
      .map((one) => ({ name: one.ariaLabel ?? one.textContent?.trim() ?? '', box: one.getBoundingClientRect() }))
      .filter(({ box }) => Math.round(box.width) < 44 || Math.round(box.height) < 44)
      .map(({ name, box }) => `${name}: ${Math.round(box.width)} × ${Math.round(box.height)}`);
  });

const scenes = [
  'merged',
  'ring-states',
  'ring-write',
  'settings-applied',
  'evictable',
  'helpers',
  'teacher',
  'pupil',
  'replay',
];

for (const scene of scenes) {
  test(`on a phone each control is at least 44 px high and wide: ${scene}`, async ({ page, server }) => {
    await show(page, server.url, scene);
    await expect.poll(() => tooSmall(page)).toEqual([]);
  });
}

test('on a phone, the split button is right below the ring, which stays in view', async ({ page, server }) => {
  await show(page, server.url, 'ring-three');
  await openPanel(page, 'Faults');
  const split = page.getByRole('button', { name: 'Split in two halves' });
  // Scrolls down until the button appears, as a user does.
  await split.evaluate((button) => button.scrollIntoView({ block: 'end' }));
  await expect(split).toBeInViewport({ ratio: 1 });
  await expect(page.locator('tb-picture')).toBeInViewport({ ratio: 1 });
});

test('on a phone, the picture, the sentence and Next of a lesson are in view together, as in the next lesson', async ({
  page,
  server,
}) => {
  for (const viewport of [phone, { width: 360, height: 640 }]) {
    await page.setViewportSize(viewport);
    await page.goto(`${server.url}/#/learn/hint?step=3`);
    const next = page.getByRole('button', { name: 'Next', exact: true });
    // Presses as a finger does: Playwright's click would scroll the page first.
    await next.dispatchEvent('click');
    await expect(page.getByTestId('sentence')).toContainText('called a hint');
    await expect(next).toBeInViewport({ ratio: 1 });
    await expect(page.locator('tb-picture')).toBeInViewport({ ratio: 1 });
    await expect(page.getByTestId('sentence')).toBeInViewport({ ratio: 0.5 });
  }
  await page.goto(`${server.url}/#/learn/hint?step=99`);
  for (const choice of ['Dog', 'Elk']) await page.getByRole('checkbox', { name: choice }).check();
  await page.getByRole('button', { name: 'Check' }).click();
  const onward = page.getByRole('link', { name: 'Next lesson' });
  await expect(onward).toHaveClass(/primary/);
  await expect(page.locator('tb-lesson .primary, tb-lesson button.primary')).toHaveCount(1);
});

test('the controls beside “Copy link” stay where they are when it says “Copied”', async ({ cluster }) => {
  const { page } = nth(await cluster.open(1), 0);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const more = page.getByRole('button', { name: 'More about this link' });
  const before = await more.boundingBox();
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  expect(await more.boundingBox()).toEqual(before);
});
