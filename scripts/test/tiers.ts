/**
 * The tier of each test. `npm test` runs `short`, `.ci/run` adds `ci`, and `npm run test:all` adds `all`.
 *
 * An entry is a file or a folder, and the longest entry that matches a file decides. A browser test can override its file's tier with one
 * of the tags `@short`, `@ci` and `@all`.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../..');

export const tiers = ['short', 'ci', 'all'] as const;
export type Tier = (typeof tiers)[number];

const tests = (folder: string, ...names: string[]): string[] => names.map((name) => `${folder}/${name}.test.ts`);
const specs = (folder: string, ...names: string[]): string[] => names.map((name) => `${folder}/${name}.spec.ts`);

export const entries: Readonly<Record<Tier, readonly string[]>> = {
  // Quick, and in need of nothing but npm's packages.
  short: [
    ...['src/', 'web/', 'bench/load/', 'scripts/test/', 'tests/repository/', 'tests/stores/'],
    ...['sim/checkers/', 'sim/lessons/', 'sim/load/', 'sim/transcripts/', 'sim/world/'],
    ...tests('sim/scenarios', 'gets', 'paper', 'puts'),
    ...tests('src/browser/indexeddb', 'storage'),
  ],

  // All that guards data or compatibility, and each feature once in a real browser.
  ci: [
    // Unit tests with processes, sockets or a simulated browser.
    ...['cli/', 'scripts/', 'signaling-server/', 'tests/servers/', 'tests/robustness/fuzz/'],
    ...[
      'src/bindings/',
      'src/browser/',
      'src/network/',
      'src/node/',
      'src/server/',
      'src/vite/',
      'src/keeper/node/',
      'src/keeper/cloudflare/',
    ],
    ...['bindings', 'browser', 'cli', 'node'].map((folder) => `tests/stores/${folder}/`),
    ...tests('src/room/revocation', 'rotating-transport'),
    ...tests('web/room-parts', 'second-clicks'),
    ...tests('tests/repository', 'browsers', 'walls', 'workflow'),
    // Unit tests that take some seconds each.
    ...[
      'sim/',
      'src/files/',
      'src/backup/',
      'src/testing/search/',
      'src/yjs/',
      'web/helpers/',
      'web/picture/',
      'web/replay/',
    ],
    ...['backup', 'files', 'yjs'].map((folder) => `tests/stores/${folder}/`),
    ...tests('sim/world', 'absurd'),
    ...tests('src/collection', 'collection.merge-rules', 'collection.reference'),
    ...tests('tests/stores/collection', 'call-order.property', 'closing', 'write-rules.property'),
    ...tests('src/collection/item', 'item.page-loads', 'item.property'),
    ...tests('tests/stores/store', 'aborted-opening', 'load', 'outages', 'reopening.property', 'visits'),
    ...tests('src/wire', 'codec.property'),
    ...tests('tests/robustness', 'unknown-options'),
    ...tests('web/shop', 'cart-session', 'helper-shopping', 'shown-cart'),
    ...tests('web/history', 'histories'),
    // Real tabs.
    ...['e2e/compatibility/', 'e2e/faults/', 'e2e/store/'],
    ...specs('e2e', 'cuts', 'partition'),
    ...specs('e2e/network', 'signaling', 'without-udp'),
    ...specs('e2e/page', 'helpers', 'names', 'offline', 'replay', 'room-file', 'settings', 'sides', 'split'),
    ...specs('e2e/page', 'double-clicks', 'merge', 'restored-cart', 'twelve-tabs'),
    // The packed package.
    ...specs('tests/package', 'accounts', 'badge', 'typed-text'),
    ...specs('tests/package', 'board-photo', 'compatibility', 'components', 'restore', 'saved', 'shut-out'),
    ...specs('tests/package', 'other-pages', 'outdated-text', 'restore-conflict', 'search'),
    ...specs('tests/package', 'inspector-edits', 'inspector-history', 'logout'),
  ],

  // Matrices, further cases of a feature, and tests of the measuring tools.
  all: [
    ...['sim/experiments/', 'sim/histories/shop/', 'tests/robustness/siege/'],
    ...tests('sim/run', 'shrink'),
    ...tests('sim/compare', 'builds'),
    // The largest values and messages.
    ...tests('sim/world', 'longest'),
    ...tests('tests/stores/store', 'large-reads'),
    // Other browsers, networks and proxies.
    ...tests('tests/servers', 'keeper-behind-proxy', 'proxies'),
    ...specs('e2e/compatibility', 'browsers'),
    ...specs('e2e/faults', 'namespaces', 'network'),
    ...specs('e2e/network', 'bootstrap', 'cloud', 'internet', 'keeper', 'local-network-access', 'no-route'),
    ...specs('e2e/network', 'transport', 'worker'),
    // Load, and the wording of errors.
    ...specs('e2e/store', 'bad-input', 'large-values', 'many-visitors', 'unresponsive'),
    // The demo in each theme, language and size.
    ...tests('web/state', 'room-model'),
    ...specs('e2e/page', 'accessibility', 'budgets', 'classroom', 'docs-site', 'first-screen', 'invitations'),
    ...specs('e2e/page', 'languages', 'lessons', 'links', 'log', 'not-started', 'outages', 'page', 'phone'),
    ...specs('e2e/page', 'picture', 'regressions', 'ring', 'room-counts', 'scenes', 'status'),
    // Bundlers, package managers, templates and hosts.
    ...specs('tests/package', 'backend'),
    ...specs('tests/package', 'application', 'automerge', 'board', 'cloudflare', 'elements', 'examples'),
    ...specs('tests/package', 'file-server', 'home-screen', 'hosts', 'inspector', 'install', 'keeper', 'node'),
    ...specs('tests/package', 'one-file', 'pages', 'peers', 'releases', 'scripts', 'sealed'),
  ],
};

/** These files guard no data, so their tests get one retry. No other test does, and none in `npm test`. */
export const retried: readonly string[] = [
  ...specs('e2e/page', 'budgets', 'classroom', 'first-screen', 'languages', 'lessons', 'links', 'log'),
  ...specs('e2e/page', 'not-started', 'phone', 'ring'),
  ...specs('tests/package', 'elements', 'inspector', 'install', 'peers'),
];

export function tierOf(file: string): Tier {
  const matches = tiers.flatMap((tier) =>
    entries[tier].filter((entry) => file.startsWith(entry)).map(({ length }) => ({ tier, length })),
  );
  const [longest] = matches.sort((one, other) => other.length - one.length);
  if (longest === undefined) throw new Error(`${file} is in no tier. Add it to one in scripts/test/tiers.ts.`);
  return longest.tier;
}

/** Generated folders, and applications whose own tests run inside the tests of the package. */
const notSearched = /(^|\/)node_modules$|^(\..*|dist|lib|site|test-results|examples|tests\/package\/app)$/;

function filesBelow(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder + entry.name;
    if (notSearched.test(path)) return [];
    return entry.isDirectory() ? filesBelow(`${path}/`) : [path];
  });
}

export const testFiles = filesBelow('').filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));

/**
 * Playwright's `grep` for the tests of a tier. Playwright matches it against a test's project, file, title and tags, joined by spaces.
 * @param folder the `testDir`, to which the file's path is relative there
 */
export function browserTestsOf(tier: Tier, folder: string): RegExp[] {
  const untagged = `^(?!.* @(${tiers.join('|')})( |$))`;
  const paths = testFiles
    .filter((file) => file.startsWith(`${folder}/`) && tierOf(file) === tier)
    .map((file) => file.slice(folder.length + 1).replaceAll('/', String.raw`[/\\]`));
  return [new RegExp(` @${tier}( |$)`), ...paths.map((path) => new RegExp(`${untagged}.* ${path} `))];
}
