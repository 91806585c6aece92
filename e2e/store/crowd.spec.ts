/** A crowd of real tabs. Its server calls more than five tabs a crowd, so that eight are enough; `npm run bench -- hall` has sixty. */
import { expect } from '@playwright/test';
import { type Cluster, nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { openDetails, type Tab } from '../support/tab.ts';

test.use({ serverLimits: { crowdedAbove: 5 } });

const press = ({ page }: Tab, name: string) => page.getByRole('button', { name }).click();
const show = ({ page }: Tab, name: 'Shop' | 'Ring') => page.getByRole('link', { name, exact: true }).click();

/** Only a class has visitors among so few tabs. They get the teacher's link, which allows faults. */
async function openCrowd(cluster: Cluster): Promise<Tab[]> {
  const page = await (await cluster.newContext()).newPage();
  await page.goto(cluster.shop);
  await page.getByRole('button', { name: 'Open a teacher’s room' }).click();
  await expect(page.getByTestId('class')).toContainText('You are the teacher');
  await cluster.adopt(page);
  await openDetails(page);
  await page.getByText('The two links').click();
  const url = await page.getByLabel('For you only').inputValue();
  // The open details lie over the shop's buttons.
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('class')).toBeHidden();
  await cluster.open(4, { url: page.url() });
  await cluster.agreed();
  const visitors = await cluster.open(3, { url });
  await cluster.until(async () => {
    for (const visitor of visitors) {
      const { links, crowd } = await visitor.view();
      const linked = links.filter(({ state }) => state === 'open').map(({ peer }) => peer);
      expect([linked.length, linked.toSorted()]).toEqual([2, crowd?.gateways.toSorted()]);
    }
  });
  return visitors;
}

async function expectInAll({ tabs }: Cluster, item: string): Promise<void> {
  for (const { page } of tabs) await expect(page.getByTestId(`line-${item}`)).toBeVisible({ timeout: 40_000 });
}

test('[CROWD-2] [CROWD-4] visitors link to two members, are counted, and shop through a split and a closed gateway', {
  // Eight shops draw and gossip at once.
  tag: '@alone',
}, async ({ cluster }) => {
  const visitor = nth(await openCrowd(cluster), 0);
  await press(visitor, 'Add Honey');
  await expectInAll(cluster, 'honey');
  await openRing(visitor.page, 'Faults');
  await expect(visitor.page.getByTestId('health')).toHaveText('8 tabs connected');
  await expect(visitor.page.getByTestId('facts')).toContainText(/3 visitors.*this tab is a visitor/s);
  await expect(visitor.page.locator('tb-picture [data-node]')).toHaveCount(8);

  await press(visitor, 'Split in two halves');
  await show(visitor, 'Shop');
  for (const { page } of cluster.tabs) await expect(page.getByTestId('cut-banner')).toContainText('cut off from');
  const cut = (await visitor.view()).links.filter(({ state }) => state === 'cut').map(({ peer }) => peer);
  const farSide = cluster.tabs.filter(({ id }) => cut.includes(id));
  const far = nth(farSide, 0);
  await Promise.all([press(visitor, 'Add Lemons'), press(far, 'Add Eggs')]);
  for (const { page } of [visitor, far]) await expect(page.getByTestId('receipt')).toContainText('Saved');
  await expect(far.page.getByTestId('line-lemon')).toBeHidden();
  await press(visitor, 'Heal the network');
  for (const item of ['lemon', 'eggs']) await expectInAll(cluster, item);

  const [gateway] = (await visitor.view()).crowd?.gateways ?? [];
  await cluster.closeTab(
    nth(
      cluster.tabs.filter(({ id }) => id === gateway),
      0,
    ),
  );
  await press(nth(cluster.tabs, 0), 'Add Basil');
  await expectInAll(cluster, 'basil');
});

test('one press of a visitor kills all other tabs, also visitors that it does not know', {
  // Seven shops start again at the same moment.
  tag: '@alone',
}, async ({ cluster }) => {
  const visitor = nth(await openCrowd(cluster), 0);
  await openRing(visitor.page, 'Faults');
  await press(visitor, 'Kill others');
  for (const { page } of cluster.tabs.filter((tab) => tab !== visitor))
    await expect(page.getByTestId('killed')).toBeVisible();
  await show(visitor, 'Shop');
  await press(visitor, 'Add Honey');
  await expectInAll(cluster, 'honey');
});
