import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { TransportHandlers } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { createSecret } from '../secret/keys.ts';
import { admissionOf, createSealedSecret, withNextEpoch } from '../secret/sealed-secret.ts';
import { RotatingTransport, type SecretTransport } from './rotating-transport.ts';

const linkMs = 50;

/** Links transports that have the same secret, some time after both have started. */
class Rooms {
  readonly #present = new Map<string, FakeTransport[]>();
  /** While it connects, no transport finds another one. */
  signalingServer: 'open' | 'connecting' = 'open';

  enter(transport: FakeTransport): void {
    const others = this.#present.get(transport.secret) ?? [];
    this.#present.set(transport.secret, [...others, transport]);
    for (const other of this.signalingServer === 'open' ? others : []) setTimeout(() => transport.link(other), linkMs);
  }

  /** The signaling server also links the transports that entered while it was away. */
  isBack(): void {
    this.signalingServer = 'open';
    for (const [secret, present] of this.#present) {
      // Transports with the first secret have their links already.
      if (secret === 'a') continue;
      for (const [at, transport] of present.entries())
        for (const other of present.slice(at + 1)) setTimeout(() => transport.link(other), linkMs);
    }
  }
}

class FakeTransport implements SecretTransport {
  isCrowd = (): boolean => false;
  readonly secret: string;
  readonly linked = new Map<NodeId, FakeTransport>();
  readonly #rooms: Rooms;
  readonly #replaced: (successor: string) => void;
  id: NodeId = '';
  handlers: TransportHandlers | undefined;
  isStopped = false;
  /** Does not hear of a new secret. */
  isDeaf = false;

  constructor(rooms: Rooms, secret: string, replaced: (successor: string) => void) {
    this.#rooms = rooms;
    this.secret = admissionOf(secret);
    this.#replaced = replaced;
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    this.id = self;
    this.handlers = handlers;
    this.#rooms.enter(this);
  }

  link(other: FakeTransport): void {
    if (this.isStopped || other.isStopped) return;
    for (const [end, peer] of [[this, other] as const, [other, this] as const]) {
      end.linked.set(peer.id, peer);
      end.handlers?.up(peer.id);
    }
  }

  unlink(peer: NodeId, saidGoodbye: boolean): void {
    if (this.linked.delete(peer) && !this.isStopped) this.handlers?.down(peer, saidGoodbye);
  }

  send(peer: NodeId, message: Uint8Array): void {
    const { id } = this;
    const to = this.linked.get(peer);
    setTimeout(() => to?.linked.has(id) && to.handlers?.message(id, message), 1);
  }

  announceSecret(secret: string): void {
    for (const peer of this.linked.values()) setTimeout(() => peer.isDeaf || peer.#replaced(admissionOf(secret)), 1);
  }

  stop(): void {
    this.isStopped = true;
    for (const [id, peer] of this.linked) {
      this.linked.delete(id);
      peer.unlink(this.id, true);
    }
  }

  introduced = async () => [];
  dial = vi.fn();
  links = () => [
    ...[...this.linked.keys()].map((peer) => ({ peer, state: 'open' as const })),
    ...this.cuts.map((peer) => ({ peer, state: 'cut' as const })),
  ];
  signaling = () => this.#rooms.signalingServer;
  cuts: readonly NodeId[] = [];
  cut = vi.fn((peers: readonly NodeId[]) => {
    this.cuts = peers;
  });
  heal = vi.fn();
  sendPayload = vi.fn();
  unlinked = () => [];
  troubles = () => ({ signaling: undefined, 'no-links': undefined });
  rejected = () => ({ frame: 1 });
}

/** A tab, and everything that its transport tells its node. */
function tab(rooms: Rooms, id: NodeId, secret = 'a') {
  const heard: string[] = [];
  const secrets: string[] = [];
  const stages: FakeTransport[] = [];
  const transport = new RotatingTransport(
    secret,
    (own, replaced) => {
      const stage = new FakeTransport(rooms, own, replaced);
      stages.push(stage);
      return stage;
    },
    { moved: async (next) => void secrets.push(next) },
  );
  transport.start(id, {
    up: (peer) => heard.push(`up ${peer}`),
    down: (peer, saidGoodbye) => heard.push(`down ${peer}${saidGoodbye ? ', goodbye' : ''}`),
    message: (peer, [byte]) => heard.push(`${byte} of ${peer}`) > 0,
    changed: () => undefined,
  });
  return { transport, heard, secrets, stages };
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

describe('[SEC-3] links of a room whose secret is replaced', () => {
  test('are each replaced by one with the new secret, and the old ones end when all are', async () => {
    const rooms = new Rooms();
    const [x, y, z] = [tab(rooms, 'x'), tab(rooms, 'y'), tab(rooms, 'z')];
    vi.advanceTimersByTime(linkMs);
    const rotated = x.transport.rotate('b');
    vi.advanceTimersByTime(2);
    x.transport.send('y', Uint8Array.of(1), 'control');
    vi.advanceTimersByTime(2 * linkMs);
    await rotated;
    x.transport.send('y', Uint8Array.of(2), 'control');
    vi.advanceTimersByTime(1);
    expect(y.heard.filter((each) => each.includes('x'))).toEqual(['up x', '1 of x', 'down x', 'up x', '2 of x']);
    for (const { secrets, stages, transport } of [x, y, z]) {
      expect(secrets).toEqual(['b']);
      expect(stages.map(({ isStopped }) => isStopped)).toEqual([true, false]);
      expect(transport.links()).toHaveLength(2);
      expect(transport.rejected()).toEqual({ frame: 2 });
    }
  });

  test('end up with one secret, though two tabs replace it at the same moment', () => {
    const rooms = new Rooms();
    const tabs = [tab(rooms, 'x'), tab(rooms, 'y'), tab(rooms, 'z')];
    vi.advanceTimersByTime(linkMs);
    const [x, y] = tabs;
    void x?.transport.rotate('c');
    void y?.transport.rotate('b');
    vi.advanceTimersByTime(10 * linkMs);
    for (const { secrets, transport, heard } of tabs) {
      expect(secrets.at(-1)).toBe('c');
      expect(transport.links()).toHaveLength(2);
      for (const peer of ['x', 'y', 'z']) {
        const ofPeer = heard.filter((each) => each.includes(` ${peer}`)).map((each) => each.slice(0, 2));
        expect(ofPeer.every((each, at) => each === (at % 2 === 0 ? 'up' : 'do'))).toBe(true);
      }
    }
  });

  test('end for a tab that does not follow, once the others have waited', async () => {
    const rooms = new Rooms();
    const [x, , deaf] = [tab(rooms, 'x'), tab(rooms, 'y'), tab(rooms, 'deaf')];
    vi.advanceTimersByTime(linkMs);
    for (const stage of deaf.stages) stage.isDeaf = true;
    const rotated = x.transport.rotate('b');
    vi.advanceTimersByTime(5000);
    expect(x.transport.links()).toHaveLength(2);
    vi.advanceTimersByTime(5000);
    await rotated;
    expect(x.transport.links()).toEqual([{ peer: 'y', state: 'open' }]);
    expect(x.heard.at(-1)).toBe('down deaf');
    expect(deaf.secrets).toEqual([]);
  });

  test('stay while the signaling server is away, and rotate() does not wait for them', async () => {
    const rooms = new Rooms();
    const [x] = [tab(rooms, 'x'), tab(rooms, 'y')];
    vi.advanceTimersByTime(linkMs);
    rooms.signalingServer = 'connecting';
    const rotated = x.transport.rotate('b');
    vi.advanceTimersByTime(10_000);
    await rotated;
    expect(x.transport.links()).toEqual([{ peer: 'y', state: 'open' }]);
  });

  test('are made at once by a tab that is alone, and keep their cuts', async () => {
    const { transport, stages, secrets } = tab(new Rooms(), 'x');
    transport.dial(['y']);
    transport.cut(['y'], 'both');
    await transport.rotate('b');
    expect(secrets).toEqual(['b']);
    expect(stages[1]?.dial).toHaveBeenCalledWith(['y']);
    expect(stages[1]?.cut).toHaveBeenCalledWith(['y'], 'both');
  });

  test('are few, however many secrets a faulty member makes', () => {
    const rooms = new Rooms();
    const [x, wrong] = [tab(rooms, 'x'), tab(rooms, 'wrong')];
    vi.advanceTimersByTime(linkMs);
    for (let at = 0; at < 100; at++) wrong.stages[0]?.announceSecret(`b${String(at).padStart(3, '0')}`);
    vi.advanceTimersByTime(10);
    expect(x.secrets.at(-1)).toBe('b099');
    expect(x.stages.filter(({ isStopped }) => !isStopped).length).toBeLessThan(10);
  });

  test.each([2, 3, 6])('lead all tabs to the last of %i secrets that one member makes in a row', async (count) => {
    const rooms = new Rooms();
    const [x, y] = [tab(rooms, 'x'), tab(rooms, 'y')];
    vi.advanceTimersByTime(linkMs);
    for (let at = 0; at < count; at++) void x.transport.rotate(`b${at}`);
    await vi.advanceTimersByTimeAsync(60_000);
    expect([y.secrets.at(-1), x.transport.links()]).toEqual([`b${count - 1}`, [{ peer: 'y', state: 'open' }]]);
  });

  test.each([1, 2, 6])(
    'lead all tabs to the last of %i, too, made while the signaling server was away',
    async (count) => {
      const rooms = new Rooms();
      const [x, y] = [tab(rooms, 'x'), tab(rooms, 'y')];
      vi.advanceTimersByTime(linkMs);
      rooms.signalingServer = 'connecting';
      for (let at = 0; at < count; at++) {
        void x.transport.rotate(`b${at}`);
        await vi.advanceTimersByTimeAsync(10_000);
      }
      rooms.isBack();
      await vi.advanceTimersByTimeAsync(60_000);
      expect([y.secrets.at(-1), x.transport.links()]).toEqual([`b${count - 1}`, [{ peer: 'y', state: 'open' }]]);
    },
  );

  test('lead all tabs to a secret that a member makes as soon as it is told of another', async () => {
    const rooms = new Rooms();
    const [x, y, z] = [tab(rooms, 'x'), tab(rooms, 'y'), tab(rooms, 'z')];
    vi.advanceTimersByTime(linkMs);
    void x.transport.rotate('c');
    await vi.advanceTimersByTimeAsync(2);
    void y.transport.rotate('b');
    await vi.advanceTimersByTimeAsync(60_000);
    expect([x, y, z].map(({ secrets, transport }) => [secrets, transport.links().length])).toEqual(
      [x, y, z].map(() => [['c', 'b'], 2]),
    );
  });
});

describe('[SEAL-4] in a sealed room', () => {
  function sealedRoom() {
    const [rooms, secret] = [new Rooms(), createSealedSecret()];
    const [x, y, keeper] = [tab(rooms, 'x', secret), tab(rooms, 'y', secret), tab(rooms, 'k', admissionOf(secret))];
    vi.advanceTimersByTime(linkMs);
    return { secret, x, y, keeper };
  }

  test('tabs get the whole new secret, also through the keeper, which gets the admission', async () => {
    const { secret, x, y, keeper } = sealedRoom();
    x.stages[0]?.unlink('y', false);
    const next = withNextEpoch(secret);
    await Promise.all([x.transport.rotate(next), vi.advanceTimersByTimeAsync(2 * linkMs)]);
    expect([x.secrets, y.secrets, keeper.secrets]).toEqual([[next], [next], [admissionOf(next)]]);
  });

  test('two rotations at once end with the same secret everywhere', async () => {
    const { secret, x, y, keeper } = sealedRoom();
    const [lesser = '', greater = ''] = [withNextEpoch(secret), withNextEpoch(secret)].sort();
    await Promise.all([
      x.transport.rotate(lesser),
      y.transport.rotate(greater),
      vi.advanceTimersByTimeAsync(4 * linkMs),
    ]);
    expect([x, y, keeper].map(({ transport }) => transport.secret())).toEqual([greater, greater, admissionOf(greater)]);
  });

  test('tabs follow no secret that the keeper makes up or repeats', async () => {
    const { secret, x, y, keeper } = sealedRoom();
    const next = withNextEpoch(secret);
    await Promise.all([x.transport.rotate(next), vi.advanceTimersByTimeAsync(2 * linkMs)]);
    const ofAnotherRoot = withNextEpoch(withNextEpoch(createSealedSecret()));
    const withLaterEpoch = admissionOf(next).replace('.0001', '.0002');
    for (const announced of [createSecret(), ofAnotherRoot, withLaterEpoch, secret, next])
      keeper.stages.at(-1)?.announceSecret(announced);
    vi.advanceTimersByTime(2 * linkMs);
    expect([x.secrets, y.secrets]).toEqual([[next], [next]]);
  });
});
