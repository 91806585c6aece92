/** The command as it is shipped: bundled, in a folder with nothing else but the installed packages. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { dependencies, version } from '../package.json';
import { buildCli } from '../scripts/build-cli.mjs';
import { joinOf, TestClient } from '../src/server/test-client.ts';
import { protocol } from '../src/wire/version.ts';

let folder: string;
const ends: (() => unknown)[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-cli-'));
  buildCli(join(folder, 'cli'));
  await symlink(fileURLToPath(new URL('../node_modules', import.meta.url)), join(folder, 'node_modules'), 'junction');
  await mkdir(join(folder, 'site/assets'), { recursive: true });
  await writeFile(join(folder, 'site/index.html'), '<!doctype html><script type="module" src="/assets/a.js"></script>');
  await writeFile(join(folder, 'site/assets/a.js'), 'export {};');
});
afterAll(() => rm(folder, { recursive: true }));
afterEach(async () => {
  for (const end of ends.splice(0)) await end();
});

const environment = { ...process.env, PORT: '0', HOST: '', TABRING_ORIGINS: '' };

function start(file: string, args: readonly string[], env: NodeJS.ProcessEnv = environment) {
  // A killed server cannot remove its snapshot of the page, so that goes into this test's folder.
  const child = spawn(file, args, { cwd: folder, env: { ...env, TMPDIR: folder }, stdio: ['ignore', 'pipe', 'pipe'] });
  ends.push(() => child.kill('SIGKILL'));
  return child;
}
const tabring = (...args: readonly string[]) => start(process.execPath, ['cli/main.js', ...args]);

/** All that the command prints until it ends, and its exit code. */
async function outcome(child: ReturnType<typeof tabring>): Promise<string> {
  const said = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return `${said[0]}${said[1]}exit ${said[2][0]}`;
}

async function addressOf({ stdout }: ChildProcess): Promise<string> {
  const [said] = stdout === null ? [] : await once(stdout, 'data');
  const [address] = /\b(http|ws)s?:\/\/[\w.]+:\d+/.exec(String(said)) ?? [];
  if (address === undefined) throw new Error(`no address in: ${said}`);
  return address.replace('ws', 'http');
}

test('tabring lists its commands, and reports an unknown one', async () => {
  const cases = [
    [[], /serve .*\n[\s\S]*exit 0$/],
    [['--version'], new RegExp(`^${version}\nexit 0$`)],
    [['server'], /no command "server"[\s\S]*serve [\s\S]*exit 1$/],
    [['serve', '--help'], /--static DIR[\s\S]*exit 0$/],
    [['init', '--help'], /--template NAME[\s\S]*poll[\s\S]*exit 0$/],
    [['help', 'import'], /--restore[\s\S]*exit 0$/],
    [['--version', 'serve'], /"serve" is not used[\s\S]*exit 1$/],
    [['serve', '--port', '0', '--port', '0'], /--port is given twice[\s\S]*exit 1$/],
    [['status', 'data'], /'data'[\s\S]*"tabring status --help"[\s\S]*exit 1$/],
    [['serve', '--prot', '80'], /'--prot'[\s\S]*"tabring serve --help"[\s\S]*exit 1$/],
  ] as const;
  const said = await Promise.all(cases.map(([args]) => outcome(tabring(...args))));
  cases.forEach(([, expected], at) => void expect(said[at]).toMatch(expected));
});

test('tabring serve introduces tabs, also of listed origins, and ends cleanly at a signal', async () => {
  const server = tabring('serve', '--origin', 'http://localhost:5173');
  const url = await addressOf(server);
  const client = await TestClient.open(url, { Origin: 'http://localhost:5173' });
  client.say(joinOf({ room: 'r', id: 'aaaaaaaaaaaa', instance: 'one', token: 'the token of aaaaaaaaaaaa' }));
  expect(await client.hear()).toEqual({ type: 'welcome', protocol, peers: [] });
  const ended = outcome(server);
  server.kill('SIGTERM');
  expect(await ended).toBe('exit 0');
});

test('tabring serve --static serves any built page, also at the addresses of its router', async () => {
  const url = await addressOf(tabring('serve', '--static', 'site'));
  const get = async (path: string, accept: string) => {
    const response = await fetch(url + path, { headers: { accept } });
    return { status: response.status, headers: Object.fromEntries(response.headers), body: await response.text() };
  };
  const page = await get('/', 'text/html');
  expect(page.body).toContain('/assets/a.js');
  // The headers of the demo would stop the worker of the store's clock, and inline scripts of the page.
  expect(page.headers).not.toHaveProperty('content-security-policy');
  expect(await get('/lists/7', 'text/html,*/*')).toMatchObject({ status: 200, body: page.body });
  expect(await get('/assets/b.js', '*/*')).toMatchObject({ status: 404 });
  // Not every build names its files by their content.
  expect((await get('/assets/a.js', '*/*')).headers).toMatchObject({ 'cache-control': 'no-cache' });
  expect((await (await TestClient.join(url, 'r', 'aaaaaaaaaaaa')).hear()).type).toBe('welcome');
});

test('tabring serve says what to do if its folder, port or host is wrong', async () => {
  await mkdir(join(folder, 'source'));
  await writeFile(join(folder, 'source/index.html'), '<script type="module" src="/src/main.ts"></script>');
  const cases = [
    [['--static', 'none'], /no folder .*none: build the page first/],
    [['--static', 'cli'], /has no index\.html: name the folder of the built page/],
    [['--static', 'site/index.html'], /is not a folder/],
    [['--static', 'source'], /not built, since it loads \/src\/main\.ts/],
    [['--port', 'http'], /port .*"http"/],
    [['--port', new URL(await addressOf(tabring('serve'))).port], /taken: .*--port/],
    [['--host', '192.0.2.1'], /no address 192\.0\.2\.1/],
  ] as const;
  const said = await Promise.all(cases.map(([args]) => outcome(tabring('serve', ...args))));
  cases.forEach(([, expected], at) => void expect(said[at]).toMatch(expected));
  expect(said.filter((each) => !/^tabring: [\s\S]*exit 1$/.test(each))).toEqual([]);
});

test('tabring serve ends with the npm that started it, although npm’s shell passes no signal on', async () => {
  const shell = start('sh', ['-c', `"${process.execPath}" cli/main.js serve; true`], {
    ...environment,
    npm_lifecycle_event: 'npx',
  });
  await addressOf(shell);
  // Both write to one pipe: it ends when both have ended.
  const ended = once(shell, 'close');
  shell.kill('SIGTERM');
  await ended;
});

test.skipIf(process.platform === 'win32')('serve starts with more files than it may open at once', async () => {
  const many = join(folder, 'many');
  await mkdir(many);
  await writeFile(join(many, 'index.html'), '<!doctype html>');
  for (let count = 0; count < 1500; count += 1) await writeFile(join(many, `${count}.png`), `file ${count}`);
  const server = start('sh', ['-c', 'ulimit -n 256 && exec "$0" cli/main.js serve --static many', process.execPath]);
  const response = await fetch(`${await addressOf(server)}/1499.png`);
  expect(await response.text()).toBe('file 1499');
});

test('the command imports its dependencies, so that users can audit and update them', async () => {
  const names = await readdir(join(folder, 'cli'));
  const code = (await Promise.all(names.map((name) => readFile(join(folder, 'cli', name), 'utf8')))).join('\n');
  expect(code).toContain('from "ws"');
  expect(Object.keys(dependencies).filter((name) => code.includes(`node_modules/${name}/`))).toEqual([]);
});
