/**
 * Long network partitions, and the demo's own. Both sides edit the same carts while links break, and while the network is gone for
 * so long that the browser gives the links up. The short ones are in partition.spec.ts.
 */
import { expect } from '@playwright/test';
import { audit, editCarts, readCarts, reconcilerScript } from './support/carts.ts';
import { type Cluster, nth, patienceMs } from './support/cluster.ts';
import { Networks } from './support/faults/network.ts';
import { figure, test } from './support/fixtures.ts';
import { keepLinks } from './support/page-scripts.ts';
import { openPanel, openRing } from './support/ring.ts';
import { heal, type Tab } from './support/tab.ts';

const carts = Array.from({ length: 10 }, (_, at) => `basket/${at}`);
const editsOfASide = 100;

let reconcilers: { content: string };

test.beforeAll(async () => {
  reconcilers = await reconcilerScript();
});

/** Both sides edit at the same time. The tabs of a side share its edits. */
async function editApart(sides: readonly (readonly Tab[])[]) {
  const edits = sides.flatMap((side) =>
    side.map((tab, at) => {
      const share = Math.floor(editsOfASide / side.length) + (at < editsOfASide % side.length ? 1 : 0);
      return editCarts(tab, carts, share);
    }),
  );
  return Promise.all(edits);
}

/** Waits until all tabs read the same in all carts, and all replicas are equal. Returns how many ms that took. */
function cartsEqual(cluster: Cluster): Promise<number> {
  return cluster.until(async () => {
    const read = await cluster.all((tab) => readCarts(tab, carts));
    expect(new Set(read.map((maps) => JSON.stringify(maps))).size).toBe(1);
    await cluster.expectReplicasEqual(carts);
  });
}

/** Each side sees all of the others gone. */
async function expectApart(sides: readonly (readonly Tab[])[]): Promise<void> {
  for (const side of sides) {
    const far = sides.filter((other) => other !== side).flat();
    for (const tab of side) {
      await expect(async () => {
        const { members } = await tab.view();
        const statuses = far.map(({ id }) => members.find((member) => member.id === id)?.status);
        expect(statuses).toEqual(far.map(() => 'unreachable'));
      }).toPass({ timeout: patienceMs, intervals: [100] });
    }
  }
}

/** The length of the partition is part of the test: a long one outlasts the timeouts of links and requests. */
function hasPassed(from: number, ms: number): Promise<void> {
  return expect.poll(() => performance.now() - from, { timeout: ms + 10_000 }).toBeGreaterThan(ms);
}

test('[MEM-5] [AE-1] [VER-2] carts edited on both sides of a cut of 40 s, in which links break, lose nothing', async ({
  cluster,
}) => {
  const tabs = await cluster.open(5, { scripts: [reconcilers, keepLinks] });
  await cluster.agreed();
  const sides = [tabs.slice(0, 2), tabs.slice(2)];
  const from = performance.now();
  await cluster.cut(...sides);
  const edits = await editApart(sides);
  figure(`${2 * editsOfASide} edits took ${Math.round(performance.now() - from)} ms from the cut on`);
  await expectApart(sides);
  await cluster.all((tab) => tab.page.evaluate(() => links.breakAll()));
  await hasPassed(from, 40_000);
  await cluster.heal();
  figure(`equal everywhere ${await cartsEqual(cluster)} ms after the heal`);
  expect(edits.flatMap(({ errors }) => errors)).toEqual([]);
  expect(audit(edits, await readCarts(nth(tabs, 0), carts))).toEqual({
    lost: [],
    unexpected: [],
    removedButPresent: [],
    miscounted: [],
  });
  await cluster.hintsDrained();
  await cluster.expectHeld(carts);
  await cluster.agreed();
});

test('[NET-2] [MEM-5] two tabs whose network is gone for long lose nothing, and are linked again', async ({
  cluster,
}) => {
  const networks = new Networks();
  const tabs = await cluster.open(5, { scripts: [reconcilers, keepLinks], prepare: networks.enable });
  await cluster.agreed();
  const away = tabs.slice(0, 2);
  const sides = [tabs.slice(2), ...away.map((tab) => [tab])];
  const made = await Promise.all(tabs.map((tab) => tab.page.evaluate(() => links.connections.length)));

  const from = performance.now();
  for (const { page } of away) await networks.become(page, { offline: true });
  const edits = await editApart(sides);
  figure(`${sides.length * editsOfASide} edits took ${Math.round(performance.now() - from)} ms from the cut on`);
  await expectApart(sides);
  for (const [at, { page }] of away.entries()) {
    const states = (count: number) => links.connections.slice(0, count).map(({ connectionState }) => connectionState);
    const givenUp = async () => (await page.evaluate(states, made[at] ?? 0)).every((state) => state === 'closed');
    await expect.poll(givenUp, { timeout: 60_000 }).toBe(true);
  }
  figure(`the browser had given up all links after ${Math.round(performance.now() - from)} ms`);

  for (const { page } of away) await networks.become(page, {});
  figure(`equal everywhere ${await cartsEqual(cluster)} ms after the network was back`);
  expect(edits.flatMap(({ errors }) => errors)).toEqual([]);
  expect(audit(edits, await readCarts(nth(tabs, 0), carts))).toEqual({
    lost: [],
    unexpected: [],
    removedButPresent: [],
    miscounted: [],
  });
  await cluster.agreed();
  const madeSince = await Promise.all(tabs.map((tab) => tab.page.evaluate(() => links.connections.length)));
  expect(madeSince.every((count, at) => count > (made[at] ?? 0))).toBe(true);
  await cluster.hintsDrained();
  await cluster.expectHeld(carts);
});

test('one press splits the whole room, also for later tabs, and one Heal unites it', async ({ cluster }) => {
  const tabs = await cluster.open(3, { url: cluster.shop });
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  await openRing(page, 'Faults');
  await page.getByLabel('How long the split lasts').selectOption('no limit');
  await page.getByRole('button', { name: 'Split in two halves' }).click();
  const banner = (tab: Tab) => tab.page.getByTestId('cut-banner');
  for (const tab of tabs) await expect(banner(tab)).toContainText('cut off from');
  // The page stores a key of its own for this, which stays out of sight.
  await openPanel(page, 'Key');
  await page.getByRole('button', { name: 'All keys' }).click();
  await expect(page.getByText('Nothing is stored yet.')).toBeVisible();
  const late = nth(await cluster.open(1, { url: cluster.shop }), 0);
  await expect(banner(late)).toContainText('This tab joined while the room was split');
  await banner(nth(tabs, 0)).getByRole('button', { name: 'Reconnect' }).click();
  for (const tab of [...tabs, late]) {
    await expect(banner(tab)).toBeHidden();
    await expect(tab.page.getByTestId('health')).toContainText(/^4 tabs connected/);
  }
});

test('Heal reaches a tab that was alone on its side and was reloaded meanwhile', { tag: '@all' }, async ({
  cluster,
}) => {
  const tabs = await cluster.open(3, { url: cluster.shop });
  await cluster.agreed();
  const banner = ({ page }: Tab) => page.getByTestId('cut-banner');
  const { page } = nth(tabs, 0);
  await openRing(page, 'Faults');
  await page.getByLabel('How long the split lasts').selectOption('no limit');
  await page.getByRole('button', { name: 'Split in two halves' }).click();
  for (const tab of tabs) await expect(banner(tab)).toContainText('cut off from');
  // The halves are in the order of the ids.
  const [healer, , alone] = tabs.toSorted((one, other) => (one.id < other.id ? -1 : 1));
  if (healer === undefined || alone === undefined) throw new Error('three tabs');
  await alone.page.reload();
  await expect(banner(alone)).toContainText('cut off from');
  await heal(healer.page);
  for (const tab of tabs) {
    await expect(banner(tab)).toBeHidden();
    await expect(tab.page.getByTestId('health')).toContainText(/^3 tabs connected/);
  }
});
