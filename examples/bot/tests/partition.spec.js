import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

test('the bot answers a roll from the other side of a network partition when that has healed', async ({ ring }) => {
  const [tab] = await ring.open(1);
  const { page, store } = tab;
  const hint = page.getByText('The bot is offline');
  const answers = page.getByRole('list', { name: 'Rolls' }).locator('strong');
  await expect(hint).toBeVisible();
  const bot = spawn(process.execPath, ['bot.js', page.url()], { stdio: ['ignore', 'ignore', 'inherit'] });
  const ended = once(bot, 'exit');
  try {
    await expect(hint).toBeHidden();

    // The bot is no tab of `ring`, so the cut names it by its id.
    const others = await store.evaluate((store) => store.view().links.map(({ peer }) => ({ id: peer })));
    await ring.cut([tab], others);
    await page.getByRole('button', { name: 'Roll', exact: true }).click();
    await expect(hint).toBeVisible();
    await expect(answers).toHaveText(['']);

    await ring.heal();
    await expect(answers).toHaveText([/^[1-6] \+ [1-6] = \d+$/]);
  } finally {
    bot.kill();
    await ended;
  }
});
