/**
 * The answering side of anti-entropy (P§4.7), by which two replicas find and repair their differences ([AE-1]). The peer leads
 * the comparison (anti-entropy.ts). This side returns Merkle hashes, lists of keys and the keys that the peer wants, and does
 * not track the steps.
 * The invariant: hashes cover only what is on disk. Keys are listed even while a write is on its way there.
 * Scenarios: sim/scenarios/anti-entropy.test.ts.
 */

import { firstOf } from '../../basics/sorted.ts';
import { mustBeStrict } from '../../config.ts';
import type { NodeId, Partition } from '../../ids.ts';
import type { Listed, MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import { digestOfRoots } from '../replica/merkle.ts';
import { bytesOf } from '../replica/message-bytes.ts';
import type { Replica } from '../replica/replica.ts';
import { WINDOW } from './comparison.ts';
import type { HandOff } from './hand-off.ts';
import type { Outgoing } from './outgoing.ts';

type Env = Needs<'out' | 'clocks' | 'placement' | 'events' | 'pacing' | 'forgetting'>;

export class AntiEntropyAnswers {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #outgoing: Outgoing;
  readonly #handOff: HandOff;
  readonly #loader: Pick<EntryLoader, 'whenAllKnown'>;
  /** How many keys this node has sent because a peer asked for them. */
  sent = 0;

  constructor(
    env: Env,
    replica: Replica,
    outgoing: Outgoing,
    handOff: HandOff,
    loader: Pick<EntryLoader, 'whenAllKnown'>,
  ) {
    this.#loader = loader;
    this.#env = env;
    this.#replica = replica;
    this.#outgoing = outgoing;
    this.#handOff = handOff;
  }

  register(on: Handlers): void {
    on.messages.handle('compare', (message, from) => this.whenComparable(message, () => this.receive(from, message)));
    on.messages.handle(['descend', 'list', 'want', 'synced'], (message, from) => this.receive(from, message));
  }

  /** Runs this when the node can answer. If it runs from a summary, and a root differs, it must load its entries first. */
  whenComparable({ roots }: MessageOf<'compare'>, run: () => void): void {
    const replica = this.#replica;
    if (replica.summary && roots.some(([partition, root]) => root !== replica.root(partition)))
      this.#loader.whenAllKnown(run);
    else run();
  }

  receive(from: NodeId, message: MessageOf<'compare' | 'descend' | 'list' | 'want' | 'synced'>): void {
    // The comparison began before this node's storage was opened again ([STO-7]): the peer begins another one.
    if (message.type !== 'compare' && !this.#replica.isOpen) return;
    switch (message.type) {
      case 'compare':
        return this.#compare(from, message);
      case 'descend':
        return this.#descend(from, message);
      case 'list':
        return this.#list(from, message);
      case 'want':
        return this.#want(from, message);
      case 'synced':
        this.#handOff.becameEqual(from, message.equal ?? []);
        return this.#handOff.synced(from, message.partitions);
      default:
        message satisfies never;
    }
  }

  #compare(from: NodeId, { id, roots: told, brief, strict, partial = [] }: MessageOf<'compare'>): void {
    const env = this.#env;
    const replica = this.#replica;
    const { forest, hasRoots } = replica;
    if (hasRoots && (!this.#env.forgetting.catchUp() || this.#env.pacing.movesManyKeys()))
      return this.#putOff(from, id);
    // `brief`: the peer has sent one digest in place of its roots. A node that is still loading does not check that
    // digest, since it declines all partitions below.
    const roots = brief?.partitions.map((each) => [each, hasRoots ? replica.root(each) : ''] as const) ?? told;
    if (brief && hasRoots && brief.digest !== digestOfRoots(roots))
      return env.out.send(from, { type: 'compared', id, needsRoots: true, differ: [], foreign: [] });
    this.#handOff.doubts(partial);
    this.#env.events.emit(
      'peerHas',
      from,
      roots.flatMap(([partition, root]) => (root === '' ? [] : [partition])),
    );
    const differ: { partition: Partition; branches: readonly string[] }[] = [];
    // *Foreign* partitions are those that this node does not compare now: it does not own them, is still loading, or is copying them in bulk.
    const foreign: Partition[] = [];
    for (const [partition, root] of roots) {
      if (!this.#env.placement.owns(partition) || !hasRoots) foreign.push(partition);
      // A partition that is being copied in bulk (pulls.ts) is declined. The peer sends nothing of it meanwhile, and asks again later.
      else if (this.#env.pacing.isPulling(partition)) foreign.push(partition);
      else if (root === replica.root(partition)) this.#handOff.learnt(partition, from, !partial.includes(partition));
      else differ.push({ partition, branches: forest.branches(partition) });
    }
    this.#handOff.comparing(
      from,
      differ.map(({ partition }) => partition),
      partial,
    );
    const isRelaxed = roots.some(
      ([partition]) => this.#env.placement.owns(partition) && !this.#replica.isDurable(partition),
    );
    const write = strict && isRelaxed ? this.#replica.flush() : undefined;
    const partialHere = this.#handOff.partial(
      roots.map(([partition]) => partition).filter((each) => env.placement.owns(each)),
    );
    this.#env.out.send(from, { type: 'compared', id, differ, foreign, ...partialHere }, write);
  }

  /** Declines the comparison for now. A `compared` with `uptime` means "not yet", and the peer begins another comparison a little later. */
  #putOff(peer: NodeId, id: number): void {
    const { out } = this.#env;
    const { uptime } = this.#env.clocks;
    out.send(peer, { type: 'compared', id, uptime, differ: [], foreign: [] });
  }

  #descend(from: NodeId, { id, partition, branches }: MessageOf<'descend'>): void {
    const leaves = this.#replica.forest.leaves(partition, branches);
    this.#env.out.send(from, { type: 'leaves', id, partition, leaves });
  }

  #list(from: NodeId, { id, partition, leaves, after, strict }: MessageOf<'list'>): void {
    if (this.#env.pacing.movesManyKeys()) return this.#putOff(from, id);
    // The keys of these leaves whose disk write is under way. They may not be in the tree yet, but are listed too.
    const fresh = [...this.#replica.underWay()].filter((key) => {
      const indexed = this.#replica.indexed(key);
      return (
        indexed?.partition === partition &&
        leaves.includes(indexed.leaf) &&
        this.#replica.ringEntry(key)?.hintFor.length === 0
      );
    });
    const planted = leaves.flatMap((leaf) => this.#replica.forest.keys(partition, leaf));
    const all = [...new Set([...fresh, ...planted])].filter((key) => key > after);
    const entries = this.firstListed(all, this.#replica.isDurable(partition) || !strict);
    this.#env.out.send(from, { type: 'listed', id, partition, entries, more: all.length > entries.length });
  }

  /** The states of as many of the keys as fit into one message, in their order. `isDurable`: whether a commit is enough to call a key stored. */
  firstListed(keys: readonly string[], isDurable: boolean): Listed[] {
    const entries: Listed[] = [];
    let bytes = 0;
    for (const key of firstOf(keys, this.#env.limits.listKeys)) {
      const { seen, live } = this.#replica.state(key);
      bytes += listedBytes * (1 + seen.length) + bytesOf(live.map(({ dot, time }) => ({ dot, time, size: 0 })));
      if (entries.length > 0 && bytes > this.#env.limits.listBytes) break;
      entries.push({ key, seen, live, stored: this.#replica.uncommitted(key) === undefined && isDurable });
    }
    return entries;
  }

  /** If a key was dropped meanwhile, an empty state is sent, so that the peer does not wait for it. */
  #want(from: NodeId, { keys }: MessageOf<'want'>): void {
    const { options, out } = this.#env;
    for (const [key, known] of keys.slice(0, WINDOW)) {
      this.#outgoing.add(from, key, { reason: 'sync', strict: mustBeStrict(options), known });
      out.mark('sync-push');
      this.sent += 1;
    }
  }
}

/** The most bytes that a key, or one of its writers, takes in a listing. */
const listedBytes = 64;
