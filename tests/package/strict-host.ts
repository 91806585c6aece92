/** A proxy that serves an application below a path, with the security policy of the manual. All other paths are another site. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { root } from './pack.ts';

const folder = '/apps/ours';
const pathOf = ({ url }: IncomingMessage) => (url?.startsWith(`${folder}/`) ? url.slice(folder.length) : undefined);

export async function behindStrictHost(server: string): Promise<{ url: string } & Disposable> {
  const header = readFileSync(join(root, 'tests/package/app/policy.txt'), 'utf8');
  const policy = header.replace('Content-Security-Policy:', '').trim();
  const { hostname: host, port } = new URL(server);
  const proxy = createServer((asked, response) => {
    const path = pathOf(asked);
    if (path === undefined) return void response.end('Another site');
    const passed = request({ host, port, path, method: asked.method, headers: asked.headers }, (answer) =>
      answer.pipe(
        response.writeHead(answer.statusCode ?? 502, { ...answer.headers, 'content-security-policy': policy }),
      ),
    );
    passed.on('error', () => response.destroy()).end();
  });
  proxy.on('upgrade', (asked, near) => {
    if (pathOf(asked) === undefined) return void near.destroy();
    const far = connect(Number(port), host);
    const lines = Object.entries(asked.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    far.write(`GET ${pathOf(asked)} HTTP/1.1\r\n${lines.join('')}\r\n`);
    pipeline(near, far, near, () => undefined);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}${folder}/`,
    [Symbol.dispose]: () => proxy.close().closeAllConnections(),
  };
}
