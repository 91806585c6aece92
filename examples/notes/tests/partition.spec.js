import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

const notesOf = ({ page }) => page.getByRole('textbox', { name: 'Notes' });

async function write(tab, text) {
  await notesOf(tab).fill(text);
  await expect(tab.page.locator('main output')).toHaveText('saved');
}

test('edits from both sides of a network partition are siblings, which Yjs merges', async ({ ring }) => {
  const [ada] = await ring.open(1); // each tab has a browser profile of its own
  const [ben] = await ring.open(1, { url: ada.page.url() }); // the address is the invitation
  const countSiblings = () => ada.store.evaluate(async (store) => (await store.get('notes')).values.length);
  await ring.agreed();
  await write(ada, 'tea');
  await expect(notesOf(ben)).toHaveValue('tea');

  await ring.cut([ada], [ben]);
  await Promise.all([write(ada, 'green tea'), write(ben, 'tea with milk')]);

  await ring.heal();
  for (const tab of [ada, ben]) await expect(notesOf(tab)).toHaveValue('green tea with milk');
  await expect.poll(countSiblings).toBe(2);

  // The next write replaces both.
  await write(ada, 'green tea with honey');
  await expect(notesOf(ben)).toHaveValue('green tea with honey');
  await expect.poll(countSiblings).toBe(1);
});
