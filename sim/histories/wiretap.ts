/** Listens to the steps of all cores, for `--messages` and for what the public API does not show: traffic, metadata and copies. */

import { covers } from '../../src/core/dynamo/version/seen.ts';
import type { Dot, NodeId } from '../../src/core/ids.ts';
import { RingNode } from '../../src/core/node.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Entry, WriteBatch } from '../../src/core/storage.ts';
import type { Log } from './log.ts';
import { clock } from './platform/clock.ts';
import { callingProgram } from './platform/program.ts';
import { type ObservedNode, SentOnceChecker } from './sent-once.ts';

/** The links and the disk of a node, as its steps show them. */
export class TappedNode implements ObservedNode {
  readonly program = callingProgram();
  readonly name = this.program.name;
  readonly core: RingNode;
  readonly #peers = new Set<NodeId>();
  readonly #batches = new Map<number, WriteBatch>();
  readonly #disk = new Map<string, { readonly entry: Entry | undefined; readonly at: number }>();

  constructor(core: RingNode) {
    this.core = core;
  }

  get id(): NodeId {
    return this.core.env.self;
  }

  stepped(input: Input, { writes }: Ready): void {
    if (writes) this.#batches.set(writes.id, writes);
    if (input.type === 'peer-up') this.#peers.add(input.peer);
    if (input.type === 'peer-down') this.#peers.delete(input.peer);
    if (input.type === 'opened' || input.type === 'entries') {
      const { entries } = input.type === 'opened' ? input.opened : input;
      for (const [key, entry] of entries) if (!this.#disk.has(key)) this.#disk.set(key, { entry, at: 0 });
    }
    if (input.type !== 'written') return;
    for (const write of this.#batches.get(input.id)?.writes ?? [])
      if (write.kind === 'key') this.#disk.set(write.key, { entry: write.entry, at: clock.now });
    this.#batches.delete(input.id);
  }

  isLinkedTo(peer: NodeId): boolean {
    return this.program.state !== 'ended' && this.#peers.has(peer);
  }

  entry(key: string): Entry | undefined {
    return this.#disk.get(key)?.entry;
  }

  knows(key: string, dot: Dot): boolean {
    return covers(this.entry(key)?.seen ?? [], dot);
  }

  committedAt(key: string): number {
    return this.#disk.get(key)?.at ?? 0;
  }

  holds(key: string): boolean {
    return this.core.env.holds.covers(key);
  }
}

export type StepListener = (node: TappedNode, input: Input, ready: Ready) => void;

export interface Wiretap {
  /** The latest run of each node, also if it has ended. */
  readonly nodes: ReadonlyMap<NodeId, TappedNode>;
  readonly listeners: StepListener[];
}

const { step } = RingNode.prototype;

const shortened = (_: string, value: unknown): unknown =>
  value instanceof Uint8Array ? `${value.length} bytes` : value;

/** Replaces the tap of the previous run. */
export function tapCores(log: Log, tracesMessages: boolean): Wiretap {
  const listeners: StepListener[] = [];
  const nodes = new Map<NodeId, TappedNode>();
  const checker = new SentOnceChecker(nodes, log);
  const tapped = (core: RingNode, id: NodeId): TappedNode => {
    const known = nodes.get(id);
    if (known?.core === core) return known;
    checker.stopped(id);
    const node = new TappedNode(core);
    nodes.set(id, node);
    node.program.atEnd(() => checker.stopped(id));
    return node;
  };
  RingNode.prototype.step = function (now, input) {
    const ready = step.call(this, now, input);
    const { self } = this.env;
    const node = tapped(this, self);
    node.stepped(input, ready);
    checker.stepped(self, input, ready);
    for (const listener of listeners) listener(node, input, ready);
    if (!tracesMessages) return ready;
    const nameOf = (id: NodeId): string => nodes.get(id)?.name ?? id;
    if ('peer' in input) log.detail(`  ${node.name}: ${input.type} ${nameOf(input.peer)}`);
    for (const { to, message } of ready.sends)
      log.detail(`  ${node.name} > ${nameOf(to)}: ${JSON.stringify(message, shortened).slice(0, 400)}`);
    return ready;
  };
  return { nodes, listeners };
}
