/**
 * The paper's clients must poll to see a change. A *watch* instead subscribes to one key: the replicas send each change for as long
 * as they have a *lease*, which this node renews. This file is the subscriber's side, with one watch for each key ([WATCH-1]).
 *
 *   watch ─► a lease at each of the first N reachable nodes ─► a replica sends its state ─► long values are loaded ─► reply
 *              └ renewed at half its time, and when nodes come or go
 *
 * Clients see the merge of the states that the replicas have sent. Each renewal names the last state from that replica, and a
 * replica with another state sends it. The invariant: lost messages never make a watcher miss the final state.
 *
 * If the tabs have a hub, one lease there replaces those at other devices ([WATCH-8]). In a large room without a hub (a *crowd*), a
 * *visitor*, which owns no partition, has its lease at one member. This *home* watches the key for it (crowd/topics.ts).
 * Scenarios: sim/scenarios/watch.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { ClientReply } from '../../client-requests.ts';
import { Answers, type Finding } from '../../dynamo/coordinator/answers.ts';
import { readersOf } from '../../dynamo/coordinator/fanout.ts';
import type { Loads } from '../../dynamo/coordinator/loads.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { contextOf, type KeyState, nothing, sizeOf, type Version, wholeOf } from '../../dynamo/version/state.ts';
import { dotName, type NodeId } from '../../ids.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import { nameOf } from './watch-answers.ts';
import { haveAllAgreed, quorumOf } from './watch-quorum.ts';

type Env = Needs<
  | 'out'
  | 'timers'
  | 'placement'
  | 'reach'
  | 'silence'
  | 'inventory'
  | 'crowd'
  | 'rest'
  | 'holds'
  | 'group'
  | 'keptNodes'
  | 'copies'
>;

/** In ms. A replica may stay incomplete for ever, as a full keeper does. After this long, asking it again is routine, so that its room can sleep ([RETRY-5]). */
const SETTLING_MS = 60_000;

/** The merged state of a watched key, with the values that could be loaded. */
export interface WatchedState {
  readonly state: KeyState<Told>;
  readonly siblings: readonly Version[];
  readonly isSettled: boolean;
}

/** The loading of the long values of one state. */
interface Loading {
  /** `Watch.shows` when the loading began. If that count is higher at the end, a newer state was shown meanwhile. */
  readonly shows: number;
  /** Whether further states have come since it began. */
  isBehind: boolean;
}

interface Watch {
  readonly clients: Set<number>;
  /** Passes each state on to visitors. */
  passOn: ((shown: WatchedState) => void) | undefined;
  /** For a visitor in a crowd. `seq`: the number of the last state that the home has sent; 0 before the first. */
  home: { readonly node: NodeId; seq: number; askedAt: number } | undefined;
  /** The nodes that send this node each change of the key. */
  leases: readonly NodeId[];
  /** The last state that each replica has sent. */
  readonly told: Map<NodeId, Finding>;
  /** Values that were shown, by the names of their dots. */
  values: Map<string, Uint8Array>;
  /** The last reply, for clients that begin to watch later. */
  reply: Extract<ClientReply, { kind: 'watch' }> | undefined;
  /** The state in that reply, for visitors that begin to watch later. */
  last: WatchedState | undefined;
  /** The digest of that state, so that it is not shown twice. */
  shown: string | undefined;
  /** Whether no replica has sent a state since the last renewal. */
  isQuiet: boolean;
  /** When a replica last sent a state. */
  heardAt: number;
  loading: Loading | undefined;
  /** Counts the replies. */
  shows: number;
}

export class Watches {
  readonly #env: Env;
  readonly #loads: Loads;
  readonly #replica: Replica;
  readonly #watches = new Map<string, Watch>();
  #ticking = false;

  constructor(env: Env, loads: Loads, replica: Replica) {
    this.#env = env;
    this.#loads = loads;
    this.#replica = replica;
  }

  register(on: Handlers): void {
    on.requests.handle('watch', ({ key }, { id }) => this.watch(id, key));
    on.requests.handle('unwatch', ({ watch }) => this.unwatch(watch));
    on.messages.handle('changed', (message, from) => this.receive(from, message));
    on.timers.handle('lease', () => this.tick());
  }

  watch(client: number, key: string): void {
    const watch = this.#begin(key);
    watch.clients.add(client);
    if (watch.reply === undefined) return;
    // Replicas may have gone since the last reply, so its quorum may no longer be met.
    if (quorumOf(this.#env, key, watch) === 'under')
      watch.reply = { kind: 'watch', outcome: { ...watch.reply.outcome, quorum: 'under' }, isSettled: false };
    this.#env.out.reply(client, watch.reply);
  }

  has(key: string): boolean {
    return this.#watches.has(key);
  }

  unwatch(client: number): void {
    for (const [key, watch] of this.#watches) if (watch.clients.delete(client)) this.#endIfUnused(key, watch);
  }

  /** Watches a key on behalf of visitors. Without `passOn`, it stops doing so. */
  share(key: string, passOn: Watch['passOn']): void {
    const watch = passOn ? this.#begin(key) : this.#watches.get(key);
    if (watch === undefined) return;
    watch.passOn = passOn;
    if (watch.last) passOn?.(watch.last);
    this.#endIfUnused(key, watch);
  }

  #begin(key: string): Watch {
    const watch: Watch = this.#watches.get(key) ?? {
      clients: new Set(),
      passOn: undefined,
      home: undefined,
      leases: [],
      told: new Map(),
      values: new Map(),
      reply: undefined,
      last: undefined,
      shown: undefined,
      isQuiet: false,
      heardAt: this.#env.now,
      loading: undefined,
      shows: 0,
    };
    this.#watches.set(key, watch);
    if (this.#ticking) this.#lease(key, watch);
    else this.tick();
    return watch;
  }

  #endIfUnused(key: string, watch: Watch): void {
    if (watch.clients.size > 0 || watch.passOn) return;
    this.#watches.delete(key);
    for (const node of watch.leases) this.#end(key, node, node === watch.home?.node);
  }

  #end(key: string, node: NodeId, isHome: boolean): void {
    this.#env.out.send(node, { type: 'watch', key, lease: 0, ...(isHome && { shared: 0 }) });
  }

  /**
   * A visitor repeats its request to its home, in case a message was lost. It does so soon if the home has not answered yet.
   * Otherwise the pause grows with the number of the home's visitors, so that a larger crowd sends no more messages ([CROWD-7]).
   */
  remind(): void {
    const { now, times, crowd } = this.#env;
    const { home: node } = this.#env.reach;
    if (node === undefined) return;
    const rarely = Math.max(times.watchLease, crowd.linksOf(node) * times.gossip);
    for (const [key, { home }] of this.#watches)
      if (home && now - home.askedAt >= (home.seq === 0 ? times.gossip : rarely)) this.#askHome(key, home);
  }

  #askHome(key: string, home: NonNullable<Watch['home']>): void {
    home.askedAt = this.#env.now;
    this.#env.out.send(home.node, { type: 'watch', key, lease: this.#env.times.watchLease, shared: home.seq });
  }

  /** Renews all leases. It is called by the timer, and when nodes come or go. */
  renew(): void {
    for (const [key, watch] of this.#watches) this.#lease(key, watch);
  }

  /** The hub has sent the list of its tabs, or a peer is silent or back. Renews only the watches that need other leases now. */
  follow(): void {
    for (const [key, watch] of this.#watches) this.#follow(key, watch);
  }

  #follow(key: string, watch: Watch): void {
    if (watch.home === undefined && this.#readersOf(key, watch).join() !== watch.leases.join()) this.#lease(key, watch);
  }

  /** The nodes at which the watch needs a lease: those that a get could ask, except for the tabs whose writes reach this node through the hub. */
  #readersOf(key: string, { told }: Watch): NodeId[] {
    const { group } = this.#env;
    const fanout = readersOf(this.#env, key);
    // Puts go to fallback nodes while owners are silent.
    fanout.passSilent();
    for (const { node } of fanout.silent) fanout.addSubstitute(node);
    const readers = fanout.targets.map(({ node }) => node);
    const isHubEnough = group.hub !== undefined && told.get(group.hub)?.settled !== false && !group.hasOutsiders;
    return isHubEnough ? readers.filter((node) => !group.bringsKeysOf(node)) : readers;
  }

  /** The timer: renews the leases, and sets itself again while there are watches. */
  tick(): void {
    this.#ticking = this.#watches.size > 0;
    if (!this.#ticking) return;
    for (const [key, watch] of this.#watches) {
      if (watch.isQuiet) this.#show(key, watch);
      watch.isQuiet = true;
    }
    this.renew();
    this.#env.timers.at(this.#env.now + this.#env.times.watchLease / 2, { kind: 'lease' });
  }

  receive(from: NodeId, message: MessageOf<'changed'>): void {
    const { key, settled, shared, lost } = message;
    const watch = this.#watches.get(key);
    const home = watch?.home?.node === from ? watch.home : undefined;
    if (shared !== undefined && home === undefined) return this.#end(key, from, true);
    // Ignores a node without a lease, and an outdated state from the home: a long message can arrive after a later, shorter one.
    if (!watch?.leases.includes(from) || (home && (shared ?? -1) < home.seq)) return;
    const state = wholeOf(message, watch.told.get(from)?.seen ?? []);
    // The message may have only the latest writers of the key's clock. If this node cannot fill in the others from the sender's last state,
    // `state` is undefined, and it asks for the whole state. A home also gets a reply if all is well, which confirms its `seq`.
    if (home) {
      home.seq = state ? (shared ?? 0) : 0;
      this.#askHome(key, home);
    } else if (!state) this.#env.out.send(from, { type: 'watch', key, lease: this.#leaseAt(from) });
    if (state === undefined) return;
    watch.told.set(from, { ...state, settled, ...(lost && { lost }) });
    watch.isQuiet = false;
    watch.heardAt = this.#env.now;
    if (from === this.#env.group.hub) this.#follow(key, watch);
    this.#show(key, watch);
  }

  /** Merges the states of the replicas, loads the long values, and replies to the clients. */
  #show(key: string, watch: Watch): void {
    const answers = new Answers(nothing, watch.values);
    for (const [node, said] of watch.told)
      answers.add(node, said, (merged) => this.#replica.withoutReaped(key, merged));
    if (answers.missing.length === 0) return this.#tell(key, watch, answers);
    if (watch.loading) {
      watch.loading.isBehind = true;
      return;
    }
    const loading = { shows: watch.shows, isBehind: false };
    watch.loading = loading;
    this.#loads.complete(key, answers, () => this.#loaded(key, watch, answers, loading));
  }

  /** The loads have ended. If a value is still missing, the state is not shown. The next state, or the next renewal, tries again ([WATCH-7]). */
  #loaded(key: string, watch: Watch, answers: Answers, loading: Loading): void {
    watch.loading = undefined;
    if (this.#watches.get(key) !== watch) return;
    const isTooLarge = sizeOf(answers.shown.live) > this.#env.limits.readBytes;
    const lacking = isTooLarge ? [] : answers.missing;
    const isOutdated = watch.shows !== loading.shows;
    if (lacking.length === 0 && !isOutdated) this.#tell(key, watch, answers);
    // Forgets the states of unreachable nodes that list a missing value. That value cannot be loaded, and would block
    // all later states. Such a node sends its state again when it is back.
    const gone = lacking
      .flatMap((version) => answers.nodesWith(version))
      .filter((node) => !this.#env.reach.isReadable(node));
    for (const node of gone) watch.told.delete(node);
    if (gone.length > 0) watch.isQuiet = false;
    if (loading.isBehind) this.#show(key, watch);
  }

  #tell(key: string, watch: Watch, answers: Answers): void {
    const { shown } = answers;
    const siblings = answers.withValues(shown.live);
    const lacksSiblings = siblings.length < shown.live.length;
    const isSettled = watch.isQuiet && haveAllAgreed(this.#env, key, watch);
    const quorum = quorumOf(this.#env, key, watch);
    const name = `${nameOf(shown)} ${siblings.length}`;
    const isNews = name !== watch.shown || (isSettled && !watch.reply?.isSettled);
    if (!isNews && quorum === watch.reply?.outcome.quorum) return;
    watch.shown = name;
    watch.shows += 1;
    watch.values = new Map(siblings.map(({ dot, value }) => [dotName(dot), value]));
    const outcome = { siblings, context: contextOf(shown), replicas: watch.leases, quorum };
    watch.reply = { kind: 'watch', outcome: { ...outcome, ...(lacksSiblings && { lacksSiblings }) }, isSettled };
    watch.last = { state: shown, siblings, isSettled };
    for (const client of watch.clients) this.#env.out.reply(client, watch.reply);
    // Visitors compute the quorum by themselves, so a change of the quorum alone is not passed on.
    if (isNews) watch.passOn?.(watch.last);
  }

  #lease(key: string, watch: Watch): void {
    const { out, self, rest, group } = this.#env;
    const { home } = this.#env.reach;
    const { primaries } = this.#env.placement.preferenceOf(key);
    const readers = this.#readersOf(key, watch);
    const direct = home === undefined ? readers : readers.filter((node) => node === self);
    watch.leases = home === undefined ? direct : [home, ...direct];
    // The state of an absent owner is kept, since the owner comes back with it. The state of any other node ends with its lease.
    const stays = (node: NodeId) =>
      watch.leases.includes(node) || (home === undefined && primaries.includes(node) && !group.has(node));
    const gone = [...watch.told.keys()].filter((node) => !stays(node));
    if (watch.home?.node !== home) {
      if (watch.home) {
        this.#end(key, watch.home.node, true);
        gone.push(watch.home.node);
      }
      watch.home = home === undefined ? undefined : { node: home, seq: 0, askedAt: 0 };
      if (watch.home) this.#askHome(key, watch.home);
    }
    for (const node of gone) watch.told.delete(node);
    if (gone.length > 0) watch.isQuiet = false;
    // An owner may take writes while it is out of reach. So its last state no longer counts as complete (`settled`), until the owner confirms it.
    for (const [node, said] of watch.told)
      if (said.settled && !watch.leases.includes(node)) watch.told.set(node, { ...said, settled: false });
    const hasWaited = this.#env.now - watch.heardAt >= SETTLING_MS;
    for (const node of direct) {
      const said = watch.told.get(node);
      // An idle link is not woken for a routine renewal (pacing/rest.ts).
      if (said && (said.settled || hasWaited || rest.isAsleep(node)) && rest.defers(node)) continue;
      const told = said && { of: nameOf(said), settled: said.settled };
      out.send(node, { type: 'watch', key, ...(told && { told }), lease: this.#leaseAt(node) });
    }
  }

  #leaseAt(node: NodeId): number {
    return this.#env.times.watchLease + this.#env.rest.extraLease(node);
  }
}
