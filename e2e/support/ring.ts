/** The steps that lead to the ring view, and to its details and its drawer. */
import { expect, type Page } from '@playwright/test';

const inDrawer = ['Faults', 'Settings', 'Files'] as const;

export type Panel = 'Key' | 'Write' | 'Tabs' | 'Links' | 'Log' | (typeof inDrawer)[number];

/** On the ring page. */
export async function openPanel(page: Page, panel: Panel): Promise<void> {
  const view = page.locator('tabring-inspector');
  const handle = view.getByRole('button', { name: 'Faults, settings, files' });
  const isOpen = String(inDrawer.some((name) => name === panel));
  if ((await handle.getAttribute('aria-expanded')) !== isOpen) await handle.click();
  await expect(handle).toHaveAttribute('aria-expanded', isOpen);
  const link = view.getByRole('link', { name: panel, exact: true });
  await link.click();
  await expect(link).toHaveAttribute('aria-current', 'true');
}

/** From any page of a room. */
export async function openRing(page: Page, panel?: Panel): Promise<void> {
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  // The link closes the panels of a ring page that was shown already.
  await expect(page.locator('tabring-inspector nav [aria-current=true]')).toHaveCount(0);
  if (panel) await openPanel(page, panel);
}
