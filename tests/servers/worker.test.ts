/** The Worker on workerd, over real sockets: the contract of all hosts, and what only this host does. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { check } from '../../cli/check/check.ts';
import { lineOf } from '../../cli/check/finding.ts';
import { Workerd, type WorkerdOptions } from '../../e2e/support/workerd.ts';
import { crowdContract } from '../../signaling-server/crowd.contract.ts';
import { ann, bob, cat, expectUnharmed, pair } from '../../signaling-server/pair.fixture.ts';
import { startServer } from '../../signaling-server/server.ts';
import { type HostOptions, signalingContract } from '../../signaling-server/signaling.contract.ts';
import worker from '../../src/server/cloudflare/index.ts';
import { SqlReservations } from '../../src/server/cloudflare/sql-reservations.ts';
import { limitsWith, variableName } from '../../src/server/limits.ts';
import { joinOf, TestClient } from '../../src/server/test-client.ts';
import { heartbeat } from '../../src/wire/signaling/protocol.ts';
import { protocol } from '../../src/wire/version.ts';

async function run(options: WorkerdOptions = {}): Promise<Workerd> {
  const workerd = await Workerd.start(options);
  onTestFinished(() => workerd.close());
  return workerd;
}

/** With numbers, booleans and lists, as Wrangler's file may have them. */
function runWith({ limits = {}, origins = [], allowNoOrigin = false, stun, turn }: HostOptions = {}): Promise<Workerd> {
  const variables = {
    ...Object.fromEntries(Object.entries(limits).map(([name, value]) => [variableName(name), value])),
    TABRING_ORIGINS: origins,
    TABRING_ALLOW_NO_ORIGIN: allowNoOrigin,
    TABRING_STUN: stun?.urls ?? [],
    TABRING_TURN: turn?.urls ?? [],
    TABRING_TURN_SECRET: turn && 'secret' in turn ? turn.secret : '',
  };
  return run({ variables });
}

const start = async (options?: HostOptions): Promise<string> => (await runWith(options)).url;
const stranger = 'the token of a stranger';

describe('[EDGE-1] the contract', () => {
  signalingContract({ start });
  crowdContract(start);
});

describe('[EDGE-1] objects and settings', () => {
  test('each label has an object, and all other addresses share one', async () => {
    const workerd = await run();
    const queries = ['?room=3f9', '?room=own&key=1&room=3f9', '?room=a00', '', '?room=3F9', '?room=kitchen'];
    for (const query of queries) await TestClient.open(`${workerd.url}/any/path${query}`);
    expect(await workerd.constructions()).toBe(3);
  });

  test('a page of any name that leads to the Worker may connect', async () => {
    await TestClient.open(await start(), { Host: 'shop.example', Origin: 'https://shop.example' });
  });

  test('[SIG-12] the address that Cloudflare names counts, or its IPv6 /64', async () => {
    const url = await start({ limits: { connectionsPerAddress: 1, joinTimeoutMs: 60_000 } });
    const from = (address: string) => TestClient.open(url, { Origin: url, 'CF-Connecting-IP': address });
    for (const address of ['192.0.2.1', '192.0.2.2', '2001:db8::1']) await from(address);
    for (const address of ['192.0.2.1', '2001:db8::2']) await expect(from(address)).rejects.toThrow('503');
  });

  test.each([
    [{ TABRING_STUN_PORT: 3478 }, 'Workers have no UDP'],
    [{ TABRING_ORIGINS: 'https://shop.example/board' }, 'write https://shop.example'],
    [{ TABRING_PEERS_PER_ROOM: 1.5 }, 'TABRING_PEERS_PER_ROOM'],
    [{ TABRING_TURN_SECRET: 'secret' }, 'TABRING_TURN is not set'],
  ])('/healthz names the wrong setting %j, and no tab gets a socket', async (variables, text) => {
    const { url } = await run({ variables });
    const response = await fetch(`${url}/healthz`);
    expect([response.status, await response.text()]).toEqual([500, expect.stringContaining(text)]);
    await expect(TestClient.open(url)).rejects.toThrow('500');
  });

  test('/healthz names a missing binding', async () => {
    const response = await worker.fetch(new Request('https://shop.example/healthz'), {});
    expect([response.status, await response.text()]).toEqual([500, expect.stringContaining('SIGNALING is not bound')]);
  });
});

describe('[EDGE-2] after hibernation', () => {
  test('clients are still in their rooms', async () => {
    const workerd = await run();
    const members = await pair(workerd.url);
    const elsewhere = await TestClient.join(workerd.url, '🏠'.repeat(64), cat, '€'.repeat(32));
    await elsewhere.hear();
    expect(await workerd.isAwake()).toBe(true);
    await workerd.hibernate();
    await expect.poll(() => workerd.isAwake(), { timeout: 20_000 }).toBe(false);
    await expectUnharmed(members);
    await workerd.hibernate();
    const newcomer = await TestClient.join(workerd.url, '🏠'.repeat(64), ann);
    expect(await newcomer.hear()).toMatchObject({ peers: [{ id: cat, instance: '€'.repeat(32) }] });
    expect(await elsewhere.hear()).toMatchObject({ type: 'joined', peer: { id: ann } });
    expect(await workerd.constructions()).toBe(3);
  });

  test.each(['close', 'terminate'] as const)('the others hear that a socket has ended by %s', async (end) => {
    const workerd = await run();
    const [first, second] = await pair(workerd.url);
    await workerd.hibernate();
    second.socket[end]();
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await workerd.constructions()).toBe(2);
  });

  test('a replaced socket that has not answered its close stays out of the room', async () => {
    const workerd = await run();
    const [first, second] = await pair(workerd.url);
    second.socket.pause();
    const again = await TestClient.join(workerd.url, 'room', bob);
    await again.hear();
    await workerd.hibernate();
    await expectUnharmed([first, again]);
    second.socket.terminate();
    await expectUnharmed([first, again]);
  });

  test('a present node keeps its id, and the sockets of an address still count', async () => {
    const workerd = await runWith({ limits: { connectionsPerAddress: 3, answerTimeoutMs: 4000 } });
    const members = await pair(workerd.url);
    for (const token of [stranger, `the token of ${bob}`]) {
      await workerd.hibernate();
      expect(await (await TestClient.join(workerd.url, 'room', bob, 'two', token)).closed()).toBe(4002);
    }
    await expectUnharmed(members);
    await (await TestClient.join(workerd.url, 'other', cat)).hear();
    await workerd.hibernate();
    await expect(TestClient.open(workerd.url)).rejects.toThrow('503');
  });

  test('[SIG-13] a crowd knows its members, and whose turn it is', async () => {
    const workerd = await runWith({ limits: { crowdedAbove: 4 } });
    const enter = async (letter: string) => {
      const client = await TestClient.open(workerd.url);
      client.say(joinOf({ room: 'hall', id: letter.repeat(12), instance: 'one', isMember: false }));
      const welcome = await client.hear();
      return { client, named: welcome.type === 'welcome' ? welcome.peers.map(({ id }) => id[0]) : [] };
    };
    for (const letter of 'abcd') {
      const { client } = await enter(letter);
      client.say({ type: 'ping', isMember: true });
      expect(await client.hear()).toEqual({ type: 'pong' });
    }
    const named = [];
    for (const letter of 'efgh') {
      await workerd.hibernate();
      named.push((await enter(letter)).named.join(''));
    }
    expect(named).toEqual(['ab', 'cd', 'ab', 'cd']);
  });

  test('an id that has left stays reserved, also after a restart, and no name is stored', async () => {
    const workerd = await run();
    const first = await TestClient.join(workerd.url, 'kitchen', ann);
    await first.hear();
    const second = await TestClient.join(workerd.url, 'kitchen', bob);
    await first.hear();
    second.socket.close();
    expect((await first.hear()).type).toBe('left');
    const claim = async () => (await TestClient.join(workerd.url, 'kitchen', bob, 'two', stranger)).closed();
    await workerd.hibernate();
    expect(await claim()).toBe(4002);
    await workerd.kill();
    const stored = await workerd.stored();
    expect(['reservations', 'kitchen', bob].filter((text) => stored.includes(text))).toEqual(['reservations']);
    await workerd.run();
    expect(await claim()).toBe(4002);
    expect((await (await TestClient.join(workerd.url, 'kitchen', bob, 'two')).hear()).type).toBe('welcome');
  });
});

test('[EDGE-2] if SQLite fails, no id is reserved, and the log says so once', () => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const exec = () => {
    throw new Error('the rows of the day are used up');
  };
  const reservations = new SqlReservations({ exec }, limitsWith({}));
  reservations.add('key', 'proof', 0);
  expect(reservations.proofOf('key', 1)).toBeUndefined();
  expect(log).toHaveBeenCalledOnce();
});

test('[EDGE-3] a welcome asks for a new socket after an hour, and a heartbeat wakes no object', async () => {
  const workerd = await run();
  const client = await TestClient.join(workerd.url, 'room', ann);
  expect(await client.hear()).toEqual({ type: 'welcome', protocol, peers: [], renewalMs: 3_600_000 });
  await workerd.hibernate();
  client.raw(heartbeat.ping);
  expect(await client.hear()).toEqual({ type: 'pong' });
  expect(await workerd.constructions()).toBe(1);
  // The heartbeat of earlier builds.
  client.say({ type: 'ping', isMember: true });
  expect(await client.hear()).toEqual({ type: 'pong' });
  expect(await workerd.constructions()).toBe(2);
});

describe('[EDGE-4] dead sockets', () => {
  test('a silent client is dropped when its object wakes, and one with heartbeats stays', async () => {
    const silenceMs = 5000;
    const workerd = await runWith({ limits: { silenceMs } });
    const [first, silent] = await pair(workerd.url);
    const closed = silent.closed();
    const until = Date.now() + silenceMs + 100;
    await workerd.hibernate();
    await vi.waitUntil(() => Date.now() > until, { timeout: 20_000 });
    first.raw(heartbeat.ping);
    expect(await first.hear()).toEqual({ type: 'pong' });
    const newcomer = await TestClient.join(workerd.url, 'room', cat);
    expect(await newcomer.hear()).toMatchObject({ peers: [{ id: ann }] });
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await closed).toBe(1001);
  });
});

describe('[EDGE-1] the page', () => {
  async function pageFolder(): Promise<string> {
    const folder = await mkdtemp(join(tmpdir(), 'tabring-page-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    await writeFile(join(folder, 'index.html'), '<!doctype html>');
    await writeFile(join(folder, 'main.js'), 'export {};');
    return folder;
  }

  test('the Worker answers as the Node server does', async () => {
    const assets = await pageFolder();
    const workerd = await run({ assets });
    const server = await startServer({ dist: assets, isDemo: false });
    onTestFinished(() => server.close());
    const requests: [string, RequestInit][] = [
      ['/', {}],
      ['/', { method: 'HEAD' }],
      ['/missing.js', { method: 'HEAD', headers: { Accept: 'application/x-tabring-probe' } }],
      ['/', { method: 'POST' }],
      ['/main.js', {}],
      ['/missing.js', {}],
      ['/a/route', { headers: { Accept: 'text/html' } }],
      ['/%23/r/~kitchen?s=secret', { redirect: 'manual' }],
      ['/healthz', {}],
    ];
    const names = [
      'X-Content-Type-Options',
      'Cross-Origin-Resource-Policy',
      'Access-Control-Allow-Origin',
      'Location',
      'Allow',
    ];
    for (const [path, init] of requests) {
      const ask = async (url: string) => {
        const response = await fetch(url + path, init);
        const { status, ok, headers } = response;
        const text = await response.text();
        return { path, status, text: ok && text, headers: names.map((name) => headers.get(name)) };
      };
      expect(await ask(workerd.url)).toEqual(await ask(server.url));
    }
  });

  async function linesOf(page: string, signaling?: string): Promise<string[]> {
    const lines = [];
    const server = signaling === undefined ? undefined : new URL(signaling);
    for await (const finding of check(new URL(page), server)) lines.push(lineOf(finding));
    return lines;
  }

  test('tabring check passes, also with the STUN server that the Worker names', async () => {
    const stun = await startServer({ host: '127.0.0.1', stun: { port: 0 } });
    onTestFinished(() => stun.close());
    const variables = { TABRING_STUN: `127.0.0.1:${stun.stun.state === 'on' && stun.stun.port}` };
    const { url } = await run({ assets: await pageFolder(), variables });
    const verdicts = (await linesOf(url)).map((line) => line.split(/ +/, 2).join(' '));
    expect(verdicts).toEqual(['ok page', 'ok WebSocket', 'ok origin', 'ok STUN', 'note TURN']);
  });

  test('tabring check names the fix for a page from elsewhere, and for a wrong setting', async () => {
    const page = await run({ assets: await pageFolder(), variables: { TABRING_ROOMS: 0 } });
    const signaling = await run();
    expect(await linesOf(page.url, signaling.url)).toContainEqual(
      expect.stringContaining(`TABRING_ORIGINS=${page.url}`),
    );
    expect(await linesOf(page.url)).toContainEqual(expect.stringMatching(/^FAIL +WebSocket .*\/healthz names/));
  });
});
