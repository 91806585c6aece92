/**
 * The answering side of anti-entropy (P§4.7), by which two replicas find and repair their differences ([AE-1]). The peer leads
 * the comparison (anti-entropy.ts). This side returns Merkle hashes, lists of keys and the keys that the peer wants, and does
 * not track the steps. It also answers the listings of `keys()`.
 * The invariant: hashes cover only what is on disk. Keys are listed even while a write is on its way there.
 * Scenarios: sim/scenarios/anti-entropy.test.ts.
 */

import { firstOf } from '../../basics/sorted.ts';
import type { Pulls } from '../../batching/pulls.ts';
import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { Forgetting } from '../../forgetting/forgetting.ts';
import type { NodeId, Partition } from '../../ids.ts';
import { withoutRuns } from '../../lists/keys/listed-runs.ts';
import type { Listed, MessageOf } from '../../message.ts';
import { digestOfRoots } from '../replica/merkle.ts';
import { bytesOf } from '../replica/message-bytes.ts';
import type { Replica } from '../replica/replica.ts';
import { keepersOf } from '../ring/kept.ts';
import { type Holders, WINDOW } from './comparison.ts';
import type { HandOff } from './hand-off.ts';
import type { Outgoing } from './outgoing.ts';

type Env = Needs<'out' | 'clocks' | 'placement'>;

/** In ms: the longest that this node delays its answer to the keeper while its prefix watches fetch missed keys. */
const LISTS_FIRST_MS = 2000;

export class AntiEntropyAnswers {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #outgoing: Outgoing;
  readonly #handOff: HandOff;
  readonly #forgetting: Forgetting;
  readonly #pulls: Pulls;
  readonly #holders: Holders;
  /** The comparison of each keeper that waits for this node's prefix watches, and until when. */
  readonly #waiting = new Map<NodeId, { readonly message: MessageOf<'compare'>; readonly until: number }>();
  /** How many keys this node has sent because a peer asked for them. */
  sent = 0;

  constructor(
    env: Env,
    replica: Replica,
    outgoing: Outgoing,
    handOff: HandOff,
    forgetting: Forgetting,
    pulls: Pulls,
    holders: Holders,
  ) {
    this.#env = env;
    this.#replica = replica;
    this.#outgoing = outgoing;
    this.#handOff = handOff;
    this.#forgetting = forgetting;
    this.#pulls = pulls;
    this.#holders = holders;
  }

  /** Whether the answer needs more than the roots. */
  needsTrees({ roots }: MessageOf<'compare'>): boolean {
    return roots.some(([partition, root]) => root !== this.#replica.root(partition));
  }

  receive(from: NodeId, message: MessageOf<'compare' | 'descend' | 'list' | 'want' | 'synced'>): void {
    const isListing = message.type === 'list' && message.prefix !== undefined;
    // The comparison began before this node's storage was opened again ([STO-7]): the peer begins another one.
    if (message.type !== 'compare' && !(isListing ? this.#replica.hasRoots : this.#replica.isOpen)) return;
    switch (message.type) {
      case 'compare':
        return this.#compareAfterLists(from, message);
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

  /**
   * Delays the answer to a keeper while this node's prefix watches (its lists) fetch the keys that they have missed. After that
   * the roots are most likely equal. If they differed, the keeper would have to load all its entries ([WAKE-4]).
   */
  #compareAfterLists(from: NodeId, message: MessageOf<'compare'>): void {
    const { now, ring, times } = this.#env;
    this.#waiting.delete(from);
    if (!keepersOf(ring).includes(from) || !this.#awaitsLists(from)) return this.#compare(from, message);
    this.#waiting.set(from, { message, until: now + Math.min(LISTS_FIRST_MS, times.requestTimeout / 2) });
  }

  #awaitsLists(peer: NodeId): boolean {
    return this.#holders.awaits(peer) && !this.#holders.movesManyKeys;
  }

  /** Runs at the end of each step. */
  stepped(): void {
    for (const [peer, { message, until }] of this.#waiting) {
      if (this.#env.now < until && this.#awaitsLists(peer)) continue;
      this.#waiting.delete(peer);
      this.#compare(peer, message);
    }
  }

  /** The contact with the peer is broken, so its roots may be out of date. */
  forget(peer: NodeId): void {
    this.#waiting.delete(peer);
  }

  #compare(from: NodeId, { id, roots: told, brief, strict, partial = [] }: MessageOf<'compare'>): void {
    const env = this.#env;
    const replica = this.#replica;
    const { forest, hasRoots } = replica;
    if (hasRoots && (!this.#forgetting.catchUp() || this.#holders.movesManyKeys)) return this.#putOff(from, id);
    // `brief`: the peer has sent one digest in place of its roots. A node that is still loading does not check that
    // digest, since it declines all partitions below.
    const roots = brief?.partitions.map((each) => [each, hasRoots ? replica.root(each) : ''] as const) ?? told;
    if (brief && hasRoots && brief.digest !== digestOfRoots(roots))
      return env.out.send(from, { type: 'compared', id, needsRoots: true, differ: [], foreign: [] });
    this.#handOff.doubts(partial);
    this.#pulls.peerHas(
      from,
      roots.flatMap(([partition, root]) => (root === '' ? [] : [partition])),
    );
    const differ: { partition: Partition; branches: readonly string[] }[] = [];
    // *Foreign* partitions are those that this node does not compare now: it does not own them, is still loading, or is copying them in bulk.
    const foreign: Partition[] = [];
    for (const [partition, root] of roots) {
      if (!this.#env.placement.owns(partition) || !hasRoots) foreign.push(partition);
      // A partition that is being copied in bulk (pulls.ts) is declined. The peer sends nothing of it meanwhile, and asks again later.
      else if (this.#pulls.isUnderWay(partition)) foreign.push(partition);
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

  #list(from: NodeId, { id, partition, leaves, after, strict, prefix, runs }: MessageOf<'list'>): void {
    if (prefix === undefined && this.#holders.movesManyKeys) return this.#putOff(from, id);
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
    const isDurable = this.#replica.isDurable(partition);
    const all: string[] = [];
    const { index } = this.#replica;
    for (const key of prefix === undefined
      ? new Set([...fresh, ...planted])
      : (index.chunksAt(prefix) ?? index.names()))
      if (key > after && key.startsWith(prefix ?? '')) all.push(key);
    const entries: Listed[] = [];
    let bytes = 0;
    for (const key of firstOf(all, this.#env.limits.listKeys)) {
      const { seen, live } = this.#replica.state(key);
      bytes += listedBytes * (1 + seen.length) + bytesOf(live.map(({ dot, time }) => ({ dot, time, size: 0 })));
      if (entries.length > 0 && bytes > this.#env.limits.listBytes) break;
      const stored = this.#replica.uncommitted(key) === undefined && (isDurable || !strict);
      entries.push({ key, seen, live, stored });
    }
    const left = all.length - entries.length;
    const ofAll = prefix === undefined ? {} : { left, partial: this.#unfilled() };
    const page = runs ? withoutRuns(this.#replica, entries, all, runs) : { entries };
    this.#env.out.send(from, { type: 'listed', id, partition, ...page, more: left > 0, ...ofAll });
  }

  /**
   * For `keys()`: all partitions whose data this node does not have. That includes those that it does not own, since
   * the asker may have another view of the ring, in which it does.
   */
  #unfilled(): Partition[] {
    return [...this.#env.ring.owners.keys()].filter((partition) => !this.#handOff.isFilled(partition));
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
