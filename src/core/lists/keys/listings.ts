/**
 * Coordinates one page of `keys()`, which lists the keys with a prefix ([KEY-3]). Consistent hashing scatters such keys over
 * the ring, so each reachable node is asked for its next keys. The reply has their answers, the nodes that have not answered
 * (`unreached`), and the share of the partitions that the answers cover.
 * The invariant: `unreached` is empty only if every node that this node knows of has answered ([KEY-6]).
 * Scenarios: sim/scenarios/keys.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { ClientRequest } from '../../client-requests.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import { primariesOf } from '../../dynamo/ring/preference.ts';
import type { NodeId } from '../../ids.ts';
import type { Listed, MessageOf } from '../../message.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import { RunDigests } from './listed-runs.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'reach' | 'inventory' | 'crowd' | 'holds'>;

interface Listing {
  readonly id: number;
  readonly client: number;
  /**
   * The nodes that this node knew of when it asked. One that leaves the ring meanwhile still counts as unreached: it
   * may have handed its keys to nodes that had answered already.
   */
  readonly known: readonly NodeId[];
  readonly waiting: Set<NodeId>;
  readonly question: MessageOf<'list'>;
  /** The digests of this node's own keys, which the peers got with the question (see listed-runs.ts). Undefined until the peers are asked. */
  runs: RunDigests | undefined;
  readonly listed: Map<NodeId, MessageOf<'listed'>>;
  /** How far this node had read its disk when the deadline was set. */
  progress: number;
}

export class Listings implements CallOwner {
  readonly #env: Env;
  readonly #loader: Pick<EntryLoader, 'progress'>;
  readonly #listings = new Map<number, Listing>();

  constructor(env: Env, loader: Pick<EntryLoader, 'progress'>) {
    this.#env = env;
    this.#loader = loader;
  }

  register(on: Handlers): void {
    on.requests.handle('keys', (request, { id }) => this.request(id, request));
    on.messages.intercept('listed', (message, from) => {
      if (this.#env.calls.purpose(message.id) !== 'list') return false;
      this.receive(from, message);
      return true;
    });
    on.callers.set('list', this);
  }

  request(client: number, { prefix, after }: Extract<ClientRequest, { kind: 'keys' }>): void {
    const env = this.#env;
    const waiting = new Set([env.self, ...env.reach.reached()].filter((node) => env.reach.isUsable(node)));
    const id = env.calls.begin('list', ...waiting);
    const question = { type: 'list', id, partition: 0, leaves: [], after, strict: false, prefix } as const;
    const known = this.#knownNodes();
    const listing: Listing = { id, client, known, waiting, question, runs: undefined, listed: new Map(), progress: 0 };
    this.#listings.set(id, listing);
    // This node answers within the step, unless it is still reading its disk.
    env.out.send(env.self, question);
    if (env.inventory.isReading) this.#askPeers(listing, []);
    this.#setDeadline(listing);
  }

  #askPeers(listing: Listing, own: readonly Listed[]): void {
    const env = this.#env;
    listing.runs = new RunDigests(own, (key) => env.holds.prefixOf(key));
    const { names } = listing.runs;
    const question = names.length > 0 ? { ...listing.question, runs: names } : listing.question;
    for (const node of listing.waiting) if (node !== env.self) env.out.send(node, question);
  }

  /** Each of these nodes may have a write that no other node has: a tab takes writes while it is offline. */
  #knownNodes(): NodeId[] {
    const env = this.#env;
    return [env.self, ...env.ring.members.keys(), ...env.ring.out, ...env.reach.linked(), ...env.reach.unlinked];
  }

  #setDeadline(listing: Listing): void {
    const { timers, now, times } = this.#env;
    listing.progress = this.#loader.progress;
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'list', id: listing.id });
  }

  receive(from: NodeId, message: MessageOf<'listed'>): void {
    const listing = this.#listings.get(message.id);
    if (!listing?.waiting.has(from)) return;
    listing.listed.set(from, listing.runs?.restore(message) ?? message);
    if (listing.runs === undefined) this.#askPeers(listing, message.entries);
    this.#stopWaiting(message.id, from);
  }

  /** Stops waiting for a node if the member that relays the question (a *gateway*) refuses, because it cannot reach that node. */
  answered(from: NodeId, answer: Answer): void {
    if (answer.type === 'refused') this.#stopWaiting(answer.id, from);
  }

  suspected(peer: NodeId, id: number): void {
    this.#stopWaiting(id, peer);
  }

  #stopWaiting(id: number, node: NodeId): void {
    const listing = this.#listings.get(id);
    if (listing?.waiting.delete(node) && listing.waiting.size === 0) this.#reply(listing);
  }

  /** The deadline. It moves while this node is still reading its own disk and gets further ([KEY-8]). */
  end(id: number): void {
    const listing = this.#listings.get(id);
    if (listing === undefined) return;
    const isLoading = listing.waiting.has(this.#env.self) && this.#loader.progress > listing.progress;
    if (isLoading) this.#setDeadline(listing);
    else this.#reply(listing);
  }

  #reply({ id, client, known, listed }: Listing): void {
    const env = this.#env;
    this.#listings.delete(id);
    env.calls.end(id);
    const unreached = [...new Set([...known, ...this.#knownNodes()])].filter((node) => !listed.has(node));
    // If all known nodes have answered, every key is listed, whoever owns it. That does not hold for a visitor in a
    // crowd, which cannot ask former members.
    const coverage = unreached.length === 0 && !env.crowd.isVisitor ? 1 : this.#coverage(listed);
    // An empty `unreached` tells the client that the list is complete. So if keys may be missing though no absent node
    // is known, this node names itself.
    if (unreached.length === 0 && (coverage < 1 || env.reach.mayBeApart)) unreached.push(env.self);
    env.out.reply(client, { kind: 'keys', listed, unreached, coverage });
  }

  /**
   * The share of the partitions for which an owner has answered that has their data ([KEY-7]). Each answer lists in
   * `partial` the partitions whose data its node lacks.
   */
  #coverage(listed: Listing['listed']): number {
    const lacking = new Map([...listed].map(([node, { partial }]) => [node, new Set(partial)]));
    const owners = primariesOf(this.#env.ring);
    const covered = owners.filter((nodes, partition) =>
      nodes.some((node) => lacking.get(node)?.has(partition) === false),
    );
    return covered.length / Math.max(1, owners.length);
  }
}
