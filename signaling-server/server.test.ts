/** [SIG-1] and [SIG-2] over real sockets. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Signal } from '../src/signaling/protocol.ts';
import type { Limits } from './limits.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';
import { metric, TestClient } from './test-client.ts';

const ann = 'aaaaaaaaaaaa';
const bob = 'bbbbbbbbbbbb';
const cat = 'cccccccccccc';
const payload: Signal = { toInstance: '', attempt: 'a1', data: 'x' };

let server: RunningServer | undefined;

async function start(options: ServerOptions = {}): Promise<string> {
  server = await startServer(options);
  return server.url;
}

const startWith = (limits: Partial<Limits>) => start({ limits });

/** Two members of a room, which have heard all messages about their joins. */
async function pair(url: string): Promise<[TestClient, TestClient]> {
  const first = await TestClient.join(url, 'room', ann);
  await first.hear();
  const second = await TestClient.join(url, 'room', bob);
  await second.hear();
  await first.hear();
  return [first, second];
}

/** The pair still works: a signal arrives, and no other message came before it. */
async function expectUnharmed([first, second]: [TestClient, TestClient]): Promise<void> {
  first.say({ type: 'signal', to: bob, payload });
  expect(await second.hear()).toEqual({ type: 'signal', from: { id: ann, instance: 'one' }, payload });
  expect(first.unheard).toBe(0);
}

afterEach(async () => {
  await server?.close();
  server = undefined;
});

describe('[SIG-1] introductions', () => {
  it('a newcomer and the members hear of each other', async () => {
    const url = await start();
    const first = await TestClient.join(url, 'room', ann);
    expect(await first.hear()).toEqual({ type: 'welcome', peers: [] });
    const second = await TestClient.join(url, 'room', bob);
    expect(await second.hear()).toEqual({ type: 'welcome', peers: [{ id: ann, instance: 'one' }] });
    expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'one' } });
  });

  it('a signal is relayed with the name of its sender', async () => {
    const url = await start();
    await expectUnharmed(await pair(url));
    expect(await metric(url, 'tabring_relayed_total')).toBe(1);
  });

  it('a sender cannot forge its name, and fields of later builds are ignored', async () => {
    const [first, second] = await pair(await start());
    const lie = { type: 'signal', to: bob, payload, from: { id: cat, instance: 'one' }, later: 1 };
    first.raw(`${JSON.stringify(lie).slice(0, -1)},"__proto__":{"from":1}}`);
    expect(await second.hear()).toEqual({ type: 'signal', from: { id: ann, instance: 'one' }, payload });
    await expectUnharmed([first, second]);
  });

  it('the other members hear at once that a socket has closed', async () => {
    const [first, second] = await pair(await start());
    second.socket.terminate();
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
  });

  it('[SIG-3] a ping is answered, and no other client hears of it', async () => {
    const members = await pair(await start());
    members[0].say({ type: 'ping' });
    expect(await members[0].hear()).toEqual({ type: 'pong' });
    await expectUnharmed(members);
  });

  it('rooms hear nothing of each other', async () => {
    const url = await start();
    const members = await pair(url);
    const stranger = await TestClient.join(url, 'other', cat);
    expect(await stranger.hear()).toEqual({ type: 'welcome', peers: [] });
    stranger.say({ type: 'signal', to: bob, payload });
    stranger.socket.close();
    await stranger.closed();
    await expectUnharmed(members);
    expect(await metric(url, 'tabring_relayed_total')).toBe(1);
  });

  it('if a node has left, its next page load takes its place', async () => {
    const url = await start();
    const [first, second] = await pair(url);
    second.socket.close();
    const reloaded = await TestClient.join(url, 'room', bob, 'two');
    expect(await reloaded.hear()).toEqual({ type: 'welcome', peers: [{ id: ann, instance: 'one' }] });
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'two' } });
    first.say({ type: 'signal', to: bob, payload });
    expect((await reloaded.hear()).type).toBe('signal');
    expect(first.unheard).toBe(0);
  });

  it('the same page load can change its socket, and the other members hear nothing', async () => {
    const url = await start();
    const [first, second] = await pair(url);
    const closed = second.closed();
    const again = await TestClient.join(url, 'room', bob);
    expect(await closed).toBe(4001);
    await again.hear();
    await expectUnharmed([first, again]);
  });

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

describe('[SIG-4] the place of a node', () => {
  it('no stranger can take an id that it learned, whether its node is present or away', async () => {
    const url = await start();
    const [first, second] = await pair(url);
    const stranger = await TestClient.join(url, 'room', cat);
    expect(await stranger.hear()).toMatchObject({ type: 'welcome', peers: [{ id: ann }, { id: bob }] });
    await Promise.all([first.hear(), second.hear()]);
    for (const id of [ann, bob]) {
      for (const instance of ['one', 'two']) {
        for (const token of ['the token of a stranger', undefined]) {
          const claim = await TestClient.open(url);
          claim.say({ type: 'join', room: 'room', id, instance, ...(token !== undefined && { token }) });
          expect(await claim.closed()).toBe(4002);
        }
      }
    }
    await expectUnharmed([first, second]);
    second.socket.close();
    expect((await first.hear()).type).toBe('left');
    const squatter = await TestClient.join(url, 'room', bob, 'two', 'the token of a stranger');
    expect(await squatter.closed()).toBe(4002);
    const back = await TestClient.join(url, 'room', bob, 'two');
    expect((await back.hear()).type).toBe('welcome');
    expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'two' } });
    expect(await metric(url, 'tabring_refused_total{reason="taken"}')).toBe(9);
  });

  it('a node that does not answer loses its place to its own next page load', async () => {
    const url = await startWith({ answerTimeoutMs: 1000 });
    const [first, second] = await pair(url);
    second.socket.pause();
    const reloaded = await TestClient.join(url, 'room', bob, 'two');
    const strangers = await Promise.all(
      [1, 2, 3].map(() => TestClient.join(url, 'room', bob, 'two', 'the token of a stranger')),
    );
    expect((await reloaded.hear()).type).toBe('welcome');
    expect(await Promise.all(strangers.map((stranger) => stranger.closed()))).toEqual([4002, 4002, 4002]);
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'two' } });
    expect(await metric(url, 'tabring_refused_total{reason="silent"}')).toBe(1);
  });

  it('an id stays reserved if the room empties, or if many strangers come and go', async () => {
    const url = await startWith({ peersPerRoom: 2 });
    const first = await TestClient.join(url, 'room', ann);
    await first.hear();
    first.socket.close();
    await first.closed();
    for (const id of [bob, cat, 'dddddddddddd']) {
      const stranger = await TestClient.join(url, 'room', id);
      expect((await stranger.hear()).type).toBe('welcome');
      stranger.socket.close();
      await stranger.closed();
    }
    const squatter = await TestClient.join(url, 'room', ann, 'two', 'the token of a stranger');
    expect(await squatter.closed()).toBe(4002);
    const back = await TestClient.join(url, 'room', ann, 'two');
    expect((await back.hear()).type).toBe('welcome');
  });

  it('an id is reserved for a limited time', async () => {
    const url = await startWith({ keptMs: 300 });
    const [first, second] = await pair(url);
    const begun = performance.now();
    second.socket.terminate();
    expect((await first.hear()).type).toBe('left');
    let heard: string | undefined;
    while (heard !== 'welcome' && performance.now() < begun + 20_000) {
      const other = await TestClient.join(url, 'room', bob, 'two', 'the token of another');
      heard = await other.hear().then(
        ({ type }) => type,
        () => undefined,
      );
    }
    expect(heard).toBe('welcome');
    expect(performance.now() - begun).toBeGreaterThan(250);
  });

  it('a client without tokens can leave and come back', async () => {
    const url = await start();
    for (const instance of ['one', 'two']) {
      const client = await TestClient.open(url);
      client.say({ type: 'join', room: 'room', id: ann, instance });
      expect((await client.hear()).type).toBe('welcome');
      client.socket.close();
    }
  });
});

describe('[SIG-2] a bad frame costs only its sender the connection', () => {
  const join = JSON.stringify({ type: 'join', room: 'room', id: cat, instance: 'one' });
  const signal = { type: 'signal', to: bob, payload };

  it.each<[string, string | Buffer, number]>([
    ['malformed JSON', '{"type":', 1008],
    ['an unknown type', '{"type":"list"}', 1008],
    ['an inherited type', `{"__proto__":${JSON.stringify(signal)}}`, 1008],
    ['a second join', join, 1008],
    ['a frame too long', JSON.stringify({ ...signal, padding: 'x'.repeat(65_536) }), 1009],
    ['a binary frame', Buffer.from(join), 1003],
    ['nesting', '['.repeat(60_000), 1008],
  ])('%s', async (_, frame, code) => {
    const url = await start();
    const members = await pair(url);
    const bad = await TestClient.join(url, 'room', cat);
    await bad.hear();
    await Promise.all(members.map((member) => member.hear()));
    const closed = bad.closed();
    bad.raw(frame);
    expect(await closed).toBe(code);
    const left = await Promise.all(members.map((member) => member.hear()));
    expect(left.map((message) => message.type)).toEqual(['left', 'left']);
    await expectUnharmed(members);
    expect(await metric(url, 'tabring_refused_total{reason="frame"}')).toBe(1);
  });

  it('a signal before the join', async () => {
    const client = await TestClient.open(await start());
    const closed = client.closed();
    client.say({ type: 'signal', to: bob, payload });
    expect(await closed).toBe(1008);
  });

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

describe('[SIG-2] limits', () => {
  it('a socket that does not join in time is closed', async () => {
    const client = await TestClient.open(await startWith({ joinTimeoutMs: 20 }));
    expect(await client.closed()).toBe(1008);
  });

  it('a full room and a server full of rooms give the same answer', async () => {
    const url = await startWith({ peersPerRoom: 2, rooms: 1 });
    const members = await pair(url);
    const third = await TestClient.join(url, 'room', cat);
    expect(await third.closed()).toBe(1013);
    const elsewhere = await TestClient.join(url, 'second room', cat);
    expect(await elsewhere.closed()).toBe(1013);
    await expectUnharmed(members);
  });

  it('a room that too many clients join refuses more, and other rooms do not', async () => {
    const url = await startWith({ roomJoinsPerSecond: 1, roomJoinBurst: 3 });
    const [first] = await pair(url);
    const third = await TestClient.join(url, 'room', cat);
    expect((await third.hear()).type).toBe('welcome');
    third.socket.close();
    const again = await TestClient.join(url, 'room', cat);
    expect(await again.closed()).toBe(1013);
    expect((await (await TestClient.join(url, 'other', cat)).hear()).type).toBe('welcome');
    expect([(await first.hear()).type, (await first.hear()).type, first.unheard]).toEqual(['joined', 'left', 0]);
  });

  it('a member of a full room can come back', async () => {
    const url = await startWith({ peersPerRoom: 2 });
    const [, second] = await pair(url);
    second.socket.close();
    const again = await TestClient.join(url, 'room', bob, 'two');
    expect((await again.hear()).type).toBe('welcome');
  });

  it.each<[string, Partial<Limits>]>([
    ['in all', { connections: 2 }],
    ['from one address', { connectionsPerAddress: 2 }],
  ])('connections are bounded %s, and freed when they close', async (_, limits) => {
    const url = await startWith(limits);
    const [first, second] = await pair(url);
    await expect(TestClient.open(url)).rejects.toThrow('503');
    second.socket.terminate();
    await first.hear();
    await TestClient.open(url);
  });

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

  it('a flood ends the connection of the flooder', async () => {
    const url = await startWith({ messagesPerSecond: 1, messageBurst: 3, messagesWaiting: 10 });
    const members = await pair(url);
    const flooder = await TestClient.join(url, 'room', cat);
    await flooder.hear();
    await Promise.all(members.map((member) => member.hear()));
    const closed = flooder.closed();
    for (let count = 0; count < 500; count += 1) flooder.say({ type: 'signal', to: 'dddddddddddd', payload });
    expect(await closed).toBe(1008);
    await Promise.all(members.map((member) => member.hear()));
    await expectUnharmed(members);
    expect(await metric(url, 'tabring_refused_total{reason="flood"}')).toBe(1);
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
    const url = await startWith({ messagesPerSecond: 10_000, messageBurst: 10_000 });
    const [first, second] = await pair(url);
    second.socket.pause();
    const big = { ...payload, data: 'x'.repeat(49_152) };
    // More than the operating system buffers for a socket.
    const said = 400;
    for (let count = 0; count < said; count += 1) first.say({ type: 'signal', to: bob, payload: big });
    await vi.waitFor(async () => expect(await metric(url, 'tabring_relayed_total')).toBe(said), 10_000);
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
    silent.say({ type: 'join', room: 'room', id: bob, instance: 'one' });
    await first.hear();
    silent.socket.pause();
    expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
    expect(await metric(url, 'tabring_connections')).toBe(1);
    expect(await metric(url, 'tabring_refused_total{reason="silent"}')).toBe(1);
  });
});
