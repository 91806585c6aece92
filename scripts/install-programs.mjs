/** The programs that only the long suite needs. They are listed first, and installed only with the user's consent. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { actionlintFolder, findActionlint } from './actionlint.mjs';
import { canInstallPackages, installPackages, isOnPath, run } from './programs.mjs';

const condaPackages = [{ name: 'actionlint=1.7', folder: actionlintFolder, find: findActionlint }];

/** Debian's packages, with the programs that the helpers in e2e/support call. */
const systemPackages = {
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
    installPackages(packages);
  } finally {
    if (isOurs) rmSync(policy);
  }
  const brought = packages.flatMap((name) => services[name] ?? []);
  if (brought.length > 0 && existsSync('/run/systemd/system')) run('systemctl', ['disable', ...brought], 1);
}

function lackingPackages() {
  const system = Object.entries(systemPackages).flatMap(([name, programs]) => (programs.every(isOnPath) ? [] : name));
  const conda = condaPackages.filter(({ find }) => find() === undefined);
  return { system, conda, names: [...system, ...conda.map(({ name }) => name)] };
}

/** @param {boolean} isAsked whether the user has passed `--install`; a set `CI` counts as consent, too */
export function providePrograms(isAsked) {
  const { system, conda, names } = lackingPackages();
  if (names.length === 0) return;
  console.log('The long tests need programs that this machine lacks:');
  for (const name of system) console.log(`  ${name}: a system package, which root installs with apt-get`);
  for (const { name } of conda) console.log(`  ${name}: micromamba installs it into node_modules/.cache`);

  const isCi = !['', '0', 'false'].includes(process.env.CI ?? '');
  if (!isAsked && !isCi) {
    console.log('The tests that need them are skipped. To install them, run "npm run test:long -- --install".');
    return;
  }
  console.log(`Installing them, since ${isAsked ? '--install' : 'CI'} is set …`);
  if (system.length > 0 && canInstallPackages()) installWithoutServices(system);
  if (isOnPath('micromamba'))
    for (const { name, folder } of conda)
      run('micromamba', ['create', '-y', '-q', '-p', folder, '-c', 'conda-forge', name], 5);
  const still = lackingPackages().names;
  if (still.length > 0) console.log(`Could not install ${still.join(', ')}. The tests that need them are skipped.`);
}
