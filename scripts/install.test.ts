/** What the test commands install, on a simulated machine. */
import { basename } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findChromium } from './chromium.mjs';
import { provideChromium } from './install-chromium.mjs';
import { providePrograms } from './install-programs.mjs';

const machine = vi.hoisted(() => ({
  programs: new Set<string>(),
  commands: [] as string[],
  /** The part of a command after which there is a Chromium. */
  sourceOfChromium: 'none',
}));

vi.mock('@playwright/test', () => ({ chromium: { executablePath: () => '/cache/chrome' } }));
vi.mock('node:fs', () => ({
  existsSync: (path: string) => machine.programs.has(basename(path)),
  writeFileSync: (path: string) => machine.commands.push(`write ${path}`),
  rmSync: (path: string) => machine.commands.push(`remove ${path}`),
}));
vi.mock('node:child_process', () => ({
  spawnSync(program: string, parameters: string[]) {
    const command = [program, ...parameters].map((part) => basename(part)).join(' ');
    machine.commands.push(command);
    if (command.includes(machine.sourceOfChromium)) machine.programs.add('chromium');
    return { status: 0 };
  },
}));

function logIn(user: 'root' | 'ordinary', environment = {}, platform = 'linux'): void {
  const env = { PATH: '/bin', ...environment };
  vi.stubGlobal('process', { ...process, platform, env, execPath: 'node', getuid: () => (user === 'root' ? 0 : 1000) });
}

const download = 'node cli.js install --no-shell chromium';
let printed: string;

beforeEach(() => {
  machine.programs = new Set(['apt-get', 'sudo', 'micromamba']);
  machine.commands = [];
  machine.sourceOfChromium = 'none';
  printed = '';
  vi.spyOn(console, 'log').mockImplementation((line) => {
    printed += `${line}\n`;
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test('a Chromium that is there is used, and nothing is installed', () => {
  logIn('root');
  machine.programs.add('google-chrome');
  expect(provideChromium()).toContain('google-chrome');
  expect(machine.commands).toEqual(['google-chrome --version']);
});

test('a missing Chromium is downloaded, and the user is told', () => {
  logIn('root');
  machine.sourceOfChromium = download;
  provideChromium();
  expect(machine.commands).toEqual([download, 'chromium --version']);
  expect(printed).toContain('Downloading');
});

test('if the download fails, root installs one system package', () => {
  logIn('root');
  machine.sourceOfChromium = 'apt-get install';
  provideChromium();
  const install = 'apt-get install -y -q --no-install-recommends chromium';
  expect(machine.commands).toEqual([download, 'apt-get update -q', install, 'chromium --version']);
});

test('if the download fails, an ordinary user gets the command, and sudo is not called', () => {
  logIn('ordinary');
  expect(provideChromium).toThrow('npx playwright install --with-deps chromium');
  expect(machine.commands).toEqual([download]);
});

test('on Windows, a browser is found without being started', () => {
  logIn('ordinary', { 'PROGRAMFILES(X86)': 'Programs' }, 'win32');
  machine.programs.add('msedge.exe');
  expect(findChromium()).toMatch(/^Programs.Microsoft.*msedge\.exe$/);
  expect(machine.commands).toEqual([]);
});

test.for([{}, { CI: 'false' }])('with %j, the long suite only lists the programs that it lacks', (environment) => {
  logIn('root', environment);
  providePrograms(false);
  expect(printed).toMatch(/coturn.*actionlint.*test:long -- --install/s);
  expect(machine.commands).toEqual([]);
});

test.for(['CI', '--install'])('with %s, the long suite lists the programs and then installs them', (consent) => {
  logIn('root', consent === 'CI' ? { CI: 'true' } : {});
  providePrograms(consent === '--install');
  expect(printed).toMatch(/coturn.*Installing/s);
  expect(machine.commands.join()).toMatch(
    /write .*policy-rc\.d.*apt-get install.*coturn.*remove .*micromamba.*actionlint/,
  );
});

test('the long suite installs no system package for an ordinary user', () => {
  logIn('ordinary');
  providePrograms(true);
  expect(machine.commands.filter((command) => !command.startsWith('micromamba'))).toEqual([]);
  expect(printed).toMatch(/Could not install .*coturn/);
});
