/** Whole processes that use `tabring/node`, from the packed package in an empty folder. Each must end by itself. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, rename, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { test as base, expect } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { emptyFolder, environment, run } from './empty.ts';
import { root, tarball } from './pack.ts';

const execute = promisify(execFile);

const test = base.extend<{ server: string }, { folder: string }>({
  folder: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) =>
      emptyFolder(async (folder) => {
        const { version } = JSON.parse(
          await readFile(join(root, 'node_modules/node-datachannel/package.json'), 'utf8'),
        );
        await run(folder, 'npm', 'install', '--prefer-offline', tarball(), `node-datachannel@${version}`);
        await use(folder);
      }),
    { scope: 'worker', timeout: 120_000 },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: as above.
  server: async ({}, use) => {
    const server = await startServer({});
    await use(server.url);
    await server.close();
  },
});

const argumentsFor = (script: string): string[] => [
  '--input-type=module',
  '--eval',
  `import { createSecret, json, openStore } from 'tabring/node'; const codec = json(); ${script}`,
];

/** Returns what the script prints. Rejects if it fails, or does not end. */
const evaluate = (folder: string, script: string) =>
  execute(process.execPath, argumentsFor(script), {
    cwd: folder,
    env: { ...environment, FORCE_COLOR: '0' },
    timeout: 90_000,
  });

const printError = '.catch((error) => console.log(error.name, error.message))';

test('a process ends after it has closed its stores, and after failed openings', async ({ folder, server }) => {
  const { stdout, stderr } = await evaluate(
    folder,
    `import { SignalingError } from 'tabring';
    const one = await openStore('${server}/#/r/kitchen', { codec });
    const other = await openStore({ room: 'kitchen', signaling: '${server}', codec });
    await other.put('list', ['tea']);
    await other.close();
    console.log((await one.get('list')).values.join());
    await one.close().catch((error) => console.log(error.name));
    await one.close({ force: true });
    const away = { room: 'kitchen', signaling: '127.0.0.1:1', signalingTimeoutMs: 500 };
    await openStore(away).catch((error) => console.log(error instanceof SignalingError));
    await openStore({ ...away, signal: AbortSignal.abort() }).catch((error) => console.log(error.name));`,
  );
  expect(stdout).toBe('tea\nUnsyncedError\ntrue\nAbortError\n');
  expect(stderr).toBe('');
});

test('a process that exits with data in memory says so', { tag: '@ci' }, async ({ folder, server }) => {
  const script = `await (await openStore('${server}/#/r/kitchen', { codec })).put('list', ['tea']); process.exit();`;
  expect((await evaluate(folder, script)).stderr).toContain('the process is exiting with an open store');
});

test('a folder is one member, which only one store has at a time', { tag: '@ci' }, async ({ folder, server }) => {
  await mkdir(join(folder, 'data'));
  await symlink('data', join(folder, 'same-data'));
  const open = (data: string) => `openStore('${server}/#/r/kitchen', { codec, folder: '${data}' })`;
  const holds = `const store = await ${open('data')};
    await store.put('list', ['tea']);
    const refusal = await ${open('same-data')}.catch((error) => error.message);
    console.log(JSON.stringify({ self: store.view().self, refusal }));`;
  const holder = spawn(process.execPath, argumentsFor(holds), { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(holder, 'exit');
  let self: { id: string };
  try {
    const said = JSON.parse(String(await once(holder.stdout, 'data')));
    expect(said).toMatchObject({ self: { visits: false }, refusal: expect.stringContaining('of this process') });
    self = said.self;
    const second = await evaluate(folder, `await ${open('data')}${printError}`);
    expect(second.stdout).toMatch(/^StorageError .*another process has .* open/);
  } finally {
    holder.kill('SIGKILL');
    await ended;
  }
  const returns = `for (const first of ['${server}/#/r/kitchen', undefined]) {
      const options = { codec, folder: 'data' };
      const store = await (first ? openStore(first, options) : openStore({ room: 'kitchen', signaling: '${server}', ...options }));
      console.log(store.view().self.id, (await store.get('list')).values.join());
      await store[Symbol.asyncDispose]();
    }`;
  expect(await evaluate(folder, returns)).toEqual({ stdout: `${self.id} tea\n`.repeat(2), stderr: '' });
});

test('a returning member has its links when it opens, so a short script reaches the room', async ({
  folder,
  server,
}) => {
  const script = `const open = (folder) => openStore('${server}/#/r/short', { codec, folder });
    const stays = await open('stays');
    await stays.configure({ requestTimeoutMs: 60000 });
    await (await open('returns')).close();
    const returned = await open('returns');
    console.log(returned.view().links.map(({ state }) => state).join());
    await Promise.all([stays.close(), returned.close()]);`;
  expect((await evaluate(folder, script)).stdout).toBe('open\n');
});

test('[SEC-3] a folder follows a replaced secret, and tells the script', { tag: '@ci' }, async ({ folder, server }) => {
  const script = `const told = [];
    const options = { room: 'closed', signaling: '${server}', secret: createSecret(), folder: 'secret', codec };
    const open = () => openStore({ ...options, onSecret: (secret) => told.push(secret) });
    const first = await open();
    await first.put('list', ['tea']);
    const secret = await first.rotate();
    await first.close();
    const again = await open();
    console.log((await again.get('list')).values.join(), told.map((each) => each === secret).join());
    await again.close();`;
  expect((await evaluate(folder, script)).stdout).toBe('tea true,true\n');
});

test('without node-datachannel, the error says what to install', async ({ folder, server }) => {
  const link = `'${server}/#/r/kitchen'`;
  const installed = join(folder, 'node_modules/node-datachannel');
  await rename(installed, `${installed}-away`);
  try {
    const { stdout } = await evaluate(folder, `await openStore(${link})${printError}`);
    expect(stdout).toMatch(/^UnsupportedError .*"npm install node-datachannel"/);
  } finally {
    await rename(`${installed}-away`, installed);
  }
});
