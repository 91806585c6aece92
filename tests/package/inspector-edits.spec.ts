/** Edits in the inspector, beside those of a device that is offline. */
import { expect } from '@playwright/test';
import { type Collection, createSealedSecret } from '../../src/index.ts';
import { test } from '../../src/testing/playwright.ts';
import { bundled } from './inspected-page.ts';
import { serveFolder } from './serve.ts';

declare global {
  /** Of app/inspector-of-tasks.js. */
  var inspectedTasks: Collection<{ title: string; tags: string[]; stock?: number }>;
}

test('an edit in the inspector keeps the changes of an offline device, and both are named', async ({ ring }) => {
  await using served = await serveFolder(await bundled('inspector-of-tasks.js'));
  const [ann, ben] = await ring.open(2, { url: `${served.url}/#${createSealedSecret()}` });
  await ring.agreed();
  const { page } = ann;
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const [box, fields] = [page.getByLabel('The item as JSON'), page.getByTestId('fields')];
  const taskOf = ({ page }: typeof ann) => page.evaluate(() => inspectedTasks.get('1'));
  await page.evaluate(`user.set('Ann')`);
  await ben.page.evaluate(`user.set('Ben')`);
  await page.evaluate(() => inspectedTasks.set('1', { title: 'tea', tags: [] }));
  await page.evaluate(() => inspectedTasks.add('1', 'tags', 'urgent'));
  await expect.poll(() => taskOf(ben)).toEqual({ title: 'tea', tags: ['urgent'] });
  await expect.poll(() => page.evaluate('people.snapshot().size')).toBe(2);
  await press('Tabring inspector');
  await page.getByRole('row').getByText('tea').click();
  await expect(page.getByTestId('holders')).toContainText('Ben');
  await ring.cut([ann], [ben]);
  await ben.page.evaluate(() => inspectedTasks.remove('1', 'tags', 'urgent'));
  await ben.page.evaluate(() => inspectedTasks.patch('1', { title: 'black tea' }));
  await press('Edit');

  await test.step('an invalid edit writes nothing, and its field is marked', async () => {
    await box.fill('{"title": 42, "tags": ["urgent", "hot"]}');
    await press('Save');
    await expect(page.getByRole('alert')).toContainText('The field “title” is invalid');
    const selected = (box: HTMLTextAreaElement) => box.value.slice(box.selectionStart, box.selectionEnd);
    expect(await box.evaluate(selected)).toBe('42');
    expect(await taskOf(ann)).toEqual({ title: 'tea', tags: ['urgent'] });
  });

  await test.step('the removed tag stays removed, and the conflict names both devices', async () => {
    await page.keyboard.insertText('"green tea"');
    await press('Save');
    await expect(box).toBeHidden();
    await ring.heal();
    for (const tab of [ann, ben]) await expect.poll(() => taskOf(tab)).toEqual({ title: 'green tea', tags: ['hot'] });
    await expect(fields).toContainText('The edit by Ann won over the edit by Ben');
  });

  const revival = page.getByText('Ann deleted this item. It now has changes by Ben that the deletion had not seen.');
  await test.step('an offline edit survives a deletion', async () => {
    await ring.cut([ann], [ben]);
    await ben.page.evaluate(() => inspectedTasks.patch('1', { title: 'mint tea' }));
    for (const name of ['Delete', 'Yes, delete']) await press(name);
    await expect(fields).toBeHidden();
    await ring.heal();
    await expect(revival).toBeVisible();
  });

  await test.step('a closed device keeps its name and colour over a reload', async () => {
    const slot = await fields.locator('.node', { hasText: 'Ben' }).first().getAttribute('data-slot');
    await ben.page.close();
    await page.reload();
    const holders = page.getByTestId('holders');
    await expect(holders).toContainText(/Out of reach\s+Ben\s+last seen/);
    await expect(holders.locator('.node', { hasText: 'Ben' })).toHaveAttribute('data-slot', String(slot));
    await expect(page.getByTestId('clock')).toContainText(/Ann.*Ben|Ben.*Ann/);
    await expect(revival).toBeVisible();
  });
});

test('[COLL-42] after a reload, a counter shows its written number and each device’s increments', async ({ ring }) => {
  await using served = await serveFolder(await bundled('inspector-of-tasks.js'));
  const [ann, ben] = await ring.open(2, { url: `${served.url}/#${createSealedSecret()}` });
  await ring.agreed();
  const { page } = ann;
  const count = (tab: typeof ann, by: number) =>
    tab.page.evaluate((by) => inspectedTasks.increment('1', 'stock', by, { initial: { title: 'tea', tags: [] } }), by);
  const stockOf = (tab: typeof ann) => tab.page.evaluate(() => inspectedTasks.get('1')?.stock);
  await page.evaluate(`user.set('Ann')`);
  await ben.page.evaluate(`user.set('Ben')`);
  await Promise.all([count(ann, 5), count(ben, 4)]);
  for (const tab of [ann, ben]) await expect.poll(() => stockOf(tab)).toBe(9);
  await ring.cut([ann], [ben]);
  await count(ben, -2);
  await page.evaluate(() => inspectedTasks.patch('1', { stock: 20 }));
  await count(ann, -1);
  await ring.heal();
  await expect.poll(() => stockOf(ann)).toBe(17);

  await page.reload();
  await page.getByRole('button', { name: 'Tabring inspector', exact: true }).click();
  await page.getByRole('row').getByText('tea').click();
  const lines = page.getByTestId('counter-line');
  for (const text of [/written\s+20\s+Ann/, /counted since\s+−1\s+Ann/, /counted since\s+−2\s+Ben/])
    await expect(lines.filter({ hasText: text })).toHaveCount(1);
  await expect(lines).toHaveCount(3);
});

test('the table marks an item with a conflict, shows the winning value, and settles nothing', async ({ ring }) => {
  await using served = await serveFolder(await bundled('inspector-of-tasks.js'));
  const [ann, ben] = await ring.open(2, { url: `${served.url}/#${createSealedSecret()}` });
  await ring.agreed();
  const { page } = ann;
  for (const id of ['1', '2']) await page.evaluate((id) => inspectedTasks.set(id, { title: 'tea', tags: [] }), id);
  await expect.poll(() => ben.page.evaluate(() => inspectedTasks.snapshot().items.size)).toBe(2);
  await page.getByRole('button', { name: 'Tabring inspector', exact: true }).click();
  await ring.cut([ann], [ben]);
  await ben.page.evaluate(() => inspectedTasks.patch('1', { title: 'rum' }));
  await page.evaluate(() => inspectedTasks.patch('1', { title: 'mate' }));
  await ring.heal();
  const marked = page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: 'conflict' }) });
  await expect(marked).toHaveText([/1\s+conflict\s+mate\s+\+1/]);
  const isWhole = (texts: Element[]) => texts.every(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth);
  expect(await marked.locator('bdi').evaluateAll(isWhole)).toBe(true);
  await marked.click();
  await expect(page.getByTestId('fields')).toContainText(/lost\s+"rum"/);
  await page.evaluate(() => inspectedTasks.patch('1', { stock: 3 }));
  expect(await page.evaluate(() => inspectedTasks.conflicts('1'))).toEqual({ title: ['rum'] });
});
