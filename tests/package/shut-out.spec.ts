/** The texts of badge and menu for a revocation that does not go smoothly. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, expect } from '@playwright/test';
import { test } from '../../src/testing/playwright.ts';
import { add, packedCommand } from './board.ts';
import { build, copyTemplate } from './builds.ts';
import { project } from './pack.ts';
import { asPhone, badgeOf, choose, misfitsOf, press } from './phone.ts';

const slow = { timeout: 60_000 };

test('[SEC-21] [SEC-22] [SEC-29] the menu shows an unknown outcome, and offers data that is set aside', async ({
  ring,
}) => {
  test.setTimeout(300_000);
  const site = await build(await copyTemplate('board'));
  const visit = async (url: string, device?: BrowserContext) => {
    const tab = await ring.openIn(device ?? (await ring.newContext()), { url });
    await asPhone(tab.page);
    return { ...tab, dialog: tab.page.getByRole('dialog') };
  };

  await test.step('the answer is lost', async () => {
    await using served = await packedCommand().serve([
      '--static',
      site,
      '--keep',
      await mkdtemp(join(project(), 'rooms-')),
    ]);
    const ada = await visit(served.url);
    await add(ada, 'tea');
    await expect(badgeOf(ada.page)).toContainText('Saved on the server', slow);
    await ada.page.evaluate(() => {
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function (data) {
        send.call(this, data);
        if (String(data).includes('"sealed"')) this.close();
      };
    });
    await choose(ada.page, 'Revoke a lost device’s access', 'Revoke access');
    await expect(ada.dialog).toContainText('may still have access', slow);
    const link = await ada.dialog.getByRole('textbox').inputValue();
    expect(await misfitsOf(ada.page)).toEqual([]);
    for (const name of ['Back', 'Remove from this device', 'Log out']) await press(ada.page, name);
    await expect(ada.dialog).toContainText('nobody can open the room again', slow);
    await ada.page.reload();
    await expect(ada.page).toHaveURL(link, slow);
    await expect(badgeOf(ada.page)).toContainText('Saved on the server', slow);
    await ada.page.close();
  });

  await test.step('a member meets another one under the old invitation', async () => {
    await using served = await packedCommand().serve(['--static', site]);
    const ada = await visit(served.url);
    const old = ada.page.url();
    await choose(ada.page, 'Revoke a lost device’s access', 'Revoke access');
    await expect(ada.dialog).toContainText('no longer works', slow);
    await press(ada.page, 'Close');
    const [untold, cleo] = [await visit(old), await visit(old)];
    await add(cleo, 'rum');
    await expect(untold.page.getByLabel('Title')).toHaveCount(1, slow);
    for (const { page } of [untold, cleo]) await page.close();
    const ben = await visit(ada.page.url(), untold.page.context());
    await expect(badgeOf(ben.page)).toContainText('only on this device', slow);
    await expect(ada.page.getByLabel('Title')).toHaveCount(0);
    await choose(ben.page, 'Data from the old invitation');
    expect(await misfitsOf(ben.page)).toEqual([]);
    await press(ben.page, 'Add it to the room');
    await expect(ada.page.getByLabel('Title')).toHaveCount(1, slow);
  });
});
