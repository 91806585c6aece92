/** Components in React and Lit, in real tabs. */
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from '../../src/testing/playwright.ts';
import { project } from './pack.ts';
import { serveByVite } from './serve.ts';

test('a list in React, under StrictMode, and in Lit: what one tab adds, the other shows', async ({ ring }) => {
  await using served = await serveByVite(project(), join(project(), 'vite-of-components'));
  const open = (page: string) => ring.open(1, { url: `${served.url}/${page}.html#components` });
  const [[react], [lit]] = await Promise.all([open('react'), open('lit')]);
  // The components of a tab share its store: there is one node for each tab.
  await ring.agreed();
  await react.page.getByRole('button', { name: 'Add tea' }).click();
  await expect(lit.page.getByRole('listitem')).toHaveText(['tea']);
  await lit.store.evaluate((store) => store.put('list', ['rum']));
  await expect(react.page.getByRole('listitem')).toHaveText(['rum', 'tea']);

  await expect(react.page.getByText('live, with Ada and Ben')).toBeVisible();
  await expect(lit.page.getByText('live, with Ben and Ada')).toBeVisible();
  await react.page.getByRole('button', { name: 'New todo' }).click();
  await react.page.getByRole('textbox').pressSequentially('buy honey', { delay: 30 });
  await lit.page.getByRole('button', { name: 'Delete buy honey' }).click();
  await expect(react.page.getByRole('textbox')).toHaveCount(0);

  await test.step('[SIG-30] both also open a room without a server', async () => {
    await ring.close();
    const profile = await ring.newContext();
    for (const binding of ['react', 'lit'])
      await ring.openIn(profile, { url: `${served.url}/without-server.html#${binding}` });
    await ring.agreed();
    for (const { store } of ring.tabs) expect(await store.evaluate((store) => store.view().signaling)).toBe('off');
  });
});
