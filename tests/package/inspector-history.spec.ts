/** The history of a key in the inspector, with real tabs. */
import { expect } from '@playwright/test';
import { problemsOf } from '../../e2e/support/accessibility.ts';
import { createSealedSecret } from '../../src/index.ts';
import { type RingTab, test } from '../../src/testing/playwright.ts';
import { bundled } from './inspected-page.ts';
import { serveFolder } from './serve.ts';

const markup = '<img src=x onerror=alert(1)>';

/** Adds to a list, with the bug that it keeps only one of several siblings. */
const add = ({ store }: RingTab, items: readonly string[], kept = '') =>
  store.evaluate(
    async (store, { items, kept }) => {
      for (const item of items)
        await store.update('list', (siblings) => {
          const texts = siblings.map((bytes) => new TextDecoder().decode(bytes as Uint8Array));
          const list: string[] = JSON.parse(texts.find((text) => text.includes(kept)) ?? '[]');
          return new TextEncoder().encode(JSON.stringify([...list.slice(-5), item]));
        });
    },
    { items, kept },
  );

test('the history names the write that dropped a value, and the device that deleted an item', async ({ ring }) => {
  await using served = await serveFolder(await bundled('inspector-of-tasks.js'));
  const [ann, ben] = await ring.open(2, { url: `${served.url}/#${createSealedSecret()}` });
  await ring.agreed();
  const { page } = ann;
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const versions = page.getByTestId('history').getByRole('button');
  await page.evaluate(`user.set('Ann')`);
  await ben.page.evaluate(`user.set('Ben')`);

  // The panel is closed while all this happens.
  await page.evaluate(() => inspectedTasks.set('1', { title: 'tea', tags: [] }));
  await expect.poll(() => ben.page.evaluate(() => inspectedTasks.get('1'))).toBeDefined();
  await ben.page.evaluate(() => inspectedTasks.delete('1'));
  await add(ann, ['tea']);
  await ring.cut([ann], [ben]);
  await add(ann, [markup]);
  await add(ben, ['milk']);
  await ring.heal();
  for (const { store } of [ann, ben])
    await expect.poll(() => store.evaluate(async (store) => (await store.get('list')).values.length)).toBe(2);
  await add(ben, ['eggs'], 'milk');

  await press('Tabring inspector');
  await expect(page.getByRole('button', { name: /^Ben/ }).first()).toBeInViewport({ ratio: 1 });
  await page
    .getByTestId('deleted')
    .getByRole('button', { name: /tea.*by Ben/ })
    .click();
  await expect(page.getByText('It is deleted.', { exact: true })).toBeVisible();
  await expect(versions.last()).toHaveAccessibleName(/^D2 deleted by Ben current .* It replaced D1\.$/);

  await press('Back to the list');
  await expect(page.getByTestId('lossy-merges').getByRole('listitem')).toHaveText([/list\s+"<img src=x.*by Ben/s]);
  await page.getByTestId('lossy-merges').getByRole('button').click();
  await expect(versions.last()).toBeFocused();
  await expect(page.getByTestId('version-details')).toBeInViewport();

  await press('Back to the list');
  await press('All keys');
  await page.getByTestId('keys').getByRole('button', { name: /^list/ }).click();
  await expect(versions).toHaveCount(4);
  await versions.first().focus();
  for (const key of ['End', 'ArrowUp', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  const details = page.getByTestId('version-details');
  await expect(details).toContainText('It replaced D2 and D3.');
  await expect(details).toContainText(/Dropped from D2 \(Ann\).*<img src=x/s);
  await expect(page.locator('img')).toHaveCount(0);
  // The page around the inspector is bare.
  expect((await problemsOf(page)).filter((problem) => !problem.endsWith(': html'))).toEqual([]);

  await test.step('among 1,000 further writes, few rows are rendered, and the search finds that one', async () => {
    await page.keyboard.press('Enter');
    await add(
      ann,
      Array.from({ length: 1000 }, (_, at) => `item ${at}`),
    );
    await expect(versions.last()).toContainText('D1004');
    await expect(versions).toHaveCount(8);
    await page.getByLabel('Find the writes').fill('onerror');
    await expect(versions).toHaveText([/D2\s+Ann/, /D4\s+Ben/]);
    await versions.last().click();
    await page.getByLabel('Find the writes').clear();
    await expect(versions.first()).toContainText('D1 ');
    await expect(versions).toHaveCount(11);
  });
});
