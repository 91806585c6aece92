/** The demo in twelve tabs of one window, of which eleven are hidden. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import type { Tab } from '../support/tab.ts';

// Each frame is drawn without a graphics card.
test.use({ viewport: { width: 360, height: 640 } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const sideOf = async ({ page }: Tab) => /^Side (.): /.exec(await page.title())?.[1];
const eggs = ({ page }: Tab) => page.getByRole('spinbutton', { name: 'Quantity of Eggs' });

const hide = ({ page }: Tab, isHidden: boolean) =>
  page.evaluate((isHidden) => {
    const visibilityState = { configurable: true, value: isHidden ? 'hidden' : 'visible' };
    Object.defineProperties(document, { hidden: { configurable: true, value: isHidden }, visibilityState });
    document.dispatchEvent(new Event('visibilitychange'));
  }, isHidden);

/** The colour of each disc, in the order of the nodes' ids. */
const colorsIn = ({ page }: Tab) =>
  page.locator('tb-picture .disc').evaluateAll((discs) => discs.map((disc) => Number(disc.getAttribute('data-slot'))));

test('[MEM-37] twelve tabs each own a share, and each click counts once through a cut and nine closed tabs @alone', async ({
  cluster,
}) => {
  test.setTimeout(300_000);
  const [first] = await cluster.open(1);
  const health = first.page.getByTestId('health');
  let front = first;
  const show = async (tab: Tab): Promise<Page> => {
    await hide(front, true);
    await hide(tab, false);
    front = tab;
    return tab.page;
  };
  let clicks = 0;
  const addEgg = async (tab: Tab): Promise<void> => {
    await press(await show(tab), 'Add Eggs');
    await expect(tab.page.getByTestId('receipt')).toContainText('Saved');
    clicks += 1;
  };
  const expectAllEggs = async (): Promise<void> => {
    for (const tab of cluster.tabs) await expect(eggs(tab)).toHaveValue(String(clicks));
  };

  await addEgg(first);
  while (cluster.tabs.length < 12) {
    await hide(front, true);
    front = await cluster.openIn(first.page.context());
    const { length } = cluster.tabs;
    const moved = length <= 3 ? 'a copy of all the data' : /a copy of \d+% of the data/;
    await expect(front.page.getByTestId('moment')).toContainText(moved);
    if (length === 8) expect((await colorsIn(front)).toSorted()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  }
  await cluster.agreed();
  const colors = await colorsIn(front);
  await show(first);
  await expect(health).toHaveText('12 tabs connected');
  await expect(first.page.locator('tb-picture .share')).toHaveCount(12);
  expect(await colorsIn(first)).toEqual(colors);
  await expect(first.page.locator('tb-picture .badge')).toHaveCount(0);
  for (const at of [3, 7, 11]) await addEgg(nth(cluster.tabs, at));
  await expectAllEggs();

  await press(await show(first), 'Cut the network');
  await expect.poll(() => cluster.all(sideOf)).not.toContain(undefined);
  const sides = await cluster.all(sideOf);
  for (const side of ['A', 'B'])
    for (const tab of cluster.tabs.filter((_, at) => sides[at] === side).slice(0, 2)) await addEgg(tab);
  await press(await show(first), 'Heal the network');
  await expectAllEggs();
  await expect(first.page.getByTestId('line-eggs')).toContainText('merged');

  // The nine include each owner of the cart, other than the first tab.
  const [owners = []] = await first.owners(['cart/main']);
  const staying = [first, ...cluster.tabs.filter((tab) => tab !== first && !owners.includes(tab.id)).slice(0, 2)];
  await Promise.all(cluster.tabs.filter((tab) => !staying.includes(tab)).map((tab) => cluster.closeTab(tab)));
  await expect(health).toHaveText('3 tabs connected · 9 tabs closed');
  await expect(health).toHaveAttribute('data-level', 'good');
  for (const tab of staying) await addEgg(tab);
  await expectAllEggs();
  await first.page.reload();
  await expect(eggs(first)).toHaveValue(String(clicks));
});
