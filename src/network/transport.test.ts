import { protocol } from '../wire/version.ts';
import '../browser/page.fixture.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { gateOf } from '../room/secret/gate.fixture.ts';
import { keysOf } from '../room/secret/keys.ts';
import { parseClientMessage } from '../wire/signaling/client-messages.ts';
import type { Connection, ConnectionEvents } from './links/connection.ts';
import { FakeChannel } from './signaling/channel.fixture.ts';
import { LinkTransport } from './transport.ts';

/** Each connection that is set up is a link at once. */
vi.mock('./webrtc/connection.ts', () => ({
  connectionsOf: () => () => (initiator: boolean, events: ConnectionEvents) => {
    queueMicrotask(() => {
      if (initiator) events.signal({ type: 'offer', sdp: 'offer' });
      events.open();
    });
    const nothing = () => undefined;
    return { signal: nothing, send: nothing, sendPayload: nothing, cut: nothing, close: nothing } satisfies Connection;
  },
}));

const silent = { id: 'bbbbbbbbbbbb', instance: 'theirs' };

/** A signaling server that welcomes each tab to a room whose tabs never answer. */
class Socket extends EventTarget {
  static readonly OPEN = 1;
  static peers = [silent];
  static last: Socket | undefined;
  readyState = 1;

  constructor() {
    super();
    Socket.last = this;
    setTimeout(() => this.dispatchEvent(new Event('open')));
  }

  send(text: string): void {
    const { peers } = Socket;
    const answer = { join: { type: 'welcome', protocol, peers }, ping: { type: 'pong' } }[
      String(JSON.parse(text).type)
    ];
    if (answer) this.hear(answer);
  }

  hear(message: object): void {
    this.dispatchEvent(new MessageEvent('message', { data: JSON.stringify(message) }));
  }

  close(): void {}
}

afterEach(() => {
  Socket.peers = [silent];
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([false, true])(
  '[MEM-28] a tab that sees others, and has no link, is alone after 15 s; its signaling server gone: %s',
  async (isGone) => {
    vi.useFakeTimers();
    vi.stubGlobal('WebSocket', Socket);
    vi.stubGlobal('RTCPeerConnection', class {});
    const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
    const handlers = { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn() };
    transport.start('aaaaaaaaaaaa', handlers);
    const introduced = vi.fn();
    void transport.introduced().then(introduced);
    await vi.advanceTimersByTimeAsync(1000);
    // From now on, the signaling server can be reached, but says nothing.
    vi.spyOn(Socket.prototype, 'send').mockReturnValue();
    if (isGone) Socket.last?.dispatchEvent(Object.assign(new Event('close'), { code: 1006, reason: '' }));
    await vi.advanceTimersByTimeAsync(13_900);
    expect(introduced).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(200);
    expect(introduced).toHaveBeenCalledOnce();
    transport.stop();
  },
);

test('[MEM-27] a tab that is linked with all members there waits for no other tab', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  const [one, two] = ['c', 'd'].map((letter) => ({ id: letter.repeat(12), instance: 'theirs' }));
  if (one === undefined || two === undefined) throw new Error('there are two');
  Socket.peers = [silent, one, two];
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
  transport.start('aaaaaaaaaaaa', { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn() });
  const introduced = vi.fn();
  void transport.introduced().then(introduced);
  // The members that this node remembers.
  transport.dial(['eeeeeeeeeeee']);
  await vi.advanceTimersByTimeAsync(10);
  expect(introduced).not.toHaveBeenCalled();
  transport.dial([]);
  const asks = (from: typeof one) =>
    Socket.last?.hear({ type: 'signal', from, payload: { toInstance: '', attempt: '0', data: '' } });
  asks(one);
  await vi.advanceTimersByTimeAsync(10);
  // The node does not know yet who the members are: the other tabs may be members, too.
  expect(introduced).not.toHaveBeenCalled();
  transport.dial([one.id, two.id, 'eeeeeeeeeeee']);
  await vi.advanceTimersByTimeAsync(10);
  expect(introduced).not.toHaveBeenCalled();
  asks(two);
  await vi.advanceTimersByTimeAsync(10);
  expect(introduced).toHaveBeenCalledOnce();
  transport.stop();
});

test('[NET-6] no alarm blames the network for links that were cut on purpose', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
  transport.start('aaaaaaaaaaaa', { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn() });
  await vi.advanceTimersByTimeAsync(1000);
  transport.cut(['bbbbbbbbbbbb'], 'both');
  await vi.advanceTimersByTimeAsync(20_000);
  expect(transport.troubles()['no-links']).toBeUndefined();
  transport.heal();
  await vi.advanceTimersByTimeAsync(11_000);
  expect(transport.troubles()['no-links']).toContain('no connection could be made');
  transport.stop();
});

test('[SIG-4] a node without a token joins with one of its own, which other tabs do not learn', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  const send = vi.spyOn(Socket.prototype, 'send');
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
  transport.start('aaaaaaaaaaaa', { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn() });
  await vi.advanceTimersByTimeAsync(10);
  const join = parseClientMessage(String(send.mock.calls[0]?.[0]));
  if (join?.type !== 'join') throw new Error('it says first who comes');
  expect(join.token).not.toContain(join.instance);
  transport.stop();
});

/** A socket to a signaling server that is away: it breaks at once, or never opens. */
const away = (breaks: boolean) =>
  class extends EventTarget {
    constructor() {
      super();
      if (breaks) setTimeout(() => this.dispatchEvent(Object.assign(new Event('close'), { code: 1006, reason: '' })));
    }
    close(): void {}
  };

/** A tab of this browser, and to whom it was introduced. */
function tabOf(letter: string, options = {}) {
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room', ...options });
  const handlers = { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn() };
  transport.start(letter.repeat(12), handlers);
  const introduced = vi.fn();
  transport.introduced().then(introduced, introduced);
  return { transport, handlers, introduced };
}

test.each([
  ['away', true, false, 1000, []],
  ['away, and nothing says so', false, false, 4500, []],
  ['there, and takes no socket of this page', true, true, 12_000, expect.objectContaining({ reason: 'refused' })],
])('[SIG-7] the signaling server is %s', async (_, breaks, answers, withinMs, outcome) => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', away(breaks));
  vi.stubGlobal('fetch', async () => (answers ? { type: 'opaque' } : Promise.reject(new TypeError('nobody there'))));
  const { transport, introduced } = tabOf('a');
  // Other tabs of this browser have time to answer.
  await vi.advanceTimersByTimeAsync(190);
  expect(introduced).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(withinMs - 190);
  expect(introduced.mock.calls).toEqual([[outcome]]);
  transport.stop();
  expect(vi.getTimerCount()).toBe(0);
});

const ofTabring = { headers: { 'Cross-Origin-Resource-Policy': 'cross-origin' } };
const noServer = expect.objectContaining({
  name: 'SignalingError',
  message: expect.stringMatching(
    /^there is no signaling server at 127.0.0.1.*signaling: false.*tabring serve.*Workers/,
  ),
});

test.each([
  ['404', [[noServer]], { status: 404 }],
  ['405', [[noServer]], { status: 405 }],
  ['its page', [[noServer]], { status: 200 }],
  ['502', [[[]]], { status: 502 }],
  ['429', [], { status: 429 }],
  ['the header of a signaling server', [], ofTabring],
])('within a second, a new tab judges a host that takes no socket and answers with %s', async (_, outcomes, answer) => {
  vi.useFakeTimers();
  vi.stubGlobal('location', new URL('http://127.0.0.1/'));
  vi.stubGlobal('WebSocket', away(true));
  vi.stubGlobal('fetch', async () => new Response(null, answer));
  const { transport, introduced } = tabOf('a');
  await vi.advanceTimersByTimeAsync(1000);
  expect(introduced.mock.calls).toEqual(outcomes);
  transport.stop();
});

test('[SIG-7] a new node outside of a browser waits for a signaling server that is away', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('nobody there')));
  const { transport, introduced } = tabOf('a', { natives: { WebSocket: away(true) } });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(introduced).not.toHaveBeenCalled();
  expect(FakeChannel.all.size).toBe(0);
  transport.stop();
});

test('[SIG-7] while the signaling server is away, the tabs of one browser have one link a pair, and none with another room', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', away(false));
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  const [a, b] = [tabOf('a'), tabOf('b')];
  const other = tabOf('c', { room: 'other' });
  await vi.advanceTimersByTimeAsync(300);
  expect([a, b].map(({ handlers }) => handlers.up.mock.calls)).toEqual([[['bbbbbbbbbbbb']], [['aaaaaaaaaaaa']]]);
  expect(other.transport.links()).toEqual([]);
  await vi.advanceTimersByTimeAsync(4000);
  expect(b.introduced.mock.calls).toEqual([[['aaaaaaaaaaaa']]]);
  expect(other.introduced.mock.calls).toEqual([[[]]]);
  for (const { transport } of [a, b, other]) transport.stop();
  expect([FakeChannel.all.size, vi.getTimerCount()]).toEqual([0, 0]);
});

test('[SIG-7] [SEC-1] in a closed room a tab of this browser without the secret is no presence', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', away(false));
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  const keys = keysOf('A'.repeat(43), '', 'room');
  const member = tabOf('a', { room: keys.room, gateOf: (self: string) => gateOf(self, keys) });
  const stranger = tabOf('b', { room: keys.room });
  await vi.advanceTimersByTimeAsync(300);
  expect(member.transport.links()).toEqual([]);
  expect(member.transport.rejected().presence).toBeGreaterThan(0);
  for (const { transport } of [member, stranger]) transport.stop();
});

test('[SIG-7] a tab that ended without a goodbye is not waited for once it was asked in vain', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', away(false));
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  const { transport, introduced } = tabOf('c');
  const [{ name } = new FakeChannel('')] = FakeChannel.all;
  new FakeChannel(name).postMessage(JSON.stringify({ from: silent }));
  await vi.advanceTimersByTimeAsync(300);
  expect(transport.unlinked()).toEqual([silent.id]);
  await vi.advanceTimersByTimeAsync(4000);
  expect(transport.unlinked()).toEqual([]);
  expect(introduced.mock.calls).toEqual([[[]]]);
  transport.stop();
});

test('[ROUND-7] when the page is left, the node is told while its links are still open', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
  const states = () => transport.links().map(({ state }) => state);
  const ending = vi.fn(states);
  transport.start('aaaaaaaaaaaa', { up: vi.fn(), down: vi.fn(), message: vi.fn(), changed: vi.fn(), ending });
  await vi.advanceTimersByTimeAsync(10);
  Socket.last?.hear({ type: 'signal', from: silent, payload: { toInstance: '', attempt: '0', data: '' } });
  await vi.advanceTimersByTimeAsync(10);
  page.dispatchEvent(new Event('pagehide'));
  expect(ending).toHaveReturnedWith(['open']);
  expect(states()).not.toContain('open');
  transport.stop();
});
