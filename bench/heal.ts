/**
 * `npm run bench -- heal`: how soon tabs are linked and equal again after a cut, during which their links have died. Four
 * browsers each have their own network (Linux, as root). No packet passes between two of them and the other two.
 *
 *   --seconds N    length of the cut, 60 by default: after some 20 s the links are dead
 *   --rounds N     number of cuts
 *   --cable        two browsers lose their cables, so they also lose the signaling server and each other
 *   --page FOLDER  measures the page that was built there, instead of building it
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { Device } from '../e2e/support/faults/device.ts';
import { Namespaces } from '../e2e/support/faults/namespaces.ts';
import { keepLinks } from '../e2e/support/page-scripts.ts';
import { withPage } from './served.ts';
import '../e2e/support/tab.ts';

const { values } = parseArgs({
  options: {
    seconds: { type: 'string', default: '60' },
    rounds: { type: 'string', default: '3' },
    cable: { type: 'boolean', default: false },
    page: { type: 'string' },
  },
});
const cutMs = Number(values.seconds) * 1000;
const rounds = Number(values.rounds);
const keysOfASide = 10;
const pollMs = 50;
const healMs = 60_000;

/** In a page: how many links are open. */
const linked = (): number => tabring.view().links.filter(({ state }) => state === 'open').length;

/** In a page: whether each owner holds each of these keys. */
const isEqual = async (keys: readonly string[]): Promise<boolean> => {
  const states = await Promise.all(keys.map((key) => tabring.inspect(key)));
  return states.flat().every(({ role, versions }) => role !== 'primary' || versions.length > 0);
};

/** Milliseconds until the condition holds. */
async function until(isSo: () => Promise<boolean>): Promise<number> {
  const since = performance.now();
  while (!(await isSo())) {
    if (performance.now() - since > healMs) throw new Error(`not so after ${healMs / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  return performance.now() - since;
}

const allLinked = async (pages: readonly Page[]): Promise<boolean> =>
  (await Promise.all(pages.map((page) => page.evaluate(linked)))).every((count) => count === pages.length - 1);

/** In a page: connections that were begun so far. */
const connections = (): number => links.connections.length;

async function cut(networks: Namespaces, isCut: boolean): Promise<void> {
  if (values.cable) for (const node of [0, 1]) await networks.plug(node, isCut ? 'down' : 'up');
  else await networks.drop(isCut ? networks.between([0, 1], [2, 3]) : []);
}

async function round(networks: Namespaces, pages: readonly Page[], name: number): Promise<string> {
  await cut(networks, true);
  const keys = await Promise.all(
    [0, 2].map(async (side) => {
      const names = Array.from({ length: keysOfASide }, (_, at) => `round ${name}, side ${side}, key ${at}`);
      await pages[side]?.evaluate((names) => Promise.all(names.map((key) => tabring.put(key, key))), names);
      return names;
    }),
  );
  const before = await Promise.all(pages.map((page) => page.evaluate(connections)));
  await new Promise((resolve) => setTimeout(resolve, cutMs));
  const tried = await Promise.all(pages.map((page) => page.evaluate(connections)));
  await cut(networks, false);
  const since = performance.now();
  const linkedMs = await until(() => allLinked(pages));
  await until(async () => (await Promise.all(pages.map((page) => page.evaluate(isEqual, keys.flat())))).every(Boolean));
  const made = tried.reduce((sum, count, at) => sum + count - (before[at] ?? 0), 0);
  const [links, equal] = [linkedMs, performance.now() - since].map((ms) => (ms / 1000).toFixed(1));
  return `all linked after ${links} s, equal after ${equal} s; connections tried meanwhile, per tab and minute: ${((made * 60_000) / cutMs / pages.length).toFixed(0)}`;
}

const reason = await Namespaces.unavailable();
if (reason !== undefined) throw new Error(reason);
await withPage(values.page, 120_000 + rounds * (cutMs + 2 * healMs), async (_, folder, dist) => {
  await using networks = await Namespaces.create(4, dist);
  const devices: Device[] = [];
  // Node 20 and 22 have no AsyncDisposableStack.
  const close = async (): Promise<void> => void (await Promise.all(devices.map(({ context }) => context.close())));
  await using _closing = { [Symbol.asyncDispose]: close };
  const pages: Page[] = [];
  for (let at = 0; at < 4; at++) {
    const args = [`--unsafely-treat-insecure-origin-as-secure=${networks.url}`];
    const device = await Device.start(join(folder, `${at}`), { program: await networks.browserOf(at), args });
    devices.push(device);
    // The compiler adds calls of this function to code that is sent to a page.
    await device.context.addInitScript('globalThis.__name = (value) => value');
    await device.context.addInitScript(keepLinks);
    const page = await device.context.newPage();
    await page.goto(`${networks.url}/#/r/heal`);
    pages.push(page);
  }
  await Promise.all(pages.map((page) => page.waitForFunction(() => 'tabring' in globalThis)));
  await until(() => allLinked(pages));
  for (let at = 0; at < rounds; at++) console.log(await round(networks, pages, at));
});
