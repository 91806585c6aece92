/** Writers with and without contexts, and ways out for a key with too many siblings ([VER-2], [VER-6]). */
import { expect } from '@playwright/test';
import { addWinsMap } from '../../src/index.ts';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { openDetails, type Tab } from '../support/tab.ts';

const putsOfAWriter = 100;

/** Each put takes the context of a get just before it. */
function writeFromGets(tab: Tab, key: string): Promise<void> {
  return tab.page.evaluate(
    async ([key, count]) => {
      const { id } = tabring.view().self;
      for (let at = 0; at < count; at++) {
        const { context } = await tabring.get(key);
        await tabring.put(key, `${id} ${at}`, { context });
      }
    },
    [key, putsOfAWriter] as const,
  );
}

test('[VER-2] two interleaved writers with contexts from their receipts leave at most two siblings', async ({
  cluster,
}) => {
  const writers = (await cluster.open(3)).slice(0, 2);
  await cluster.agreed();
  const contexts = new Map<Tab, string>();
  for (let at = 0; at < putsOfAWriter; at++) {
    for (const writer of writers) {
      const context = contexts.get(writer);
      const receipt = await writer.put('key', `${writer.id} ${at}`, context === undefined ? {} : { context });
      contexts.set(writer, receipt.context);
    }
  }
  const { values } = await nth(cluster.tabs, 2).get('key', { r: 3 });
  expect(values.toSorted()).toEqual(writers.map(({ id }) => `${id} ${putsOfAWriter - 1}`).toSorted());
});

test('[VER-2] two writers at once with contexts from gets leave at most two siblings', async ({ cluster }) => {
  const writers = (await cluster.open(3)).slice(0, 2);
  await cluster.agreed();
  await Promise.all(writers.map((writer) => writeFromGets(writer, 'key')));
  const { values } = await nth(cluster.tabs, 2).get('key', { r: 3 });
  expect(values.length).toBeGreaterThan(0);
  expect(values.length).toBeLessThanOrEqual(2);
  const last = writers.map(({ id }) => `${id} ${putsOfAWriter - 1}`);
  expect(values.some((value) => last.some((other) => other === value))).toBe(true);
});

test('[VER-6] a blind writer raises an alarm at 25 siblings, and is refused at 100 until it has read', async ({
  cluster,
}) => {
  const [writer] = await cluster.open(3);
  await cluster.agreed();
  const blind = (from: number, to: number) =>
    writer.page.evaluate(
      async ([from, to]) => {
        for (let at = from; at < to; at++) await tabring.put('crowded', at);
      },
      [from, to] as const,
    );
  const alarms = async () =>
    (await cluster.all((tab) => tab.view())).map((view) => view.alarms.map(({ code }) => code));
  const everywhere = (code: string | undefined) =>
    expect.poll(alarms).toEqual([1, 2, 3].map(() => (code ? [code] : [])));

  await blind(0, 24);
  expect((await writer.get('crowded')).values.length).toBe(24);
  await everywhere(undefined);
  await blind(24, 25);
  await everywhere('siblings');
  await blind(25, 100);
  const refused = writer.page.evaluate(() =>
    tabring.put('crowded', 'one more').catch(({ name, code }) => [name, code]),
  );
  expect(await refused).toEqual(['OverloadedError', 'overloaded']);
  expect((await writer.put('another key', 1)).quorum).toBe('met');

  const { values, context } = await writer.get('crowded');
  expect(values.length).toBe(100);
  expect((await writer.put('crowded', 'merged', { context })).quorum).toBe('met');
  for (const tab of cluster.tabs) expect((await tab.get('crowded', { r: 3 })).values).toEqual(['merged']);
  await everywhere(undefined);
});

test('[VER-6] [VER-8] an alarm leads to the versions of its key, and one press ends them', { tag: '@all' }, async ({
  cluster,
}) => {
  const [first] = await cluster.open(1, { url: cluster.shop });
  const [second] = await cluster.open(1);
  await cluster.agreed();
  await first.page.evaluate(async () => {
    for (let at = 0; at < 25; at++) await tabring.put('notes', { written: at });
  });
  const alarm = first.page.getByTestId('alarm').filter({ hasText: 'A key has many versions that were never merged' });
  await openDetails(first.page);
  await alarm.getByRole('link', { name: '"notes"' }).click();
  const versions = first.page.getByTestId('versions');
  await expect(versions.getByText('25 concurrent versions')).toBeVisible();
  const kept = (await first.get('notes')).values[6];
  await expect(versions.getByRole('listitem').nth(6)).toContainText(JSON.stringify(kept).replace(':', ': '));
  await versions.getByRole('button', { name: 'Keep version 7', exact: true }).click();
  await expect(versions.getByText('concurrent')).toBeHidden();
  await expect(alarm).toHaveCount(0);
  for (const tab of [first, second]) expect((await tab.get('notes', { r: 2 })).values).toEqual([kept]);
});

test('[VER-2] the ring shows two versions written apart as siblings, and one press merges them', {
  tag: '@all',
}, async ({ cluster }) => {
  const [first] = await cluster.open(1, { url: cluster.shop });
  const [second] = await cluster.open(1);
  await cluster.agreed();
  const { page } = first;
  await openRing(page, 'Key');
  await page.getByLabel('Any key, stored or not').fill('basket');
  await page.getByRole('button', { name: 'Find' }).click();
  const basket = addWinsMap.add(addWinsMap.emptyMap(), 'lemon', 1, 'both#1');
  await second.put('basket', basket);
  const versions = page.getByTestId('versions');
  await expect(versions.getByRole('listitem')).toHaveCount(1);
  await expect(versions).toContainText('1 × lemon');

  const { context } = await first.get('basket', { r: 2 });
  await cluster.cut([first], [second]);
  await first.put('basket', addWinsMap.add(basket, 'pear', 1, 'first#1'), { context });
  await second.put('basket', addWinsMap.add(basket, 'loaf', 1, 'second#1'), { context });
  await cluster.heal();
  await cluster.agreed();

  await expect(versions).toContainText('2 concurrent versions');
  const shown = versions.locator('li[data-dot]:not([data-replaced])');
  await expect(shown).toHaveCount(2);
  await expect(shown.filter({ hasText: '1 × pear' })).toHaveCount(1);
  await expect(shown.filter({ hasText: '1 × loaf' })).toHaveCount(1);
  const dots = await shown.evaluateAll((items) => items.map((item) => item.getAttribute('data-dot') ?? ''));
  const held = async () => (await second.inspect('basket')).map((replica) => replica.versions.map(({ dot }) => dot));
  await expect.poll(held).toEqual([dots, dots]);

  await versions.getByRole('button', { name: 'Keep all of them, merged' }).click();
  await expect(versions.getByRole('listitem')).toHaveCount(1);
  for (const item of ['lemon', 'pear', 'loaf']) await expect(versions).toContainText(`1 × ${item}`);
  const merged = await versions.locator('[data-dot]').getAttribute('data-dot');
  const replicas = (await second.inspect('basket')).map((replica) => replica.versions);
  expect(replicas.map((replica) => replica.map(({ dot }) => dot))).toEqual([[merged], [merged]]);
  // Both replicas know that the versions before were seen.
  for (const { seen } of replicas.flat()) {
    for (const [actor = '', number] of dots.map((dot) => dot.split(':')))
      expect(seen[actor]).toBeGreaterThanOrEqual(Number(number));
  }
});
