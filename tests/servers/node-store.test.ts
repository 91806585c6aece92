/** `tabring/node` in this process. tests/package/scripts.spec.ts has the tests of whole processes, and of folders. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import * as forPages from '../../src/index.ts';
import * as forNode from '../../src/node/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { readServer } from '../../src/node/signaling/server-address.ts';

const { createSecret, json, openCollection, openStore, SignalingError, UnreachableError } = forNode;
const codec = json<unknown>();
const patience = { timeout: 25_000 };
let server: RunningServer;

beforeAll(async () => {
  server = await startServer({});
});
afterAll(() => server.close());
afterEach(() => vi.restoreAllMocks());

const linkTo = (room: string): string => `${server.url}/#/r/${room}`;
const warnings = () => vi.spyOn(console, 'warn').mockReturnValue().mock.calls;

test('the entry has all of `tabring`, with the same classes', () => {
  expect({ ...forNode }).toEqual({ ...forPages, openStore });
  expect(openStore).not.toBe(forPages.openStore);
});

test.each([{}, { signaling: 'ws://127.0.0.1:1/' }, { signaling: false as const }])(
  'the openStore of pages names this entry: %j',
  (options) => expect(forPages.openStore({ room: 'kitchen', ...options })).rejects.toThrow('from "tabring/node"'),
);

test('a link, and a name with a server, lead to one room as visitors', async () => {
  const warned = warnings();
  const secret = createSecret();
  const link = `${linkTo('~cove')}?s=${secret}`;
  await using member = await openNode(link, { app: 'shop', codec });
  await using byLink = await openStore(new URL(link), { app: 'shop', codec });
  await using byName = await openStore({ room: '~cove', app: 'shop', secret, signaling: server.url, codec });
  expect([byLink, byName].map((store) => store.view().self.visits)).toEqual([true, true]);
  await byLink.put('list', ['tea']);
  await expect.poll(async () => (await byName.get('list')).values, patience).toEqual([['tea']]);
  await Promise.all([byLink.close(), byName.close()]);
  expect((await member.get('list')).values).toEqual([['tea']]);
  expect(warned).toEqual([]);
});

test.each([
  ['https://shop.example', 'wss://shop.example/'],
  [' http://localhost:7420/rooms/?key=1#/r/kitchen\n', 'ws://localhost:7420/rooms/?key=1'],
  ['WSS://shop.example:8443', 'wss://shop.example:8443/'],
  ['shop.example', 'wss://shop.example/'],
  ['localhost:7420', 'ws://localhost:7420/'],
  ['[::1]:7420', 'ws://[::1]:7420/'],
])('the server %j is %s', (typed, address) => expect(readServer(typed).href).toBe(address));

const room = { room: 'kitchen', signaling: 'ws://127.0.0.1:1' };

test.each([
  [[], /first argument must be an invitation link/],
  [['kitchen'], /not a link to a room/],
  [[{ room: 'kitchen' }], /signaling must be the address/],
  [[{ ...room, signaling: false }], /signaling must be the address/],
  [[{ ...room, signaling: 'ftp://127.0.0.1' }], /signaling must be the address/],
  [[{ signaling: room.signaling }], /room must be/],
  [[{ ...room, secret: 'password' }], /secret must be a result of createSecret/],
  [[{ ...room, fodler: 'data' }], /did you mean folder/],
  [[{ ...room, folder: '' }], /folder must be/],
  [[{ ...room, whenAlone: 'throw' }], /whenAlone must be/],
  [[{ ...room, signalingTimeoutMs: Number.NaN }], /signalingTimeoutMs must be/],
  [[{ ...room, origin: 'shop.example' }], /origin must be/],
  [[{ ...room, udpPorts: 50_000 }], /udpPorts must be/],
  [[room, {}], /second argument must be left out/],
  [['http://127.0.0.1:1/#/r/kitchen', { room: 'garden' }], /the link names the room/],
])('wrong arguments are a TypeError that names them: %j', async (given, message) => {
  const opening = Reflect.apply(openStore, undefined, given);
  await expect(opening).rejects.toThrow(TypeError);
  await expect(opening).rejects.toThrow(message);
});

test('a store that is alone refuses to close with data, and closes once another node takes it', async () => {
  await (await openStore(linkTo('unused'))).close();
  const store = await openStore(linkTo('alone'), { codec });
  await store.put('list', ['tea']);
  const refusal = { name: 'UnsyncedError', unsynced: 1, message: expect.stringMatching(/"folder".*force: true/) };
  await expect(store.close()).rejects.toMatchObject(refusal);
  await store.put('more', ['milk']);
  await using later = await openNode(linkTo('alone'), { codec });
  await store.close();
  expect([(await later.get('list')).values, (await later.get('more')).values]).toEqual([[['tea']], [['milk']]]);
  await expect(openStore(linkTo('empty'), { whenAlone: 'reject' })).rejects.toThrow(UnreachableError);
});

test('a store whose close() has waited in vain for an absent member takes writes, and closes once another has them', async () => {
  const store = await openStore(linkTo('deserted'), { codec });
  const list = await openCollection(store, 'list/');
  const member = await openNode(linkTo('deserted'), { codec, join: 'now' });
  await expect.poll(() => store.view().members.length, patience).toBe(2);
  await member.close();
  await list.set('tea', {});
  await expect(store.close()).rejects.toMatchObject({ name: 'UnsyncedError' });
  await list.set('milk', {});
  expect([...list.snapshot().items.keys()]).toEqual(['milk', 'tea']);

  await using later = await openNode(linkTo('deserted'), { codec, join: 'now' });
  await expect.poll(async () => (await later.get('list/milk')).values.length, patience).toBe(1);
  await list.set('rice', {});
  await store.close();
  expect((await later.get('list/rice')).values).toHaveLength(1);
});

test('a visitor refuses to close with a deletion that no other node has', async () => {
  await using member = await openNode(linkTo('deleting'), { codec });
  const { context } = await member.put('list', ['tea']);
  const store = await openStore(linkTo('deleting'), { codec });
  store.faults.cut([member.view().self.id]);
  await expect.poll(() => store.view().members[0]?.status, patience).not.toBe('up');
  await store.delete('list', { context });
  for (const call of [1, 2])
    await expect(store.close(), `call ${call}`).rejects.toMatchObject({ name: 'UnsyncedError', unsynced: 1 });
  store.faults.heal([member.view().self.id]);
  await store.close();
  expect((await member.get('list')).values).toEqual([]);
});

test('a store that is alone ends silently by force, and with a warning by its signal', async () => {
  const warned = warnings();
  const end = new AbortController();
  const forced = await openStore(linkTo('forced'), { codec });
  const aborted = await openStore(linkTo('aborted'), { codec, signal: end.signal });
  for (const store of [forced, aborted]) await store.put('list', ['tea']);
  await forced.close({ force: true });
  await forced.close();
  expect([forced.closed.aborted, warned]).toEqual([true, []]);
  end.abort();
  await expect.poll(() => warned).toEqual([[expect.stringContaining('cannot confirm that other nodes have its key')]]);
  expect(aborted.closed.aborted).toBe(true);
});

test('a close() beside a call that closes the store in any case ends as that one does', async () => {
  const forced = await openStore(linkTo('twice-forced'), { codec });
  const disposed = await openStore(linkTo('twice-disposed'), { codec });
  for (const store of [forced, disposed]) await store.put('list', ['tea']);
  await Promise.all([forced.close(), forced.close({ force: true })]);
  const lost = { status: 'rejected', reason: { name: 'UnreachableError' } };
  expect(await Promise.allSettled([disposed.close(), disposed[Symbol.asyncDispose]()])).toMatchObject([lost, lost]);
  expect([forced.closed.aborted, disposed.closed.aborted]).toEqual([true, true]);
});

test('a store that has founded its room hands its data to a later visitor when its signal aborts', async () => {
  const warned = warnings();
  const end = new AbortController();
  const first = await openStore(linkTo('founded'), { codec, signal: end.signal });
  await first.put('list', ['tea']);
  await using later = await openNode(linkTo('founded'), { codec, join: 'visit' });
  end.abort();
  await expect.poll(() => first.closed.aborted, patience).toBe(true);
  expect((await later.get('list')).values).toEqual([['tea']]);
  expect(later.view().members.filter(({ status }) => status !== 'left')).toHaveLength(1);
  expect(warned).toEqual([]);
});

test('edits of a collection that wait at the close reach the room, or cause an error', async () => {
  const editAndClose = async (): Promise<void> => {
    await using store = await openStore(linkTo('edits'));
    const list = await openCollection(store, 'list/');
    void list.set('tea', { done: false }).catch(() => undefined);
  };
  await expect(editAndClose()).rejects.toThrow(UnreachableError);
  await using member = await openNode(linkTo('edits'));
  await editAndClose();
  await expect.poll(async () => (await member.get('list/tea')).found, patience).toBe('value');
});

test("a collection of a store in memory opens with the room's items", async () => {
  await using member = await openNode(linkTo('reads'));
  await (await openCollection(member, 'list/')).set('tea', { done: false });
  await using script = await openStore(linkTo('reads'));
  expect((await openCollection(script, 'list/')).get('tea')).toEqual({ done: false });
});

test('close delivers the hints of a visitor, and rejects if their owner stays away', async () => {
  await using member = await openNode(linkTo('hints'), { codec });
  const open = () => openStore(linkTo('hints'), { codec, whenAlone: 'reject' });
  const [healed, apart] = [await open(), await open()];
  await Promise.all(
    [healed, apart].map(async (store, at) => {
      store.faults.cut([member, healed, apart].filter((other) => other !== store).map((other) => other.view().self.id));
      await expect.poll(() => store.view().members[0]?.status, patience).not.toBe('up');
      expect((await store.put(`key ${at}`, at)).acks).toEqual([store.view().self.id]);
    }),
  );
  const refused = expect(apart.close()).rejects.toThrow(UnreachableError);
  healed.faults.heal([member.view().self.id]);
  await healed.close();
  expect((await member.get('key 0')).values).toEqual([0]);
  await refused;
  expect(apart.closed.aborted).toBe(true);
});

test('a server that is away, or no signaling server, is a SignalingError', async () => {
  const files = createServer((_, response) => response.writeHead(404).end());
  await once(files.listen(0, '127.0.0.1'), 'listening');
  const signaling = `127.0.0.1:${(files.address() as AddressInfo).port}`;
  const wrong = openStore({ room: 'kitchen', signaling, signalingTimeoutMs: Number.POSITIVE_INFINITY });
  await expect(wrong).rejects.toThrow(/^there is no signaling server at 127.0.0.1/);
  files.removeAllListeners('request').on('request', (_, response) => response.writeHead(502).end());
  const away = openStore({ room: 'kitchen', signaling, signalingTimeoutMs: 300 });
  await expect(away).rejects.toThrow(SignalingError);
  await expect(away).rejects.toThrow(/has not answered within 0.3 s/);
  files.close().closeAllConnections();
});
