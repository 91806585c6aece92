/** A page from another host by plain http, as in a home network: its browser has no Web Locks. */
import { expect, type Page } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { nth } from '../support/cluster.ts';
import { rendererOf, stopProcess } from '../support/faults/processes.ts';
import { test as base, figure } from '../support/fixtures.ts';
import { lightLaunchOptions } from '../support/launch.ts';
import type { Tab } from '../support/tab.ts';

const host = 'tabring.example';

const test = base.extend({
  server: async ({ pageFiles }, use) => {
    const server = await startServer({ dist: pageFiles, hosts: [host] });
    await use({ ...server, url: server.url.replace('127.0.0.1', host) });
    await server.close();
  },
});

test.use({
  launchOptions: {
    ...lightLaunchOptions,
    args: [...lightLaunchOptions.args, `--host-resolver-rules=MAP ${host} 127.0.0.1`],
  },
});

const databases = (page: Page): Promise<string[]> =>
  page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name ?? ''));

const alarmsOf = async (tab: Tab): Promise<string[]> => (await tab.view()).alarms.map(({ code }) => code);

test('[ID-1] a tab that is reloaded five times is one node with its data, and leaves no ghost', async ({ cluster }) => {
  const [other] = await cluster.open(1);
  const [tab] = await cluster.open(1, { url: cluster.shop });
  const hasLocks = (): unknown => 'locks' in navigator;
  expect(await tab.page.evaluate(hasLocks)).toBe(false);
  await cluster.agreed();
  await tab.put('key', 'before');
  const idBefore = tab.id;
  const times: number[] = [];
  for (let load = 0; load < 5; load++) {
    const from = performance.now();
    await cluster.reload(tab);
    times.push(Math.round(performance.now() - from));
    expect(tab.id).toBe(idBefore);
  }
  figure(`a reloaded page was its node again after ${times.join(', ')} ms`);
  await cluster.agreed();
  expect((await other.view()).members.map(({ id }) => id).toSorted()).toEqual(cluster.ids);
  expect((await tab.get('key')).values).toEqual(['before']);

  expect(await alarmsOf(tab)).toEqual(['no-web-locks']);
  await expect(tab.page.getByTestId('alarm')).toContainText('npm start -- --https');
});

test('[ID-1] tabs that open at the same moment, or with a copy of another session, are nodes of their own', async ({
  cluster,
}) => {
  const [original] = await cluster.open(2, { together: true });
  const opened = original.page.context().waitForEvent('page');
  await original.page.evaluate(() => {
    window.open(location.href);
  });
  const copy = await cluster.adopt(await opened);
  expect(await copy.page.evaluate(() => Object.keys(sessionStorage).length)).toBeGreaterThan(0);
  expect(new Set(cluster.ids).size).toBe(3);
  await cluster.agreed();
  expect(new Set((await copy.view()).members.map(({ zone }) => zone)).size).toBe(1);
});

test('[ID-1] a tab that stood still keeps its node, and a tab with a copy of its session has another', async ({
  browser,
  cluster,
}) => {
  const context = await cluster.newContext();
  const still = await cluster.openIn(context);
  const session = await still.page.evaluate(() => Object.entries(sessionStorage));
  expect(session.map(([, value]) => value)).toContain(still.id);
  const wake = stopProcess(await rendererOf(browser, still.page));
  try {
    const from = performance.now();
    const copy = await cluster.openIn(context, {
      prepare: async (page) => {
        await page.addInitScript((entries) => {
          for (const [name, value] of entries) sessionStorage.setItem(name, value);
        }, session);
      },
    });
    figure(`beside a tab that stood still a copy of it was open after ${Math.round(performance.now() - from)} ms`);
    expect(copy.id).not.toBe(still.id);
  } finally {
    wake();
  }
  await cluster.agreed();
  expect(await alarmsOf(still)).toEqual(['no-web-locks']);
  expect((await still.put('key', 'after the sleep')).quorum).toBe('met');
});

test('[ID-1] [ID-2] the data of a closed and of a crashed tab are handed over, and their databases and locks go', async ({
  cluster,
}) => {
  const context = await cluster.newContext();
  const one = await cluster.openIn(context);
  const two = await cluster.openIn(context);
  const three = await cluster.openIn(context);
  await cluster.open(1);
  await cluster.agreed();
  await one.page.evaluate(() => tabring.configure({ heirAfterMs: 5000 }));
  const keys = Array.from({ length: 50 }, (_, at) => `key ${at}`);
  await one.putAll(keys.map((key) => [key, key]));
  await cluster.closeTab(two);
  await cluster.crash(three);
  await cluster.until(async () => {
    const { members } = await one.view();
    expect(
      members
        .filter(({ status }) => status !== 'left')
        .map(({ id }) => id)
        .toSorted(),
    ).toEqual(cluster.ids);
  }, 60_000);
  await cluster.expectHeld(keys);
  expect((await nth(cluster.tabs, 1).getAll(keys)).map(({ values }) => values)).toEqual(keys.map((key) => [key]));
  await cluster.until(async () => {
    expect((await databases(one.page)).filter((name) => [two, three].some(({ id }) => name.endsWith(id)))).toEqual([]);
  });
});

test('[SEC-1] a room with a secret works in a browser without WebCrypto', async ({ cluster, server }) => {
  const [first] = await cluster.open(1, { url: server.url });
  expect(await first.page.evaluate(() => crypto.subtle === undefined)).toBe(true);
  const link = first.page.getByRole('link', { name: 'Open another tab' });
  await cluster.open(1, { url: await link.evaluate((link: HTMLAnchorElement) => link.href) });
  await cluster.agreed();
  expect((await first.put('key', 'value')).quorum).toBe('met');
  expect((await nth(cluster.tabs, 1).get('key')).values).toEqual(['value']);
});
