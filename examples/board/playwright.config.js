import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { delimiter, join } from 'node:path';
import { chromium, defineConfig } from '@playwright/test';

/** The browser that CHROMIUM names, else Playwright's own, else one of the system. */
function findChromium() {
  const { CHROMIUM, PATH = '' } = process.env;
  const names = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const usual = [
    chromium.executablePath(),
    ...names.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name))),
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    'C:/Program Files/Google/Chrome/Application/chrome.exe',
  ];
  const found = (CHROMIUM ? [CHROMIUM] : usual).find(existsSync);
  if (found) return found;
  console.error(`There is no Chromium ${CHROMIUM ? `at ${CHROMIUM}` : 'on this machine'}.`);
  console.error('Run "npx playwright install chromium", or set CHROMIUM to the path of Chrome, Chromium or Edge.');
  process.exit(1);
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

// The server and Playwright's workers inherit this variable.
process.env.TEST_PAGE_PORT ??= await freePort();
const port = Number(process.env.TEST_PAGE_PORT);

export default defineConfig({
  testDir: 'tests',
  timeout: 120_000,
  expect: { timeout: 30_000 },
  webServer: { command: 'node tests/server.js', port },
  use: { baseURL: `http://127.0.0.1:${port}`, launchOptions: { executablePath: findChromium() } },
});
