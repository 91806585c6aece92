/** examples/board, built against the packed package; its page, and its server. */
import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Locator, Page } from '@playwright/test';
import type { RingTab } from '../../src/testing/playwright.ts';
import { Tabring } from '../servers/keeper.fixture.ts';
import { project, root } from './pack.ts';

/** The example's folder within the project of all consumers, where it finds `tabring` and React. */
export async function copyBoard(): Promise<string> {
  const folder = await mkdtemp(join(project(), 'board-'));
  const filter = (path: string): boolean => !/board[\\/](node_modules|dist)$/.test(path);
  await cp(join(root, 'examples/board'), folder, { recursive: true, filter });
  return folder;
}

/** Returns the folder of the built page. Without `signaling`, the page uses its own server. */
export async function buildBoard(signaling: string | false = ''): Promise<string> {
  return build(await copyBoard(), signaling);
}

/** A board that calls `pageInvitation` without options, as those from earlier templates do. It also writes into rooms that are not sealed. */
export async function buildBoardForAnyRoom(): Promise<string> {
  const folder = await copyBoard();
  const file = join(folder, 'src/room.js');
  await writeFile(file, (await readFile(file, 'utf8')).replace(', { sealed: true }', ''));
  return build(folder, '');
}

async function build(folder: string, signaling: string | false): Promise<string> {
  // In a process of its own: once Vite has served a page, its builds in that process are for development.
  const env = { ...process.env, NODE_ENV: 'production', VITE_SIGNALING: String(signaling) };
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  await promisify(execFile)(process.execPath, [vite, 'build'], { cwd: folder, env });
  return join(folder, 'dist');
}

/** The command of the packed package. */
export async function commandIn(folder: string, node: string): Promise<Tabring> {
  const installed = join(folder, 'node_modules/tabring');
  await cp(join(project(), 'node_modules/tabring'), installed, { recursive: true });
  return new Tabring(node, join(installed, 'lib/cli/main.js'));
}

export const cardsOf = (page: Page): Locator => page.getByRole('list', { name: 'Cards' });

export async function add({ page }: RingTab, title: string): Promise<void> {
  await page.getByLabel('New card').fill(title);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
}
