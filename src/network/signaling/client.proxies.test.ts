/** The signaling client behind a proxy that wants a login or a token, or redirects. */

import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { addressFrom, type SignalingFunction } from '../../api/signaling-function.ts';
import { probeHeaders } from '../../wire/signaling/probe.ts';
import { protocol } from '../../wire/version.ts';
import { SignalingClient } from './client.ts';
import { ServerAddress } from './server-address.ts';

const server = 'wss://old.example/?room=abc';
/** The only address whose sockets are welcomed. */
let admitted = '';
let dialed: string[] = [];

class Socket extends EventTarget {
  constructor({ href }: URL) {
    super();
    dialed.push(href);
    const welcome = new MessageEvent('message', { data: JSON.stringify({ type: 'welcome', protocol, peers: [] }) });
    const events = href === admitted ? [new Event('open'), welcome] : [new Event('close')];
    for (const event of events) setTimeout(() => this.dispatchEvent(event), 10);
  }
  close(): void {}
}

type Proxy = (request: RequestInit, url: URL) => unknown;

function behind(proxy: Proxy, signaling?: SignalingFunction) {
  vi.stubGlobal('fetch', async (url: URL, request: RequestInit) => proxy(request, url));
  const address = new ServerAddress(signaling ? () => addressFrom(signaling) : new URL(server));
  const none = () => undefined;
  const events = { welcome: none, joined: none, left: none, signal: none, changed: none, rejected: none };
  const client = new SignalingClient(address, events);
  onTestFinished(() => client.stop());
  return { client, address };
}

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const fails = () => Promise.reject(new TypeError('Failed to fetch'));
const hangs = () => new Promise<never>(() => undefined);
const says =
  (status: number, headers = {}) =>
  () =>
    new Response(null, { status, headers });
const tabringAt = (url: string) => () => ({ url, headers: new Headers(probeHeaders) });
const redirects =
  (target: () => unknown): Proxy =>
  ({ redirect }) =>
    redirect === 'manual' ? { type: 'opaqueredirect' } : target();

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  vi.stubGlobal('location', new URL('https://old.example/list/'));
  admitted = '';
  dialed = [];
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each<[string, string | undefined, Proxy]>([
  ['no network', undefined, fails],
  ['401', 'login', says(401)],
  ['403', 'login', says(403)],
  ['a login page with 200', 'login', says(200)],
  ['a redirect to another origin', 'login', redirects(fails)],
  ['a redirect within the site', 'login', redirects(tabringAt('https://old.example/login/'))],
  ['a login page at another server of Tabring', 'login', redirects(tabringAt('https://login.example/?next=old'))],
  [
    'the application at the path of the socket',
    'down',
    ({ method }) => new Response(method === 'GET' ? '<meta name="tabring-revision">' : null),
  ],
  ['404', 'refused', says(404)],
  ['502', 'down', says(502)],
  ['502 behind a valid login', 'down', ({ credentials }) => says(credentials === 'omit' ? 401 : 502)()],
])('with %s, the trouble is %s until the next welcome', async (_, trouble, proxy) => {
  const { client, address } = behind(proxy);
  await pass(1000);
  expect([client.serverTrouble, address.movedTo]).toEqual([trouble, undefined]);
  admitted = server;
  await pass(2000);
  expect([client.state, client.serverTrouble]).toEqual(['open', undefined]);
});

test.each<[string, string, Proxy]>([
  ['403', 'login', says(403)],
  ['503 behind a valid login', 'down', ({ credentials }) => says(credentials === 'include' ? 503 : 403)()],
  ['200', 'refused', says(200)],
  ['an answer that the page may not read', 'refused', fails],
])('with %s from another origin, the trouble is %s', async (_, trouble, proxy) => {
  vi.stubGlobal('location', new URL('https://app.example/'));
  const { client } = behind((request, url) => (request.mode === 'no-cors' ? { type: 'opaque' } : proxy(request, url)));
  await pass(1000);
  expect(client.serverTrouble).toBe(trouble);
});

test.each(['https://old.example/', 'https://app.example/'])(
  '[RETRY-4] a logged-out page at %s calls the hook at most 20 times in 30 s',
  async (page) => {
    vi.stubGlobal('location', new URL(page));
    const hook = vi.fn(says(403, probeHeaders));
    const { client } = behind(hook);
    for (let lostLinks = 0; lostLinks < 30; lostLinks++) {
      client.hurry();
      await pass(1000);
    }
    expect(client.serverTrouble).toBe('login');
    expect(dialed.length + hook.mock.calls.length).toBeLessThanOrEqual(20);
    hook.mockImplementation(says(502));
    await pass(6100);
    expect(client.serverTrouble).toBe('down');
    admitted = server;
    await pass(6100);
    expect(client.state).toBe('open');
  },
);

test('a function may return an address relative to the page', async () => {
  admitted = 'wss://old.example/sync/?token=1';
  const { client } = behind(fails, () => '/sync/?token=1');
  await pass(100);
  expect(client.state).toBe('open');
});

test('the client does not make the browser ask for a password', async () => {
  const proxy = vi.fn<Proxy>(says(401, { 'WWW-Authenticate': 'Basic' }));
  behind(proxy);
  await pass(1000);
  expect(new Set(proxy.mock.calls.map(([{ credentials }]) => credentials))).toEqual(new Set(['omit']));
});

test('the client follows its site, and says what the new server needs', async () => {
  const { client, address } = behind(redirects(tabringAt('https://new.example/apps/')));
  await pass(10_000);
  expect([address.movedTo, client.serverTrouble, client.refused]).toEqual([
    'https://new.example/apps/list/',
    'refused',
    false,
  ]);
  expect(client.trouble?.message).toContain('add https://old.example to its TABRING_ORIGINS');
  admitted = 'wss://new.example/apps/?room=abc';
  await pass(5100);
  expect(client.state).toBe('open');
});

test.each([
  ['/signal', undefined],
  ['/', 'https://new.example/list/?team=a'],
])('if all below %s redirects, the page has moved to %s', async (path, movedTo) => {
  vi.stubGlobal('location', new URL('https://old.example/list/?team=a'));
  admitted = 'wss://new.example/signal';
  const moved = redirects(tabringAt('https://new.example/signal'));
  const { client, address } = behind(
    (request, url) => (url.pathname.startsWith(path) ? moved(request, url) : says(200)()),
    () => 'wss://old.example/signal',
  );
  await pass(2000);
  expect([client.state, address.movedTo]).toEqual(['open', movedTo]);
});

test('the client returns when the redirect ends', async () => {
  const proxy = vi.fn(redirects(tabringAt('https://new.example/')));
  const { client, address } = behind(proxy);
  await pass(1000);
  proxy.mockImplementation(says(200));
  admitted = server;
  await pass(5000);
  expect([client.state, address.movedTo]).toEqual(['open', undefined]);
});

test('each socket has a new token', async () => {
  let tokens = 0;
  admitted = `${server}&token=3`;
  const { client } = behind(says(401), () => `${server}&token=${++tokens}`);
  await pass(2000);
  expect([client.state, dialed.length]).toEqual(['open', 3]);
});

test.each([
  ['fails', fails],
  ['hangs', hangs],
  ['returns no address', () => 'secret'],
])('a function that %s is called again, and its last address serves', async (_, broken) => {
  const signaling = vi.fn<SignalingFunction>(broken);
  const { client } = behind(fails, signaling);
  await pass(9000);
  expect([client.isAway, client.serverTrouble]).toEqual([true, undefined]);
  expect(client.trouble?.message).toMatch(/^signaling\(\) failed(?!.*secret)/);
  admitted = server;
  signaling.mockReturnValueOnce(server);
  await pass(6000);
  client.redial();
  await pass(4100);
  expect([client.state, dialed]).toEqual(['open', [server, server]]);
});

test('an address that comes after the end makes no socket', async () => {
  behind(fails, async () => server).client.stop();
  await pass(0);
  expect([dialed, vi.getTimerCount()]).toEqual([[], 0]);
});
