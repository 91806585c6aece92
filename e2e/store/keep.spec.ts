/** A kept node ("tabring keep") and real tabs in one room. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect } from '@playwright/test';
import { builtCommand } from '../support/built-command.ts';
import { figure, test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import type { Tab } from '../support/tab.ts';

/** Starts the command, and resolves when its node is a member. The link is not among its arguments. */
async function keep(link: string, data: string): Promise<ChildProcess> {
  const parameters = [builtCommand(), 'keep', '--data', data];
  const child = spawn(process.execPath, parameters, {
    env: { ...process.env, TABRING_LINK: link },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  for await (const line of createInterface(child.stdout)) if (/members up/.test(line)) return child;
  throw new Error('the kept node has ended');
}

async function kill(child: ChildProcess): Promise<void> {
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  await ended;
}

/** Resolves when a node other than the tab's has a copy of each key. */
const copied = (tab: Tab, keys: readonly string[]): Promise<void> =>
  expect(async () => {
    for (const key of keys) {
      const others = (await tab.inspect(key)).filter(({ node, versions }) => node !== tab.id && versions.length > 0);
      expect(others.length, key).toBeGreaterThan(0);
    }
  }).toPass();

test('tabs and a kept node are killed in turn, and nothing is lost', async ({ cluster }) => {
  const data = await mkdtemp(join(tmpdir(), 'tabring-'));
  const values = async (tab: Tab, keys: readonly string[]) => (await tab.getAll(keys)).map(({ values }) => values);
  const write = (tab: Tab, keys: readonly string[]) => tab.putAll(keys.map((key) => [key, key]));
  const keysOf = (when: string): string[] => Array.from({ length: 30 }, (_, at) => `${when} ${at}`);
  const before = keysOf('before');
  const after = keysOf('after');

  const [first] = await cluster.open(1, { url: cluster.shop });
  await write(first, before);
  let kept = await keep(cluster.shop, data);
  try {
    await copied(first, before);
    // The page does not take the kept node for a tab, and lists it once.
    const { page } = first;
    await expect(page.getByTestId('health')).toHaveText('1 tab and 1 kept node connected');
    await openRing(page, 'Key');
    await expect(page.getByTestId('walk').getByText('Kept node')).toHaveCount(1);
    await cluster.crash(first);
    await kill(kept);
    const from = performance.now();
    kept = await keep(cluster.shop, data);
    figure(`a kept node was back ${Math.round(performance.now() - from)} ms after it was started`);

    // Another browser, with nothing stored.
    const [second] = await cluster.open(1);
    expect(await values(second, before)).toEqual(before.map((key) => [key]));
    await write(second, after);
    await kill(kept);
    expect(await values(second, [...before, ...after])).toEqual([...before, ...after].map((key) => [key]));
    kept = await keep(cluster.shop, data);
    await copied(second, after);
    await cluster.crash(second);

    const [third] = await cluster.open(1);
    expect(await values(third, [...before, ...after])).toEqual([...before, ...after].map((key) => [key]));
    const ended = once(kept, 'exit');
    kept.kill('SIGTERM');
    expect(await ended).toEqual([0, null]);
  } finally {
    kept.kill('SIGKILL');
    await rm(data, { recursive: true, force: true });
  }
});
