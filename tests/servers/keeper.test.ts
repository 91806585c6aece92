/** The keeper of `tabring serve --keep`. Nodes in this process stand for tabs. */

import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { cp, mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { buildCli } from '../../scripts/build-cli.mjs';
import { startServer } from '../../signaling-server/server.ts';
import {
  createSealedSecret,
  createSecret,
  json,
  openCollection,
  openSync,
  revokeInvitation,
  type Store,
} from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { keysOf } from '../../src/room/secret/keys.ts';
import { joinOf } from '../../src/server/test-client.ts';
import { protocolsOf } from '../../src/wire/signaling/link-request.ts';
import { recordedFamily, restoreFolder } from '../releases/family.ts';
import { type Served, Tabring } from './keeper.fixture.ts';

/** A folder in which the command finds its packages. */
const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-keeper', import.meta.url));
const tabring = new Tabring(join(built, 'main.js'));
const patience = { timeout: 60_000, interval: 100 };

let data: string;

beforeAll(() => buildCli(built));
afterAll(() => rm(built, { recursive: true }));
beforeEach(async () => {
  data = await mkdtemp(join(tmpdir(), 'tabring-'));
});
afterEach(() => rm(data, { recursive: true, force: true }));

const serve = (environment: Record<string, string> = {}) =>
  tabring.serve(['--keep', data], { TABRING_KEEPER_IDLE_MS: '0', ...environment });

interface Place {
  readonly room: string;
  readonly secret?: string;
  readonly app?: string;
}

function openTab({ url }: { url: string }, { room, secret, app = '' }: Place): Promise<Store<unknown>> {
  const invitation = { page: new URL(url), room, ...(secret !== undefined && { secret }) };
  return openNode<unknown>(invitation, { codec: json(), app });
}

/** A tab writes the room's name into the room, has it kept, and closes. */
async function keepRoom(server: Served, place: Place, token?: string): Promise<void> {
  await using tab = await openTab(server, place);
  await tab.put('name', place.room);
  await tab.keep({ token });
}

/** The first answer that a fresh tab gets. */
async function nameIn(server: Served, place: Place): Promise<unknown[]> {
  await using tab = await openTab(server, place);
  return (await tab.get('name')).values;
}

const untilAsleep = (server: Served) => expect.poll(() => server.metric('tabring_kept_rooms_open'), patience).toBe(0);

async function idOf(room: string): Promise<string> {
  const lines = (await tabring.run('status', '--data', data, '--json')).split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line)).find((listed) => listed.room === room).id;
}

describe('the keeper', { timeout: 180_000 }, () => {
  test('[KEEP-4] [KEEP-7] has all keys when keep() resolves, and a kill loses nothing', async () => {
    const place = { room: '../../kitchen\n', secret: createSecret(), app: 'shop' };
    const keys = Array.from({ length: 1100 }, (_, at) => `key ${at}`);
    await using first = await serve();
    {
      await using tab = await openTab(first, place);
      for await (const outcome of tab.putMany(keys.map((key) => [key, key] as const)))
        expect(outcome.status).toBe('fulfilled');
      await tab.delete('key 0');
      await Promise.all([tab.keep(), tab.keep()]);
      await expect.poll(async () => (await tab.update('last', () => 1)).kept, patience).toBe(true);
      await first.stop('SIGKILL');
    }

    await using second = await serve();
    await using fresh = await openTab(second, place);
    const listed: string[] = [];
    for await (const key of fresh.keys()) listed.push(key);
    expect(listed).toEqual([...keys.slice(1), 'last'].sort());
    await fresh.keep();

    const status = await tabring.run('status', '--data', data);
    expect(status).toMatch(
      /^The keeper is running .*1 room,.*\n\w{16} \.\.\/\.\.\/kitchen\\u000a \(app shop\): .*\nexit 0$/,
    );
    const metrics = await (await fetch(`${second.url}/metrics`)).text();
    expect(first.log + second.log + metrics + status).not.toContain(place.secret);
    expect(first.log + second.log + metrics).not.toContain('kitchen');
    for (const name of await readdir(data, { recursive: true })) {
      expect(name).not.toContain('kitchen');
      // The keeper's report may be replaced meanwhile.
      if (!name.endsWith('.new')) expect((await stat(join(data, name))).mode & 0o077, name).toBe(0);
    }
    expect(await second.stop('SIGTERM')).toBe(0);
    expect(await tabring.run('status', '--data', data)).toMatch(/is not running.*asleep, 1,100 keys.*exit 1$/s);
  });

  test('[STO-4] opens the folder of 1.0.0, and keeps further edits in it', async () => {
    const family = recordedFamily();
    await restoreFolder(family, data);
    for (const likes of [101, 102]) {
      await using server = await serve();
      await using tab = await openTab(server, family.place);
      const list = await openCollection<{ likes: number }>(tab, 'todo/');
      const items = { ...family.member.items, 'shared 0': { title: 'item 0', likes } };
      await expect.poll(() => Object.fromEntries(list.snapshot().items), patience).toEqual(items);
      await list.increment('shared 0', 'likes');
      await tab.keep();
    }
  });

  test('[KEEP-10] [KEEP-8] closes a room without tabs, and opens it before the next tab is welcomed', async () => {
    const place = { room: 'kitchen' };
    // The node of the keeper needs no socket, so a tab can have them all.
    await using server = await serve({ TABRING_CONNECTIONS_PER_ADDRESS: '1', TABRING_KEEPER_OPEN_ROOMS: '1' });
    await keepRoom(server, place);
    await untilAsleep(server);
    const socket = new WebSocket(server.url.replace('http', 'ws'), { origin: server.url });
    await once(socket, 'open');
    socket.send(JSON.stringify(joinOf({ room: 'kitchen', id: 'aaaaaaaaaaaa', instance: 'a' })));
    const welcome = JSON.parse(String(await once(socket, 'message').then(([text]) => text)));
    expect(welcome).toMatchObject({ type: 'welcome', peers: [{}], keeper: { isKept: true } });

    // A client cannot keep a room that it is not in.
    socket.send(JSON.stringify({ type: 'keep', id: 1, app: '', room: 'garden' }));
    await new Promise<void>((resolve) => {
      socket.on('message', (text) => String(text).includes('"refusal":"other-room"') && resolve());
    });
    socket.close();
    await untilAsleep(server);
    expect(await nameIn(server, place)).toEqual(['kitchen']);
  });

  test.for<Record<string, string>>([
    { TABRING_KEEPER_OPEN_ROOMS: '2' },
    { TABRING_KEEPER_ROOMS: '3', TABRING_KEEPER_ROOMS_PER_HOUR: '3', TABRING_ROOMS: '2' },
    { TABRING_CONNECTIONS: '4' },
  ])('[KEEP-3] [KEEP-21] serves a kept room while other rooms use up %j', async (limits) => {
    await using server = await serve(limits);
    await keepRoom(server, { room: 'kitchen' });
    await untilAsleep(server);
    await using first = await openTab(server, { room: 'garden' });
    await first.keep();
    await using second = await openTab(server, { room: 'cellar' });
    await second.keep();
    const keeping = keepRoom(server, { room: 'attic' });
    await (limits.TABRING_KEEPER_OPEN_ROOMS ? keeping : expect(keeping).rejects.toThrow());

    await using tab = await openTab(server, { room: 'kitchen' });
    expect((await tab.get('name')).values).toEqual(['kitchen']);
    const list = await openCollection(tab, 'list/');
    await list.set(list.newId(), { done: false });
    await expect
      .poll(() => [list.snapshot().status, openSync(tab).snapshot().saved], patience)
      .toEqual(['live', 'server']);
  });

  test('[KEEP-21] links a tab of a kept room while sockets of signaling have all places', async () => {
    await using server = await serve({ TABRING_CONNECTIONS: '4', TABRING_JOIN_TIMEOUT_MS: '60000' });
    await keepRoom(server, { room: 'kitchen' });
    await untilAsleep(server);
    const sockets = [1, 2, 3, 4].map(() => new WebSocket(server.url.replace('http', 'ws'), { origin: server.url }));
    await Promise.all(sockets.map((socket) => once(socket, 'open')));
    expect(await nameIn(server, { room: 'kitchen' })).toEqual(['kitchen']);
    for (const socket of sockets) socket.close();
  });

  test('[KEEP-21] a link that has displaced another keeps its place when that one calls again', async () => {
    await using server = await serve({ TABRING_CONNECTIONS: '2', TABRING_KEEPER_IDLE_MS: '60000' });
    for (const room of ['garden', 'kitchen']) {
      await keepRoom(server, { room });
      for (const sockets of ['tabring_connections', 'tabring_socket_links'])
        await expect.poll(() => server.metric(sockets), patience).toBe(0);
    }
    const isLinked = async (room: string): Promise<boolean> => {
      const protocols = protocolsOf({ room, nonce: createSecret(), node: undefined });
      const socket = new WebSocket(server.url.replace('http', 'ws'), protocols, { origin: server.url });
      await once(socket, 'open');
      return socket.protocol === protocols[1];
    };
    expect([await isLinked('garden'), await isLinked('kitchen'), await isLinked('garden')]).toEqual([
      true,
      true,
      false,
    ]);
  });

  test('[KEEP-21] gives a new room the place of one without a write, and of no other, also after a kill', async () => {
    const limit = { TABRING_KEEPER_ROOMS: '2' };
    await using first = await serve({ ...limit, TABRING_KEEPER_IDLE_MS: '60000' });
    await keepRoom(first, { room: 'kitchen' });
    {
      await using looker = await openTab(first, { room: 'blank' });
      await looker.keep();
    }
    await first.stop('SIGKILL');
    await using second = await serve(limit);
    await keepRoom(second, { room: 'garden' });
    await untilAsleep(second);
    await expect(keepRoom(second, { room: 'attic' })).rejects.toMatchObject({ reason: 'full' });
    expect(await nameIn(second, { room: 'kitchen' })).toEqual(['kitchen']);
  });

  test('[KEEP-9] follows a new secret, also if it was asleep, and the old one no longer leads to the room', async () => {
    const old = { room: 'kitchen', secret: createSecret() };
    await using first = await serve();
    await keepRoom(first, old);
    await untilAsleep(first);
    const tab = await openTab(first, old);
    const secret = await tab.rotate();
    await tab.close();
    await first.stop('SIGKILL');
    await using second = await serve();
    expect(await nameIn(second, { ...old, secret })).toEqual(['kitchen']);
    expect(await nameIn(second, old)).toEqual([]);
  });

  test.each([
    ['an ordinary', createSecret],
    ['a sealed', createSealedSecret],
  ])(
    '[KEEP-20] says that a link of %s room was replaced, also after a kill, and keeps no room for it',
    async (_, make) => {
      const oldest = { room: 'kitchen', secret: make() };
      await using first = await serve();
      await keepRoom(first, oldest);
      const tab = await openTab(first, oldest);
      const old = { ...oldest, secret: await tab.rotate() };
      const newest = { ...oldest, secret: await tab.rotate() };
      await tab.close();
      await first.stop('SIGKILL');

      await using second = await serve();
      for (const place of [oldest, old]) {
        await using late = await openTab(second, place);
        expect(late.view().alarms.map(({ code }) => code)).toContain('link-replaced');
        expect(openSync(late).snapshot().replaced).toBe(true);
        expect(await late.put('late', 'tea')).toMatchObject({ quorum: 'under' });
        for (const call of [late.keep, late.rotate])
          await expect(call()).rejects.toThrow(/link of this room was replaced/);
      }
      expect(await second.metric('tabring_kept_rooms')).toBe(1);
      await using current = await openTab(second, newest);
      await current.keep();
      expect(current.view().alarms.map(({ code }) => code)).not.toContain('link-replaced');

      const socket = new WebSocket(second.url.replace('http', 'ws'), { origin: second.url });
      await once(socket, 'open');
      const { room } = keysOf(old.secret, '', old.room);
      socket.send(JSON.stringify(joinOf({ room, id: 'aaaaaaaaaaaa', instance: 'a' })));
      const [welcome] = await once(socket, 'message');
      socket.close();
      expect(JSON.parse(String(welcome)).keeper).toEqual({ isKept: false, hasRoom: false, isReplaced: true });
    },
  );

  test('[SEC-21] takes one of two revocations at once, and a kill does not undo it', async () => {
    const old = { room: '~kitchen', secret: createSecret() };
    await using first = await serve();
    await keepRoom(first, old);
    await using one = await openTab(first, old);
    await using other = await openTab(first, old);
    const outcomes = await Promise.allSettled([one, other].map(revokeInvitation));
    await first.stop('SIGKILL');
    const secrets = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? outcome.value : []));
    expect(secrets).toHaveLength(1);
    await using second = await serve();
    expect(await nameIn(second, { ...old, secret: secrets.join() })).toEqual(['~kitchen']);
    expect(await nameIn(second, old)).toEqual([]);
    expect(await tabring.run('export', `${second.url}/#/r/~kitchen?s=${old.secret}`)).toMatch(/was replaced.*exit 1$/s);
  });

  test('[KEEP-4] [KEEP-6] refuses with a reason', async () => {
    const key = 'the secret of the backend';
    const tokenFor = (room: string): string =>
      `9999999999.${createHmac('sha256', key).update(`9999999999\n\n${room}`).digest('hex')}\n`;
    const limits = { TABRING_KEEPER_ROOMS: '2', TABRING_KEEPER_ROOM_BYTES: '100000' };
    await using server = await serve({ ...limits, TABRING_KEEPER_SECRET: key });
    const refusal = (place: Place, token?: string) => keepRoom(server, place, token).catch((error: unknown) => error);
    const kitchen = { room: 'kitchen', secret: createSecret() };
    expect(await refusal(kitchen)).toMatchObject({ name: 'KeepError', reason: 'token' });
    expect(await refusal(kitchen, tokenFor('garden'))).toMatchObject({ reason: 'token' });
    await keepRoom(server, kitchen, tokenFor('kitchen'));
    await keepRoom(server, kitchen);
    const namesake = { ...kitchen, secret: createSecret() };
    expect(String(await refusal(namesake, tokenFor('kitchen')))).toContain('was used for another room');

    await using large = await openTab(server, { room: 'large' });
    await large.put('film', 'x'.repeat(200_000));
    await expect(large.keep({ token: tokenFor('large') })).rejects.toMatchObject({ reason: 'too-large' });
    await large.delete('film');
    await large.keep();
    expect(await refusal({ room: 'third' }, tokenFor('third'))).toMatchObject({ reason: 'full' });
    expect(await server.metric('tabring_keep_refused_total{reason="full"}')).toBe(1);
  });

  test('[SEAL-8] a full room stores the record of a revocation before the call resolves', async () => {
    await using server = await serve({ TABRING_KEEPER_ROOM_BYTES: '200000' });
    await using tab = await openTab(server, { room: '~kitchen', secret: createSealedSecret() });
    await tab.keep();
    await revokeInvitation(tab);
    await tab.put('name', 'kitchen');
    await tab.keep();
    for (const size of [20_000, 2000, 500])
      for (let index = 0; index < 12; index++) await tab.put(`${size}/${index}`, 'x'.repeat(size));
    await expect.poll(openSync(tab).snapshot, patience).toMatchObject({ keeper: 'full' });
    const secret = await revokeInvitation(tab);
    await tab.close();
    await using invited = await openTab(server, { room: '~kitchen', secret });
    expect((await invited.get('name')).values).toEqual(['kitchen']);
  });

  test('[SYNC-3] without the option keep, devices sync a sealed room that the keeper refuses', async () => {
    await using server = await serve({ TABRING_KEEPER_SECRET: 'the secret of the backend' });
    const invitation = { page: new URL(server.url), room: '~kitchen', secret: createSealedSecret() };
    await using ann = await openNode(invitation, { codec: json(), zone: 'laptop' });
    await ann.put('name', 'kitchen');
    await expect.poll(() => server.log, patience).toMatch(/has refused a room \(token/);
    await using bob = await openNode(invitation, { codec: json(), zone: 'phone' });
    await bob.put('cart', 'tea');
    for (const tab of [ann, bob]) {
      await openSync(tab).whenSynced({ signal: AbortSignal.timeout(10_000) });
      expect(openSync(tab).snapshot()).toMatchObject({ saved: 'devices', keeper: 'none' });
      expect(tab.view().alarms).toEqual([]);
    }
    await revokeInvitation(ann);
  });

  test('[SYNC-8] the option keep shows a refusal and a full room, and saves once the keeper takes it', async () => {
    const key = 'the secret of the backend';
    await using server = await serve({ TABRING_KEEPER_SECRET: key, TABRING_KEEPER_ROOM_BYTES: '100000' });
    let token = 'none yet';
    await using tab = await openNode(
      { page: new URL(server.url), room: 'kitchen' },
      { codec: json(), keep: () => token },
    );
    const sync = openSync(tab);
    await tab.put('name', 'kitchen');
    await expect.poll(sync.snapshot, patience).toMatchObject({ saved: 'device', unsynced: 1, keeper: 'refused' });
    expect(tab.view().alarms).toMatchObject([{ code: 'keeper', message: expect.stringContaining('token') }]);
    await expect.poll(() => server.log, patience).toMatch(/has refused a room \(token/);

    token = `9999999999.${createHmac('sha256', key).update('9999999999\n\nkitchen').digest('hex')}`;
    await sync.whenSynced();
    expect(sync.snapshot()).toMatchObject({ saved: 'server', reach: 'keeper' });
    await tab.put('film', 'x'.repeat(200_000));
    await expect.poll(sync.snapshot, patience).toMatchObject({ saved: 'device', unsynced: 1, keeper: 'full' });
    await expect.poll(() => server.log, patience).toContain('has refused a room (too-large)');
    await tab.delete('film');
    await expect.poll(sync.snapshot, patience).toMatchObject({ saved: 'server', keeper: 'connected' });
  });

  test('[SYNC-6] [SYNC-12] an open tab notices a restored folder and a forgotten room, and ignores a restart', async () => {
    const [rooms, backup] = [join(data, 'rooms'), join(data, 'backup')];
    await using first = await serve();
    const samePort = { PORT: new URL(first.url).port };
    await using tab = await openNode({ page: new URL(first.url), room: 'kitchen' }, { codec: json(), keep: true });
    const sync = openSync(tab);
    const unsynced = new Set<string>();
    sync.subscribe(() => sync.keys().forEach((key) => void unsynced.add(key)));
    /** Waits until these keys, and no others, have been unsynced and are saved again. */
    const expectSaved = async (...keys: string[]) => {
      await expect.poll(() => [[...unsynced].sort(), sync.snapshot().saved], patience).toEqual([keys, 'server']);
      unsynced.clear();
    };
    await tab.put('early', 'tea');
    await expectSaved('early');
    await first.stop('SIGTERM');
    await cp(rooms, backup, { recursive: true });

    await using second = await serve(samePort);
    await tab.put('name', 'kitchen');
    await expectSaved('name');
    await second.stop('SIGTERM');
    await cp(backup, rooms, { recursive: true });

    await using third = await serve(samePort);
    await expectSaved('early', 'name');
    await tabring.run('forget', 'kitchen', '--data', data);
    await expectSaved('early', 'name');
    await tab.close();
    expect(await nameIn(third, { room: 'kitchen' })).toEqual(['kitchen']);
  });

  test('forgets a room by a command, while it runs or not, and when it is unused', async () => {
    await using first = await serve();
    for (const room of ['kitchen', 'garden', 'attic']) await keepRoom(first, { room });
    {
      await using _open = await openTab(first, { room: 'kitchen' });
      expect(await tabring.run('forget', 'kitchen', '--data', data)).toMatch(/^Forgot .*exit 0$/s);
    }
    expect(await first.metric('tabring_kept_rooms')).toBe(2);
    await first.stop('SIGKILL');
    expect(await tabring.run('forget', await idOf('garden'), '--data', data)).toMatch(/exit 0$/);
    expect(await tabring.run('forget', 'garden', '--data', data)).toMatch(/no kept room.*exit 1$/s);
    await using _second = await serve({ TABRING_KEEPER_UNUSED_DAYS: '0.000001' });
    await expect.poll(() => readdir(join(data, 'rooms')), patience).toEqual([]);
  });

  test('[KEEP-7] goes on beside rooms that do not open, and refuses a second server', async () => {
    await using first = await serve();
    for (const room of ['kitchen', 'garden', 'attic']) await keepRoom(first, { room });
    expect(await tabring.run('serve', '--port', '0', '--keep', data)).toMatch(/another server keeps.*exit 1$/s);
    await first.stop('SIGTERM');
    const [garden, attic] = [join(data, 'rooms', await idOf('garden')), join(data, 'rooms', await idOf('attic'))];
    await rm(`${garden}.sqlite`);
    await mkdir(`${garden}.sqlite`);
    for (const end of ['room', 'spare']) await writeFile(`${attic}.${end}`, '{');
    await using second = await serve();
    expect(await nameIn(second, { room: 'kitchen' })).toEqual(['kitchen']);
    await expect(keepRoom(second, { room: 'garden' })).rejects.toMatchObject({ reason: 'failed' });
    await expect
      .poll(() => tabring.run('status', '--data', data), patience)
      .toMatch(/cannot be opened.*cannot be read.*exit 1$/s);
  });

  test('[KEEP-7] refuses a folder that the server would publish', async () => {
    await mkdir(join(data, 'page'));
    await writeFile(join(data, 'page/index.html'), '<!doctype html>');
    const said = await tabring.run('serve', '--static', join(data, 'page'), '--keep', join(data, 'page/kept'));
    expect(said).toMatch(/inside the page.*exit 1$/s);
  });
});

test('[KEEP-4] keep() says so if the server has no keeper, and checks its options', async () => {
  const server = await startServer({});
  try {
    await using tab = await openTab(server, { room: 'kitchen' });
    await expect(tab.keep()).rejects.toMatchObject({ reason: 'no-keeper' });
    await expect(tab.keep({ signal: AbortSignal.abort('stop') })).rejects.toBe('stop');
    await expect(tab.keep(Object({ tokn: 'a' }))).rejects.toThrow('did you mean token');
    expect(tab.view().signaling).toBe('open');
  } finally {
    await server.close();
  }
});
