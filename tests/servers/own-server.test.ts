/** `tabring/server` in the process of an application. Nodes in this process stand for tabs. */
import { EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildCli } from '../../scripts/build-cli.mjs';
import { createSecret, json, openSync, roomSpace } from '../../src/index.ts';
import { keeperOf } from '../../src/keeper/cloudflare/index.ts';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { attachKeeper, invitationIdOf } from '../../src/keeper/node/server.ts';
import { openCollection, openStore } from '../../src/node/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { type Served, Tabring } from './keeper.fixture.ts';
import { keepKeys, type Place, valuesIn } from './kept-tabs.fixture.ts';
import { expectHookForEachRoom } from './room-hook.contract.ts';

const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-own-server', import.meta.url));
const folder = join(built, 'rooms');

const manual = fs.readFileSync(new URL('../../docs/operation/own-server.md', import.meta.url), 'utf8');
const recipe = /^async function deleteRooms.*?^}$/ms.exec(manual);

/**
 * A PUT of /USER sets that account's quota, or ends it by null. A DELETE deletes and returns its rooms, and a POST lists them.
 * A PATCH runs the manual's `deleteRooms`, with its body as the database.
 */
const application = `
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { attachKeeper } from './server.js';

${recipe}
let database;
const findList = async (invitationId) => database.lists[invitationId];
const recipientsOf = async (owner) => database.recipients[owner] ?? [];
const quotas = new Map();
const server = createServer(async (request, response) => {
  if (request.method === 'PATCH') {
    database = await json(request);
    return response.end(JSON.stringify(await deleteRooms(request.url.slice(1))));
  }
  if (request.method === 'DELETE') {
    const rooms = await Array.fromAsync(keeper.rooms(request.url.slice(1)));
    for (const room of rooms) room.results = [await keeper.forget(room.id), await keeper.forget(room.id)];
    return response.end(JSON.stringify(rooms));
  }
  if (request.method === 'POST')
    return response.end(JSON.stringify(await Array.fromAsync(keeper.rooms(request.url.slice(1)))));
  if (request.method !== 'PUT') return response.end(keeper.metrics());
  quotas.set(request.url.slice(1), await json(request));
  keeper.disconnect(request.url.slice(1));
  response.end();
});
const keeper = await attachKeeper(server, {
  folder: ${JSON.stringify(folder)},
  path: '/sync/',
  admit(request, _, invitationId) {
    const query = new URL(request.url).searchParams;
    const [owner, roomOwner] = [query.get('user') ?? '', query.get('roomOwner') ?? undefined];
    if (request.url.includes('tabring-') || (query.has('only') && query.get('only') !== invitationId)) return false;
    const quota = quotas.get(roomOwner ?? owner);
    return quota && { owner, roomOwner, quota };
  },
});
process.once('SIGTERM', () => server.close());
server.listen(0, '127.0.0.1', () => console.log('http://127.0.0.1:' + server.address().port));`;

beforeAll(() => {
  fs.rmSync(folder, { recursive: true, force: true });
  buildCli(built);
  fs.writeFileSync(join(built, 'application.mjs'), application);
});
afterAll(() => fs.rmSync(built, { recursive: true }));

test("rooms have their owners' quotas, and an ended account loses its links", async () => {
  const tabring = new Tabring(join(built, 'main.js'));
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  const addressOf = (user: string): string => `${server.url}/sync/?user=${user}`;
  // As Java's client does, it offers an upgrade. The application must still get the body.
  const asJava = { method: 'PUT', headers: { Connection: 'Upgrade', Upgrade: 'h2c' }, agent: false };
  const setQuota = (user: string, quota: object | null) =>
    once(request(`${server.url}/${user}`, asJava).end(JSON.stringify(quota)), 'response');
  const openTab = (user: string, room: string) =>
    openNode<unknown>({ page: new URL(server.url), room }, { codec: json(), signaling: addressOf(user) });
  await setQuota('ada', { rooms: 1, roomBytes: 100_000 });
  await setQuota('ben', { roomBytes: 9_000_000 });

  await using ada = await openTab('ada', 'kitchen');
  await ada.keep();
  {
    await using second = await openTab('ada', 'garden');
    await expect(second.keep()).rejects.toMatchObject({ reason: 'full', message: expect.stringContaining('account') });
    await using guest = await openTab('ben', 'kitchen');
    await guest.keep();
    expect(await roomSpace(guest)).toMatchObject({ limitBytes: 100_000 });
  }
  await ada.put('large', 'x'.repeat(200_000));
  await expect(ada.keep()).rejects.toMatchObject({ reason: 'too-large' });
  await setQuota('ada', { rooms: 1, roomBytes: 1_000_000 });
  await expect.poll(() => roomSpace(ada)).toMatchObject({ limitBytes: 1_000_000 });
  await ada.keep();
  expect((await roomSpace(ada))?.usedBytes).toBeGreaterThan(200_000);

  await using ben = await openTab('ben', 'garden');
  await ben.keep();
  // The keeper writes its report once a second, so the last one may be from the time when the room was full.
  await expect
    .poll(() => tabring.run('status', '--data', folder, '--owner', 'ada'))
    .toMatch(/1 room.*kitchen: \w+, 1 key,.*owner ada\nexit 0$/s);
  expect(await server.metric('tabring_socket_links')).toBe(2);
  await setQuota('ada', null);
  await expect.poll(() => server.metric('tabring_refused_total{reason="hook"}')).toBeGreaterThan(0);
  expect(await server.metric('tabring_socket_links')).toBe(1);
  expect(await tabring.run('check', server.url, '--signaling', addressOf('ben'))).toMatch(
    /^ok +keeper +accepts WebSocket connections/m,
  );
});

test('the hook decides for each room who enters and who owns it', async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await expectHookForEachRoom(server.url, '/sync/', async (owner) =>
    (await fetch(`${server.url}/${owner}`, { method: 'POST' })).json(),
  );
}, 120_000);

test("a backend deletes an account's room, whose place no device takes again", async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await fetch(`${server.url}/dora`, { method: 'PUT', body: '{"rooms":1}' });
  const options = { codec: json(), signaling: `${server.url}/sync/?user=dora`, keep: true };
  await using first = await openNode<unknown>({ page: new URL(server.url), room: 'cellar' }, options);
  await first.put('tea', 'green');
  await first.keep();
  await using second = await openNode<unknown>({ page: new URL(server.url), room: 'porch' }, options);
  await expect.poll(() => openSync(second).snapshot()).toMatchObject({ keeper: 'full', refusal: 'quota' });

  expect(await (await fetch(`${server.url}/dora`, { method: 'DELETE' })).json()).toMatchObject([
    { room: 'cellar', owner: 'dora', bytes: expect.any(Number), results: [true, false] },
  ]);
  await expect
    .poll(() => openSync(first).snapshot())
    .toMatchObject({ saved: 'device', keeper: 'refused', refusal: 'deleted' });
  await expect(first.keep()).rejects.toThrow('was deleted');
  await second.keep();
  expect((await first.get('tea')).values).toEqual(['green']);
});

test("the manual's recipe deletes what an account owns now, although no tab has come since a transfer", async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  const as = (owner: string) => ({ url: `${server.url}/sync/?user=${owner}&roomOwner=${owner}` });
  const roomsOf = async (owner: string) => (await fetch(`${server.url}/${owner}`, { method: 'POST' })).json();
  const placeOf = (room: string): Place => ({ room, secret: createSecret() });
  const [own, given, received] = [placeOf('~own'), placeOf('~given'), placeOf('~received')];
  for (const owner of ['gus', 'hana', 'ivo']) await fetch(`${server.url}/${owner}`, { method: 'PUT', body: '{}' });
  for (const place of [own, given]) await keepKeys(as('gus'), place, ['tea']);
  await keepKeys(as('hana'), received, ['rum']);
  const lists = {
    [invitationIdOf(own)]: { ownerId: 'gus' },
    [invitationIdOf(given)]: { ownerId: 'hana' },
    [invitationIdOf(received)]: { ownerId: 'gus' },
  };
  const recipients = { gus: ['hana'], hana: ['gus'] };
  const end = async (owner: string, database: object) =>
    (await fetch(`${server.url}/${owner}`, { method: 'PATCH', body: JSON.stringify(database) })).json();

  expect(await end('gus', { lists, recipients })).toEqual([]);
  expect([await roomsOf('gus'), await roomsOf('hana')]).toMatchObject([[{ room: '~given' }], []]);

  // If the database lacks a room's id, the room goes only with an owner who has given no list away.
  await keepKeys(as('ivo'), placeOf('~unknown'), ['jam']);
  const [{ id }] = await roomsOf('gus');
  for (const owner of ['gus', 'hana']) expect(await end(owner, { lists: {}, recipients })).toEqual([id]);
  expect(await roomsOf('ivo')).toHaveLength(1);
  expect(await end('ivo', { lists: {}, recipients })).toEqual([]);
  expect(await roomsOf('ivo')).toEqual([]);
  expect(await valuesIn(as('hana'), given)).toEqual(['tea']);
});

test('a second process takes over when the HTTP server of the first closes', async () => {
  const start = async () => {
    const server = await new Tabring(join(built, 'application.mjs')).serve([]);
    await fetch(`${server.url}/cleo`, { method: 'PUT', body: '{}' });
    return server;
  };
  const signaling = ({ url }: Served): string => `${url}/sync/?user=cleo`;
  const openTab = (server: Served) =>
    openNode<unknown>({ page: new URL(server.url), room: 'attic' }, { codec: json(), signaling: signaling(server) });
  const probe = async (server: Served) => (await fetch(`${signaling(server)}&room=3f9`, { method: 'HEAD' })).status;

  await using first = await start();
  await using second = await start();
  {
    await using tab = await openTab(first);
    await tab.put('tea', 'green');
    await tab.keep();
    expect([await probe(first), await probe(second)]).toEqual([200, 503]);
    expect(await first.stop('SIGTERM')).toBe(0);
  }
  await expect.poll(() => probe(second)).toBe(200);
  await using later = await openTab(second);
  await expect.poll(async () => (await later.get('tea')).values).toEqual(['green']);
});

test('a script with `keep` fills a new room, and does not take a deleted room for an empty one', async () => {
  const tabring = new Tabring(join(built, 'main.js'));
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await fetch(`${server.url}/dora`, { method: 'PUT', body: '{}' });
  const signaling = `${server.url}/sync/?user=dora`;
  const open = (keep: true | 'auto') => openStore({ room: 'porch', signaling, keep, signalingTimeoutMs: 60_000 });
  {
    await using writer = await open('auto');
    await (await openCollection(writer, 'list/')).set('tea', { done: false });
  }
  {
    await using reader = await open(true);
    expect((await openCollection(reader, 'list/')).get('tea')).toEqual({ done: false });
  }
  const [id = ''] = /\b[\da-f]{16}\b/.exec(await tabring.run('status', '--data', folder, '--owner', 'dora')) ?? [];
  expect(await tabring.run('forget', id, '--data', folder)).toMatch(/exit 0$/);
  await expect(open(true)).rejects.toThrow('deleted on the server');
});

test('a script that must not be alone opens a new kept room, and its errors name their cause', async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await fetch(`${server.url}/finn`, { method: 'PUT', body: '{"rooms":1}' });
  const signaling = `${server.url}/sync/?user=finn`;
  const open = (room: string) =>
    openStore({ room, signaling, keep: true, whenAlone: 'reject', signalingTimeoutMs: 60_000 });
  {
    await using writer = await open('shed');
    await (await openCollection(writer, 'list/')).set('tea', { done: false });
  }
  await expect(open('barn')).rejects.toThrow('reached its limit of kept rooms');
  const script = await open('shed');
  const list = await openCollection(script, 'list/');
  expect(list.get('tea')).toEqual({ done: false });
  await fetch(`${server.url}/finn`, { method: 'DELETE' });
  await expect.poll(() => openSync(script).snapshot().refusal, { timeout: 60_000 }).toBe('deleted');
  await list.set('milk', { done: false });
  await expect(script.close()).rejects.toThrow(/are lost.*deleted on the server/);
}, 120_000);

test("a room's first script closes without the server if the keeper has confirmed all its data", async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await fetch(`${server.url}/jon`, { method: 'PUT', body: '{}' });
  const signaling = `${server.url}/sync/?user=jon`;
  const open = (room: string) => openStore({ room, signaling, codec: json(), keep: true, signalingTimeoutMs: 60_000 });
  const [kept, late, host] = [await open('pantry'), await open('scullery'), await open('hall')];
  for (const store of [kept, late, host]) {
    await store.put('tea', 'green');
    await store.keep();
    await openSync(store).whenSynced();
  }
  const guest = await open('hall');
  await guest.put('milk', 'oat');
  await guest.close();
  await expect.poll(() => host.view().keys, { timeout: 60_000 }).toBe(2);
  await server.stop('SIGTERM');
  await late.put('milk', 'oat');

  // A node tracks only its own writes, so the host cannot tell whether the keeper has the guest's.
  const refused = { status: 'rejected', reason: { message: expect.stringContaining('cannot confirm') } };
  const results = await Promise.allSettled([kept.close(), late.close(), host.close()]);
  await Promise.all([late, host].map((store) => store.close({ force: true })));
  expect(results).toMatchObject([{ status: 'fulfilled' }, refused, refused]);
}, 180_000);

test("a room's first script does not rely on the confirmations of a keeper that has deleted the room", async () => {
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  await fetch(`${server.url}/kim`, { method: 'PUT', body: '{}' });
  const signaling = `${server.url}/sync/?user=kim`;
  const script = await openStore({ room: 'loft', signaling, codec: json(), keep: true, signalingTimeoutMs: 60_000 });
  await script.put('tea', 'green');
  await openSync(script).whenSynced();
  await fetch(`${server.url}/kim`, { method: 'DELETE' });
  await expect.poll(() => openSync(script).snapshot().refusal, { timeout: 60_000 }).toBe('deleted');
  await expect(script[Symbol.asyncDispose]()).rejects.toThrow(/are lost.*deleted on the server/);
}, 120_000);

test('the keeper writes no file that nodemon watches, and renames the report of 1.3.0', async () => {
  const report = { pid: 1, at: Date.now(), hasEnded: true, jumpedAt: 7, rooms: {} };
  fs.mkdirSync(folder, { recursive: true });
  fs.rmSync(join(folder, 'keeper.report'), { force: true });
  fs.writeFileSync(join(folder, 'keeper.json'), JSON.stringify(report));
  fs.writeFileSync(join(folder, 'keeper.lock'), '');
  await using server = await new Tabring(join(built, 'application.mjs')).serve([]);
  expect(new KeeperFolder(folder).report).toMatchObject({ pid: server.pid, jumpedAt: 7 });
  expect(fs.readdirSync(folder, { recursive: true }).filter((name) => /\.([cm]?js|json)$/.test(`${name}`))).toEqual([]);
});

test('a file named keeper.json stays in a folder in which no keeper has run', () => {
  const other = join(folder, 'other');
  fs.mkdirSync(other, { recursive: true });
  fs.writeFileSync(join(other, 'keeper.json'), '{}');
  expect([new KeeperFolder(other).report, fs.readdirSync(other)]).toEqual([undefined, ['keeper.json']]);
  fs.rmSync(other, { recursive: true });
});

test('the keeper of a Worker lists no rooms for an undefined owner', () => {
  const objects = Object({ idFromName: () => undefined });
  expect(() => keeperOf({ SIGNALING: objects, KEEPER: objects }).rooms(Object().userId)).toThrow('owner is undefined');
});

test('attachKeeper says which argument is wrong', async () => {
  const app = () => undefined;
  await expect(attachKeeper(Object(app), { folder })).rejects.toThrow('app.listen()');
  await expect(attachKeeper(createServer(), { folder: '' })).rejects.toThrow('needs a folder');
  await expect(attachKeeper(createServer(), { folder, path: 'sync' })).rejects.toThrow('begin with a slash');
  await expect(attachKeeper(createServer(), Object({ folder, authorize: app }))).rejects.toThrow('no option');
});

test('a server need not extend net.Server, as in Bun, but an Express app is no server', async () => {
  const { listen, close, address } = createServer();
  const attach = (methods: object) => attachKeeper(Object(Object.assign(new EventEmitter(), methods)), { folder: '' });
  await expect(attach({ listen })).rejects.toThrow('app.listen()');
  await expect(attach({ listen, close, address })).rejects.toThrow('needs a folder');
});
