/** A page that the browser takes for a public one, and a signaling server on this machine. */
import { rm } from 'node:fs/promises';
import { chromium, expect, test } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { launchOptions } from '../support/launch.ts';
import { buildTransportPage } from '../support/transport-page/build.ts';

test('if Chrome keeps a public page from a local signaling server, the alarm says so until the user allows it', async () => {
  const dist = await buildTransportPage();
  const site = await startServer({ dist, isDemo: false });
  const origin = `http://shop.example:${site.port}`;
  const signaling = await startServer({ origins: [origin] });
  const args = [
    '--no-proxy-server',
    '--host-resolver-rules=MAP shop.example 127.0.0.1',
    `--ip-address-space-overrides=127.0.0.1:${site.port}=public`,
    `--unsafely-treat-insecure-origin-as-secure=${origin}`,
  ];
  const browser = await chromium.launch({ ...launchOptions, args: [...launchOptions.args, ...args] });
  try {
    const page = await browser.newPage();
    await page.goto(`${origin}/?signaling=${signaling.url.replace('http', 'ws')}`);
    await page.evaluate(() => harness.start('room', 'aaaaaaaaaaaa'));
    const trouble = () => page.evaluate(() => harness.troubles()?.signaling ?? 'none');
    await expect.poll(trouble).toContain('allow Local Network Access');
    await page.context().grantPermissions(['local-network-access']);
    await expect.poll(trouble).toBe('none');
  } finally {
    await browser.close();
    await Promise.all([site.close(), signaling.close(), rm(dist, { recursive: true })]);
  }
});
