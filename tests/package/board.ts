/** The page of examples/board, and its server. */
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import type { RingTab } from '../../src/testing/playwright.ts';
import { Tabring } from '../servers/keeper.fixture.ts';
import { project } from './pack.ts';

export const packedCommand = (): Tabring => new Tabring(join(project(), 'node_modules/tabring/lib/cli/main.js'));

export const cardsOf = (page: Page): Locator => page.getByRole('list', { name: 'Cards' });

export async function add({ page }: Pick<RingTab, 'page'>, title: string): Promise<void> {
  await page.getByLabel('New card').fill(title);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
}
