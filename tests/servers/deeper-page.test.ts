/** Commands and scripts find the signaling server of a page such as /lists/42, where only one path leads to the server. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../cli/check/check.ts';
import { startServer } from '../../signaling-server/server.ts';
import { json, openStore } from '../../src/node/index.ts';
import { openNode } from '../../src/node/open-node.ts';

async function signalingPort(): Promise<number> {
  const server = await startServer({});
  onTestFinished(() => server.close());
  return server.port;
}

/** A proxy that passes sockets on to the port of their path. It refuses the others, or ignores them as Vite does. */
async function startSite(ports: Record<string, number>, others: 'refuses' | 'ignores', html = ''): Promise<string> {
  const site = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(html));
  site.on('upgrade', ({ url = '', headers }, socket) => {
    socket.on('error', () => undefined);
    const port = ports[url.replace(/\?.*/, '')];
    if (port === undefined) {
      if (others === 'refuses') socket.end('HTTP/1.1 404 Not Found\r\n\r\n');
      socket.resume().on('end', () => socket.destroy());
      return;
    }
    const server = connect(port, '127.0.0.1');
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    server.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
    pipeline(socket, server, socket, () => undefined);
  });
  onTestFinished(() => site.close().closeAllConnections());
  await once(site.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(site.address() as AddressInfo).port}`;
}

const sites = [
  ['/', 'ignores'],
  ['/', 'refuses'],
  ['/shop/', 'refuses'],
  ['/shop/lists/', 'ignores'],
] as const;

test.for(sites)('a script finds the server at %s of a site that %s other sockets', async ([path, others]) => {
  const site = await startSite({ [path]: await signalingPort() }, others);
  await using member = await openNode(`${site}${path}#/r/kitchen`, { codec: json() });
  await member.put('tea', 1);
  await using script = await openStore(`${site}/shop/lists/42#/r/kitchen`, { codec: json(), whenAlone: 'reject' });
  expect((await script.get('tea')).values).toEqual([1]);
});

test.for(sites)('the check finds the server at %s of a site that %s other sockets', async ([path, others]) => {
  const html = path === '/' ? '' : `<meta content='${path}' name=tabring-signaling>`;
  const site = await startSite({ [path]: await signalingPort() }, others, html);
  const texts = [];
  for await (const { text } of check(new URL(`${site}/shop/lists/42`))) texts.push(text);
  expect(texts).toContain(`${site.replace('http', 'ws')}${path} is reachable`);
});

const besidePage = '<meta name="tabring-signaling" content="./">';

test.for([
  ['/shop/', `<!-- ${besidePage} -->`],
  ['/shop/', `<base href="/">${besidePage}`],
  ['/', besidePage],
] as const)('the check fails if the server is at %s, and the page has %s', async ([path, html]) => {
  const site = await startSite({ [path]: await signalingPort() }, 'refuses', html);
  const failures = [];
  for await (const { verdict, text } of check(new URL(`${site}/shop/`))) if (verdict === 'FAIL') failures.push(text);
  expect(failures.at(-1)).toContain(`put <meta name="tabring-signaling" content="${path}">`);
});
