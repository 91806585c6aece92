import { expect, onTestFinished, test, vi } from 'vitest';
import type { StoreOptions } from '../api/api.ts';
import { createSecret } from '../room/secret/keys.ts';
import { joinOf } from '../server/test-client.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { parseClientMessage } from '../wire/signaling/client-messages.ts';
import { asGiven, settingsOf } from './settings.ts';

const settled = (options: StoreOptions<unknown>) => settingsOf(asGiven(options));

const good = { room: 'r', signaling: 'ws://localhost:1' };

test('the defaults are those of the paper', () => {
  const { replication, weight, durability, underQuorum, join } = settled(good);
  expect(replication).toEqual({ n: 3, r: 2, w: 2 });
  expect({ weight, durability, underQuorum, join }).toEqual({
    weight: 1,
    durability: 'strict',
    underQuorum: 'accept',
    join: 'auto',
  });
});

test('R and W that are not given fit a smaller N', () => {
  expect(settled({ ...good, replication: { n: 1 } }).replication).toEqual({ n: 1, r: 1, w: 1 });
});

test.each([
  [{ room: '' }, /room/],
  [{ signaling: 'ftp://localhost' }, /signaling/],
  [{ signaling: 'nonsense' }, /signaling/],
  [{ weight: 0 }, /weight/],
  [{ zone: 'z'.repeat(257) }, /zone/],
  [{ zone: 'a\ud800' }, /zone/],
  [JSON.parse('{"weight":"2"}'), /weight/],
  [JSON.parse('{"zone":7}'), /zone/],
  [JSON.parse('{"replication":{"n":"3"}}'), /replication\.n/],
  [JSON.parse('{"replication":{"N":3}}'), /replication must not have "N": did you mean n/],
  [JSON.parse('{"replication":null}'), /replication/],
  [JSON.parse('{"codec":null}'), /codec/],
  [{ secret: 's' }, /secret/],
  [{ weight: Number.NaN }, /weight/],
  [{ replication: { n: 0 } }, /replication\.n/],
  [{ replication: { n: 2, r: 3 } }, /replication\.r/],
  [{ replication: { w: 1.5 } }, /replication\.w/],
])('an option out of its bounds is a TypeError that names it: %j', (change, name) => {
  expect(() => settled({ ...good, ...change })).toThrow(TypeError);
  expect(() => settled({ ...good, ...change })).toThrow(name);
});

test('the signaling server is the root of the server that the page came from, unless another is named', () => {
  expect(() => asGiven({ room: 'r' })).toThrow('signaling');
  for (const [origin, signaling] of [
    ['https://shop.example', 'wss://shop.example/'],
    ['http://localhost:5173', 'ws://localhost:5173/'],
  ]) {
    vi.stubGlobal('location', { origin, pathname: '/lists/7' });
    expect(asGiven({ room: 'r' })).toMatchObject({ signaling });
    expect(asGiven(good)).toMatchObject(good);
  }
  // The origin of a page that was opened from a file.
  vi.stubGlobal('location', { origin: 'null', protocol: 'file:' });
  expect(() => asGiven({ room: 'r' })).toThrow(/^there is no signaling server .*file:.*three options/);
  expect(asGiven({ room: 'r', signaling: false })).toMatchObject({ signaling: false });
  vi.unstubAllGlobals();
});

test.each<[string, unknown, string | undefined]>([
  ['https://shop.example/list/', '/sync/?key=1', 'wss://shop.example/sync/?key=1'],
  ['https://shop.example/list/#/r/x', './', 'wss://shop.example/list/'],
  ['https://shop.example/list/', 'sync', 'wss://shop.example/list/sync'],
  ['https://shop.example/', '//signal.example', 'wss://signal.example/'],
  ['https://shop.example/', new URL('http://localhost:7420/#/r/x'), 'ws://localhost:7420/'],
  ['blob:https://shop.example/4711', '/sync/', 'wss://shop.example/sync/'],
  ['chrome-extension://clipper/work.js', 'https://shop.example', 'wss://shop.example/'],
  ['chrome-extension://clipper/work.js', '/sync/', undefined],
  ['https://shop.example/', '127.0.0.1:7420', undefined],
  ['https://shop.example/', '', undefined],
  ['https://shop.example/', null, undefined],
])('at %s, the option %j names the server %s', (page, signaling, server) => {
  vi.stubGlobal('location', new URL(page));
  onTestFinished(() => void vi.unstubAllGlobals());
  const read = () => asGiven(Object({ room: 'r', signaling })).signaling;
  if (server === undefined) expect(read).toThrow('signaling must be a URL');
  else expect(read()).toBe(server);
});

test('with a transport and a storage of its own a store needs no signaling server; the page’s storage is named after it', () => {
  const ports = { transport: new MemoryHub().transport(), storage: new MemoryStorage() };
  expect(() => settled({ room: 'r', signaling: '', ports })).not.toThrow();
  expect(() => settled({ room: 'r', signaling: '', ports: { transport: ports.transport } })).toThrow('signaling');
});

test('[SEC-1] only a result of createSecret is taken as a secret, and no error quotes it', () => {
  const secret = createSecret();
  expect(() => settled({ ...good, secret })).not.toThrow();
  const refusal = (options: object): string => {
    try {
      settled({ ...good, ...options });
      return '';
    } catch (error) {
      return String(error);
    }
  };
  const password = 'correct horse battery staple';
  expect(refusal({ secret: password })).toMatch(/^TypeError: .*secret must be a result of createSecret\(\)/);
  expect(refusal({ secret, ports: { transport: new MemoryHub().transport() } })).toMatch(/secret must be left out/);
  for (const text of [refusal({ secret: password }), refusal({ secret: `${secret}=` })]) {
    expect([text.includes(password), text.includes(secret)]).toEqual([false, false]);
  }
});

test.each([
  [{ room: 'r'.repeat(129) }, /room/],
  [{ room: 'a\ud800' }, /room/],
  [{ app: 'a'.repeat(129) }, /app/],
  [{ app: 'a\ud800' }, /app/],
  [JSON.parse('{"replication":7}'), /replication/],
  [JSON.parse('{"iceServers":"stun:example.org"}'), /iceServers/],
  [{ iceServers: [{ urls: 'https://example.org' }] }, /iceServers/],
  [{ iceServers: [{ urls: ['turn:example.org'] }] }, /iceServers/],
  [JSON.parse('{"iceTransportPolicy":"none"}'), /iceTransportPolicy/],
  [JSON.parse('{"join":"later"}'), /join/],
  [JSON.parse('{"signal":{}}'), /signal/],
])('what the signaling server, the browser or a peer would refuse later is a TypeError now: %j', (change, name) => {
  expect(() => settled({ ...good, ...change })).toThrow(TypeError);
  expect(() => settled({ ...good, ...change })).toThrow(name);
});

test.each([
  [{ secert: createSecret() }, 'openStore: options must not have "secert": did you mean secret?'],
  [Object.create({ singal: 1 }), 'openStore: options must not have "singal": did you mean signal?'],
  [{ iceservers: [] }, 'openStore: options must not have "iceservers": did you mean iceServers?'],
  [{ underquorum: 'reject' }, 'openStore: options must not have "underquorum": did you mean underQuorum?'],
])('[SEC-1] an option that is none is refused, with the nearest that there is: %j', (more, message) => {
  expect(() => asGiven(Object.assign(more, good))).toThrow(new TypeError(message));
});

test('[SIG-1] a room has a name that the signaling server takes, and no other', () => {
  const join = (room: string) =>
    parseClientMessage(JSON.stringify(joinOf({ room, id: 'aaaaaaaaaaaa', instance: 'i' })));
  for (const room of ['r', 'r'.repeat(128), '💡', '']) {
    const isTaken = join(room) !== undefined;
    const settings = () => settled({ ...good, room });
    if (isTaken) expect(settings).not.toThrow();
    else expect(settings).toThrow(TypeError);
  }
  expect(join('r'.repeat(129))).toBeUndefined();
});

test('an option is read only once', () => {
  const zones = ['here', '\ud800'];
  const options = Object.defineProperty({ ...good }, 'zone', { get: () => zones.shift() });
  expect(settled(options).zone).toBe('here');
});

test('ICE servers that this browser refuses are a TypeError with its words', () => {
  const iceServers = [{ urls: 'turn:example.org', username: 'u', credential: 'c' }];
  const given = asGiven({ ...good, iceServers });
  for (const server of iceServers) server.credential = '';
  expect(given.iceServers).toEqual([{ urls: 'turn:example.org', username: 'u', credential: 'c' }]);
  // Frameworks wrap the objects that they watch. A wrapped object cannot be cloned.
  const watched = new Proxy([{ urls: new Proxy(['stun:example.org'], {}) }], {});
  expect(asGiven({ ...good, iceServers: { iceServers: watched } as never }).iceServers).toEqual(watched);
  expect(asGiven({ ...good, iceServers: watched }).iceServers).toEqual([{ urls: ['stun:example.org'] }]);
  vi.stubGlobal(
    'RTCPeerConnection',
    class {
      constructor({ iceServers }: RTCConfiguration) {
        if (iceServers) throw new SyntaxError('no such address');
      }
      close = vi.fn();
    },
  );
  expect(() => settled(given)).toThrow(/iceServers must be .* no such address/);
  vi.unstubAllGlobals();
});

test.each([
  new DOMException('Cannot create so many PeerConnections', 'UnknownError'),
  new TypeError('WebRTC is turned off'),
])('valid ICE servers are accepted while each connection fails with %s', (error) => {
  vi.stubGlobal(
    'RTCPeerConnection',
    class {
      constructor() {
        throw error;
      }
    },
  );
  expect(() => settled({ ...good, iceServers: [{ urls: 'stun:example.org' }] })).not.toThrow();
  vi.unstubAllGlobals();
});
