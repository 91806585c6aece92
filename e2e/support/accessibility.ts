/**
 * The problems that axe finds on the current page, with best practices and targets below 24 px, each with its element.
 */
import type { Page } from '@playwright/test';
import axe, { type Result, type RunOptions } from 'axe-core';

export async function problemsOf(page: Page): Promise<string[]> {
  // Elements that fade in have little contrast at first.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  // Describing each element that passes, and sending that to the test, would take longer than the checks.
  const options: RunOptions = { rules: { 'target-size': { enabled: true } }, resultTypes: ['violations'] };
  const violations = await page.evaluate<Result[]>(`axe.run(${JSON.stringify(options)}).then((all) => all.violations)`);
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
}
