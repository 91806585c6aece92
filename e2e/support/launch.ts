/** Starts Chromium for all tests and benchmarks: the one that was found, without extra output. */
import { findChromium, findHeadlessShell } from '../../scripts/chromium.mjs';

function found(): string {
  const path = findChromium();
  if (path === undefined) throw new Error('no Chromium found: run "npm test", or set CHROMIUM to its path');
  return path;
}

/**
 * Features that are switched off: those of the address bar, which give each window two more renderers, the spare renderer,
 * which no new profile can use, and those of Playwright's own list.
 */
const disabledFeatures = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AimEnabled',
  'LensOverlay',
  'HttpsUpgrades',
  'MediaRouter',
  'OptimizationHints',
  'Translate',
];

/** Also switches these features off. Chromium obeys only the last such list, so there must be one. */
export const launchOptionsWithout = (...features: readonly string[]) => ({
  executablePath: found(),
  args: [
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--no-first-run',
    '--disable-quic',
    `--disable-features=${[...disabledFeatures, ...features]}`,
  ],
});

/** Chromium then keeps IndexedDB in SQLite, as Firefox and Safari do, and not in LevelDB. */
export const inSqlite = '--enable-features=IdbSqliteBackingStore';

export const launchOptions = launchOptionsWithout();

/** For the long tests, which open more than a thousand tabs: the headless shell, if it is installed. */
export const lightLaunchOptions = {
  ...launchOptions,
  executablePath: findHeadlessShell() ?? launchOptions.executablePath,
  // A test's tab lives for seconds, so machine code pays only for its busiest functions.
  args: [...launchOptions.args, '--js-flags=--no-sparkplug --invocation-count-for-maglev=5000 --no-memory-reducer'],
};
