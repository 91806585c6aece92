import { beforeEach, describe, expect, test, vi } from 'vitest';
import { gateOf } from '../../room/secret/gate.fixture.ts';
import { createSecret, keysOf } from '../../room/secret/keys.ts';
import type { Gate } from '../../room/secret/open-gate.ts';
import { FrameWriter } from '../../wire/frames.ts';
import type { Connection } from '../links/connection.ts';
import { webRtcConnections } from './connection.ts';

/** Replaces simple-peer. The other end gets each message at once, in order. */
const { FakePeer } = vi.hoisted(() => {
  class FakePeer {
    static readonly all: FakePeer[] = [];
    readonly _channel = { bufferedAmount: 0, addEventListener: () => undefined };
    readonly _pc = { localDescription: { sdp: '' }, remoteDescription: { sdp: '' } };
    readonly listeners = new Map<string, (data?: unknown) => void>();
    other: FakePeer | undefined;
    destroyed = false;
    constructor() {
      FakePeer.all.push(this);
    }
    on(event: string, listener: (data?: unknown) => void): void {
      this.listeners.set(event, listener);
    }
    tell(event: string, data?: unknown): void {
      if (!this.destroyed) this.listeners.get(event)?.(data);
    }
    send(data: Uint8Array): void {
      const copy = data.slice();
      queueMicrotask(() => this.other?.tell('data', copy));
    }
    destroy(): void {
      this.destroyed = true;
      queueMicrotask(() => this.other?.tell('close'));
    }
  }
  return { FakePeer };
});
vi.mock('simple-peer', () => ({ default: FakePeer }));

const certificate = (first: string): string =>
  `a=fingerprint:sha-256 ${[first, ...Array.from({ length: 31 }, () => '00')].join(':')}`;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** One end of a link, and a log of its events. */
function end(gate: Gate, peer: Gate, isStarter: boolean) {
  const log: string[] = [];
  const link: Connection = webRtcConnections(async () => ({}), gate)(
    isStarter,
    {
      signal: () => undefined,
      interrupted: () => undefined,
      open: () => {
        log.push('open');
        link.send(encoder.encode(`from ${gate.self.id}`), 'control');
      },
      message: (bytes) => log.push(decoder.decode(bytes)) > 0,
      payload: () => true,
      rejected: (reason) => log.push(`rejected: ${reason}`),
      closed: (why) => log.push(why),
    },
    peer.self,
  );
  return { link, log };
}

async function connected(one: Gate, other: Gate) {
  const [a, b] = [end(one, other, true), end(other, one, false)];
  await Promise.resolve();
  const [first, second] = FakePeer.all;
  if (first === undefined || second === undefined) throw new Error('two connections');
  [first.other, second.other] = [second, first];
  for (const peer of [first, second]) {
    const isFirst = peer === first;
    peer._pc.localDescription.sdp = certificate(isFirst ? '01' : '02');
    peer._pc.remoteDescription.sdp = certificate(isFirst ? '02' : '01');
  }
  return { a, b, first, second };
}

const settled = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));
const keys = keysOf(createSecret(), '', 'kitchen');
const [idA, idB] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb'];

beforeEach(() => {
  FakePeer.all.length = 0;
});

describe('[SEC-1] a link of a closed room', () => {
  test('is open once both ends have proved that they have the secret, and then carries messages', async () => {
    const { a, b, first, second } = await connected(gateOf(idA, keys), gateOf(idB, keys));
    first.tell('connect');
    expect(a.log).toEqual([]);
    await settled();
    second.tell('connect');
    await settled();
    expect([a.log, b.log]).toEqual([
      ['open', `from ${idB}`],
      ['open', `from ${idA}`],
    ]);
  });

  test('opens if the browser shows the answer only after it has opened the channel', async () => {
    const { a, b, first, second } = await connected(gateOf(idA, keys), gateOf(idB, keys));
    const answer = first._pc.remoteDescription;
    Object.assign(first._pc, { remoteDescription: null });
    first.tell('connect');
    second.tell('connect');
    await settled();
    first._pc.remoteDescription = answer;
    first.tell('connect');
    await settled();
    expect([a.log[0], b.log[0]]).toEqual(['open', 'open']);
  });

  test('opens if the browser loses what the responder sends before it has received anything', async () => {
    const { a, b, first, second } = await connected(gateOf(idA, keys), gateOf(idB, keys));
    second.other = undefined;
    second.tell('connect');
    await settled();
    second.other = first;
    first.tell('connect');
    await settled();
    expect([a.log[0], b.log[0]]).toEqual(['open', 'open']);
  });

  test('never opens, and ends, if one end has another secret', async () => {
    const stranger = gateOf(idB, keysOf(createSecret(), '', 'kitchen'));
    const { a, b, first } = await connected(gateOf(idA, keys), stranger);
    first.tell('connect');
    await settled();
    expect([a.log, b.log].flat()).not.toContain('open');
    expect(a.log.at(-1)).toMatch(/malformed|ended/);
    expect(FakePeer.all.map(({ destroyed }) => destroyed)).toContain(true);
  });

  test('ends if the peer sends something else first', async () => {
    const message = new FrameWriter();
    message.push(encoder.encode('a message'), 'control', 0);
    for (const said of [message.next(), new Uint8Array(1025).fill(1), 'text']) {
      FakePeer.all.length = 0;
      const { a, first } = await connected(gateOf(idA, keys), gateOf(idB, keys));
      first.tell('data', said);
      expect(a.log).toEqual(['rejected: proof', 'malformed']);
      expect(first.destroyed).toBe(true);
    }
  });

  test('does not open if the peer keeps silent, or does not finish its proof', async () => {
    const { a, first, second } = await connected(gateOf(idA, keys), gateOf(idB, keys));
    second.tell = () => undefined;
    first.tell('connect');
    await settled();
    a.link.send(encoder.encode('too early'), 'control');
    first.tell('data', Uint8Array.of(1, 1, ...new Uint8Array(34)));
    await settled();
    expect(a.log).toEqual([]);
  });
});

test('[SEC-1] a link of a room without a secret is open at once', async () => {
  const { a, b, first } = await connected(gateOf(idA, undefined), gateOf(idB, undefined));
  first.tell('connect');
  expect(a.log).toEqual(['open']);
  await settled();
  expect(b.log).toEqual(['open', `from ${idA}`]);
});

test('[NET-1] without a secret too, the responder opens second, so the browser loses none of its messages', async () => {
  const { a, b, first, second } = await connected(gateOf(idA, undefined), gateOf(idB, undefined));
  second.other = undefined;
  second.tell('connect');
  await settled();
  second.other = first;
  first.tell('connect');
  await settled();
  expect([a.log, b.log]).toEqual([
    ['open', `from ${idB}`],
    ['open', `from ${idA}`],
  ]);
});
