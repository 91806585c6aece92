/**
 * A TransportPort within one process: one hub is one room, whose nodes are all linked until one hangs up.
 * Deterministic: whatever is sent in one turn arrives in microtasks, in the order of the sends,
 * control before bulk. For tests of the store, and for other hosts.
 */

import { bindMethods } from '../api/bind-methods.ts';
import type { KnownLink, Lane, LinkState, TransportHandlers, TransportPort } from '../api/ports.ts';
import type { NodeId } from '../core/ids.ts';

/** A room in memory: all nodes with a transport of one hub are linked to each other. */
export class MemoryHub {
  readonly #present = new Map<NodeId, MemoryTransport>();

  constructor() {
    bindMethods(this);
  }

  /** Makes the transport for one store. */
  transport(): TransportPort {
    return new MemoryTransport(this.#present);
  }

  /** Breaks the link of two nodes. It is up again in the next turn. */
  sever(a: NodeId, b: NodeId): void {
    const one = this.#present.get(a);
    const other = this.#present.get(b);
    if (one === undefined || other === undefined) return;
    one.unlink(b, other);
    other.unlink(a, one);
    link(one, other);
  }
}

type Direction = 'both' | 'send' | 'receive';
type Outbox = Record<Lane, Uint8Array[]>;

class MemoryTransport implements TransportPort {
  readonly #present: Map<NodeId, MemoryTransport>;
  readonly #links = new Map<NodeId, MemoryTransport>();
  readonly #known = new Set<NodeId>();
  readonly #cuts = new Map<NodeId, Direction>();
  readonly #outboxes = new Map<NodeId, Outbox>();
  readonly #rejected = new Map<string, number>();
  readonly #introduced: Promise<readonly NodeId[]>;
  #resolveIntroduced: (present: readonly NodeId[]) => void = () => {};
  #running: { readonly self: NodeId; readonly handlers: TransportHandlers } | undefined;
  #stopped = false;

  constructor(present: Map<NodeId, MemoryTransport>) {
    this.#present = present;
    this.#introduced = new Promise((resolve) => {
      this.#resolveIntroduced = resolve;
    });
    bindMethods(this);
  }

  get self(): NodeId {
    return this.#running?.self ?? '';
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    if (this.#running !== undefined) throw new Error('a transport is started once');
    if (this.#stopped) return;
    this.#running = { self, handlers };
    // A newer instance of a node replaces the earlier one.
    this.#present.get(self)?.stop();
    const others = [...this.#present.values()];
    this.#present.set(self, this);
    for (const other of others) link(this, other);
    queueMicrotask(() => this.#resolveIntroduced(others.map((other) => other.self)));
  }

  introduced(): Promise<readonly NodeId[]> {
    return this.#introduced;
  }

  dial(...[peers, about]: Parameters<TransportPort['dial']>): void {
    for (const peer of peers) {
      if (peer === this.self) continue;
      this.#known.add(peer);
      const other = this.#present.get(peer);
      // One of the two has hung up before.
      if (other !== undefined && !this.#links.has(peer) && this.signaling() === 'open') link(this, other);
    }
    for (const peer of about?.hangUp ?? []) {
      const other = this.#links.get(peer);
      if (other === undefined || peers.includes(peer)) continue;
      this.unlink(peer, other);
      other.unlink(this.self, this);
    }
  }

  send(peer: NodeId, message: Uint8Array, lane: Lane): void {
    const to = this.#links.get(peer);
    if (to === undefined || this.#drops(peer, 'send')) return;
    const waiting = this.#outboxes.get(peer);
    const outbox = waiting ?? { control: [], bulk: [] };
    outbox[lane].push(message.slice());
    if (waiting !== undefined) return;
    this.#outboxes.set(peer, outbox);
    queueMicrotask(() => this.#deliver(peer, to, outbox));
  }

  sendPayload(peer: NodeId, payload: Uint8Array): void {
    const to = this.#links.get(peer);
    if (to !== undefined && !this.#drops(peer, 'send')) queueMicrotask(() => to.#receive(this, payload, 'payload'));
  }

  links(): readonly KnownLink[] {
    return [...this.#known].map((peer) => ({
      peer,
      state: this.#stateOf(peer),
      cut: this.#links.has(peer) ? this.#cuts.get(peer) : undefined,
    }));
  }

  signaling(): 'open' | 'closed' {
    return this.#running !== undefined && !this.#stopped ? 'open' : 'closed';
  }

  cut(peers: readonly NodeId[], direction: Direction): void {
    for (const peer of peers) {
      this.#known.add(peer);
      this.#cuts.set(peer, direction);
    }
    this.#running?.handlers.changed();
  }

  heal(peers: readonly NodeId[] = [...this.#known], { onlyHere = false } = {}): void {
    for (const peer of peers) {
      this.#cuts.delete(peer);
      if (!onlyHere) this.#links.get(peer)?.healed(this.self);
    }
    this.#running?.handlers.changed();
  }

  /** Called by the other end. */
  healed(peer: NodeId): void {
    if (this.#cuts.delete(peer)) this.#running?.handlers.changed();
  }

  rejected(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#rejected);
  }

  stop(isDeath = false): void {
    if (this.#stopped) return;
    this.#stopped = true;
    if (this.#present.get(this.self) === this) this.#present.delete(this.self);
    for (const other of this.#links.values()) other.unlink(this.self, this, !isDeath);
    this.#links.clear();
  }

  /** Called by `link`: the link to this peer is up from the next turn on. */
  linked(peer: MemoryTransport): void {
    this.#known.add(peer.self);
    this.#links.set(peer.self, peer);
    queueMicrotask(() => {
      if (this.#links.get(peer.self) !== peer) return;
      this.#running?.handlers.up(peer.self);
      this.#running?.handlers.changed();
    });
  }

  /** Called by the other end: the link to it is gone. */
  unlink(id: NodeId, peer: MemoryTransport, saidGoodbye = false): void {
    if (this.#links.get(id) !== peer) return;
    this.#links.delete(id);
    this.#outboxes.delete(id);
    queueMicrotask(() => {
      if (this.#stopped) return;
      this.#running?.handlers.down(id, saidGoodbye);
      this.#running?.handlers.changed();
    });
  }

  #stateOf(peer: NodeId): LinkState {
    if (this.#cuts.has(peer)) return 'cut';
    return this.#links.has(peer) ? 'open' : 'closed';
  }

  #deliver(peer: NodeId, to: MemoryTransport, outbox: Outbox): void {
    if (this.#outboxes.get(peer) !== outbox) return;
    this.#outboxes.delete(peer);
    for (const lane of ['control', 'bulk'] as const) {
      for (const message of outbox[lane]) to.#receive(this, message, 'message');
    }
  }

  #receive(from: MemoryTransport, bytes: Uint8Array, kind: 'message' | 'payload'): void {
    if (this.#links.get(from.self) !== from || this.#drops(from.self, 'receive')) return;
    if (this.#running?.handlers[kind]?.(from.self, bytes) !== false) return;
    this.#rejected.set(kind, (this.#rejected.get(kind) ?? 0) + 1);
  }

  #drops(peer: NodeId, direction: 'send' | 'receive'): boolean {
    const cut = this.#cuts.get(peer);
    return cut === 'both' || cut === direction;
  }
}

function link(a: MemoryTransport, b: MemoryTransport): void {
  a.linked(b);
  b.linked(a);
}
