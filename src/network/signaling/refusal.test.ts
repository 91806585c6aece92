/** [SIG-3] The message to a page whose browser opens no socket, although the server answers. */
import { afterEach, expect, test, vi } from 'vitest';
import { blockedByBrowser, diagnose } from './refusal.ts';
import { ServerAddress } from './server-address.ts';

afterEach(() => vi.unstubAllGlobals());

async function told(signaling: string, page: string, origin = new URL(page).origin): Promise<string> {
  const { host, protocol } = new URL(page);
  vi.stubGlobal('location', { host, protocol, origin });
  vi.stubGlobal(
    'fetch',
    async () => new Response(null, { headers: { 'Cross-Origin-Resource-Policy': 'cross-origin' } }),
  );
  return (await diagnose({ kind: 'unopened' }, new ServerAddress(new URL(signaling)))).trouble?.message ?? '';
}

test.each(['192.168.1.20:7420', '[fd00::1]:7420', 'localhost:7420'])(
  'a page that comes from %s by https is told of the certificate alone',
  async (host) => {
    const message = await told(`wss://${host}/`, `https://${host}/#room`);
    expect(message).toMatch(/certificate.*TABRING_CERT/);
    expect(message).not.toContain('TABRING_ORIGINS');
  },
);

test('a page at a name, or from elsewhere, is told of all causes', async () => {
  for (const page of ['https://shop.example/', 'https://elsewhere.example/']) {
    const message = await told('wss://shop.example/', page);
    for (const cause of ['TABRING_HOSTS', 'TABRING_ORIGINS', 'certificate', 'blocks WebSockets'])
      expect(message).toContain(cause);
  }
  expect(await told('ws://192.168.1.20:7420/', 'http://192.168.1.20:7420/')).not.toContain('certificate');
});

test('a page from the disk is named as its browser names it to the server', async () => {
  expect(await told('ws://127.0.0.1:7420/', 'file:///home/me/page.html', 'file://')).toContain('pages from null ');
});

test.each([
  ['https://shop.example/', 'wss://192.168.1.20/', { 'local-network': 'prompt' }, true],
  ['https://shop.example/', 'ws://localhost:7420/', { 'loopback-network': 'denied' }, true],
  ['http://192.168.1.20/', 'ws://127.0.0.1:7420/', { 'local-network-access': 'denied' }, true],
  ['https://shop.example/', 'wss://intranet.example/', { 'local-network': 'denied' }, true],
  ['https://shop.example/', 'wss://[fd00::1]/', { 'local-network': 'granted' }, false],
  ['https://shop.example/', 'wss://192.168.1.20/', {}, false],
  ['https://shop.example/', 'wss://signal.example/', { 'local-network': 'prompt' }, false],
  ['https://shop.example/', 'wss://shop.example/', { 'local-network': 'denied' }, false],
  ['http://192.168.1.20/', 'ws://192.168.1.21/', { 'local-network': 'denied' }, false],
  ['http://localhost:5173/', 'ws://127.0.0.1:7420/', { 'loopback-network': 'prompt' }, false],
])(
  'a page at %s that does not reach %s, with the permissions %j, blames the browser: %s',
  async (page, server, states, isBlamed) => {
    const known = new Map(Object.entries(states));
    const query = async ({ name }: { name: string }) =>
      known.has(name) ? { state: known.get(name) } : Promise.reject(new TypeError(name));
    vi.stubGlobal('location', new URL(page));
    vi.stubGlobal('navigator', { permissions: { query } });
    expect((await blockedByBrowser(new URL(server))) !== undefined).toBe(isBlamed);
  },
);
