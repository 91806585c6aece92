/**
 * The watches of collections.
 * - [PREFIX-1] At rest, each watch is live, and its tab has the versions of the owners. A new watch has them when it becomes live.
 * - [PREFIX-2] A watch shows only writes that a disk has committed, with their own values.
 * - [PREFIX-3] A version leaves a watch only if a write has replaced it, and then never comes back.
 * - [PREFIX-4] A watch that becomes live has each version that any R owners of its key would have given it.
 *
 * The exceptions are in docs/SPEC.md: a tab keeps writes that all disks have lost, a version of its copy that no source has gives
 * way to the key's other changes, and a key with too many writers forgets the oldest.
 */
import type { KnownKey } from '../../src/core/client-requests.ts';
import { type KeyContext, type KeyState, nothing, type Version } from '../../src/core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../src/core/ids.ts';
import type { PrefixStatus } from '../../src/core/messages/prefix-messages.ts';
import type { Input } from '../../src/core/ready.ts';
import { type CollectionTab, prefix, type TabListener } from '../load/collection-tab.ts';
import type { Collections } from '../load/collections.ts';
import type { Host } from '../world/host.ts';
import { isForged } from '../world/lies.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { covers, has, same } from '../world/oracle.ts';
import { textOf } from '../world/text.ts';
import type { World } from '../world/world.ts';
import type { FinalQuorumChecker } from './final-quorum.ts';
import { primariesOf, type Unsettled } from './settled.ts';

/**
 * In ms. A watch that becomes live again may still lack a later write, whose page was lost and is being repeated. But a source counts
 * only until a renewal has gone unanswered for one lease. A visitor adds that time of its home. docs/SPEC.md has both numbers.
 */
const lagMs = { atMember: 15_000, atVisitor: 35_000 };

export class PrefixWatchesChecker implements Observer, TabListener {
  /** Set at rest: a watch that becomes live must then equal the owners. */
  isAtRest = false;
  readonly #world: World;
  readonly #collections: Collections;
  readonly #finalQuorum: FinalQuorumChecker;
  /** By tab and key, the last state that the watch has yielded or was given. `isKnown`: it is from the copy. */
  readonly #states = new WeakMap<CollectionTab, Map<string, KeyContext & { readonly isKnown?: true }>>();
  /** By host, since when its disk has had each live version, by key and dot. */
  readonly #heldSince = new Map<Host, Map<string, number>>();
  /** When a visitor first asked each running member to watch for it. */
  readonly #sharedSince = new Map<Host, number>();

  constructor(world: World, collections: Collections, finalQuorum: FinalQuorumChecker) {
    this.#world = world;
    this.#collections = collections;
    this.#finalQuorum = finalQuorum;
  }

  stepped(host: Host, input: Input): void {
    if (input.type !== 'message' || input.message.type !== 'prefix-watch' || !input.message.shared) return;
    if (!this.#sharedSince.has(host)) this.#sharedSince.set(host, this.#world.now);
  }

  stopped(host: Host): void {
    this.#sharedSince.delete(host);
  }

  committed(host: Host): void {
    const before = this.#heldSince.get(host);
    const names = this.#collections.keys.flatMap(
      (key) => host.disk.entry(key)?.live.map(({ dot }) => nameOf(key, dot)) ?? [],
    );
    this.#heldSince.set(host, new Map(names.map((name) => [name, before?.get(name) ?? this.#world.now])));
  }

  losing(host: Host): void {
    this.#heldSince.delete(host);
  }

  opened(tab: CollectionTab, known: readonly KnownKey[]): void {
    this.#states.set(tab, new Map(known.map(([key, context]) => [key, { ...context, isKnown: true }])));
  }

  watched(tab: CollectionTab, changes: readonly (readonly [string, KeyState<Version>])[], was: PrefixStatus): void {
    for (const [key, state] of changes) {
      this.#judgeChange(tab, key, state);
      this.#states.get(tab)?.set(key, state);
    }
    if (tab.status === was) return;
    this.#world.mark(`collection ${tab.status}`);
    if (tab.status !== 'live') return;
    if (this.isAtRest) for (const text of this.#differences(tab)) this.#world.report('PREFIX-4', `live, but ${text}`);
    else if (!this.#world.plan.liars) this.#judgeLive(tab);
  }

  #judgeChange(tab: CollectionTab, key: string, state: KeyState<Version>): void {
    const { log, lies } = this.#world;
    const before = this.#states.get(tab)?.get(key) ?? { ...nothing, isKnown: undefined };
    const report = (rule: string, { index }: WriteOperation, text: string): void =>
      this.#world.report(rule, `${shortName(tab.host.id)} is shown ${key}, and write ${index} ${text}`);
    for (const write of log.writesOf(key)) {
      const { dot } = write;
      if (dot === undefined || lies.hasTouched(write)) continue;
      const version = state.live.find((each) => same(each.dot, dot));
      if (version && !isForged(version)) {
        const isAcknowledgedByLiar = this.#world.plan.liars !== undefined && write.node === tab.host.id;
        if (write.committedBy.size === 0 && !isAcknowledgedByLiar) report('PREFIX-2', write, 'is on no disk');
        if (textOf(version.value) !== write.value) report('PREFIX-2', write, 'has another value');
        if (covers(before.seen, dot) && !has(before.live, dot)) report('PREFIX-3', write, 'is back');
      } else if (!version && has(before.live, dot) && write.replacedAt === undefined) {
        const isOnlyInCopy = before.isKnown && tab.status === 'live';
        const givesWay = !covers(state.seen, dot) && (isOnlyInCopy || write.outnumbered !== undefined);
        if (!givesWay) report('PREFIX-3', write, 'is gone, though no write has replaced it');
      }
    }
  }

  #judgeLive(tab: CollectionTab): void {
    const { log, now } = this.#world;
    const home = this.#world.host(tab.host.core?.view().crowd?.gateways[0] ?? '');
    const { core } = home ?? tab.host;
    const begunAt = home ? this.#sharedSince.get(home) : tab.openedAt;
    if (core === undefined || begunAt === undefined) return;
    const since = Math.max(begunAt, now - (home ? lagMs.atVisitor : lagMs.atMember));
    for (const key of this.#collections.keys) {
      const owners = core.explain(key).walk.flatMap(({ node, role }) => (role === 'primary' ? [node] : []));
      const { seen } = tab.contextOf(key.slice(prefix.length));
      for (const { dot, index, replacedAt, outnumbered } of log.writesOf(key)) {
        if (dot === undefined || replacedAt !== undefined || outnumbered !== undefined || covers(seen, dot)) continue;
        const lacking = owners.filter((node) => !this.#hasHeld(this.#world.host(node), key, dot, since));
        if (lacking.length >= Math.min(core.env.ring.r, owners.length)) continue;
        this.#world.report('PREFIX-4', `${shortName(tab.host.id)} is live without write ${index} of ${key}`);
      }
    }
  }

  #hasHeld(host: Host | undefined, key: string, dot: Dot, since: number): boolean {
    if (host?.disk.value(key, dot) === undefined) return false;
    return (this.#heldSince.get(host)?.get(nameOf(key, dot)) ?? since) < since;
  }

  /** Why the collections are not at rest; empty if they are. */
  unsettled(): Unsettled[] {
    return [...this.#collections.tabs.values()].flatMap((tab) => {
      const name = shortName(tab.host.id);
      const texts = this.#differences(tab);
      if (tab.pending > 0) texts.push(`${name} has ${tab.pending} edits without an outcome`);
      const mayBeOffline = tab.status === 'offline' && this.#finalQuorum.missesNode(tab.host);
      if (tab.status !== 'live' && !mayBeOffline) texts.push(`the collection of ${name} is ${tab.status}`);
      return texts.map((text) => ({ checker: 'PREFIX-1', text }));
    });
  }

  #differences(tab: CollectionTab): string[] {
    const { log, lies } = this.#world;
    return this.#collections.ids.flatMap((id) => {
      const key = prefix + id;
      const owners = primariesOf(this.#world, key);
      const final = owners[0]?.core?.state(key).live ?? [];
      const { seen, live } = tab.contextOf(id);
      const isLost = (dot: Dot): boolean => !owners.some(({ disk }) => disk.knows(key, dot));
      // The write that has replaced it in the tab is lost.
      const isReplacedByLost = (dot: Dot): boolean => {
        const write = log.writesOf(key).find((each) => each.dot && same(each.dot, dot));
        return covers(seen, dot) && (write?.replacedAt !== undefined || lies.hasClaimed(key));
      };
      const extra = live.filter(({ dot }) => !has(final, dot) && !isLost(dot));
      const missing = final.filter(({ dot }) => !has(live, dot) && !isReplacedByLost(dot));
      if (extra.length + missing.length === 0) return [];
      return [`${shortName(tab.host.id)} has ${namesOf(live)} of ${key}, and the owners have ${namesOf(final)}`];
    });
  }

  /** Tabs with the same versions show the same item. */
  atRest(): void {
    for (const id of this.#collections.ids) {
      const shown = new Map<string, string>();
      for (const tab of this.#collections.tabs.values()) {
        const versions = namesOf(tab.contextOf(id).live);
        const item = JSON.stringify(Object.entries(tab.items.get(id) ?? {}).sort());
        const other = shown.get(versions) ?? item;
        shown.set(versions, item);
        if (other !== item && !this.#world.lies.hasClaimed(prefix + id))
          this.#world.report('COLL-5', `the same versions of ${id} show as ${item} and as ${other}`);
      }
      this.#world.mark(shown.size > 1 ? 'tabs keep a lost write' : 'tabs are equal');
    }
  }
}

const nameOf = (key: string, dot: Dot): string => `${key} ${dotName(dot)}`;

const namesOf = (versions: KeyContext['live']): string =>
  versions.map(({ dot }) => dotName(dot)).join(' ') || 'nothing';
