import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

const cardOf = ({ page }) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');
const likeOf = (tab) => cardOf(tab).getByRole('button', { name: 'Like' });

test('edits of one card from both sides of a network partition all stay', async ({ ring }) => {
  const [ada] = await ring.open(1); // each tab has a browser profile of its own
  const [ben] = await ring.open(1, { url: ada.page.url() }); // the address is the invitation
  await ring.agreed();
  await ada.page.getByLabel('New card').fill('tea');
  await ada.page.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(cardOf(ben)).toHaveCount(1);

  await ring.cut([ada], [ben]); // also from the keeper
  await cardOf(ada).getByLabel('Title').fill('green tea');
  await cardOf(ben).getByLabel('Done').check();
  for (const tab of [ada, ben]) await likeOf(tab).click();
  await expect.poll(() => ring.syncState(ben)).toMatchObject({ reach: 'nobody' });
  for (const tab of [ada, ben]) await expect(likeOf(tab)).toHaveText('♥ 1');

  await ring.heal();
  await ring.converged();
  for (const tab of [ada, ben]) {
    await expect(cardOf(tab).getByLabel('Title')).toHaveValue('green tea');
    await expect(cardOf(tab).getByLabel('Done')).toBeChecked();
    await expect(likeOf(tab)).toHaveText('♥ 2');
  }
});
