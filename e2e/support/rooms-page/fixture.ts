/** A test whose `site` serves this page with a keeper, behind a proxy that can hold or refuse its WebSockets. */
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { test as base } from '../../../src/testing/playwright.ts';
import { Tabring } from '../../../tests/servers/keeper.fixture.ts';
import { builtCommand } from '../built-command.ts';
import { bundleOf } from '../bundle.ts';

/** 'stalled': new WebSockets get no answer. */
export const networks = ['online', 'stalled', 'offline'] as const;
type Network = (typeof networks)[number];

async function proxyTo(port: number) {
  let network: Network = 'online';
  const webSockets = new Set<Socket>();
  const stalled = new Set<Socket>();
  const proxy = createServer((near) => {
    near.on('error', () => undefined);
    near.once('data', (request) => {
      if (/^upgrade: websocket/im.test(String(request))) {
        webSockets.add(near);
        if (network === 'stalled') return void stalled.add(near);
      }
      const far = connect(port, '127.0.0.1').on('error', () => near.destroy());
      near.on('close', () => far.destroy());
      const pass = (bytes: Buffer | string): void => {
        // The page itself still loads, as from a service worker.
        const isOfPage = /^sec-fetch-dest: (document|script|worker)/im.test(String(bytes));
        if (network === 'offline' && !isOfPage) near.destroy();
        else far.write(bytes);
      };
      near.on('data', pass);
      pass(request);
      far.pipe(near);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/`,
    setNetwork(next: Network): void {
      for (const socket of next === 'offline' ? webSockets : stalled) socket.destroy();
      network = next;
    },
    close: () => void proxy.close(),
  };
}

let bundle: ReturnType<typeof bundleOf> | undefined;

async function writePage(folder: string): Promise<void> {
  bundle ??= bundleOf(join(import.meta.dirname, 'main.ts'));
  for (const [path, bytes] of await bundle) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), bytes);
  }
  await writeFile(join(folder, 'index.html'), '<!doctype html><script type="module" src="/main.js"></script>');
}

export const test = base.extend<{ site: Awaited<ReturnType<typeof proxyTo>> }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  site: async ({}, use, info) => {
    await writePage(info.outputPath('page'));
    const options = ['--static', info.outputPath('page'), '--keep', info.outputPath('rooms')];
    await using server = await new Tabring(builtCommand()).serve(options, { PORT: '0' });
    const proxy = await proxyTo(Number(new URL(server.url).port));
    await use(proxy);
    proxy.close();
  },
});
