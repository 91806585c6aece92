/** The Node server over real sockets: the contract of all hosts, and what only this host does. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Limits } from '../src/server/limits.ts';
import { joinOf, metric, TestClient } from '../src/server/test-client.ts';
import { crowdContract } from './crowd.contract.ts';
import { ann, bob, cat, expectUnharmed, pair, payload } from './pair.fixture.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';
import { signalingContract } from './signaling.contract.ts';

/** The server that was started last. */
let server: RunningServer | undefined;

async function start(options: ServerOptions = {}): Promise<string> {
  const started = await startServer(options);
  onTestFinished(() => started.close());
  server = started;
  return started.url;
}

const startWith = (limits: Partial<Limits>) => start({ limits });

signalingContract({ start, metric });
describe('crowds', () => crowdContract(start));

describe('[SIG-1] start and stop', () => {
  it('stops while clients are connected, and starts again on the same port', async () => {
    const url = await start();
    const [first] = await pair(url);
    await fetch(`${url}/healthz`);
    const closed = first.closed();
    await server?.close();
    expect(await closed).toBe(1001);
    expect(await start({ port: Number(new URL(url).port) })).toBe(url);
    await pair(url);
  });

  it('a taken port is an error, and leaves no timer', async () => {
    const url = await start();
    const timers = vi.spyOn(globalThis, 'setInterval');
    await expect(startServer({ port: Number(new URL(url).port) })).rejects.toMatchObject({ code: 'EADDRINUSE' });
    const left = timers.mock.results.filter(({ value }) => !value._destroyed);
    timers.mockRestore();
    expect(left).toEqual([]);
  });
});

describe('[SIG-2] bad frames', () => {
  it('text that is not UTF-8', async () => {
    const client = await TestClient.open(await start());
    const closed = client.closed();
    client.socket.send(Buffer.from([0xff, 0xfe]), { binary: false });
    expect(await closed).toBe(1007);
  });

  it('a frame in too many pieces', async () => {
    const client = await TestClient.open(await startWith({ fragments: 2 }));
    const closed = client.closed();
    for (const piece of ['{', '"', 't']) client.socket.send(piece, { fin: false });
    expect(await closed).toBe(1008);
  });
});

describe('[SIG-2] flow control', () => {
  it('a client above the rate is slowed down, and loses no message', async () => {
    const url = await startWith({ messagesPerSecond: 200, messageBurst: 5, messagesWaiting: 1000 });
    const [first, second] = await pair(url);
    const begun = performance.now();
    for (let count = 0; count < 45; count += 1) {
      first.say({ type: 'signal', to: bob, payload: { ...payload, attempt: String(count) } });
    }
    for (let count = 0; count < 45; count += 1) {
      expect(await second.hear()).toMatchObject({ payload: { attempt: String(count) } });
    }
    // 45 messages: at most 5 at once, then 200 a second.
    expect(performance.now() - begun).toBeGreaterThan(190);
  });

  it.each(['ping', 'pong'] as const)('a flood of %s frames does so, too', async (kind) => {
    const url = await startWith({ messagesPerSecond: 1, messageBurst: 3 });
    const members = await pair(url);
    const flooder = await TestClient.join(url, 'elsewhere', cat);
    await flooder.hear();
    const closed = flooder.closed();
    for (let count = 0; count < 500; count += 1) flooder.socket[kind]();
    expect(await closed).toBe(1008);
    await expectUnharmed(members);
    expect(await metric(url, 'tabring_refused_total{reason="flood"}')).toBe(1);
  });

  it('a client that reads too slowly misses some messages, and keeps its connection', async () => {
    const url = await startWith({ answerTimeoutMs: 4000, messagesPerSecond: 10_000, messageBurst: 10_000 });
    const [first, second] = await pair(url);
    second.socket.pause();
    const big = { ...payload, data: 'x'.repeat(49_152) };
    // More than the operating system buffers for a socket.
    const said = 400;
    for (let count = 0; count < said; count += 1) first.say({ type: 'signal', to: bob, payload: big });
    // A slow reader still answers, however long a busy machine takes to relay all this.
    const answering = setInterval(() => second.socket.pong(), 10);
    onTestFinished(() => clearInterval(answering));
    await vi.waitFor(async () => expect(await metric(url, 'tabring_relayed_total')).toBe(said));
    second.socket.resume();
    first.socket.close();
    let heard = 0;
    while ((await second.hear()).type === 'signal') heard += 1;
    expect(heard).toBeGreaterThan(0);
    expect(heard).toBeLessThan(said);
  });

  it('a receiver that does not read is dropped', async () => {
    const url = await startWith({ sendBufferBytes: 1024, messagesPerSecond: 10_000, messageBurst: 10_000 });
    const [first, second] = await pair(url);
    second.socket.pause();
    const big = { ...payload, data: 'x'.repeat(49_152) };
    const sending = setInterval(() => first.say({ type: 'signal', to: bob, payload: big }), 1);
    expect((await first.hear()).type).toBe('left');
    clearInterval(sending);
    expect(await metric(url, 'tabring_refused_total{reason="slow"}')).toBe(1);
  });

  it('a client that does not answer pings is dropped, and one that does stays', async () => {
    const url = await startWith({ pingIntervalMs: 1000 });
    const first = await TestClient.join(url, 'room', ann);
    await first.hear();
    const silent = await TestClient.open(url);
    silent.say(joinOf({ room: 'room', id: bob, instance: 'one' }));
    await first.hear();
    silent.socket.pause();
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await metric(url, 'tabring_connections')).toBe(1);
    expect(await metric(url, 'tabring_refused_total{reason="silent"}')).toBe(1);
  });
});
