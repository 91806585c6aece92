import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

test('lists in React and in Lit merge after a cut', async ({ ring }) => {
  const [react] = await ring.open(1, { url: '/react.html#peers' });
  const [lit] = await ring.open(1, { url: '/lit.html#peers' });
  await ring.agreed();
  await expect(react.page.getByText('live, with Ada and Ben')).toBeVisible();
  await expect(lit.page.getByText('live, with Ben and Ada')).toBeVisible();
  await ring.cut([react], [lit]);
  await react.page.getByRole('button', { name: 'Add tea' }).click();
  await lit.store.evaluate((store) => store.put('list', ['rum']));
  await ring.heal();
  await ring.converged();
  await expect(lit.page.getByRole('listitem')).toHaveText(['rum', 'tea']);
  await expect(react.page.getByRole('listitem').filter({ hasText: /^(rum|tea)$/ })).toHaveCount(2);
});
