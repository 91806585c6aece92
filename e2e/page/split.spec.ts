/** The demo's cut, while tabs reload, close, open and stall. `SEED` chooses another order. */
import { expect } from '@playwright/test';
import * as fc from 'fast-check';
import { commandKey, isCutCommand, sideIn } from '../../web/state/network-partition.ts';
import { newestOf } from '../../web/state/room-commands.ts';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { heal, type Tab } from '../support/tab.ts';

// Each frame is drawn without a graphics card.
test.use({ viewport: { width: 360, height: 480 } });

const seed = Number(process.env.SEED ?? 1);
const products = Object.entries({
  loaf: 'Sourdough',
  lemon: 'Lemons',
  honey: 'Honey',
  cheese: 'Comté',
  eggs: 'Eggs',
  radish: 'Radishes',
  coffee: 'Coffee',
  oil: 'Olive oil',
  basil: 'Basil',
  milk: 'Milk',
  pear: 'Pears',
  fish: 'Sardines',
});

const cartOf = async ({ page }: Tab): Promise<string[]> =>
  page
    .getByTestId('cart')
    .locator('[data-item]')
    .evaluateAll((lines) => lines.map((line) => line.dataset.item ?? '').sort());

/** Runs in a page, for longer than the other tabs wait before they read its database. */
function stall(): void {
  const end = Date.now() + 7000;
  while (Date.now() < end);
}

test(`eight tabs: nothing crosses a cut, and nothing is missing after it (seed ${seed}) @alone`, async ({
  cluster,
}) => {
  test.setTimeout(600_000);
  const draws = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 100 });
  const draw = (below: number): number => (draws.pop() ?? 0) % below;
  const anyOf = (tabs: readonly Tab[]): Tab => nth(tabs, draw(tabs.length));
  const unsold = [...products];
  const merged: string[] = [];

  const [first, second] = await cluster.open(2);
  await cluster.agreed();
  await first.page.evaluate(() => tabring.configure({ heirAfterMs: 20_000 }));
  for (const { page } of [first, first, first, first, first, second]) await cluster.openIn(page.context());

  for (const round of [1, 2]) {
    for (const { page } of cluster.tabs) await expect(page.getByTestId('health')).toContainText(/^8 /);
    const cutter = anyOf(cluster.tabs);
    await cutter.page.getByRole('button', { name: 'Cut the network' }).click();
    for (const { page } of cluster.tabs) await expect(page.getByTestId('health')).toContainText('cut off');
    const split = newestOf((await cutter.get(commandKey)).values, isCutCommand);
    if (split?.type !== 'split') throw new Error('the room is not split');
    const tabsOn = (side: number) => cluster.tabs.filter(({ id }) => sideIn(split, id) === side);
    const added: string[][] = [[], []];

    const shop = async (tab: Tab): Promise<void> => {
      const [id = '', name] = unsold.pop() ?? [];
      added[sideIn(split, tab.id)]?.push(id);
      await tab.page.getByLabel(`Add ${name}`).click();
      await expect.poll(async () => JSON.stringify((await tab.get('cart/main')).values)).toContain(`"${id}"`);
    };
    // A page never takes an item back by itself, so a leak stays visible.
    const expectNoLeak = async (): Promise<void> => {
      for (const tab of cluster.tabs) {
        const far = added[1 - sideIn(split, tab.id)] ?? [];
        expect((await cartOf(tab)).filter((item) => far.includes(item))).toEqual([]);
      }
    };
    const faults = Object.entries<(tab: Tab) => Promise<unknown>>({
      stall: (tab) => tab.page.evaluate(stall),
      'reload on both sides': (tab) =>
        Promise.all([tab, anyOf(tabsOn(1 - sideIn(split, tab.id)))].map((each) => cluster.reload(each))),
      close: (tab) => cluster.closeTab(tab),
      open: (tab) => (round === 1 ? cluster.openIn(tab.page.context()) : cluster.open(1)),
    }).map(([name, inject]) => ({ name, inject, place: draw(1000) }));

    for (const side of [0, 1]) await shop(anyOf(tabsOn(side)));
    for (const { name, inject } of faults.sort((one, other) => one.place - other.place))
      await test.step(`cut ${round}: ${name}`, async () => {
        const tab = anyOf(cluster.tabs);
        await shop(tab);
        await inject(tab);
        await expectNoLeak();
      });
    await cluster.until(async () =>
      expect((await cluster.all((tab) => tab.view())).flatMap(({ heirOf }) => heirOf)).toEqual([]),
    );
    for (const { page } of cluster.tabs) await expect(page.getByTestId('health')).toContainText('cut off');
    await expectNoLeak();

    await heal(anyOf(cluster.tabs).page);
    merged.push(...added.flat());
    for (const tab of cluster.tabs) await expect.poll(() => cartOf(tab)).toEqual(merged.toSorted());
    for (const { page } of cluster.tabs) await expect(page.getByTestId('cut-banner')).toBeHidden();
  }
});
