/** [SIG-10] Which origins people can list, how they write them, and which pages may then connect. */
import { afterEach, describe, expect, it } from 'vitest';
import { originsFromEnvironment } from '../src/server/origins.ts';
import { TestClient } from '../src/server/test-client.ts';
import { type RunningServer, startServer } from './server.ts';

let server: RunningServer | undefined;
afterEach(() => server?.close());

const read = (text: string) => originsFromEnvironment({ TABRING_ORIGINS: text }).origins;

async function letsIn(setting: string, ...origins: string[]): Promise<boolean[]> {
  await server?.close();
  server = await startServer(originsFromEnvironment({ TABRING_ORIGINS: setting }));
  const { url } = server;
  return Promise.all(
    origins.map((origin) =>
      TestClient.open(url, { Origin: origin }).then(
        () => true,
        () => false,
      ),
    ),
  );
}

describe('[SIG-10] origins of packed apps', () => {
  it.each([
    'https://localhost',
    'http://localhost',
    'https://tauri.localhost',
    'app://shop',
    'app://.',
    'chrome-extension://abcdefghijklmnopabcdefghijklmnop',
    'moz-extension://0b1f2c3d-0000-4000-8000-000000000000',
    'safari-web-extension://0B1F2C3D-0000-4000-8000-000000000000',
    'vscode-webview://0cq5r1v8h5',
    'file://',
    'null',
  ])('%s may connect only if it is listed', async (origin) => {
    expect(await letsIn('', origin)).toEqual([false]);
    expect(await letsIn(origin, origin, 'https://evil.example')).toEqual([true, false]);
  });

  it('origins that no website can have need no setting', async () => {
    const apps = ['capacitor://localhost', 'ionic://localhost', 'tauri://localhost'];
    expect(await letsIn('', ...apps)).toEqual([true, true, true]);
    expect(await letsIn('', 'capacitor://elsewhere', 'capacitor://localhost.evil.example')).toEqual([false, false]);
    for (const app of apps) expect(await letsIn(app, app)).toEqual([true]);
  });

  it('a listed scheme admits all its pages, since each installed extension has its own name', async () => {
    for (const setting of ['moz-extension://', 'moz-extension://*']) {
      const origins = ['moz-extension://one', 'moz-extension://two', 'chrome-extension://one'];
      expect(await letsIn(setting, ...origins)).toEqual([true, true, false]);
    }
  });
});

describe('origins as people write them', () => {
  it.each([
    [' https://shop.example/ ', ['https://shop.example']],
    ['HTTPS://Shop.Example:443', ['https://shop.example']],
    ['Capacitor://Localhost/', ['capacitor://localhost']],
    [
      'https://a.example https://b.example;http://c.example:80,',
      ['https://a.example', 'https://b.example', 'http://c.example'],
    ],
    ['https://bücher.example', ['https://xn--bcher-kva.example']],
  ])('%j is read as %j', (text, origins) => {
    expect(read(text)).toEqual(origins);
  });

  it.each([
    ['https://shop.example/cart#tea', 'write https://shop.example'],
    ['wss://shop.example', 'write https://shop.example'],
    ['file:///home/me/page.html', 'write file://'],
    ['moz-extension://one/popup.html', 'write moz-extension://one'],
    ['shop.example', 'such as https://shop.example'],
    ['localhost:5173', 'such as https://shop.example'],
    ['*', 'each website separately'],
    ['https://', 'each website separately'],
    ['https://*.shop.example', 'each website separately'],
  ])('%s is refused, with advice on what to write', (text, advice) => {
    expect(() => read(text)).toThrow(`TABRING_ORIGINS: "${text}" is not an origin`);
    expect(() => read(text)).toThrow(advice);
  });
});
