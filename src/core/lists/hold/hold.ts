/**
 * Keeps a full local replica of one prefix, so that a list works offline and while its owners are closed. The node *holds* the prefix: it stores
 * all of its keys, whichever nodes own them ([HOLD-1]). A prefix watch brings the keys from other nodes into the replica, and *views* show the
 * replica to clients. An owner that lacks a key is sent it, as a *refill*.
 * The other nodes are the watch's *sources*. The hold is its *sink*, which takes the states that arrive, and a *feed* indexes the stored keys.
 *
 *   sources ─► watch ─► replica ─► disk ─► views          owners that lack a key ◄─ refills ◄─ replica
 *
 * The disk eventually gets whatever a view has shown. If the disk refuses a state, the views show it all the same, and give it
 * to the disk again when that takes writes ([HOLD-6]).
 *
 * An *inner* hold lies within a shorter prefix, the *outer* one. Its watch rests while the outer watch serves it ([HOLD-11]).
 * Scenarios: sim/scenarios/holds.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Entrance } from '../../dynamo/replica/entrance.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { Watched } from '../../dynamo/version/origin.ts';
import { completes, type Delta, dotsInBoth, type KeyState, lacks, partOf } from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { NodeId } from '../../ids.ts';
import type { Told } from '../../message.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { StoredEntries } from '../../storage.ts';
import type { Feed } from '../prefix/feed.ts';
import type { ViewListener } from '../prefix/prefix-clients.ts';
import type { PrefixWatch } from '../prefix/prefix-watch.ts';
import type { PrefixWatches } from '../prefix/prefix-watches.ts';
import { allBuckets } from '../prefix/ranges.ts';
import type { ReplicaFeeds } from '../prefix/replica-feeds.ts';
import { hasValue, missingValues, type ReplicaSink, withValuesOf } from '../prefix/sink.ts';
import { HeldView, type ViewedHold } from './held-view.ts';
import type { Refills } from './refills.ts';

export interface HoldParts {
  readonly env: Needs<'out' | 'slices' | 'clocks' | 'placement' | 'reach' | 'crowd' | 'holds' | 'storing'>;
  readonly replica: Replica<ReapedSet>;
  readonly loader: Pick<EntryLoader, 'hasAllOf'>;
  readonly feeds: Pick<ReplicaFeeds, 'open' | 'update'>;
  readonly watches: PrefixWatches;
  readonly refills: Refills;
  readonly entrance: Entrance;
  /** Whether a put of the key has yet to leave this node. It will bring the key to the owners. */
  isAboutToBePut(key: string): boolean;
  isRefusing(peer: NodeId): boolean;
  /** The versions of this node's puts of the key that are under way. */
  beingPut(key: string): readonly Told[];
  readonly importing: { readonly isUnderWay: boolean };
}

/** The record of whether the node has a *copy* of the prefix: whether it has once loaded all its keys ([HOLD-21]). */
interface Copy {
  isMissing(): boolean;
  completed(): void;
}

/**
 * If an outer watch is still loading after `afterMs`, up to `holds` of its inner holds *overtake* it: they fetch their keys by watches of their
 * own. One open document then does not wait for all other documents under the outer prefix.
 */
const OVERTAKING = { afterMs: 1000, holds: 8 };

/** In ms, from the beginning of a hold. For this long, its inner views say `loading` instead of `offline` if a member is not linked yet. */
const LINKING_MS = 10_000;

export class Hold implements ReplicaSink {
  readonly kind = 'replica';
  readonly #parts: HoldParts;
  readonly #copy: Copy;
  readonly #feed: Feed;
  readonly #watch: PrefixWatch;
  readonly #views = new Set<HeldView>();
  readonly #beganAt: number;
  #outer: Hold | undefined;
  readonly #inner = new Set<Hold>();
  readonly #overtaking = new Set<Hold>();
  #loadingSince: number | undefined;
  /** By disk write under way, the states that it stores. Views normally read them from disk, but get them from here if the write is refused. */
  readonly #unsaved = new Map<number, (readonly [key: string, state: Delta<Told>])[]>();

  constructor(parts: HoldParts, prefix: string, copy: Copy) {
    this.#parts = parts;
    this.#copy = copy;
    this.#beganAt = parts.env.now;
    this.#watch = parts.watches.add(
      { prefix, sink: this, isShared: false, isWanted: () => this.#isWanted, rests: () => this.#server !== this },
      { worked: () => this.#worked(), refused: () => this.#refused() },
    );
    this.#feed = parts.feeds.open(prefix, {
      changed: (keys, held = []) => {
        if (keys.length + held.length > 0) this.#show([...keys, ...held]);
        else this.update();
      },
      overflowed: () => this.#refused(),
    });
  }

  get isViewed(): boolean {
    return this.#views.size > 0 || [...this.#inner].some(({ isViewed }) => isViewed);
  }

  /**
   * The hold whose watch brings this one's keys: normally the outermost one. A visitor in a crowd fetches only the keys that it shows, so there
   * each hold uses its own watch.
   */
  get #server(): Hold {
    const outer = this.#outer;
    return outer && !outer.#overtaking.has(this) && !this.#parts.env.crowd.isVisitor ? outer.#server : this;
  }

  get #isWanted(): boolean {
    return this.#parts.env.crowd.isVisitor ? this.#views.size > 0 : this.#server === this && this.isViewed;
  }

  /**
   * Whether keys of this inner hold may be about to come, so that a new view should stay `loading`. The outer watch's status does not tell, since
   * that stays the same while the watch compares with a node that has just been linked ([HOLD-11]).
   */
  get #expectsKeys(): boolean {
    if (this.#outer === undefined) return false;
    const { env } = this.#parts;
    const { status, hasSyncedSources } = this.#server.#watch;
    const mayLink = status === 'offline' && env.now < this.#outer.#beganAt + LINKING_MS;
    return !hasSyncedSources || (mayLink && env.reach.unlinked.some((node) => env.ring.members.has(node)));
  }

  nestIn(outer: Hold): void {
    if (this.#outer !== undefined) return;
    this.#outer = outer;
    outer.#inner.add(this);
  }

  get isCatchingUp(): boolean {
    return !this.#feed.isReady || !this.#watch.hasCompared;
  }

  /** `ended` is called when the client has ended its watch. */
  view(listener: ViewListener, ended: ViewedHold['ended']): HeldView {
    const { env, replica, loader, watches } = this.#parts;
    const viewed: ViewedHold = {
      feed: this.#feed,
      keys: () => this.#keys(),
      isLoaded: () => loader.hasAllOf(this.#watch.prefix),
      status: () =>
        ['reading', 'loading'].includes(view.status()) && this.#expectsKeys ? 'loading' : this.#server.#watch.status,
      lacksCopy: () => this.#copy.isMissing(),
      later: (work) => watches.later(work),
      began: () => {
        // A new view may be `live` only when it has all that was written before it began. So the first view ends the watch's subscriptions, and
        // `begin` makes new ones, which compare again.
        if (!this.#server.isViewed) this.#server.#watch.end();
        this.#views.add(view);
        this.#server.begin();
      },
      restart: () => this.#server.#watch.end(),
      ended: (isTooLarge) => {
        this.#views.delete(view);
        ended(isTooLarge);
      },
    };
    const view: HeldView = new HeldView(env, replica, viewed, listener);
    return view;
  }

  /** The prefix's keys. While the feed is still hashing them into its index, they come from the replica, so that a view need not wait. */
  #keys(): string[] {
    const { buckets, isReady } = this.#feed;
    if (isReady) return [...buckets.usedIn(allBuckets)].flatMap((bucket) => [...buckets.keysIn(bucket)]);
    return [...this.#parts.replica.names()].filter((key) => key.startsWith(this.#watch.prefix));
  }

  /**
   * A client has asked for the prefix. The nodes that watch it here are told at once that this node holds it. Otherwise they would send it keys
   * that it fetches by itself ([HOLD-3]).
   */
  begin(): void {
    this.update();
    this.#parts.feeds.update();
  }

  update(): void {
    this.#parts.watches.run(this.#watch, () => this.#watch.update());
  }

  end(): void {
    this.#parts.watches.end(this.#watch);
    this.#feed.close();
    for (const inner of this.#inner) inner.#outer = undefined;
    if (this.#outer === undefined) return;
    this.#outer.#inner.delete(this);
    this.#outer.#overtaking.delete(this);
  }

  #worked(): void {
    if (this.#copy.isMissing() && this.#watch.hasAllKeys && !this.#parts.replica.isRefusing) this.#copy.completed();
    this.#letOvertake();
    this.#show([]);
    for (const inner of this.#inner) inner.#show([]);
  }

  #letOvertake(): void {
    const { now } = this.#parts.env;
    const isLoading = this.#inner.size > 0 && this.#watch.status === 'loading';
    this.#loadingSince = isLoading ? (this.#loadingSince ?? now) : undefined;
    if (this.#loadingSince === undefined) return this.#overtaking.clear();
    if (now - this.#loadingSince < OVERTAKING.afterMs || this.#watch.hasCompared) return;
    for (const inner of this.#inner) if (this.#overtaking.size < OVERTAKING.holds) this.#overtaking.add(inner);
  }

  #showUnsaved(key: string, state: Delta<Told>): void {
    if (!key.startsWith(this.#watch.prefix)) return;
    // The replica had the omitted versions, but the disk may have refused those too.
    for (const { shown } of this.#views) if (completes(shown.state(key), state)) shown.take(key, state);
    for (const inner of this.#inner) inner.#showUnsaved(key, state);
  }

  #show(keys: readonly string[]): void {
    for (const view of this.#views) view.update(keys);
  }

  #refused(): void {
    for (const { listener } of this.#views) listener.refused();
    for (const inner of this.#inner) inner.#refused();
  }

  // The sink of the watch

  get buckets(): Feed['buckets'] {
    return this.#feed.buckets;
  }

  /** False while the keys load. Also false in a member that is leaving: it then holds no prefix, so that it takes no new keys while handing over. */
  get isReady(): boolean {
    return this.#feed.isReady && this.#parts.env.holds.covers(this.#watch.prefix);
  }

  get isBoundToDiffer(): boolean {
    return this.#parts.replica.isRefusing || this.#parts.importing.isUnderWay;
  }

  isRefusing(node: NodeId): boolean {
    return this.#parts.isRefusing(node);
  }

  context(key: string): KeyState {
    return this.#parts.replica.state(key);
  }

  take(key: string, heard: Delta<Told>, origin: Watched): readonly Told[] {
    const { replica, entrance, beingPut } = this.#parts;
    // An owner may report this node's own write, without its value, while the put still waits for acks. Take the value from that put instead of
    // fetching it ([NET-18]).
    const told = replica.withoutReaped(key, heard.live.every(hasValue) ? heard : withValuesOf(heard, beingPut(key)));
    const missing = missingValues(replica.state(key), told);
    if (missing.length > 0) return missing;
    const isOutdated = told.live.length < heard.live.length;
    const write = entrance.enter(key, partOf(told, told.live.filter(hasValue)), { ...origin, isOutdated });
    if (write === undefined || !this.isViewed) return [];
    const states = this.#unsaved.get(write) ?? [];
    states.push([key, { ...heard, ...withValuesOf(told, replica.atHand(key)) }]);
    this.#unsaved.set(write, states);
    return [];
  }

  uncommitted(keys: readonly string[]): number | undefined {
    const last = keys.reduce((latest, key) => Math.max(latest, this.#parts.replica.uncommitted(key) ?? 0), 0);
    return last > 0 ? last : undefined;
  }

  hasReaped(digest: string | undefined): boolean {
    return digest === '' || digest === this.#parts.replica.reaped.digest;
  }

  refill(node: NodeId, key: string, theirs: KeyState<Told>): void {
    if (this.#parts.isAboutToBePut(key)) return;
    this.#parts.refills.add(node, key, dotsInBoth(this.context(key).live, theirs.live));
  }

  // The disk

  loaded(entries: StoredEntries): void {
    if (this.#views.size > 0)
      this.#show(entries.map(([key]) => key).filter((key) => key.startsWith(this.#watch.prefix)));
  }

  writeEnded(write: number, complete: boolean): void {
    const refused = complete ? [] : (this.#unsaved.get(write) ?? []);
    this.#unsaved.delete(write);
    for (const [key, state] of refused) this.#showUnsaved(key, state);
    // Of hundreds of holds, a write concerns few.
    if (this.#views.size + this.#inner.size > 0 || this.#watch.awaitsWrite(write))
      this.#parts.watches.run(this.#watch, () => this.#watch.writeEnded(write));
  }

  /** Storage was opened again: the writes under way are void. */
  reopened(): void {
    this.#unsaved.clear();
    this.#watch.end();
  }

  /** After the disk has refused or lost writes: stores the states that the views have shown again, and compares with the sources. */
  *restore(): SlicedWork {
    for (const { shown } of this.#views) {
      for (const [key, state] of shown.states()) {
        if (this.#parts.env.holds.covers(key) && lacks(this.context(key), state))
          this.#parts.entrance.enter(key, state, { way: 'view' });
        yield;
      }
    }
    this.#watch.compareAgain();
  }
}
