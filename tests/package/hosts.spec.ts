/** The board behind nginx with two keepers, inside Express, and on workerd, each with the files of the manual. */
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { fileInManual, withChanges } from '../../e2e/support/documented-configs.ts';
import { skip } from '../../e2e/support/fixtures.ts';
import { lackOf, startProxy } from '../../e2e/support/proxies.ts';
import { Workerd } from '../../e2e/support/workerd.ts';
import { createSealedSecret, formatInvitation } from '../../src/index.ts';
import { test } from '../../src/testing/playwright.ts';
import { type Served, Tabring } from '../servers/keeper.fixture.ts';
import { roomWithin } from '../servers/labels.fixture.ts';
import { add, packedCommand } from './board.ts';
import { buildBoard } from './builds.ts';
import { project, tarball } from './pack.ts';
import { badgeOf } from './phone.ts';
import { expectSaved, twoPhones } from './two-phones.ts';

test.use({ ignoreHTTPSErrors: true });

const hostOf = ({ url }: Served): string => new URL(url).host;

let running: AsyncDisposable[] = [];
test.afterEach(async () => {
  for (const each of running.toReversed()) await each[Symbol.asyncDispose]();
  running = [];
});

async function untilTheEnd<Program extends AsyncDisposable>(starting: Promise<Program>): Promise<Program> {
  const program = await starting;
  running.push(program);
  return program;
}

test('two phones share the board behind nginx, while one keeper becomes two', async ({ ring }) => {
  const lack = lackOf('nginx');
  if (lack !== undefined) return skip(lack);
  const command = packedCommand();
  const [board, folder] = [await buildBoard(), await mkdtemp(join(project(), 'keepers-'))];
  const [one, two] = [join(folder, 'one'), join(folder, 'two')];
  const serve = (rooms: string) =>
    untilTheEnd(command.serve(['--static', board, '--keep', rooms], { TABRING_PROXIES: '127.0.0.1' }));
  const first = await serve(one);
  const proxy = await untilTheEnd(startProxy('nginx', [hostOf(first)]));
  const newRoom = (labels: string) => formatInvitation(roomWithin(labels, '~board', createSealedSecret), proxy.url);

  await twoPhones(ring, {
    url: newRoom('800-fff'),
    async disturb() {
      const second = await serve(two);
      expect(await command.run('move', '800-fff', '--data', one, '--to', two)).toMatch(/Moved 1 room.*exit 0$/s);
      await proxy[Symbol.asyncDispose]();
      const port = Number(new URL(proxy.url).port);
      await untilTheEnd(startProxy('nginx', [hostOf(first), hostOf(second)], { port, areKeepers: true }));
    },
  });

  const [neighbour] = await ring.open(1, { url: newRoom('000-7ff') });
  await add(neighbour, 'milk');
  await expectSaved(neighbour, ['milk']);
  for (const rooms of [one, two]) expect(await command.run('status', '--data', rooms)).toMatch(/: 1 room,.*exit 0$/s);
});

/** The application's own login, which the manual leaves to its reader. */
const accounts = `
export const users = new Set(['ada', 'ben']);
export const userOf = async (cookie) => users.has(cookie?.slice('user='.length)) && { id: cookie.slice('user='.length) };`;

const furtherRoutes = `
const { users } = await import('./accounts.js');
app.delete('/users/:id', ({ params }, response) => {
  users.delete(params.id);
  keeper.disconnect(params.id);
  response.end();
});
if (!server.listening) await new Promise((resolve) => server.once('listening', resolve));
console.log('http://127.0.0.1:' + server.address().port);`;

test('two phones share the board inside Express, until an account ends', { tag: '@ci' }, async ({ ring }) => {
  const folder = await mkdtemp(join(project(), 'express-'));
  const [main, rooms] = [join(folder, 'server.js'), join(folder, 'rooms')];
  const changes = {
    "'dist'": JSON.stringify(await buildBoard()),
    "'rooms'": JSON.stringify(rooms),
    '3000': 'process.env.PORT',
  };
  await writeFile(main, withChanges(fileInManual('server.js, with Express'), changes) + furtherRoutes);
  await writeFile(join(folder, 'accounts.js'), accounts);
  const start = (port: string) => untilTheEnd(new Tabring(main).serve([], { PORT: port }));
  const first = await start('0');
  const { url } = first;

  const ada = await twoPhones(ring, {
    url,
    prepare: (phone, user) => phone.addCookies([{ name: 'user', value: user, url }]),
    async disturb() {
      expect(await first.stop('SIGTERM')).toBe(0);
      await start(new URL(url).port);
    },
  });

  expect(await packedCommand().run('status', '--data', rooms)).toMatch(/: 1 room,.*owner ada\n.*exit 0$/s);
  await fetch(`${url}/users/ada`, { method: 'DELETE' });
  await add(ada, 'gin');
  await expect(badgeOf(ada.page)).toContainText(/log in/i, { timeout: 60_000 });
});

test('two phones share the board on workerd, across a deployment and hibernation', { tag: '@ci' }, async ({ ring }) => {
  const folder = await mkdtemp(join(project(), 'worker-'));
  // With this entry, the command need not pack Tabring. The project finds it in the folder above.
  await writeFile(join(folder, 'package.json'), JSON.stringify({ dependencies: { tabring: `file:${tarball()}` } }));
  const command = packedCommand();
  expect(await command.run('init', folder, '-t', 'board', '--cloudflare')).toMatch(/exit 0$/);
  const settings = await readFile(join(folder, 'wrangler.toml'), 'utf8');
  // `Workerd` stands for Wrangler, and has the settings of the manual.
  for (const block of fileInManual('wrangler.toml').match(/^(main|\[).*(\n\w.*)*/gm) ?? [])
    expect(settings).toContain(block);
  // Without the file's `[vars]`, which name a STUN server on the internet.
  const workerd = await Workerd.start({ main: join(folder, 'worker.js'), assets: await buildBoard(), hasKeeper: true });
  running.push({ [Symbol.asyncDispose]: () => workerd.close() });
  const ada = await twoPhones(ring, { url: workerd.url, disturb: () => workerd.restart() });

  await expect.poll(async () => (await workerd.usage()).timers, { timeout: 60_000 }).toBe(0);
  await workerd.hibernate();
  await add(ada, 'gin');
  await expectSaved(ada, ['green tea', 'salt', 'gin']);
  expect(await command.run('check', workerd.url)).toMatch(/^ok +keeper +accepts WebSocket connections.*exit 0$/ms);
});
