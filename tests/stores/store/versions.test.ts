/** Stores beside peers of other builds. The peers are bare transports, whose messages the test writes. */
import { encode as pack } from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import type { TransportHandlers, TransportPort } from '../../../src/api/ports.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { idOf, newDisk, open, optionsOn, ring, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { decode, encode } from '../../../src/wire/codec.ts';
import { decodeGreeting, encodeGreeting } from '../../../src/wire/greeting.ts';
import { protocol } from '../../../src/wire/version.ts';

const id = 'aaaaaaaaaaaa';
const greetingOf = (of: number): Uint8Array => encodeGreeting({ protocol: of, heard: true });

/** `of`: the peer's protocol. */
function peerOf(hub: MemoryHub, of: number) {
  const transport: TransportPort = hub.transport();
  const heard: Uint8Array[] = [];
  const downs: string[] = [];
  const say = (to: string, message: object): void => transport.send(to, pack(message), 'control');
  const status = {
    type: 'status',
    digest: '',
    stored: true,
    extras: [],
    hints: [],
    hidden: false,
    leaves: false,
    looks: ['old'],
  };
  transport.start(id, {
    up: (peer) => transport.send(peer, greetingOf(of), 'control'),
    down: (peer) => downs.push(peer),
    message: (_, bytes) => {
      heard.push(bytes);
      return true;
    },
    changed: () => undefined,
  });
  return { transport, heard, downs, say, status };
}

test.each([
  ['an older build', protocol - 1, /^Tab aaaaaaaaaaaa has an older .* reload that tab/],
  ['a newer build', protocol + 1, /^This tab has an older .* reload this tab/],
])('[NET-5] beside %s a store goes on by itself, and an alarm says which tab to reload', async (_, of, message) => {
  const hub = new MemoryHub();
  const other = peerOf(hub, of);
  const store = await open(hub);
  await until(() => store.view().alarms.length > 0);
  expect(store.view().alarms).toMatchObject([{ code: 'other-version', message: expect.stringMatching(message) }]);
  expect((await within(store.put('cart', ['tea']))).acks).toEqual([idOf(store)]);
  for (let count = 0; count < 40; count++) other.say(idOf(store), other.status);
  await within(store.update('cart', (carts) => [...carts.flat(), 'milk']));
  expect((await within(store.get('cart'))).values).toEqual([['tea', 'milk']]);
  const { links, rejected, members } = store.view();
  expect({ links, rejected, members: members.map((member) => member.id) }).toEqual({
    links: [{ peer: id, state: 'open' }],
    rejected: {},
    members: [idOf(store)],
  });
  expect(other.downs).toEqual([]);
  // The peer has received only greetings.
  expect(other.heard.map(decodeGreeting)).not.toContain(undefined);
  other.transport.stop();
  await until(() => store.view().alarms.length === 0);
});

test('[NET-5] when the other tab is loaded again, as the same node of this build, the alarm ends', async () => {
  const hub = new MemoryHub();
  peerOf(hub, protocol - 1);
  const store = await open(hub);
  await until(() => store.view().alarms.length > 0);
  peerOf(hub, protocol);
  await until(() => store.view().alarms.length === 0);
  expect(store.view().links).toEqual([{ peer: id, state: 'open' }]);
});

test('[NET-3] unknown messages are counted', async () => {
  const hub = new MemoryHub();
  const same = peerOf(hub, protocol);
  const store = await open(hub);
  same.say(idOf(store), { type: 'unknown' });
  same.transport.send(idOf(store), encode({ type: 'ping', seq: 7 }), 'control');
  await until(() =>
    same.heard.map((bytes) => decode(bytes)).some((message) => message.type === 'pong' && message.seq === 7),
  );
  expect(store.view().rejected).toEqual({ message: 1 });
});

test('[NET-5] [MEM-1] a joining node waits for the greetings of those present', async () => {
  const { hub, a } = await ring(2);
  const events = a.view().ring.history;
  const transport = hub.transport();
  const start = transport.start.bind(transport);
  // A link that delivers each message late.
  const slow = (handlers: TransportHandlers) => (peer: string, bytes: Uint8Array) => {
    setTimeout(() => handlers.message(peer, bytes), 300);
    return true;
  };
  transport.start = (self, handlers) => start(self, { ...handlers, message: slow(handlers) });
  const later = await within(openStore({ ...optionsOn(hub), ports: { ...optionsOn(hub).ports, transport } }));
  await until(() => a.view().members.length === 3);
  // One more event: the node has joined. Two would mean that it has also founded a ring.
  expect([a.view().ring.history, later.view().ring.history]).toEqual([events + 1, events + 1]);
  await within(later.close());
});

test('[NET-5] a member that was opened with another build is out of reach until it comes back with this one', async () => {
  const hub = new MemoryHub();
  const disks = [newDisk(), newDisk()];
  const [a, b] = [await open(hub, disks[0]), await open(hub, disks[1])];
  await until(() => a.view().members.filter(({ status }) => status === 'up').length === 2);
  await within(a.put('cart', ['tea']));
  await within(b.close());
  const transport = hub.transport();
  transport.start(idOf(b), {
    up: (peer) => transport.send(peer, greetingOf(protocol - 1), 'control'),
    down: () => undefined,
    message: () => true,
    changed: () => undefined,
  });
  await until(() => a.view().members.some(({ id, status }) => id === idOf(b) && status === 'unreachable'));
  await within(a.update('cart', (carts) => [...carts.flat(), 'milk']));
  const again = await open(hub, disks[1]);
  await until(() => again.view().members.every(({ status }) => status === 'up'));
  await until(async () => (await within(again.get('cart', { r: 1 }))).values.flat().includes('milk'));
  await until(() => a.view().alarms.length === 0);
});
