/**
 * The costs of the days: bytes of states that were moved, compared with the data of the members that came and went, and
 * how long openings took. Invariant: each event of the ring is counted once, whichever node reports it.
 */
import type { Input, Ready } from '../../../src/core/ready.ts';
import type { RingEvent } from '../../../src/core/ring/history.ts';
import type { Host } from '../../world/host.ts';
import type { Observer } from '../../world/observer.ts';
import { sizeOf } from '../../world/pipe.ts';
import type { World } from '../../world/world.ts';
import { replication } from './copies.ts';

/** The counts since they were last taken. */
export interface Costs {
  /** Bytes of states that were sent by anti-entropy, which also moves partitions; by hints; by puts and reads. */
  moved: number;
  hinted: number;
  asked: number;
  /** For each member that came or went, the share of all copies that one member holds; summed up. */
  shares: number;
  joins: number;
  leaves: number;
  outs: number;
  /** For nodes that had a history: ms from the opening until they are in the ring. */
  readonly openingMs: number[];
}

const nothing = (): Costs => ({
  moved: 0,
  hinted: 0,
  asked: 0,
  shares: 0,
  joins: 0,
  leaves: 0,
  outs: 0,
  openingMs: [],
});

export class CostMeter implements Observer {
  readonly #world: World;
  readonly #seen = new Set<string>();
  /** Histories share their event objects, so most events are known without comparing names. */
  readonly #known = new WeakSet<RingEvent>();
  readonly #openings = new Map<Host, number>();
  /** The nodes that have ever joined. */
  readonly members = new Set<string>();
  #costs = nothing();

  constructor(world: World) {
    this.#world = world;
  }

  take(): Costs {
    const costs = this.#costs;
    this.#costs = nothing();
    return costs;
  }

  started(host: Host): void {
    if (host.disk.history.length > 0) this.#openings.set(host, this.#world.now);
  }

  stopped(host: Host): void {
    this.#openings.delete(host);
  }

  stepped(host: Host, _input: Input, ready: Ready): void {
    for (const { message } of ready.sends) {
      if (message.type === 'page') this.#costs.moved += sizeOf(message);
      if (message.type !== 'store') continue;
      if (message.reason === 'sync') this.#costs.moved += sizeOf(message);
      else if (message.reason === 'hint') this.#costs.hinted += sizeOf(message);
      else this.#costs.asked += sizeOf(message);
    }
    this.#opening(host, ready);
    const write = ready.writes?.writes.findLast(({ kind }) => kind === 'history');
    if (write?.kind === 'history') for (const event of write.history) this.#event(host, event);
  }

  #opening(host: Host, { replies }: Ready): void {
    // An heir opens the database only to leave.
    if (host.leaving) this.#openings.delete(host);
    const openedAt = this.#openings.get(host);
    if (openedAt === undefined || !replies.some(({ reply }) => reply.kind === 'done')) return;
    this.#openings.delete(host);
    this.#costs.openingMs.push(this.#world.now - openedAt);
  }

  #event(host: Host, event: RingEvent): void {
    if (this.#known.has(event)) return;
    this.#known.add(event);
    if (event.kind !== 'join' && event.kind !== 'leave' && event.kind !== 'out') return;
    const name = event.stamp.join();
    if (this.#seen.has(name)) return;
    this.#seen.add(name);
    const members = new Set(host.core?.view().ring.owners).size + (event.kind === 'join' ? 0 : 1);
    this.#costs.shares += Math.min(1, replication.n / Math.max(1, members));
    if (event.kind === 'join') {
      this.#costs.joins += 1;
      this.members.add(event.node);
    } else if (event.kind === 'leave') this.#costs.leaves += 1;
    else this.#costs.outs += 1;
  }
}
