/**
 * Installs the programs that the tests lack: a Chromium (Playwright's, or else the distribution's), a WebKit, a Firefox, a
 * Node.js with SQLite, actionlint, and tools for tests of networks, power cuts and proxies. If none is missing, it runs nothing.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { actionlintFolder, findActionlint, withoutActionlint } from './actionlint.mjs';
import { findChromium } from './chromium.mjs';
import { findNewerNode, newerNodeFolder, withoutNewerNode } from './newer-node.mjs';

/**
 * @param {string} command
 * @param {string[]} parameters
 * @param {number} minutes
 */
function run(command, parameters, minutes) {
  console.log(`  ${command} ${parameters.join(' ')}`);
  const result = spawnSync(command, parameters, {
    stdio: 'inherit',
    timeout: minutes * 60_000,
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
  });
  return result.status === 0;
}

/**
 * Runs a command as root. Returns false if it fails, or if this user cannot become root.
 * @param {string} command
 * @param {string[]} parameters
 * @param {number} minutes
 */
function runAsRoot(command, parameters, minutes) {
  if (process.getuid?.() === 0) return run(command, parameters, minutes);
  return spawnSync('sudo', ['-n', 'true']).status === 0 && run('sudo', ['-n', command, ...parameters], minutes);
}

/** @param {string[]} packages */
const installPackages = (...packages) =>
  existsSync('/usr/bin/apt-get') &&
  runAsRoot('apt-get', ['update', '-q'], 5) &&
  runAsRoot('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], 15);

const playwright = ['node_modules/@playwright/test/cli.js'];

/** @type {(() => unknown)[]} */
const attempts = [
  () => run(process.execPath, [...playwright, 'install', 'chromium'], 5),
  // A downloaded browser may lack system libraries.
  () => installPackages('chromium'),
];

/** Returns the path of a Chromium that runs. If none can be installed, exits with a message that says what to do. */
export function provideChromium() {
  const found = findChromium();
  if (found !== undefined) return found;
  console.log('No Chromium found; installing one for the tests …');
  for (const attempt of attempts) {
    attempt();
    const installed = findChromium();
    if (installed !== undefined) return installed;
  }
  console.error('The tests need a Chromium: install one, or set CHROMIUM to its path.');
  process.exit(1);
}

/** The tests of kept nodes need it, and are skipped without it. */
export function provideNewerNode() {
  if (findNewerNode() !== undefined) return;
  console.log('Installing a Node.js that has SQLite, for the tests of kept nodes …');
  installFromCondaForge('nodejs=24', newerNodeFolder);
  if (findNewerNode() === undefined) console.log(`There is ${withoutNewerNode}.`);
}

/** The test of the GitHub workflow needs it, and is skipped without it. */
export function provideActionlint() {
  if (findActionlint() !== undefined) return;
  console.log('Installing actionlint, for the test of the GitHub workflow …');
  installFromCondaForge('actionlint=1.7', actionlintFolder);
  if (findActionlint() === undefined) console.log(`There is ${withoutActionlint}.`);
}

/**
 * Does nothing on a machine without micromamba.
 * @param {string} name
 * @param {string} folder
 */
function installFromCondaForge(name, folder) {
  if (isThere('micromamba')) run('micromamba', ['create', '-y', '-q', '-p', folder, '-c', 'conda-forge', name], 5);
}

/**
 * Packages with the programs that the helpers in e2e/support call.
 */
const tools = {
  'chromium-headless-shell': ['chromium-headless-shell'],
  nftables: ['nft'],
  iproute2: ['ip', 'tc'],
  e2fsprogs: ['mkfs.ext4'],
  mount: ['mount', 'umount', 'losetup'],
  'webkit2gtk-driver': ['WebKitWebDriver'],
  xvfb: ['Xvfb'],
  'firefox-esr': ['firefox-esr'],
  coturn: ['turnserver'],
  'nginx-light': ['nginx'],
  caddy: ['caddy'],
};

/** Packages that install a service. @type {Readonly<Record<string, string>>} */
const services = { coturn: 'coturn', 'nginx-light': 'nginx', caddy: 'caddy' };

/**
 * Installs packages without starting their services, since the tests start their own, on loopback. Debian starts a
 * service when it is installed, unless this policy forbids it, and again when the machine starts.
 * @param {string[]} packages
 */
function installWithoutServices(packages) {
  const policy = '/usr/sbin/policy-rc.d';
  const isOurs = !existsSync(policy);
  if (isOurs) writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  try {
    installPackages(...packages);
  } finally {
    if (isOurs) rmSync(policy);
  }
  const brought = packages.flatMap((name) => services[name] ?? []);
  if (brought.length > 0 && existsSync('/run/systemd/system')) run('systemctl', ['disable', ...brought], 1);
}

/** @param {string} program */
const isThere = (program) =>
  (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));

const lackingTools = () =>
  Object.entries(tools)
    .filter(([, programs]) => !programs.every(isThere))
    .map(([name]) => name);

/** Does nothing unless root runs it on Linux: most of the tests that need these tools are skipped for other users. */
export function provideTools() {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return;
  const lacking = lackingTools();
  if (lacking.length === 0) return;
  console.log('Installing what the tests of WebKit, Firefox, networks, power cuts and proxies need …');
  installWithoutServices(lacking);
  const still = lackingTools();
  if (still.length > 0) console.log(`Could not install ${still.join(', ')}. The tests that need them are skipped.`);
}
