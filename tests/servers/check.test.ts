/** `tabring check` against real servers on loopback: the signaling server, proxies with a mistake, and coturn. */
import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { check, readAddress } from '../../cli/check/check.ts';
import { lineOf } from '../../cli/check/finding.ts';
import { freePort } from '../../e2e/support/free-port.ts';
import { Turn } from '../../e2e/support/turn.ts';
import { type ServerOptions, startServer } from '../../signaling-server/server.ts';

const dist = mkdtempSync(join(tmpdir(), 'tabring-check-'));
writeFileSync(join(dist, 'index.html'), '<!doctype html>');
afterAll(() => rmSync(dist, { recursive: true }));

async function start(options: ServerOptions): Promise<string> {
  const server = await startServer({ dist, ...options });
  onTestFinished(() => server.close());
  return server.url;
}

/** Serves a page, or an error, and knows no WebSocket. */
async function plainServer(status: number): Promise<string> {
  const server = createServer((_, response) => response.writeHead(status, { 'content-type': 'text/html' }).end());
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function linesOf(page: string, signaling?: string): Promise<string[]> {
  const lines = [];
  for await (const finding of check(new URL(page), signaling ? new URL(signaling) : undefined))
    lines.push(lineOf(finding));
  return lines;
}

const command = (args: string[], environment = {}) =>
  new Promise<{ code: unknown; text: string }>((resolve) => {
    const options = { env: { ...process.env, ...environment } };
    execFile(process.execPath, ['cli/main.ts', 'check', ...args], options, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, text: stdout + stderr }),
    );
  });

const failures = (lines: string[]) => lines.filter((line) => line.startsWith('FAIL'));

test('a whole deployment gets a line for each part, with TURN by UDP, TCP and TLS', async ({ skip }) => {
  const lack = Turn.unavailable();
  if (lack !== undefined) return skip(lack);
  await using turn = await Turn.start();
  const url = await start({ stun: { port: 0 }, turn: turn.byAllTransports });
  const { code, text } = await command([`${url}/#/r/~kitchen?s=SECRET`], { NODE_EXTRA_CA_CERTS: turn.certificate });
  expect(text.trimEnd().split('\n')).toEqual([
    `ok    page       ${url}/ is served`,
    `ok    WebSocket  ${url.replace('http', 'ws')}/ is reachable`,
    `ok    origin     pages of ${url} may connect`,
    expect.stringMatching(/^ok {4}STUN {7}stun:127.0.0.1:\d+ sees this machine as 127.0.0.1$/),
    ...turn.byAllTransports.urls.map((each) => `ok    TURN       ${each} relays at 127.0.0.1`),
  ]);
  expect(code).toBe(0);
});

test('a wrong secret of TURN, a certificate that is not trusted, and UDP alone are named', async ({ skip }) => {
  const lack = Turn.unavailable();
  if (lack !== undefined) return skip(lack);
  await using turn = await Turn.start();
  expect(failures(await linesOf(await start({ turn: { ...turn.byAllTransports, secret: 'wrong' } })))).toEqual([
    expect.stringContaining('set TABRING_TURN_SECRET'),
    expect.stringContaining('set TABRING_TURN_SECRET'),
    expect.stringContaining('certificate that is not trusted'),
  ]);
  expect((await linesOf(await start({ turn: turn.options }))).at(-1)).toMatch(/^note {2}TURN .*transport=tcp/);
});

test('if the server is away, the command says so and exits with 1', async () => {
  const { code, text } = await command([`127.0.0.1:${await freePort()}`]);
  expect(text).toMatch(/^FAIL {2}page .* refuses the connection: start the server/);
  expect(text).toMatch(/^note {2}STUN +not checked/m);
  expect(code).toBe(1);
});

test('a page from elsewhere is told which origin to allow', async () => {
  const page = await plainServer(200);
  expect(failures(await linesOf(page, await start({})))).toEqual([
    expect.stringContaining(`set TABRING_ORIGINS=${page}`),
  ]);
  expect(failures(await linesOf(page, await start({ origins: [page] })))).toEqual([]);
});

test('a 403 may come from a proxy, so the WebSocket does not count as reached', async () => {
  const lines = await linesOf(await plainServer(200), await plainServer(403));
  expect(failures(lines)).toEqual([expect.stringContaining('a proxy or firewall may block WebSockets')]);
  expect(lines.join()).not.toContain('is reachable');
});

test.each([
  [200, ['make the proxy forward the Upgrade header']],
  [404, ['serve the page with', 'instead of opening a WebSocket']],
  [502, ['the proxy cannot reach the server', 'the proxy cannot reach the server']],
])('a proxy that answers %i to everything is named with the fix', async (status, fixes) => {
  expect(failures(await linesOf(await plainServer(status)))).toEqual(fixes.map((fix) => expect.stringContaining(fix)));
});

test('a STUN server behind a closed firewall is named with its port', async () => {
  const deaf = createSocket('udp4');
  onTestFinished(() => void deaf.close());
  await once(deaf.bind(0, '127.0.0.1'), 'listening');
  const { port } = deaf.address();
  const url = await start({ stun: { urls: [`stun:127.0.0.1:${port}`] } });
  expect(failures(await linesOf(url))).toEqual([expect.stringContaining(`open UDP port ${port} in the firewall`)]);
});

test.each([
  ['shop.example', 'https://shop.example/'],
  [' "https://shop.example/app/#/r/~a?s=SECRET" ', 'https://shop.example/app/'],
  ['localhost:7420', 'http://localhost:7420/'],
  ['[::1]:7420', 'http://[::1]:7420/'],
  ['wss://shop.example/signal', 'https://shop.example/signal'],
])('the address %s is read as %s', (typed, address) => {
  expect(readAddress(typed).href).toBe(address);
});

test('a text that is no address of a page is refused, and text from a server cannot steer the terminal', () => {
  for (const wrong of ['', 'ftp://shop.example', 'two words'])
    expect(() => readAddress(wrong)).toThrow('give one such as');
  expect(lineOf({ verdict: 'ok', subject: 'STUN', text: 'a\u001b[2J\nb' })).toBe('ok    STUN       a b');
});
