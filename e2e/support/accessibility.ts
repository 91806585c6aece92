/**
 * The problems that axe finds on the current page, with best practices and targets below 24 px, each with its element.
 */
import type { Page } from '@playwright/test';
import axe, { type AxeResults } from 'axe-core';

export async function problemsOf(page: Page): Promise<string[]> {
  // Elements that fade in have little contrast at first.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<AxeResults>("axe.run({ rules: { 'target-size': { enabled: true } } })");
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}
