/**
 * Finds a Chromium for the tests: `CHROMIUM`, an installed one, or Playwright's own. A browser that cannot print its
 * version is a stub or lacks libraries, so it does not count.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from '@playwright/test';

const names = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'chrome'];
const applications = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];

/** @param {string} path */
const works = (path) => existsSync(path) && spawnSync(path, ['--version'], { timeout: 30_000 }).status === 0;

/** @param {string} name */
const onPath = (name) => (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name));

/** @returns {string | undefined} */
export function findChromium() {
  const { CHROMIUM } = process.env;
  if (CHROMIUM) {
    if (!works(CHROMIUM)) throw new Error(`CHROMIUM is ${CHROMIUM}, which does not run`);
    return CHROMIUM;
  }
  return [...names.flatMap(onPath), ...applications, chromium.executablePath()].find(works);
}

/**
 * Chromium's engine without its windows, in which a tab opens with a quarter less CPU time. If `CHROMIUM` names a browser, there is none.
 * @returns {string | undefined}
 */
export function findHeadlessShell() {
  return process.env.CHROMIUM ? undefined : onPath('chromium-headless-shell').find(works);
}
