import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

const notesOf = ({ page }) => page.getByRole('textbox', { name: 'Notes' });
const badgeOf = ({ page }) => page.locator('tabring-badge output');

/** The text without the cursors of other tabs. */
const textOf = (tab) =>
  notesOf(tab).evaluate((notes) => {
    const copy = notes.cloneNode(true);
    for (const cursor of copy.querySelectorAll('.cm-ySelectionCaret')) cursor.remove();
    return copy.textContent;
  });

async function write(tab, key, text) {
  await notesOf(tab).press(key);
  await notesOf(tab).pressSequentially(text);
}

test('edits from both sides of a network partition merge', async ({ ring }) => {
  const [ada] = await ring.open(1); // each tab has a browser profile of its own
  const [ben] = await ring.open(1, { url: ada.page.url() }); // the address is the invitation
  await ring.agreed();
  await write(ada, 'End', 'tea');
  await expect.poll(() => textOf(ben)).toBe('tea');
  await expect(notesOf(ben)).toContainText('Guest'); // the other tab's cursor

  await ring.cut([ada], [ben]); // also from the keeper
  await write(ada, 'Home', 'green ');
  await write(ben, 'End', ' with milk');
  await expect.poll(() => ring.syncState(ben)).toMatchObject({ reach: 'nobody' });
  await expect(badgeOf(ben)).toContainText('Saved on this device');
  expect([await textOf(ada), await textOf(ben)]).toEqual(['green tea', 'tea with milk']);

  await ring.heal();
  await ring.converged();
  for (const tab of [ada, ben]) await expect.poll(() => textOf(tab)).toBe('green tea with milk');
  await expect(badgeOf(ben)).toHaveText(/^Saved on (the server|other devices)$/);
});
