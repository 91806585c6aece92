/** Finds a Chromium for the tests: `CHROMIUM`, an installed one, or Playwright's own. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { onPath } from './programs.mjs';

const names = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome', 'chrome'];
const onMacOs = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
];
const onWindows = () =>
  [
    'Google/Chrome/Application/chrome.exe',
    'Chromium/Application/chrome.exe',
    'Microsoft/Edge/Application/msedge.exe',
  ].flatMap((path) =>
    ['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)']
      .flatMap((variable) => process.env[variable] ?? [])
      .map((folder) => join(folder, path)),
  );

/**
 * A browser that cannot print its version is a stub or lacks libraries. On Windows, `--version` would open a window.
 * @param {string} path
 */
const works = (path) =>
  existsSync(path) &&
  (process.platform === 'win32' || spawnSync(path, ['--version'], { timeout: 30_000 }).status === 0);

/** @returns {string | undefined} */
export function findChromium() {
  const { CHROMIUM } = process.env;
  if (CHROMIUM) {
    if (!works(CHROMIUM))
      throw new Error(`CHROMIUM is ${CHROMIUM}, which does not run. Set it to a browser's path, or unset it.`);
    return CHROMIUM;
  }
  return [...names.flatMap(onPath), ...onMacOs, ...onWindows(), chromium.executablePath()].find(works);
}

/**
 * Chromium's engine without its windows, in which a tab opens with a quarter less CPU time. If `CHROMIUM` names a browser, there is none.
 * @returns {string | undefined}
 */
export function findHeadlessShell() {
  return process.env.CHROMIUM ? undefined : onPath('chromium-headless-shell').find(works);
}
