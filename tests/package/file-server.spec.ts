/** examples/board on a host that serves only files. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Page } from '@playwright/test';
import sirv from 'sirv';
import { createSealedSecret } from '../../src/index.ts';
import { test } from '../../src/testing/playwright.ts';
import { buildBoard } from './builds.ts';

const cardsOf = (page: Page) => page.getByRole('list', { name: 'Cards' });

test('[SIG-30] the board runs on a plain file server with signaling: false', async ({ ring }) => {
  const server = createServer(sirv(await buildBoard(false), { single: true }));
  let sockets = 0;
  server.on('upgrade', (_, socket) => {
    sockets++;
    socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/#/r/~kitchen?s=${createSealedSecret()}`;
  try {
    const [one, other] = await ring.open(2, { url, together: true });
    await ring.agreed(60_000);
    await one.page.getByLabel('New card').fill('buy tea');
    await one.page.getByRole('button', { name: 'Add' }).click();
    await expect(cardsOf(other.page).getByLabel('Title')).toHaveValue('buy tea');
    await cardsOf(other.page).getByLabel('Done').check();
    await expect(cardsOf(one.page).getByLabel('Done')).toBeChecked();
    for (const { page } of ring.tabs) {
      await expect(cardsOf(page)).toHaveClass('live');
      // Both tabs are of one device, which the board lists once.
      await expect(page.getByRole('list', { name: 'Who is here' }).getByRole('listitem')).toHaveCount(1);
      await expect(cardsOf(page)).toHaveAttribute('aria-busy', 'false');
    }

    for (const tab of [one, other]) await ring.closeTab(tab);
    const { page } = await ring.openIn(one.page.context(), { url });
    await expect(cardsOf(page).getByLabel('Title')).toHaveValue('buy tea');
    await expect(cardsOf(page).getByLabel('Done')).toBeChecked();
    expect(sockets).toBe(0);
  } finally {
    server.close().closeAllConnections();
  }
});
