/** `tabring init` on real folders. tests/package/examples.spec.ts installs and runs what it makes. */
import { execFileSync } from 'node:child_process';
import { cp, lstat, mkdir, mkdtemp, readdir, readFile, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { files as shipped } from '../../package.json';
import { dependencyOn, scriptPolicyFor } from './dependency.ts';
import { createFiles } from './folder.ts';
import { run } from './init.ts';
import { packageNameOf } from './manifest.ts';
import { createProject } from './project.ts';
import { askForTemplate, filesOfTemplate, isOfTemplate, templates } from './templates.ts';

const repository = fileURLToPath(new URL('../..', import.meta.url));
let folder: string;

beforeEach(async () => {
  folder = await realpath(await mkdtemp(join(tmpdir(), 'tabring-init-')));
});
afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});

/** Texts are written as they are, all else as JSON. */
async function write(files: Readonly<Record<string, unknown>>): Promise<void> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), typeof content === 'string' ? content : JSON.stringify(content));
  }
}

const manifestIn = async (project: string) => JSON.parse(await readFile(join(folder, project, 'package.json'), 'utf8'));

/** Each entry of the test's folder, with the text of each file. */
async function contents(): Promise<string[][]> {
  const paths = (await readdir(folder, { recursive: true })).sort();
  const textOf = async (path: string) => ((await lstat(path)).isFile() ? readFile(path, 'utf8') : '');
  return Promise.all(paths.map(async (path) => [path, await textOf(join(folder, path))]));
}

/** Tabring as npm leaves it in the project `host`. Without a `record`, npm has not installed it. Returns its folder. */
async function install(declared: string | undefined, record?: { resolved?: string }): Promise<string> {
  await write({
    'tabring.tgz': 'packed',
    'host/package.json': { dependencies: { tabring: declared } },
    'host/node_modules/.package-lock.json': { packages: { 'node_modules/tabring': record } },
    'host/node_modules/tabring/package.json': {
      name: 'tabring',
      version: '1.2.3',
      files: ['examples/list', '!examples/*/dist'],
      scripts: { prepare: 'exit 1' },
    },
    'host/node_modules/tabring/README.md': '',
    'host/node_modules/tabring/LICENSE': '',
  });
  const root = join(folder, 'host/node_modules/tabring');
  const filter = (path: string): boolean => isOfTemplate(path.split(/[\\/]/).at(-1) ?? '');
  await cp(join(repository, 'examples/list'), join(root, 'examples/list'), { recursive: true, filter });
  return root;
}

const fromTarball = () => install('file:../tabring.tgz', { resolved: 'file:../tabring.tgz' });

test('a new folder gets the template, a .gitignore, and a name that npm accepts', async () => {
  const root = await fromTarball();
  await write({ 'host/node_modules/tabring/examples/list/dist/old.js': '' });
  await createProject(root, 'list', join(folder, 'Meine Kurse/Größe 2'));
  const project = 'Meine Kurse/Größe 2';
  expect(await manifestIn(project)).toMatchObject({
    name: 'grosse-2',
    dependencies: { tabring: 'file:../../tabring.tgz' },
  });
  expect(await readFile(join(folder, project, '.gitignore'), 'utf8')).toMatch(/^node_modules$.*^rooms$/ms);
  const names = await readdir(join(folder, project));
  expect(names).toEqual(expect.arrayContaining(['README.md', 'index.html', 'src', 'tests']));
  expect(names).not.toContain('dist');
  expect(['/a/.My_App!', '/a/商店', '/', '/a/U\u0308bung'].map(packageNameOf)).toEqual([
    'my-app',
    'app',
    'app',
    'ubung',
  ]);
});

test.each(Object.keys(templates))('two applications from %s name their rooms differently', async (name) => {
  const namesIn = async (project: string): Promise<string[]> => {
    await write({ [`${project}/package.json`]: { dependencies: { tabring: '2.0.0' } } });
    await createProject(repository, name, join(folder, project));
    const texts = (await contents()).flatMap(([path = '', text]) => (path.startsWith(project) ? text : []));
    const found = texts.join().matchAll(/pageInvitation\((.+?)[,)]|<tabring-room-menu[^>]* name=(\S+?)[ >]/g);
    return Array.from(found, ([, ofCall, ofMenu]) => (ofCall ?? ofMenu ?? '').slice(1, -1));
  };
  const [one, two] = [await namesIn('one/app'), await namesIn('two/app')];
  expect(one).toEqual([one[0], one[0]]);
  expect(two).not.toContain(one[0]);
});

test('the package.json of "npm init" and "npm install" keeps what the user has chosen', async () => {
  const root = await fromTarball();
  const own = {
    name: 'mine',
    license: 'ISC',
    type: 'commonjs',
    scripts: { lint: 'biome', test: 'echo "Error: no test specified" && exit 1' },
    dependencies: { tabring: 'file:../tabring.tgz', vite: '8.0.0' },
  };
  await write({ 'host/package.json': `\uFEFF${JSON.stringify(own)}` });
  await createProject(root, 'list', join(folder, 'host'));
  const { devDependencies, ...rest } = await manifestIn('host');
  expect(rest).toEqual({
    ...own,
    private: true,
    engines: { node: '>=26.0.0' },
    allowScripts: { [`file:${join(folder, 'tabring.tgz')}`]: false },
    type: 'module',
    scripts: expect.objectContaining({ lint: 'biome', dev: 'vite', test: 'playwright test' }),
  });
  expect(Object.keys(devDependencies)).toEqual(['@playwright/test', '@sinonjs/fake-timers', 'fast-check']);
});

test.for<[what: string, files: Record<string, unknown>, links: Record<string, string>, message: RegExp]>([
  [
    'files of the same name',
    { 'app/src/main.js': 'mine', 'app/.gitignore': '' },
    {},
    /has \.gitignore, src\/main\.js\./,
  ],
  ['a file in place of a folder', { 'app/tests': 'mine' }, {}, /has tests\./],
  ['a folder in place of a file', { 'app/package.json/a': '' }, {}, /has package\.json\./],
  ['a link to a folder', { 'app/a': '', 'other/a': '' }, { 'app/src': '../other' }, /has src\./],
  ['a link to nothing', { 'app/a': '' }, { 'app/index.html': '../none' }, /has index\.html\./],
  ['a linked package.json', { 'app/a': '', 'a.json': {} }, { 'app/package.json': '../a.json' }, /has package\.json\./],
  ['other scripts', { 'app/package.json': { scripts: { dev: 'next' } } }, {}, /different scripts named "dev"/],
  ['CommonJS code', { 'app/package.json': { dependencies: { tabring: '1' } }, 'app/a.js': '' }, {}, /"type": "module"/],
  ['a broken package.json', { 'app/package.json': '{' }, {}, /not a valid package\.json/],
  ['a file in place of the project', { app: 'mine' }, {}, /is not a folder/],
  ['a link to nothing in place of the project', {}, { app: 'none' }, /is not a folder/],
])('nothing is written if there is %s', async ([, files, links, message]) => {
  const root = await fromTarball();
  await write(files);
  for (const [path, target] of Object.entries(links)) await symlink(target, join(folder, path));
  const before = await contents();
  await expect(createProject(root, 'list', join(folder, 'app'))).rejects.toThrow(message);
  expect(await contents()).toEqual(before);
});

test('a write that fails takes back the new files, and leaves a file that came meanwhile', async () => {
  await write({ 'late.js': 'mine' });
  const before = await contents();
  const files = new Map(['a.js', 'src/b.js', 'late.js'].map((path) => [path, Buffer.from('new')]));
  await expect(createFiles(folder, files, async () => undefined)).rejects.toThrow('EEXIST');
  expect(await contents()).toEqual(before);
});

test.for<[declared: string | undefined, record: { resolved?: string }, spec: string]>([
  ['git+file:///clone#main', { resolved: 'git+file:///clone#abc' }, 'git+file:///clone#main'],
  ['https://files.example/t.tgz', { resolved: 'https://files.example/t.tgz' }, 'https://files.example/t.tgz'],
  ['^1.2.0', { resolved: 'https://registry.example/tabring-1.2.3.tgz' }, '^1.2.0'],
  ['^1.2.0', {}, '^1.2.0'],
  // After `npm install --no-save`.
  ['^1.2.0', { resolved: 'file:../tabring.tgz' }, 'file:../../tabring.tgz'],
  ['^1.2.0', { resolved: 'git+file:///clone#abc' }, 'git+file:///clone#abc'],
  [undefined, { resolved: 'git+file:///clone#abc' }, 'git+file:///clone#abc'],
])('a copy declared as %s and installed as %j gives %s', async ([declared, record, spec]) => {
  expect(await dependencyOn(await install(declared, record), join(folder, 'a/b'))).toEqual({ spec });
});

test.for([
  ['git+file:///clone', true],
  ['^1.2.0', false],
] as const)('a project that depends on %s allows git in its .npmrc: %s', async ([spec, isAllowed]) => {
  await createProject(await install(spec, {}), 'list', join(folder, 'app'));
  const settings = await readFile(join(folder, 'app/.npmrc'), 'utf8').catch(() => '');
  expect(settings).toBe(isAllowed ? 'allow-git=root\n' : '');
});

test('the project lets npm run the build of Tabring only for a copy from git', () => {
  const specs = [
    'git+file:///clone#main',
    'github:owner/tabring',
    'https://files.example/t.tgz',
    '^1.2.0',
    'file:../clone',
  ];
  expect(specs.map((spec) => scriptPolicyFor(spec, folder))).toEqual([
    { 'git+file:///clone': true },
    { 'github:owner/tabring': true },
    { 'https://files.example/t.tgz': false },
    undefined,
    undefined,
  ]);
});

test('the path of a packed file counts from the real folder of a linked project', async () => {
  const root = await fromTarball();
  await mkdir(join(folder, 'deep/down'), { recursive: true });
  await symlink('deep/down', join(folder, 'link'));
  await createProject(root, 'list', join(folder, 'link/app'));
  expect((await manifestIn('link/app')).dependencies.tabring).toBe('file:../../../tabring.tgz');
});

test.for<[what: string, declared: string, record: { resolved: string } | undefined]>([
  ['npm has no record of it', '^1.2.0', undefined],
  ['its packed file is gone', 'file:../gone.tgz', { resolved: 'file:../gone.tgz' }],
])('the project gets a packed copy of Tabring if %s', async ([, declared, record]) => {
  await createProject(await install(declared, record), 'list', join(folder, 'app'));
  expect((await manifestIn('app')).dependencies.tabring).toBe('file:tabring-1.2.3.tgz');
  const listing = execFileSync('tar', ['-tzf', join(folder, 'app/tabring-1.2.3.tgz')], { encoding: 'utf8' });
  expect(listing).toContain('package/examples/list/src/main.js');
});

test('the question takes a name, a number or nothing, and asks again after other answers', async () => {
  const ask = (typed: string) => askForTemplate(Readable.from([typed]), () => undefined);
  const answers = ['\n', ' Poll \r\n', '2\n', 'vue\n0\n9\nbot\n'];
  expect(await Promise.all(answers.map(ask))).toEqual(['list', 'poll', 'board', 'bot']);
  await expect(ask('vue\n')).rejects.toThrow('nothing was written');
});

test('the command prints steps that a shell takes, and names the cause of wrong arguments', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await write({ "Ada's list/package.json": { dependencies: { tabring: 'file:../tabring.tgz' } } });
  await run([join(folder, "Ada's list"), '-t', 'Notes']);
  const [, cd] = /^ {2}(cd .*)\n {2}npm install\n {2}npm run dev/m.exec(log.mock.calls.join()) ?? [];
  expect(execFileSync('sh', ['-c', `${cd} && ls src`], { encoding: 'utf8' })).toContain('editor.js');

  await expect(run([folder, '--template', 'react'])).rejects.toThrow(/no template "react".*board .*React/s);
  await expect(run([folder, 'list'])).rejects.toThrow(/"list" is not used.*quotes.*--template/);
  await expect(run([''])).rejects.toThrow('is empty');
});

test.for<[manager: string, agent: string, files: Record<string, string>]>([
  ['pnpm', 'pnpm/10.34.10 npm/? node/v20.20.2', {}],
  ['yarn', 'yarn/4.19.0 npm/? node/v20.20.2', {}],
  ['pnpm', 'npm/11.19.1 node/v20.20.2', { 'pnpm-lock.yaml': '' }],
  ['npm', '', {}],
])('the printed commands are those of %s if "%s" runs init beside %j', async ([manager, agent, files]) => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  vi.stubEnv('npm_config_user_agent', agent);
  await write({ ...files, 'package.json': { dependencies: { tabring: 'file:tabring.tgz' } } });
  await run([folder, '-t', 'list']);
  const commands = log.mock.calls.join().match(/(?<=^ {2})(?!cd ).*/gm);
  expect(commands).toEqual([`${manager} install`, `${manager} run dev`, `${manager} run test`]);
});

test('under Yarn, a new project gets its own lockfile, and keeps settings that are there', async () => {
  await write({ 'host/app/.yarnrc.yml': 'mine' });
  await createProject(await fromTarball(), 'list', join(folder, 'host/app'), 'yarn');
  expect(await readFile(join(folder, 'host/app/yarn.lock'), 'utf8')).toBe('');
  expect(await readFile(join(folder, 'host/app/.yarnrc.yml'), 'utf8')).toBe('mine');
});

test('under pnpm, a new project is a workspace of its own', async () => {
  await createProject(await fromTarball(), 'list', join(folder, 'host/app'), 'pnpm');
  expect(await readdir(join(folder, 'host/app'))).toContain('pnpm-workspace.yaml');
});

test('the package ships each template, and the files that they share are equal', async () => {
  const list = await filesOfTemplate(repository, 'list');
  for (const name of Object.keys(templates)) {
    expect(shipped).toContain(`examples/${name}`);
    const files = await filesOfTemplate(repository, name);
    for (const path of [
      'playwright.config.js',
      'tests/server.js',
      'src/base.css',
      'src/double-click.js',
      'src/drafts.js',
    ])
      expect(String(files.get(path)), `${name}/${path}`).toBe(String(list.get(path)));
  }
});

test('a project for Cloudflare has a Worker whose deployment builds the page, and replaces none', async () => {
  const root = await fromTarball();
  const name = `${'a'.repeat(53)} shop`;
  await createProject(root, 'list', join(folder, name), 'pnpm', { isForCloudflare: true });
  const textOf = (file: string) => readFile(join(folder, name, file), 'utf8');
  expect(await textOf('wrangler.toml')).toMatch(/^name = "a{53}"$.*^command = "pnpm run build"$/ms);
  expect(await textOf('wrangler.toml')).toContain('[observability]\nenabled = true');
  expect(await textOf('.gitignore')).toMatch(/^rooms$.*^\.wrangler$/ms);
  expect(await manifestIn(name)).toMatchObject({
    scripts: { deploy: 'wrangler deploy' },
    devDependencies: { wrangler: expect.any(String) },
  });

  await write({ 'other/wrangler.toml': 'name = "mine"' });
  const again = createProject(root, 'list', join(folder, 'other'), 'npm', { isForCloudflare: true });
  await expect(again).rejects.toThrow('already has wrangler.toml');
});
