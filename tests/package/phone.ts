/** A template's page as its user has it on a phone. */
import { expect, type Locator, type Page } from '@playwright/test';

export const asPhone = (page: Page): Promise<void> => page.setViewportSize({ width: 360, height: 740 });

export const badgeOf = (page: Page): Locator => page.locator('tabring-badge');

export const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

/** Opens the room's menu, and presses these buttons one after the other. */
export async function choose(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of ['Room', ...names]) await press(page, name);
}

export const whenCached = (page: Page): Promise<void> =>
  expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state)).toBe('activated');

/** The controls that are too small for a finger, that reach beyond the screen, or whose text is cut off. */
export const misfitsOf = (page: Page): Promise<string[]> =>
  page.locator('html, dialog, button, input, textarea, summary, a').evaluateAll((all) =>
    all.flatMap((control) => {
      if (!control.checkVisibility()) return [];
      const target = control.closest('label') ?? control;
      const { width, height, left, right } = target.getBoundingClientRect();
      const isCut =
        target.scrollWidth > target.clientWidth + 1 ||
        (target.matches('textarea') && target.scrollHeight > target.clientHeight + 1);
      const fits = Math.min(width, height) >= 43.9 && left >= 0 && right <= innerWidth && !isCut;
      return fits ? [] : `${width} × ${height}: ${control.outerHTML.slice(0, 120)}`;
    }),
  );
