import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

const vote = ({ page }, name) => page.getByRole('radio', { name }).check();
const countsOf = ({ page }) => page.locator('main fieldset strong');

test('votes from both sides of a network partition count, once each', async ({ ring }) => {
  const [ada] = await ring.open(1); // each tab has a browser profile of its own
  const [ben] = await ring.open(1, { url: ada.page.url() }); // the address is the invitation
  await ring.agreed();
  await ada.page.getByText('Ask a new question').click();
  await ada.page.getByRole('textbox', { name: 'Question' }).fill('Tea?');
  await ada.page.getByRole('button', { name: 'Ask', exact: true }).click();
  await vote(ben, 'Yes');
  await expect(countsOf(ada)).toHaveText(['1', '0']);

  await ring.cut([ada], [ben]); // also from the keeper
  await vote(ada, 'No');
  await vote(ben, 'No');
  await expect.poll(() => ring.syncState(ben)).toMatchObject({ reach: 'nobody' });
  await expect(countsOf(ada)).toHaveText(['1', '1']);
  await expect(countsOf(ben)).toHaveText(['0', '1']);

  await ring.heal();
  await ring.converged();
  for (const tab of [ada, ben]) await expect(countsOf(tab)).toHaveText(['0', '2']);
});
