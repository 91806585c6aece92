/** The socket link between a tab and its keeper, below the stores. */

import { once } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import { HelloExchange } from '../../src/network/socket/hello.ts';
import { KeeperCall } from '../../src/network/socket/keeper-call.ts';
import { createKeyPair } from '../../src/room/secret/key-pair.ts';
import { createSecret, keysOf } from '../../src/room/secret/keys.ts';
import { openGate } from '../../src/room/secret/open-gate.ts';
import { protocolsOf, withLinkRequest } from '../../src/wire/signaling/link-request.ts';
import { heartbeat } from '../../src/wire/signaling/protocol.ts';
import { protocol } from '../../src/wire/version.ts';
import { keeperId, startRoom, tabId } from './socket-link.fixture.ts';

afterEach(() => void vi.unstubAllGlobals());

const request = () => protocolsOf({ room: 'room', nonce: createSecret() });

async function linkedTab(room: Awaited<ReturnType<typeof startRoom>>) {
  const tab = room.openTab();
  await expect.poll(() => [room.keeper.log, tab.transport.signaling()]).toEqual([['up'], 'open']);
  return tab;
}

test('[LINK-1] a tab is linked, greeted and introduced before the keeper has got any message of it', async () => {
  await using room = await startRoom();
  const tab = room.openTab();
  tab.first.change = () => [];
  expect(await tab.transport.introduced()).toEqual([keeperId]);
  expect([tab.log, room.keeper.log, tab.transport.signaling()]).toEqual([['up', 'greeting'], [], 'connecting']);
});

test.each([true, false])(
  '[LINK-2] messages pass in both directions, encrypted; with a secret: %s',
  async (hasSecret) => {
    await using room = await startRoom({ hasSecret });
    const tab = await linkedTab(room);
    tab.say('buy tea');
    room.keeper.say('stored');
    await expect.poll(() => [room.keeper.log.at(-1), tab.log.at(-1)]).toEqual(['buy tea', 'stored']);
    expect(Buffer.concat(tab.first.sent).toString('latin1')).not.toMatch(/buy tea|token|tttt/);
    expect(tab.sockets.map(({ url }) => new URL(url).search)).toEqual([
      expect.stringMatching(/^\?tabring-id=[\da-f]{32}&room=\w{3}$/),
      new URL(tab.first.url).search,
    ]);
  },
);

test('[LINK-2] a tab sends nothing to a keeper with another secret', async () => {
  await using room = await startRoom();
  const tab = room.openTab({ keys: keysOf(createSecret(), '', 'room') });
  await once(tab.first, 'close');
  expect([tab.log, tab.first.sent, tab.transport.rejected().proof]).toEqual([[], [], 1]);
});

test('[LINK-2] the keeper refuses a recorded visit, and keeps the link of its tab', async () => {
  await using room = await startRoom();
  const tab = await linkedTab(room);
  const again = room.openSocket(['tabring', tab.first.protocol]);
  await once(again, 'open');
  for (const bytes of tab.first.sent) again.send(bytes);
  await once(again, 'close');
  expect(room.keeper.log).toEqual(['up']);
  expect(await room.metrics()).toContain('{reason="proof"} 1');
});

test.each([
  ['changed', (bytes: Buffer) => [bytes.reverse()], ['up', 'down', 'up']],
  ['repeated', (bytes: Buffer) => [bytes, bytes], ['up', 'add one', 'down', 'up']],
])('[LINK-2] a %s message ends the link, and the tab makes another', async (_, change, log) => {
  await using room = await startRoom();
  const tab = await linkedTab(room);
  await expect.poll(() => tab.first.sent).toHaveLength(3);
  tab.first.change = change;
  tab.say('add one');
  await expect.poll(() => room.keeper.log).toEqual(log);
});

test('[LINK-3] a server without a keeper takes the socket for signaling, and carries no data', async () => {
  await using room = await startRoom({ hasKeeper: false });
  const tab = room.openTab();
  await tab.transport.introduced();
  expect([tab.sockets.length, tab.first.protocol, tab.first.sent]).toEqual([1, 'tabring', []]);
  tab.first.send(Buffer.from('buy tea'));
  expect((await once(tab.first, 'close'))[0]).toBe(1003);
});

test.each([
  ['another room', protocolsOf({ room: 'other', nonce: '' })],
  ['another node', protocolsOf({ room: 'room', nonce: '', node: tabId })],
  ['a malformed request', ['tabring', `tabring-link-${protocol}.%`]],
  ['another protocol', protocolsOf({ room: 'room', nonce: '' }).map((each) => each.replace(`-${protocol}.`, '.'))],
])('[LINK-3] a socket for %s is one of signaling', async (_, protocols) => {
  await using room = await startRoom();
  const socket = room.openSocket(protocols);
  await once(socket, 'open');
  expect(socket.protocol).toBe('tabring');
});

test('[LINK-6] behind a proxy that drops subprotocols, a tab links by a URL that does not name its room', async () => {
  await using room = await startRoom({ dropsSubprotocols: true });
  const tab = await linkedTab(room);
  tab.say('buy tea');
  await expect.poll(() => room.keeper.log.at(-1)).toBe('buy tea');
  const [first, signaling, link] = tab.sockets.map(({ url }) => new URL(url));
  expect(signaling).toEqual(first);
  expect(link?.search).toMatch(/^\?tabring-id=\w+&tabring-link=[\w-]+&room=\w{3}$/);
  const sent = JSON.parse(Buffer.from(link?.searchParams.get('tabring-link') ?? '', 'base64url').toString());
  expect(Object.keys(sent)).toEqual(['nonce', 'node']);
});

test.each([
  ['room', true],
  ['a guess', false],
])(
  '[LINK-6] in a room without a secret, the logged URL of a link admits the client of "%s": %s',
  async (name, isIn) => {
    await using room = await startRoom({ hasSecret: false });
    const read = vi.fn();
    const call = new KeeperCall(name, keeperId, {
      answered: (socket, hello) =>
        read(new HelloExchange('tab', socket, openGate(tabId), createKeyPair()).read(hello)?.id),
      failed: vi.fn(),
    });
    call.waitOnOwn(room.openSocket([], withLinkRequest(room.address, { ...call.request, room: undefined })) as never);
    await expect.poll(() => read.mock.calls).toEqual([[isIn ? keeperId : undefined]]);
    call.cancel();
  },
);

test('[LINK-3] a call by URL ends at the first answer of a server that has taken it for signaling', async () => {
  await using room = await startRoom({ hasKeeper: false });
  const failed = vi.fn();
  const call = new KeeperCall('room', keeperId, { answered: vi.fn(), failed });
  const socket = room.openSocket([], withLinkRequest(room.address, call.request));
  call.waitOnOwn(socket as never);
  expect(String((await once(socket, 'message'))[0])).toBe(heartbeat.pong);
  expect(failed).toHaveBeenCalledOnce();
});

test('[LINK-4] an upload above the rate is slowed down, and arrives whole', async () => {
  await using room = await startRoom({ limits: { linkBytesPerSecond: 1_000_000 } });
  const tab = await linkedTab(room);
  const begun = performance.now();
  tab.transport.send(keeperId, new Uint8Array(3_000_000), 'bulk');
  await expect.poll(() => room.keeper.log).toEqual(['up', '3000000 bytes']);
  expect(performance.now() - begun).toBeGreaterThan(1800);
});

test.each([
  ['no hello', undefined, 'join'],
  ['a long message', Buffer.alloc(16_401), 'frame'],
  ['text', 'hello', 'frame'],
  ['a short hello', Buffer.alloc(3), 'proof'],
])('[LINK-4] the server closes a link that sends %s', async (_, message, reason) => {
  await using room = await startRoom({ limits: message ? {} : { joinTimeoutMs: 50 } });
  const socket = room.openSocket(request());
  await once(socket, 'open');
  if (message) socket.send(message);
  await once(socket, 'close');
  expect(await room.metrics()).toContain(`{reason="${reason}"} 1`);
  await expect.poll(room.metrics).toContain('tabring_socket_links 0');
});

test('[LINK-4] an address that has all its links still gets signaling, and a link when one is free', async () => {
  await using room = await startRoom({ limits: { connectionsPerAddress: 1, joinTimeoutMs: 60_000 } });
  const other = room.openSocket(request());
  await once(other, 'open');
  const tab = room.openTab();
  await expect.poll(() => tab.transport.signaling()).toBe('open');
  expect(tab.log).toEqual([]);
  other.close();
  await expect.poll(() => room.keeper.log).toEqual(['up']);
});

test.each([
  ['another token', { token: 'the token of a stranger' }],
  ['the same token', {}],
])('[SIG-4] a page with %s does not get the link of a node that answers', async (_, options) => {
  await using room = await startRoom({ hasSecret: false });
  await linkedTab(room);
  await once(room.openTab(options).first, 'close');
  expect(room.keeper.log).toEqual(['up']);
});

test('[SIG-4] the next page of a node gets its dead link, with all that it has sent meanwhile', async () => {
  await using room = await startRoom();
  (await linkedTab(room)).first.die();
  const next = room.openTab();
  await expect.poll(() => next.log).toContain('up');
  next.say('buy tea');
  await expect.poll(() => room.keeper.log).toEqual(['up', 'down', 'up', 'buy tea']);
});

test('[LINK-4] a tab replaces a socket on which its messages get no answer', async () => {
  await using room = await startRoom();
  const tab = await linkedTab(room);
  tab.first.die();
  await vi.waitFor(() => {
    tab.say('buy tea');
    expect(room.keeper.log.slice(0, 4)).toEqual(['up', 'down', 'up', 'buy tea']);
  });
});

test.each(['resume', 'visibilitychange', 'online'])(
  '[NET-20] at "%s", a tab keeps a living link, and replaces a dead one',
  async (type) => {
    const page = new EventTarget();
    await using room = await startRoom();
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
    const tab = await linkedTab(room);
    page.dispatchEvent(new Event(type));
    await once(tab.first, 'message');
    await expect.poll(() => tab.transport.signaling()).toBe('open');
    expect(tab.log).toEqual(['up', 'greeting']);
    tab.first.die();
    page.dispatchEvent(new Event(type));
    await expect.poll(() => tab.log).toEqual(['up', 'greeting', 'down', 'up', 'greeting']);
  },
);

test('[LINK-4] the server cuts a link that answers no ping', async () => {
  await using room = await startRoom({ limits: { pingIntervalMs: 300, closeTimeoutMs: 10 } });
  (await linkedTab(room)).first.die();
  await expect.poll(() => room.keeper.log.slice(0, 2)).toEqual(['up', 'down']);
});

test('[NET-12] a link that was hung up is made again when the keeper dials the tab', async () => {
  await using room = await startRoom();
  const tab = await linkedTab(room);
  tab.transport.dial([], { isMember: false, hangUp: [keeperId] });
  await expect.poll(() => room.keeper.log).toContain('down');
  room.keeper.transport.dial([tabId]);
  await expect.poll(() => room.keeper.log).toEqual(['up', 'down', 'up']);
});
