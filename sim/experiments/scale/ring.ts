/**
 * A large ring without faults, clients or checkers, for measurements: real cores, simulated links and disks. Invariant:
 * like every run, it depends only on its seed.
 */

import type { ClientRequest } from '../../../src/core/client-requests.ts';
import { defaultOptions } from '../../../src/core/config.ts';
import { checkpoint } from '../../../src/core/dynamo/ring/fold.ts';
import { lengthOf, type MembershipHistory, type RingEvent } from '../../../src/core/dynamo/ring/history.ts';
import { nothing, textOf } from '../../../src/core/dynamo/version/state.ts';
import type { NodeId } from '../../../src/core/ids.ts';
import { RingNode } from '../../../src/core/node.ts';
import type { Input, Ready } from '../../../src/core/ready.ts';
import { EventHeap } from '../../world/events.ts';
import { Host } from '../../world/host.ts';
import { nodeName } from '../../world/names.ts';
import { type Barrier, Network } from '../../world/network.ts';
import { SeededRandom } from '../../world/random.ts';
import { bytesOf } from '../../world/text.ts';
import { Meter } from './meter.ts';

/** In ms. */
const diskLatency = 5;
const delay = 20;
const opened = 1000;

export interface Size {
  readonly nodes: number;
  readonly partitions: number;
  /** Nodes that were members before, and are out. */
  readonly visits?: number;
}

/** The length at which a history is folded. */
const long = defaultOptions.limits.historyLength;

export function historyOf({ nodes, partitions, visits = 0 }: Size): MembershipHistory {
  const names = Array.from({ length: nodes }, (_, index) => nodeName(index));
  const [first = ''] = names;
  const joining = (node: NodeId, lamport: number): RingEvent => {
    return {
      stamp: [lamport, node],
      kind: 'join',
      node,
      weight: 1,
      zone: node,
    };
  };
  let history: MembershipHistory = [
    { stamp: [1, first], kind: 'found', partitions, ...defaultOptions.replication },
    ...names.map((node, index) => joining(node, index + 2)),
  ];
  for (let visit = 0; visit < visits; visit++) {
    const node = nodeName(nodes + visit);
    const lamport = nodes + 2 + 2 * visit;
    history = [...history, joining(node, lamport), { stamp: [lamport + 1, first], kind: 'out', node }];
    if (history.length > long) history = checkpoint(history);
  }
  return history;
}

export class ScaleRing {
  readonly hosts: Host[] = [];
  readonly meter = new Meter();
  readonly #heap = new EventHeap();
  readonly #random = new SeededRandom(1);
  readonly #byId = new Map<NodeId, Host>();
  readonly #network: Network;
  readonly #visits: number;
  /** How many events of the ring's history each node knows. */
  readonly #events = new Map<NodeId, number>();
  #lastRequest = 0;
  steps = 0;

  /** All nodes are members from the start, as if they had been closed, and open within a second. */
  constructor(size: Size) {
    const is = (node: NodeId, state: 'up'): boolean => this.#byId.get(node)?.state === state;
    this.#network = new Network(this.#random, {
      now: () => this.now,
      at: (time, run) => this.#heap.at(time, run),
      lives: (node) => is(node, 'up'),
      awake: (node) => is(node, 'up'),
      wanted: (a, b) => is(a, 'up') && is(b, 'up'),
      introduced: () => true,
      up: (node, peer) => this.#byId.get(node)?.feed({ type: 'peer-up', peer }),
      down: (node, peer) => this.#byId.get(node)?.feed({ type: 'peer-down', peer }),
      deliver: (to, from, message) => this.#byId.get(to)?.feed({ type: 'message', from, message }),
      overflowed: () => undefined,
    });
    this.#network.delay = delay;
    const history = historyOf(size);
    this.#visits = size.visits ?? 0;
    for (let index = 0; index < size.nodes; index++) this.#add(nodeName(index), history);
    this.pass(opened);
    for (const host of this.hosts) {
      this.#heap.after(this.#random.int(0, opened), () => {
        this.#open(host);
        for (const { id } of this.hosts) this.#network.meet(host.id, id);
      });
    }
    this.pass(opened);
  }

  get now(): number {
    return this.#heap.now;
  }

  pass(ms: number): void {
    const until = this.now + ms;
    this.#heap.at(until, () => undefined);
    while (this.#heap.nextTime <= until) this.#heap.runNext();
  }

  /** Runs until the condition holds. Returns how long it took, or Infinity after `boundMs`. */
  until(holds: () => boolean, everyMs: number, boundMs: number): number {
    const start = this.now;
    while (this.now - start < boundMs) {
      if (holds()) return this.now - start;
      this.pass(everyMs);
    }
    return Number.POSITIVE_INFINITY;
  }

  /** Adds a node, which meets all others and joins. */
  join(): Host {
    const host = this.#add(nodeName(this.hosts.length + this.#visits), undefined);
    this.#open(host);
    for (const { id } of this.hosts) this.#network.meet(host.id, id);
    // By then it has met most nodes, like a newcomer that has waited for its links.
    this.#heap.after(500, () => this.#ask(host, { kind: 'join', time: this.now }));
    return host;
  }

  put(host: Host, key: string, value: string): void {
    const request = {
      kind: 'put',
      key,
      value: bytesOf(value),
      deleted: false,
      context: nothing,
    } as const;
    this.#ask(host, { ...request, w: 0, time: this.now });
  }

  /** Cuts the even nodes off from the odd ones. Returns a function that ends the cut. */
  split(): () => void {
    const side = new Map(this.hosts.map(({ id }, index) => [id, index % 2]));
    const sideOf = (node: NodeId): number => side.get(node) ?? this.hosts.findIndex(({ id }) => id === node) % 2;
    const barrier: Barrier = { kind: 'wall', between: (from, to) => sideOf(from) !== sideOf(to) };
    this.#network.raise(barrier);
    return () => this.#network.lift(barrier);
  }

  /** How many hosts know this many events of the ring's history. */
  knowing(events: number): number {
    return [...this.#events.values()].filter((known) => known >= events).length;
  }

  /** How many events the ring's history has. */
  get events(): number {
    return Math.max(...this.#events.values());
  }

  /** Whether all primaries of the key hold the same state. */
  agreeOn(key: string): boolean {
    const walk = this.hosts[0]?.core?.explain(key).walk ?? [];
    const primaries = walk.flatMap(({ node, role }) => (role === 'primary' ? [this.#byId.get(node)?.core] : []));
    return new Set(primaries.map((core) => textOf(core?.state(key) ?? nothing))).size === 1;
  }

  #add(self: NodeId, history: MembershipHistory | undefined): Host {
    const host = new Host(
      { ...defaultOptions, join: 'now', self, seed: 0 },
      { diskLatency, keysAtOnce: 0 },
      (options) => new RingNode(options),
      this.#random,
      {
        now: () => this.now,
        at: (time, run) => this.#heap.at(time, run),
        send: (from, to, message) => {
          this.meter.add(message);
          this.#network.send(from, to, message);
        },
        dialled: () => undefined,
        replied: () => undefined,
        stepped: (stepped, input, ready) => this.#stepped(stepped, input, ready),
        committed: () => undefined,
      },
    );
    this.hosts.push(host);
    this.#byId.set(self, host);
    if (history) {
      host.disk.open();
      host.disk.write({ id: 1, strict: true, writes: [{ kind: 'history', history }] }, () => undefined);
    }
    return host;
  }

  #open(host: Host): void {
    this.#events.set(host.id, lengthOf(host.start().history));
  }

  #ask(host: Host, request: ClientRequest): void {
    host.request(++this.#lastRequest, request);
  }

  #stepped(host: Host, _input: Input, ready: Ready): void {
    this.steps += 1;
    for (const write of ready.writes?.writes ?? []) {
      if (write.kind === 'history') this.#events.set(host.id, lengthOf(write.history));
    }
  }
}
