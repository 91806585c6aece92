/**
 * The costs of the days: bytes of states that were moved, compared with the data of the members that came and went, and
 * how long openings took. Invariant: each event of the ring is counted once, whichever node reports it.
 */

import type { RingEvent } from '../../../src/core/dynamo/ring/history.ts';
import type { Input, Ready } from '../../../src/core/ready.ts';
import { sizeOf } from '../../world/pipe.ts';
import { clock } from '../platform/clock.ts';
import type { TappedNode } from '../wiretap.ts';
import { replication } from './setup.ts';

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
  /** For nodes that had a history: ms from the start of the tab until they are in the ring. */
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

export class CostMeter {
  readonly #seen = new Set<string>();
  /** Histories share their event objects, so most events are known without comparing names. */
  readonly #known = new WeakSet<RingEvent>();
  readonly #openings = new WeakSet<TappedNode>();
  /** The nodes that have opened an existing database. */
  readonly returned = new WeakSet<TappedNode>();
  /** The nodes that have ever joined. */
  readonly members = new Set<string>();
  /** How many nodes each one dials. */
  readonly dialled = new WeakMap<TappedNode, number>();
  #costs = nothing();

  take(): Costs {
    const costs = this.#costs;
    this.#costs = nothing();
    return costs;
  }

  stepped(node: TappedNode, input: Input, ready: Ready): void {
    if (input.type === 'opened' && input.opened.history.length > 0) {
      this.#openings.add(node);
      this.returned.add(node);
    }
    if (ready.dial) this.dialled.set(node, ready.dial.length);
    for (const { message } of ready.sends) {
      if (message.type === 'page') this.#costs.moved += sizeOf(message);
      if (message.type !== 'store') continue;
      if (message.reason === 'sync') this.#costs.moved += sizeOf(message);
      else if (message.reason === 'hint') this.#costs.hinted += sizeOf(message);
      else this.#costs.asked += sizeOf(message);
    }
    if (ready.replies.some(({ reply }) => reply.kind === 'done') && this.#openings.delete(node))
      this.#costs.openingMs.push(clock.now - node.program.startedAt);
    const write = ready.writes?.writes.findLast(({ kind }) => kind === 'history');
    if (write?.kind === 'history') for (const event of write.history) this.#event(node, event);
  }

  #event({ core }: TappedNode, event: RingEvent): void {
    if (this.#known.has(event)) return;
    this.#known.add(event);
    if (event.kind !== 'join' && event.kind !== 'leave' && event.kind !== 'out') return;
    const name = event.stamp.join();
    if (this.#seen.has(name)) return;
    this.#seen.add(name);
    const members = new Set(core.view().ring.owners).size + (event.kind === 'join' ? 0 : 1);
    this.#costs.shares += Math.min(1, replication.n / Math.max(1, members));
    if (event.kind === 'join') {
      this.#costs.joins += 1;
      this.members.add(event.node);
    } else if (event.kind === 'leave') this.#costs.leaves += 1;
    else this.#costs.outs += 1;
  }
}
