/** Gets a Chromium if the machine has none. Beside npm's packages, `npm test` installs nothing else. */
import { fileURLToPath } from 'node:url';
import { findChromium } from './chromium.mjs';
import { canInstallPackages, installPackages, isOnPath, run } from './programs.mjs';

const playwright = fileURLToPath(new URL('../node_modules/@playwright/test/cli.js', import.meta.url));

/** Returns the path of a Chromium that runs. If there is none to be had, the error has the command that gets one. */
export function provideChromium() {
  const path = findChromium() ?? download() ?? installPackage();
  if (path !== undefined) return path;
  throw new Error(
    [
      'There is no Chromium that runs, and none could be installed. Get one with:',
      '  npx playwright install --with-deps chromium',
      ...(isOnPath('apt-get') ? ['or with:', `  ${canInstallPackages() ? '' : 'sudo '}apt-get install chromium`] : []),
      'Or set CHROMIUM to the path of Chrome, Chromium or Edge.',
    ].join('\n'),
  );
}

function download() {
  console.log("No Chromium was found. Downloading one into Playwright's cache …");
  run(process.execPath, [playwright, 'install', '--no-shell', 'chromium'], 5);
  return findChromium();
}

/** The download may be blocked, or its browser may lack system libraries. */
function installPackage() {
  if (!canInstallPackages()) return undefined;
  console.log('The download gave no Chromium that runs. Installing the system package "chromium" …');
  installPackages(['chromium']);
  return findChromium();
}
