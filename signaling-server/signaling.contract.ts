/** The behaviour of every host of signaling, over real sockets: the Node server and the Worker run these tests ([EDGE-1]). */
import { createHmac } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import type { Limits } from '../src/server/limits.ts';
import { joinOf, TestClient } from '../src/server/test-client.ts';
import { ann, bob, cat, expectUnharmed, pair, payload } from './pair.fixture.ts';
import type { ServerOptions } from './server.ts';

export type HostOptions = Pick<ServerOptions, 'limits' | 'origins' | 'allowNoOrigin' | 'stun' | 'turn'>;

export interface Host {
  /** Starts a server until the end of the test, and returns its address. */
  start(options?: HostOptions): Promise<string>;
  /** Absent if the host has no metrics. */
  metric?(url: string, name: string): Promise<number>;
}

export function signalingContract({ start, metric }: Host): void {
  const startWith = (limits: Partial<Limits>) => start({ limits });

  async function expectCounted(url: string, name: string, count: number): Promise<void> {
    if (metric !== undefined) expect(await metric(url, name)).toBe(count);
  }

  describe('[SIG-1] introductions', () => {
    it('a newcomer and the members hear of each other', async () => {
      const url = await start();
      const first = await TestClient.join(url, 'room', ann);
      expect(await first.hear()).toMatchObject({ type: 'welcome', peers: [] });
      const second = await TestClient.join(url, 'room', bob);
      expect(await second.hear()).toMatchObject({ type: 'welcome', peers: [{ id: ann, instance: 'one' }] });
      expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'one' } });
    });

    it('a signal is relayed with the name of its sender', async () => {
      const url = await start();
      await expectUnharmed(await pair(url));
      await expectCounted(url, 'tabring_relayed_total', 1);
    });

    it('a sender cannot forge its name, and unknown fields are ignored', async () => {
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
      expect(await stranger.hear()).toMatchObject({ type: 'welcome', peers: [] });
      stranger.say({ type: 'signal', to: bob, payload });
      stranger.socket.close();
      await stranger.closed();
      await expectUnharmed(members);
      await expectCounted(url, 'tabring_relayed_total', 1);
    });

    it('if a node has left, its next page load takes its place', async () => {
      const url = await start();
      const [first, second] = await pair(url);
      second.socket.close();
      const reloaded = await TestClient.join(url, 'room', bob, 'two');
      expect(await reloaded.hear()).toMatchObject({ type: 'welcome', peers: [{ id: ann, instance: 'one' }] });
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
            claim.say(joinOf({ room: 'room', id, instance, ...(token !== undefined && { token }) }));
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
      await expectCounted(url, 'tabring_refused_total{reason="taken"}', 9);
    });

    it('a node that does not answer loses its place to its own next page load', async () => {
      const url = await startWith({ answerTimeoutMs: 1000 });
      const [first, second] = await pair(url);
      second.socket.pause();
      const reloaded = await TestClient.join(url, 'room', bob, 'two');
      const claim = async () => (await TestClient.join(url, 'room', bob, 'two', 'the token of a stranger')).closed();
      const claims = Promise.all([claim(), claim(), claim()]);
      expect((await reloaded.hear()).type).toBe('welcome');
      expect(await claims).toEqual([4002, 4002, 4002]);
      expect(await first.hear()).toEqual({ type: 'left', peer: { id: bob, instance: 'one' } });
      expect(await first.hear()).toEqual({ type: 'joined', peer: { id: bob, instance: 'two' } });
      await expectCounted(url, 'tabring_refused_total{reason="silent"}', 1);
    });

    it('a node that answers keeps its place against a copy of itself', async () => {
      const url = await startWith({ answerTimeoutMs: 4000 });
      const members = await pair(url);
      const copy = await TestClient.join(url, 'room', bob, 'two');
      expect(await copy.closed()).toBe(4002);
      await expectUnharmed(members);
    });

    it("a stranger's claim does not end the socket of a node that is slow to answer", async () => {
      const url = await startWith({ answerTimeoutMs: 10 });
      const [first, second] = await pair(url);
      second.socket.pause();
      const stranger = await TestClient.join(url, 'room', bob, 'two', 'the token of a stranger');
      expect(await stranger.closed()).toBe(4002);
      second.socket.resume();
      await expectUnharmed([first, second]);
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

    it('above the most reserved ids, the oldest is free again', async () => {
      const url = await startWith({ keptIds: 1 });
      const first = await TestClient.join(url, 'room', ann);
      await first.hear();
      for (const id of [bob, cat]) {
        const visitor = await TestClient.join(url, 'room', id);
        await first.hear();
        visitor.socket.close();
        expect((await first.hear()).type).toBe('left');
      }
      expect(await (await TestClient.join(url, 'room', cat, 'two', 'the token of a stranger')).closed()).toBe(4002);
      const other = await TestClient.join(url, 'room', bob, 'two', 'the token of a stranger');
      expect((await other.hear()).type).toBe('welcome');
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
        client.say(joinOf({ room: 'room', id: ann, instance }));
        expect((await client.hear()).type).toBe('welcome');
        client.socket.close();
      }
    });
  });

  describe('[SIG-47] a client of another protocol is told which side to update, and meets nobody', () => {
    const join = joinOf({ room: 'room', id: cat, instance: 'one' });

    it.each([
      ['no number', undefined, 4004, /this page or script has an older version/, 2500],
      ['a lower number', join.protocol - 1, 4004, /this page or script has an older version/, 2500],
      ['a higher number', join.protocol + 1, 4005, /the server has an older version/, 0],
    ])('%s', async (_, protocol, code, text, leastMs) => {
      const url = await start();
      const members = await pair(url);
      const other = await TestClient.open(url);
      const closed = new Promise((resolve) => other.socket.once('close', (...end) => resolve(end.map(String))));
      const begun = performance.now();
      other.raw(JSON.stringify({ ...join, protocol }));
      expect(await closed).toEqual([String(code), expect.stringMatching(text)]);
      expect(performance.now() - begun).toBeGreaterThan(leastMs);
      expect([other, ...members].map(({ unheard }) => unheard)).toEqual([0, 0, 0]);
      await expectUnharmed(members);
      await expectCounted(url, `tabring_refused_total{reason="${code === 4004 ? 'older' : 'newer'}-client"}`, 1);
    });
  });

  describe('[SIG-2] a bad frame costs only its sender the connection', () => {
    const join = JSON.stringify(joinOf({ room: 'room', id: cat, instance: 'one' }));
    const signal = { type: 'signal', to: bob, payload };

    it.each<[string, string | Buffer, number]>([
      ['malformed JSON', '{"type":', 1008],
      ['an unknown type', '{"type":"list"}', 1008],
      ['an inherited type', `{"__proto__":${JSON.stringify(signal)}}`, 1008],
      ['a second join', join, 1008],
      ['a frame too long', JSON.stringify({ ...signal, padding: 'x'.repeat(65_536) }), 1009],
      ['a frame too long in UTF-8', JSON.stringify({ ...signal, padding: '€'.repeat(22_000) }), 1009],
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
      await expectCounted(url, 'tabring_refused_total{reason="frame"}', 1);
    });

    it('a signal before the join', async () => {
      const client = await TestClient.open(await start());
      const closed = client.closed();
      client.say({ type: 'signal', to: bob, payload });
      expect(await closed).toBe(1008);
    });
  });

  describe('[SIG-2] limits', () => {
    it('a socket that does not join in time is closed', async () => {
      const client = await TestClient.open(await startWith({ joinTimeoutMs: 300 }));
      const closed = client.closed();
      // workerd sends its close at once, but keeps the connection of a client that has never spoken for 10 s more.
      await vi.waitUntil(() => client.socket.readyState !== client.socket.OPEN, 20_000);
      client.socket.terminate();
      expect(await closed).toBe(1008);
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
      const visit = [{ type: 'joined' }, { type: 'left' }];
      // The third join is within the burst. On a slow machine, the rate admits a few more.
      const codes: number[] = [];
      while (codes.at(-1) !== 1013 && codes.length < 30) {
        const visitor = await TestClient.join(url, 'room', cat);
        visitor.socket.once('message', () => visitor.socket.close(1000));
        codes.push(await visitor.closed());
        if (codes.at(-1) === 1000) expect([await first.hear(), await first.hear()]).toMatchObject(visit);
      }
      expect([codes[0], codes.at(-1)]).toEqual([1000, 1013]);
      expect((await (await TestClient.join(url, 'other', cat)).hear()).type).toBe('welcome');
      expect(first.unheard).toBe(0);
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
      await expectCounted(url, 'tabring_refused_total{reason="flood"}', 1);
    });

    it('[SIG-12] an address that connects faster than the rate is refused', async () => {
      const url = await startWith({ joinsPerSecond: 1, joinBurst: 1 });
      const tries = Array.from({ length: 40 }, () => TestClient.open(url).then(() => 'open', String));
      const outcomes = await Promise.all(tries);
      expect(outcomes).toContain('open');
      expect(outcomes).toContainEqual(expect.stringContaining('429'));
    });
  });

  describe('[SIG-10] origins', () => {
    it('only pages of the same host may connect', async () => {
      const url = await start();
      const { host } = new URL(url);
      await TestClient.open(url, { Origin: `https://${host}` });
      for (const origin of ['http://evil.example', 'null', `${url}.evil.example`, 'http://127.0.0.1']) {
        await expect(TestClient.open(url, { Origin: origin })).rejects.toThrow('403');
      }
      await expectCounted(url, 'tabring_refused_total{reason="origin"}', 4);
    });

    it('a listed origin may connect, at any host', async () => {
      const url = await start({ origins: ['https://shop.example'] });
      await TestClient.open(url, { Origin: 'https://shop.example' });
      await TestClient.open(url, { Origin: 'https://shop.example', Host: 'signaling.example' });
      await expect(TestClient.open(url, { Origin: 'http://shop.example' })).rejects.toThrow('403');
    });

    it('a client without an origin is refused, unless the option allows it', async () => {
      await expect(TestClient.open(await start(), {})).rejects.toThrow('403');
      await TestClient.open(await start({ allowNoOrigin: true }), {});
    });
  });

  it('[NET-6] a welcome names the STUN servers, and has credentials of its receiver for TURN', async () => {
    const stun = { urls: ['stun:stun.shop.example:3478'] };
    const turn = { urls: ['turn:turn.shop.example:3478'], secret: 'a sécret' };
    const client = await TestClient.join(await start({ stun, turn }), 'room', ann);
    const welcome = await client.hear();
    const [username = ''] = new RegExp(`\\d+:${ann}`).exec(JSON.stringify(welcome)) ?? [];
    const credential = createHmac('sha1', turn.secret).update(username).digest('base64');
    expect(welcome).toMatchObject({ iceServers: [stun, { urls: turn.urls, username, credential }] });
  });
}
