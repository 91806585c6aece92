/** [SIG-3] The message to a page whose browser opens no socket, although the server answers. */
import { afterEach, expect, test, vi } from 'vitest';
import { refusalOf } from './refusal.ts';

afterEach(() => vi.unstubAllGlobals());

async function told(signaling: string, page: string, origin = new URL(page).origin): Promise<string> {
  const { host, protocol } = new URL(page);
  vi.stubGlobal('location', { host, protocol, origin });
  vi.stubGlobal('fetch', async () => ({ type: 'basic', status: 200 }));
  return (await refusalOf({ kind: 'unopened' }, new URL(signaling)))?.message ?? '';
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
    for (const cause of ['TABRING_HOSTS', 'TABRING_ORIGINS', 'certificate']) expect(message).toContain(cause);
  }
  expect(await told('ws://192.168.1.20:7420/', 'http://192.168.1.20:7420/')).not.toContain('certificate');
});

test('a page from the disk is named as its browser names it to the server', async () => {
  expect(await told('ws://127.0.0.1:7420/', 'file:///home/me/page.html', 'file://')).toContain('pages from null ');
});
