/**
 * A small simulated room for scenarios. A test tells nodes what to do, one thing at a time, and time runs until a
 * condition holds. Invariant: a scenario depends only on its seed. A broken assertion, or a message that the codec
 * refuses, ends it.
 */

import type { ClientReply, ClientRequest, GetOutcome } from '../../src/core/client-requests.ts';
import { defaultOptions, defaultTimes, type NodeOptions, type Times } from '../../src/core/config.ts';
import {
  type KeyContext,
  type KeyState,
  nothing,
  textOf as textOfState,
  type Version,
} from '../../src/core/dynamo/version/state.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Limits } from '../../src/core/limits.ts';
import type { Message, MessageOf, MessageType, PutOutcome } from '../../src/core/message.ts';
import { RingNode } from '../../src/core/node.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { CoreView } from '../../src/core/view.ts';
import type { CreateCore, Host } from '../world/host.ts';
import type { Cut } from '../world/link.ts';
import { nothingTracked } from '../world/operation-log.ts';
import { makePlan } from '../world/plan.ts';
import { bytesOf, textOf } from '../world/text.ts';
import { World } from '../world/world.ts';

export interface Setup extends Partial<Omit<NodeOptions, 'self' | 'seed' | 'weight' | 'zone' | 'times' | 'limits'>> {
  readonly limits?: Partial<Limits>;
  readonly times?: Partial<Times>;
  /** With some seeds, every second node commits relaxed. A scenario that names none has no such nodes. */
  readonly seed?: number;
  readonly keysAtOnce?: number;
  /** Whether all gets and puts come in bulk. Those that begin at one moment then share rounds. */
  readonly isBulk?: boolean;
  /** The number of browsers, over which the nodes are spread in turn. By default, each node has its own. */
  readonly zones?: number;
  /** The weights that the nodes get in turn. By default, all have 1. */
  readonly weights?: readonly number[];
  /** The share of the pairs of tabs that can never link. The first node can link with all. */
  readonly missingLinks?: number;
}

/** A message that left its sender's core, or reached its receiver's. Times are simulated ms. */
interface Passage {
  readonly at: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

interface Sent extends Passage {
  /** Whether the message had to wait for a write. */
  readonly waits: boolean;
}

interface Committed {
  readonly at: number;
  readonly node: NodeId;
  readonly batch: WriteBatch;
}

/** A request under way. Its answers arrive as time runs. */
export interface Asked {
  readonly id: number;
  readonly replies: readonly ClientReply[];
}

export interface Watching {
  readonly id: number;
  /** The values of the last state that the watcher was told; undefined before the first. */
  readonly latest: () => string[] | undefined;
}

type Written = Extract<PutOutcome, { ok: true }>;

export interface PutOptions {
  readonly context?: KeyContext;
  readonly w?: number;
  /** As for the keys of a file. */
  readonly isLocal?: true;
}

/** In simulated ms. */
const patience = 60_000;

export class Cluster {
  /** Makes the nodes of new clusters. `onBothCores` replaces it for a while. */
  static core: CreateCore = (options) => new RingNode(options);

  readonly world: World;
  /** Messages that a driver was given to send, at once or after a write. */
  readonly sent: Sent[] = [];
  readonly arrived: Passage[] = [];
  readonly committed: Committed[] = [];
  /** The wall time of the last write. */
  #time = 1_800_000_000_000;
  /** All of `nodes` have joined, one after the other, and agree on the ring. */
  constructor(
    nodes: number,
    {
      seed,
      limits = {},
      times = {},
      keysAtOnce = 0,
      isBulk = false,
      zones = 100,
      weights = [1],
      missingLinks = 0,
      ...options
    }: Setup = {},
  ) {
    const plan = makePlan(seed ?? 1, nodes, 0);
    this.world = new World(
      {
        ...plan,
        node: {
          ...defaultOptions,
          join: 'now',
          partitions: 16,
          ...options,
          limits: { ...defaultOptions.limits, ...(isBulk && { leastRoundCalls: 2 }), ...limits },
          times: { ...defaultTimes, ...times },
        },
        zones,
        missingLinks,
        mixed: seed !== undefined && plan.mixed,
        weights,
        diskLatency: 2,
        keysAtOnce,
        isBulk,
        delay: 5,
        goodbye: 0,
      },
      Cluster.core,
    );
    this.world.observe({
      stepped: (host, input, ready) => {
        const at = this.world.now;
        for (const { to, message, after } of ready.sends) {
          this.sent.push({ at, from: host.id, to, message, waits: after !== undefined });
        }
        if (input.type === 'message') {
          this.arrived.push({ at, from: input.from, to: host.id, message: input.message });
        }
      },
      committed: (host, batch) => this.committed.push({ at: this.world.now, node: host.id, batch }),
    });
    for (let i = 0; i < nodes; i++) this.join();
  }

  // Nodes

  get hosts(): readonly Host[] {
    return this.world.hosts;
  }

  host(at: number): Host {
    return must(this.hosts[at], `a host number ${at}`);
  }

  of(node: NodeId): Host {
    return must(this.world.host(node), `host ${node}`);
  }

  /** Adds a node, and waits until it has joined and all nodes know it. */
  join(): Host {
    const host = this.world.addHost();
    this.world.start(host);
    this.until(() => host.joined && this.agreed(), 'the ring to know the new node');
    return host;
  }

  /** Whether the host has noticed that it reaches no other node. */
  isCutOff(host: Host): boolean {
    return this.except(host).every((other) => this.status(host, other) !== 'up');
  }

  view(host: Host): CoreView {
    return must(host.core, `${host.id} to run`).view();
  }

  /** Whether all running nodes are linked, and members of the same ring. */
  agreed(hosts: readonly Host[] = this.world.live()): boolean {
    const rings = new Set(hosts.map((host) => host.core?.view().ring.hash));
    const { mesh, network } = this.world;
    const isLinked = (a: Host, b: Host): boolean =>
      mesh.allows(a.id, b.id) && !(a.isSparse && b.isSparse)
        ? network.whole(a.id, b.id)
        : a.core?.env.reach.isUsable(b.id) === true;
    return rings.size === 1 && hosts.every((a) => hosts.every((b) => a === b || isLinked(a, b)));
  }

  /** The roles in the walk of a key: three owners, the first fallback node and the last one. Needs five nodes. */
  roles(key: string): { first: Host; second: Host; third: Host; spare: Host; outsider: Host } {
    const of = (nodes: readonly Host[], at: number) => must(nodes.at(at), `a ring of five for ${key}`);
    const owners = this.owners(key);
    const others = this.others(key);
    const first = of(owners, 0);
    const second = of(owners, 1);
    const third = of(owners, 2);
    return { first, second, third, spare: of(others, 0), outsider: of(others, -1) };
  }

  owners(key: string): Host[] {
    return this.#walk(key, 'primary');
  }

  /** The fallbacks, in the order in which they stand in. */
  others(key: string): Host[] {
    return this.#walk(key, 'fallback');
  }

  #walk(key: string, role: string): Host[] {
    const looker = must(this.world.live().find(({ joined }) => joined)?.core, 'a running node');
    const steps = looker.explain(key).walk.filter((step) => step.role === role);
    return steps.map(({ node }) => this.of(node));
  }

  /** A key whose owners are these, in any order. */
  keyOwnedBy(test: (owners: readonly Host[]) => boolean): string {
    for (let i = 0; i < 1000; i++) if (test(this.owners(`key${i}`))) return `key${i}`;
    throw new Error('no key has such owners');
  }

  // Faults

  /** Cuts the direction from one group to the other, and back unless `oneWay`. */
  cut(some: readonly Host[], others: readonly Host[], how: Cut = 'filter', oneWay = false): void {
    for (const a of some) {
      for (const b of others) {
        if (a === b) continue;
        this.world.network.cut(a.id, b.id, how);
        if (!oneWay) this.world.network.cut(b.id, a.id, how);
      }
    }
  }

  /** All other hosts. */
  except(...hosts: readonly Host[]): Host[] {
    return this.hosts.filter((host) => !hosts.includes(host));
  }

  isolate(host: Host, how: Cut = 'filter'): void {
    this.cut([host], this.except(host), how);
  }

  heal(): void {
    this.world.network.heal();
  }

  /** Ends the process, and waits until the other nodes have noticed. */
  crash(host: Host): void {
    this.world.stop(host, 'crash');
    const others = this.world.live();
    this.until(
      () => others.every((other) => ['unreachable', 'left', 'unknown'].includes(this.status(other, host))),
      'the crash to be noticed',
    );
  }

  /** The disk takes writes and never completes them, until the process starts again. */
  freeze(host: Host): void {
    host.disk.latency = 1e12;
  }

  thaw(host: Host): void {
    host.disk.latency = 2;
  }

  /** The running process loses its database, and opens a new one. */
  wipe(host: Host): void {
    const { actor } = this.view(host).self;
    this.world.damage(host, 'wiped');
    this.until(() => this.view(host).self.actor !== actor, 'the new store');
  }

  /** Starts a process that has ended, with its old disk. */
  restart(host: Host): void {
    this.world.start(host);
    this.until(() => host.joined && this.agreed(), 'the node to be back');
  }

  status(of: Host, about: Host): string {
    return this.view(of).members.find(({ id }) => id === about.id)?.status ?? 'unknown';
  }

  // Requests

  ask(host: Host, request: ClientRequest): Asked {
    const replies: ClientReply[] = [];
    return { id: this.world.ask(host, request, (reply) => replies.push(reply)), replies };
  }

  /** A get that is under way. */
  beginGet(host: Host, key: string, r = 0, session: KeyContext = nothing): Asked {
    return this.ask(host, { kind: 'get', key, r, session });
  }

  answer(host: Host, request: ClientRequest): ClientReply {
    const asked = this.ask(host, request);
    this.until(() => asked.replies.length > 0, `the answer to a ${request.kind}`);
    return must(asked.replies[0], 'a reply');
  }

  /** A put that is under way. */
  begin(host: Host, key: string, value: string | undefined, options: PutOptions = {}): Asked {
    const { context = nothing, w = 0, isLocal } = options;
    const deleted = value === undefined;
    const about = {
      key,
      node: host.id,
      session: 0,
      invokedAt: this.world.now,
      w,
      token: nothingTracked,
    };
    this.#time += 1;
    // If two writes have one name, the log of the world reports it.
    const kind = deleted ? 'delete' : 'put';
    const { time } = this.world.log.beginWrite({ kind, ...about }, () => value ?? '', this.#time);
    return this.ask(host, {
      kind: 'put',
      key,
      value: bytesOf(value ?? ''),
      deleted,
      context,
      w,
      time,
      ...(isLocal && { isLocal }),
    });
  }

  outcome(asked: Asked): PutOutcome {
    this.until(() => asked.replies.length > 0, 'the answer to a put');
    const [reply] = asked.replies;
    if (reply?.kind !== 'put') throw new Error(`not the answer to a put: ${reply?.kind}`);
    return reply.outcome;
  }

  /** `undefined` deletes the key. */
  put(host: Host, key: string, value: string | undefined, options: PutOptions = {}): Written {
    const outcome = this.outcome(this.begin(host, key, value, options));
    if (!outcome.ok) throw new Error(`the put was refused: ${outcome.error}`);
    return outcome;
  }

  get(host: Host, key: string, r = 0, session: KeyContext = nothing): GetOutcome {
    const reply = this.answer(host, { kind: 'get', key, r, session });
    if (reply.kind !== 'get') throw new Error(`not the answer to a get: ${reply.kind}`);
    return reply.outcome;
  }

  watch(host: Host, key: string): Watching {
    const asked = this.ask(host, { kind: 'watch', key });
    return {
      id: asked.id,
      latest: () => {
        const reply = asked.replies.at(-1);
        return reply?.kind === 'watch' ? valuesOf(reply.outcome.siblings) : undefined;
      },
    };
  }

  read(host: Host, key: string, r = 0): string[] {
    return valuesOf(this.get(host, key, r).siblings);
  }

  // Time

  wait(ms: number): void {
    const end = this.world.now + ms;
    this.world.at(end, () => undefined);
    this.world.run(() => this.world.now >= end, end);
    this.#sound();
  }

  until(done: () => boolean, what: string, within = patience): void {
    this.world.run(done, this.world.now + within);
    this.#sound();
    if (!done()) throw new Error(`waited in vain for ${what}`);
  }

  /**
   * Waits until hints, repairs and hand-overs have ended: all owners of a key hold the same, and no other node holds
   * anything.
   */
  settle(): void {
    this.until(() => this.isSettled(), 'the replicas to be equal and in their places', 120_000);
  }

  isSettled(): boolean {
    const live = this.world.live();
    const isInPlace = (host: Host): boolean => [...(host.core?.held() ?? [])].every(({ role }) => role === 'primary');
    if (!this.agreed() || !live.every(isInPlace)) return false;
    const keys = new Set(live.flatMap((host) => [...host.disk.keys()]));
    return [...keys].every((key) => {
      const owners = this.owners(key);
      const states = owners.flatMap((host) => [nameOf(host.core?.state(key)), nameOf(host.disk.entry(key))]);
      return new Set(states).size === 1 && live.every((host) => owners.includes(host) || !host.disk.entry(key));
    });
  }

  #sound(): void {
    const [violation] = this.world.violations;
    if (violation) throw new Error(`${violation.checker}: ${violation.text}`);
  }

  // State

  /** The dots of the versions that the node holds of a key, as text. */
  dots(host: Host, key: string): string[] {
    return dotsOf(host.core?.state(key));
  }

  /** The same for what its disk has committed. */
  onDisk(host: Host, key: string): string[] {
    return dotsOf(host.disk.entry(key));
  }

  role(host: Host, key: string): string | undefined {
    return [...(host.core?.held() ?? [])].find((held) => held.key === key)?.role;
  }

  /** Messages of one type that have left since then. */
  sends<T extends MessageType>(type: T, since = 0): (Sent & { readonly message: MessageOf<T> })[] {
    return this.sent.filter(({ at }) => at >= since).filter(isOf(type));
  }

  arrivals<T extends MessageType>(type: T, since = 0): (Passage & { readonly message: MessageOf<T> })[] {
    return this.arrived.filter(({ at }) => at >= since).filter(isOf(type));
  }

  mark(name: string): number {
    return this.world.marks.get(name) ?? 0;
  }
}

export const valuesOf = (versions: readonly Version[]): string[] => versions.map(({ value }) => textOf(value));

const dotsOf = (state: KeyState | undefined): string[] => (state?.live ?? []).map(({ dot }) => dot.join(':'));

/** Equal for equal states. An unknown key gives the same text as one that was never written. */
const nameOf = (state: KeyState | undefined): string => textOfState(state ?? nothing);

function isOf<T extends MessageType>(type: T) {
  return <P extends Passage>(passage: P): passage is P & { readonly message: MessageOf<T> } =>
    passage.message.type === type;
}

export function must<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new Error(`there should be ${what}`);
  return value;
}
