import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { webRtcConnections } from './connection.ts';
import { Connectivity } from './connectivity.ts';

const turn = [{ urls: 'turn:example.org', username: 'u', credential: 'c' }];

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(console, 'warn').mockImplementation(() => undefined);
});
afterEach(() => void vi.useRealTimers().restoreAllMocks());

/** The alarm after other tabs were there for this many ms, without a link to any of them. */
async function alarmAfter(
  ms: number,
  options: ConstructorParameters<typeof Connectivity>[0],
  present = 1,
  isAwake = true,
) {
  const connectivity = new Connectivity(options, () => undefined);
  connectivity.ice().catch(() => undefined);
  await vi.advanceTimersByTimeAsync(0);
  connectivity.update(present, 0);
  connectivity.sent('candidate:1 1 udp 1 a.local 9 typ host');
  if (isAwake) connectivity.heard('');
  await vi.advanceTimersByTimeAsync(ms);
  return connectivity.alarm;
}

describe('if others are there and no link opens, an alarm names the likely cause', () => {
  test.each([
    ['no STUN', {}, /^No STUN server is configured.*TABRING_STUN_PORT/],
    [
      'no relay, though only relays may be used',
      { iceTransportPolicy: 'relay' as const },
      /iceTransportPolicy is 'relay'/,
    ],
    ['a relay that does not answer', { iceServers: turn }, /^UDP seems to be blocked.*TCP or TLS/],
    ['a function that throws', { iceServers: () => Promise.reject(new Error('no token')) }, /iceServers\(\).*no token/],
    ['a function that never answers', { iceServers: () => new Promise<never>(() => undefined) }, /has not answered/],
    ['a function that gives nonsense', { iceServers: () => JSON.parse('[{"urls":7}]') }, /iceServers\(\).*must return/],
  ])('%s', async (_, options, words) => {
    expect(await alarmAfter(9_000, options)).toBeUndefined();
    expect(await alarmAfter(10_000, options)).toMatch(words);
  });

  const stun = [{ urls: 'stun:example.org' }];
  const overTls = [{ urls: 'turns:example.org', username: 'u', credential: 'c' }];

  test.each([
    [stun, 'host srflx', 'host srflx', /^These networks need a relay.*tabring keep.*TURN/],
    [stun, 'host', 'host srflx', /^UDP seems to be blocked in this tab's network.*TCP or TLS/],
    [stun, 'host srflx', 'host', /^UDP seems to be blocked in the other tabs' network/],
    [stun, 'host', 'host', /^UDP seems to be blocked: the STUN server answers none.*tabring check/],
    [stun, '', 'host', /^This browser offers no address/],
    [turn, 'host srflx', 'host', /^The TURN server is unreachable, or rejects the credentials/],
    [overTls, 'host', 'host', /^The TURN server is unreachable/],
    [turn, 'host relay', 'host relay', /^The TURN server gives this tab a relay.*external-ip/],
  ])('with %j, own candidates "%s" and those of the peers "%s": %s', async (iceServers, own, peers, words) => {
    const dataOf = (types: string) => types.replaceAll(/\w+/g, 'candidate:1 1 udp 1 192.0.2.1 9 typ $& generation 0');
    const connectivity = new Connectivity({ iceServers }, () => undefined);
    await connectivity.ice();
    connectivity.update(1, 0);
    connectivity.sent(dataOf(own));
    connectivity.heard(dataOf(peers));
    vi.advanceTimersByTime(10_000);
    expect(connectivity.alarm).toMatch(words);
  });

  test('a page without ICE servers uses the signaling server’s, and ignores an invalid list', async () => {
    const fromSignaling = [{ ...turn[0], urls: ['turn:other.example'] }];
    const [own, none, open] = [{ iceServers: turn }, { iceServers: [] }, {}].map(
      (options) => new Connectivity(options, () => undefined),
    );
    for (const servers of [fromSignaling, undefined, 'turn:other.example', [{ urls: 'turn:other.example' }]])
      for (const each of [own, none, open]) each?.takeServers(servers);
    expect((await own?.ice())?.iceServers).toEqual(turn);
    expect((await none?.ice())?.iceServers).toEqual([]);
    expect((await open?.ice())?.iceServers).toEqual(fromSignaling);
  });

  test('peers that never answer prove nothing about the network', async () => {
    expect(await alarmAfter(10_000, {}, 1, false)).toMatch(/put it to sleep/);
    expect(await alarmAfter(10_000, {}, 1, false)).not.toMatch(/NAT/);
  });

  test('ICE servers that are still on their way are no failure', async () => {
    const iceServers = () => new Promise<RTCIceServer[]>((resolve) => setTimeout(resolve, 300, []));
    const connectivity = new Connectivity({ iceServers }, () => undefined);
    connectivity.update(1, 0);
    const said = new Set<string | undefined>();
    for (let attempt = 0; attempt < 6; attempt++) {
      void connectivity.ice();
      for (let ms = 0; ms < 3500; ms += 100) {
        await vi.advanceTimersByTimeAsync(100);
        said.add(connectivity.alarm);
      }
    }
    expect([...said].filter((text) => text?.includes('iceServers() failed'))).toEqual([]);
  });

  test('the alarm says how many others there are', async () => {
    expect(await alarmAfter(10_000, {})).toMatch(/Another tab is in this room/);
    expect(await alarmAfter(10_000, {}, 3)).toMatch(/3 other tabs are in this room/);
  });
});

test('[NET-6] the alarm ends with the first link, and when all others have left', () => {
  const changed = vi.fn();
  const connectivity = new Connectivity({}, changed);
  for (const [present, open] of [
    [2, 1],
    [0, 0],
  ] as const) {
    connectivity.update(2, 0);
    vi.advanceTimersByTime(10_000);
    expect(connectivity.alarm).toBeDefined();
    connectivity.update(present, open);
    expect(connectivity.alarm).toBeUndefined();
  }
  expect(changed).toHaveBeenCalledTimes(2);
  vi.advanceTimersByTime(60_000);
  expect(connectivity.alarm).toBeUndefined();
});

describe('hosted TURN', () => {
  const stun = [{ urls: 'stun:shop.example' }];

  function connectivityWith(options: ConstructorParameters<typeof Connectivity>[0]): Connectivity {
    const connectivity = new Connectivity(options, () => undefined);
    connectivity.takeServers(stun);
    return connectivity;
  }

  test('all attempts of a minute share one call', async () => {
    const iceServers = vi.fn(async () => turn);
    const connectivity = connectivityWith({ iceServers });
    const config = { iceServers: turn, iceTransportPolicy: 'all' };
    expect(await Promise.all([connectivity.ice(), connectivity.ice()])).toEqual([config, config]);
    vi.advanceTimersByTime(59_000);
    await connectivity.ice();
    expect(iceServers).toHaveBeenCalledTimes(1);
    vi.advanceTimersByTime(1000);
    await connectivity.ice();
    expect(iceServers).toHaveBeenCalledTimes(2);
  });

  test('while the function fails, attempts use its last answer and the servers of the signaling server', async () => {
    const iceServers = vi.fn(async (): Promise<RTCIceServer[]> => Promise.reject(new Error('no token')));
    const connectivity = connectivityWith({ iceServers, iceTransportPolicy: 'relay' });
    expect(await connectivity.ice()).toEqual({ iceServers: stun, iceTransportPolicy: 'relay' });
    iceServers.mockResolvedValueOnce(turn);
    expect((await connectivity.ice()).iceServers).toEqual(stun);
    vi.advanceTimersByTime(5000);
    expect((await connectivity.ice()).iceServers).toEqual(turn);
    vi.advanceTimersByTime(60_000);
    expect((await connectivity.ice()).iceServers).toEqual([...turn, ...stun]);
    expect(console.warn).toHaveBeenCalledWith(expect.stringContaining('no token'));
  });

  test('an attempt does not wait for a slow function, and the next one has its answer', async () => {
    const iceServers = () => new Promise<RTCIceServer[]>((resolve) => setTimeout(resolve, 4000, turn));
    const connectivity = connectivityWith({ iceServers });
    const first = connectivity.ice();
    await vi.advanceTimersByTimeAsync(4000);
    expect([(await first).iceServers, (await connectivity.ice()).iceServers]).toEqual([stun, turn]);
  });

  test.each([{ iceServers: turn, ttl: 86_400 }, { iceServers: turn[0] }, { ice_servers: turn }])(
    'the reply %j is taken as it comes',
    async (given) => {
      const reply = JSON.parse(JSON.stringify(given));
      for (const iceServers of [reply, () => reply])
        expect((await connectivityWith({ iceServers }).ice()).iceServers).toEqual(turn);
    },
  );
});

test.each(['RTCPeerConnection', 'createDataChannel'])(
  "if %s throws, the alarm has the browser's words until a connection is created",
  async (failing) => {
    let isAtLimit = true;
    const call = (name: string) => {
      if (isAtLimit && name === failing)
        throw new DOMException('Cannot create so many PeerConnections', 'UnknownError');
    };
    class RTCPeerConnection {
      constructor() {
        call('RTCPeerConnection');
      }
      createDataChannel = () => call('createDataChannel') ?? { close: vi.fn() };
      createOffer = () => new Promise(() => undefined);
      close = vi.fn();
    }
    const connectivity = new Connectivity({}, () => undefined);
    const natives = Object({ webRtc: { RTCPeerConnection } });
    const connect = webRtcConnections(() => connectivity.ice(), Object(), natives, connectivity.created);
    const closed = vi.fn();
    connectivity.update(1, 0);
    for (const _ of [1, 2]) connect(true, Object({ closed }), Object());
    await vi.advanceTimersByTimeAsync(10_000);
    expect(closed.mock.calls).toEqual([['failed'], ['failed']]);
    expect(connectivity.alarm).toMatch(/^This tab cannot create .*so many PeerConnections.*Reload/);
    expect(console.warn).toHaveBeenCalledOnce();

    isAtLimit = false;
    const connection = connect(true, Object({ closed }), Object());
    await vi.advanceTimersByTimeAsync(0);
    expect(connectivity.alarm).toMatch(/^No other tab answers/);
    connection.close();
  },
);
