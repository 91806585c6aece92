import { beforeEach, describe, expect, test, vi } from 'vitest';
import { newSecretPayload } from '../../room/revocation/rotation.ts';
import { createSecret } from '../../room/secret/keys.ts';
import { goodbye, hangingUp, healing, ping, pong } from '../links/link-payloads.ts';
import { SignalRouter } from './signal-router.ts';

const a = { id: 'aaaaaaaaaaaa', instance: 'of a' };
const b = { id: 'bbbbbbbbbbbb', instance: 'of b' };
const c = { id: 'cccccccccccc', instance: 'of c' };
const signal = { toInstance: '', attempt: '1', data: 'x' };
const encode = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));

/** The messages that this node sent, decoded, with their receivers. */
let sent: { to: string; message: unknown }[] = [];
const neighbour = (name: { id: string; instance: string }) => ({
  peer: name.id,
  instance: name.instance,
  sendPayload: (payload: Uint8Array) =>
    sent.push({ to: name.id, message: JSON.parse(new TextDecoder().decode(payload)) }),
  end: vi.fn(),
  hangUp: vi.fn(),
  cut: vi.fn(),
});

function introductions(neighbours = [neighbour(a), neighbour(c)], present: string[] = []) {
  const world = {
    neighbours: () => neighbours,
    relays: () => neighbours,
    direct: (peer: string) => (present.includes(peer) ? (['room'] as const) : []),
    send: vi.fn(),
    receive: vi.fn(),
    replaced: vi.fn(),
    lineage: vi.fn(),
    other: vi.fn(() => true),
  };
  return { world, is: new SignalRouter(world) };
}

beforeEach(() => {
  sent = [];
});

describe('[SIG-1] introductions over links', () => {
  test('a signal goes one hop on, with the sender that the link knows', () => {
    const { is, world } = introductions();
    expect(is.payload(neighbour(a), encode({ type: 'signal', to: c.id, payload: signal }))).toBe(true);
    expect(sent).toEqual([{ to: c.id, message: { type: 'signal', from: a, payload: signal } }]);
    expect(world.receive).not.toHaveBeenCalled();
  });

  test('a relayed signal is taken here, and never relayed again', () => {
    const { is, world } = introductions();
    expect(is.payload(neighbour(c), encode({ type: 'signal', from: b, payload: signal }))).toBe(true);
    expect(world.receive).toHaveBeenCalledExactlyOnceWith(b, signal, c.id);
    expect(sent).toEqual([]);
  });

  test('a signal for a peer without a link is dropped, and is no offence', () => {
    const { is } = introductions();
    expect(is.payload(neighbour(a), encode({ type: 'signal', to: b.id, payload: signal }))).toBe(true);
    expect(sent).toEqual([]);
  });

  test('a neighbour cannot exceed its relay budget', () => {
    const { is } = introductions();
    const greedy = neighbour(a);
    for (let i = 0; i < 1000; i++) is.payload(greedy, encode({ type: 'signal', to: c.id, payload: signal }));
    expect(sent.length).toBeGreaterThan(10);
    expect(sent.length).toBeLessThan(100);
  });

  test('[SEC-3] a new secret of the room is reported, and an invalid one is refused', () => {
    const { is, world } = introductions();
    const secret = createSecret();
    expect(is.payload(neighbour(a), newSecretPayload(secret))).toBe(true);
    expect(world.replaced).toHaveBeenCalledExactlyOnceWith(secret);
    for (const wrong of [undefined, '', 7, secret.slice(1), [secret]])
      expect(is.payload(neighbour(a), encode({ type: 'secret', secret: wrong }))).toBe(false);
    expect(world.replaced).toHaveBeenCalledOnce();
  });

  test('a goodbye ends its link, and a heal its cut', () => {
    const { is } = introductions();
    const [leaving, healed] = [neighbour(a), neighbour(c)];
    expect([is.payload(leaving, goodbye), is.payload(healed, healing)]).toEqual([true, true]);
    expect([leaving.end.mock.calls, leaving.cut.mock.calls]).toEqual([[[]], []]);
    expect([healed.end.mock.calls, healed.cut.mock.calls]).toEqual([[], [[undefined]]]);
  });

  test('[NET-12] a peer that needs no link hangs up', () => {
    const { is } = introductions();
    const peer = neighbour(a);
    expect(is.payload(peer, hangingUp)).toBe(true);
    expect([peer.hangUp.mock.calls, peer.end.mock.calls]).toEqual([[[]], []]);
  });

  test('questions for this node’s view, and answers, go to the node above', () => {
    const { is, world } = introductions();
    for (const type of ['ask', 'digest']) expect(is.payload(neighbour(a), encode({ type }))).toBe(true);
    expect(world.other).toHaveBeenLastCalledWith(a.id, encode({ type: 'digest' }));
    world.other.mockReturnValue(false);
    expect(is.payload(neighbour(a), encode({ type: 'ask' }))).toBe(false);
  });

  test('a sender cannot choose its name', () => {
    const { is } = introductions();
    const forged = { type: 'signal', to: c.id, from: b, payload: signal };
    expect(is.payload(neighbour(a), encode(forged))).toBe(true);
    expect(sent).toEqual([{ to: c.id, message: { type: 'signal', from: a, payload: signal } }]);
  });
});

describe('[NET-5] payloads of another protocol', () => {
  test('unknown fields are left out', () => {
    const { is, world } = introductions();
    const later = { ...signal, later: 1 };
    expect(is.payload(neighbour(a), encode({ type: 'signal', later: 1, to: c.id, payload: later }))).toBe(true);
    expect(sent).toEqual([{ to: c.id, message: { type: 'signal', from: a, payload: signal } }]);
    expect(is.payload(neighbour(a), encode({ type: 'signal', from: { ...b, later: 1 }, payload: later }))).toBe(true);
    expect(world.receive).toHaveBeenCalledExactlyOnceWith(b, signal, a.id);
    const leaving = neighbour(a);
    expect(is.payload(leaving, encode({ type: 'bye', why: 'a reload' }))).toBe(true);
    expect(leaving.end).toHaveBeenCalledOnce();
  });

  test('[SIG-4] a peer that asks whether this node is there gets an answer', () => {
    const { is } = introductions();
    expect(is.payload(neighbour(a), ping)).toBe(true);
    expect(sent).toEqual([{ to: a.id, message: { type: 'pong' } }]);
    expect(is.payload(neighbour(a), pong)).toBe(true);
    expect(sent).toHaveLength(1);
  });

  test('unknown types are no offence, and change nothing', () => {
    const { is, world } = introductions();
    const later = neighbour(a);
    expect(is.payload(later, encode({ type: 'later', to: c.id, payload: signal }))).toBe(true);
    expect(sent).toEqual([]);
    expect(world.receive).not.toHaveBeenCalled();
    expect(later.end).not.toHaveBeenCalled();
  });
});

test.each([
  ['no text', Uint8Array.of(0xff, 0xfe)],
  ['no JSON', new TextEncoder().encode('{')],
  ['no type', encode({ to: c.id, payload: signal })],
  ['a type it only inherits', new TextEncoder().encode('{"__proto__":{"type":"bye"}}')],
  ['a type that is no text', encode({ type: 1 })],
  ['a list', encode([{ type: 'bye' }])],
  ['a signal to nobody', encode({ type: 'signal', payload: signal })],
  ['back to its sender', encode({ type: 'signal', to: a.id, payload: signal })],
  ['too long', encode({ type: 'signal', to: c.id, payload: { ...signal, data: 'x'.repeat(70_000) } })],
])('[NET-3] a payload that is not valid is refused: %s', (_, bytes) => {
  const { is, world } = introductions();
  expect(is.payload(neighbour(a), bytes)).toBe(false);
  expect(sent).toEqual([]);
  expect(world.receive).not.toHaveBeenCalled();
});

describe('paths', () => {
  const many = [a, c, ...['d', 'e', 'f'].map((letter) => ({ id: letter.repeat(12), instance: letter }))].map(neighbour);

  test('a peer in the room is reached through the room, and at every third try through neighbours, too', () => {
    const { is } = introductions(many, [b.id]);
    for (const failures of [0, 1, 3]) expect(is.paths(b.id, failures)).toEqual(['room']);
    expect(is.paths(b.id, 2)[0]).toBe('room');
    expect(is.paths(b.id, 2)).toHaveLength(4);
  });

  test('a peer elsewhere is reached through some neighbours, never through itself', () => {
    const { is } = introductions(many);
    expect(is.paths(c.id, 0)).toHaveLength(3);
    expect(is.paths(c.id, 0)).not.toContain(c.id);
  });

  test('without neighbours there is only the room, or no path at all', () => {
    expect(introductions([], [b.id]).is.paths(b.id, 2)).toEqual(['room']);
    expect(introductions([]).is.paths(b.id, 0)).toEqual([]);
  });

  test('post takes the paths given', () => {
    const { is, world } = introductions();
    is.post(b.id, signal, ['room', c.id]);
    expect(world.send).toHaveBeenCalledExactlyOnceWith('room', b.id, signal);
    expect(sent).toEqual([{ to: c.id, message: { type: 'signal', to: b.id, payload: signal } }]);
  });
});
