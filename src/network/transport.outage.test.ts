import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { cut, heal, network, RoomSocket, type ServerState } from './room.fixture.ts';
import { FakeChannel } from './signaling/channel.fixture.ts';
import { LinkTransport } from './transport.ts';

vi.mock('./webrtc/connection.ts', async () => {
  const { roomConnections } = await import('./room.fixture.ts');
  return { connectionsOf: () => roomConnections };
});

const tabs = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(12));
const rounds = 5;

beforeEach(() => {
  heal();
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', RoomSocket);
  vi.stubGlobal('RTCPeerConnection', class {});
  // Each tab has a browser of its own.
  vi.stubGlobal('BroadcastChannel', undefined);
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('nobody there')));
  let drawn = 1;
  vi.spyOn(Math, 'random').mockImplementation(() => {
    drawn = (drawn * 48_271) % 2_147_483_647;
    return drawn / 2_147_483_647;
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

function open(id: string): LinkTransport {
  const transport = new LinkTransport({ signaling: 'ws://127.0.0.1/', room: 'room' });
  transport.start(id, { up: () => {}, down: () => {}, message: () => true, changed: () => {} });
  transport.dial(tabs);
  return transport;
}

test('[NET-8] tabs that have their links do not ask an absent signaling server more often', async () => {
  const transports = tabs.map(open);
  await untilLinked(transports);
  const { tried } = network;
  cut(() => true, 'refused');
  await vi.advanceTimersByTimeAsync(60_000);
  expect((network.tried - tried) / tabs.length).toBeLessThan(20);
  for (const transport of transports) transport.stop();
});

test('[NET-21] a tab stops asking its peers for a member that the signaling server does not list', async () => {
  const transports = tabs.slice(1).map(open);
  await vi.advanceTimersByTimeAsync(10_000);
  const sends = [...network.links.values()].map((link) => vi.spyOn(link, 'sendPayload'));
  await vi.advanceTimersByTimeAsync(30_000);
  expect(sends.map(({ mock }) => mock.calls.length)).toEqual([0, 0, 0, 0, 0, 0]);
  transports.push(...tabs.slice(0, 1).map(open));
  expect(await untilLinked(transports)).toBeLessThan(1000);
  for (const transport of transports) transport.stop();
});

test('[SIG-7] without the server, tabs of one browser link although they have missed each other’s greetings', async () => {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  cut(() => true, 'refused');
  const deaf = vi.spyOn(FakeChannel.prototype, 'postMessage').mockImplementation(() => {});
  const transports = tabs.map(open);
  await vi.advanceTimersByTimeAsync(30_000);
  deaf.mockRestore();
  expect(await untilLinked(transports)).toBeLessThan(8000);
  for (const transport of transports) transport.stop();
});

/** Milliseconds until each has a link to all others. */
async function untilLinked(transports: readonly LinkTransport[]): Promise<number> {
  const since = performance.now();
  const isLinked = (transport: LinkTransport): boolean =>
    transport.links().filter(({ state }) => state === 'open').length === tabs.length - 1;
  while (!transports.every(isLinked)) {
    if (performance.now() - since > 60_000) throw new Error('they are not linked after a minute');
    await vi.advanceTimersByTimeAsync(10);
  }
  return performance.now() - since;
}

test.each<[string, ServerState, number, number]>([
  ['their signaling server is there', 'there', 6000, 1800],
  ['their signaling server is there', 'there', 25_000, 2500],
  ['no socket opens', 'refused', 6000, 1000],
  ['no socket opens', 'refused', 60_000, 2500],
  ['no packet passes', 'silent', 25_000, 5000],
])(
  '[NET-8] tabs in two halves, and %s (%s): after %i ms all are linked again within %i ms',
  async (_, signalingServer, cutMs, withinMs) => {
    const took: number[] = [];
    for (let round = 0; round < rounds; round++) {
      const transports = tabs.map(open);
      await untilLinked(transports);
      // Each round has its cut at another moment between the tabs' repeated messages.
      await vi.advanceTimersByTimeAsync(6000 + 137 * round);
      cut((a, b) => a < 'c' === b < 'c', signalingServer);
      await vi.advanceTimersByTimeAsync(cutMs);
      heal();
      took.push(await untilLinked(transports));
      for (const transport of transports) transport.stop();
      await vi.advanceTimersByTimeAsync(1000);
    }
    expect(Math.max(...took), `${took}`).toBeLessThan(withinMs);
  },
);
