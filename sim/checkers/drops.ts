/**
 * [S8] A node gives up a key only after the nodes that it held it for have it on disk. With N = 3 and W = 2, the key `cart` has the owners
 * A, B and C. Another node, D, drops its copy:
 *
 *   D's copy is                                      these must have committed it
 *   a hint for C                                     C
 *   a hint for C, which is no longer a member        all present owners
 *   an old hint for C, readdressed to A and B        A and B: an old hint is for at least W owners
 *   part of a partition that has moved away from D   A, B and C
 *   the same, but D leaves and C is dead             A and B: a leaver does not wait for the dead, so W nodes are enough
 *
 * An owner that has committed the key still counts if it has given it up since, by the same rule.
 */

import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import type { MembershipHistory } from '../../src/core/dynamo/ring/history.ts';
import { walk } from '../../src/core/dynamo/ring/preference.ts';
import { lacks, type VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import { dotName, type NodeId } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Entry } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { isPromisedTwice } from '../world/operation-log.ts';
import { isReaped } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

export class DropsChecker implements Observer {
  readonly #world: World;
  readonly #held = new Map<Host, Map<string, Entry>>();
  /** As of the last step. */
  readonly #histories = new Map<Host, MembershipHistory>();
  /** The keys of each pending write. */
  readonly #writes = new Map<Host, Map<number, readonly string[]>>();

  constructor(world: World) {
    this.#world = world;
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    if (input.type === 'opened') {
      this.#held.set(host, new Map(host.disk.entriesAfter('').filter(([, entry]) => !entry.heldOnly)));
      this.#histories.set(host, input.opened.history);
      this.#writes.set(host, new Map());
    }
    const held = this.#held.get(host);
    if (held === undefined) return;
    if (input.type === 'written' || input.type === 'write-failed')
      this.#ended(host, input.id, input.type === 'written');
    const keys = ready.writes?.writes.flatMap((write) => (write.kind === 'key' ? [write.key] : [])) ?? [];
    if (ready.writes) this.#writes.get(host)?.set(ready.writes.id, keys);
    for (const stored of ready.writes?.writes ?? []) {
      if (stored.kind !== 'key') continue;
      // A hint whose key the node only holds from now on is given up. A plain copy stays what it was: a copy on this disk.
      if (stored.entry?.heldOnly && held.get(stored.key)?.hintFor.length === 0) held.delete(stored.key);
      const write = stored.entry?.heldOnly ? { ...stored, entry: undefined } : stored;
      const before = held.get(write.key);
      if (write.entry !== undefined) held.set(write.key, write.entry);
      else held.delete(write.key);
      if (before === undefined) continue;
      // The node says by which of its rules it gives up a key, and is judged by that rule.
      const old = ready.notices.some((notice) => notice.kind === 'mark' && notice.name === 'hint-expired');
      if (old && write.entry && write.entry.hintFor.length >= quorumOf(host)) continue;
      // A replacement with a date of weeks ago takes its versions straight into the reaped set ([REAP-1]).
      const live = before.live.filter(
        ({ dot }) => !isReaped(ready.writes?.reaped, write.key, dot) && !host.disk.hasReaped(write.key, dot),
      );
      if (write.entry === undefined) this.#forgotten(host, write.key, { ...before, live }, before.hintFor);
      else if (write.entry.hintFor.length > 0) {
        const stays = new Set(write.entry.hintFor);
        this.#forgotten(
          host,
          write.key,
          before,
          before.hintFor.filter((owner) => !stays.has(owner)),
          true,
        );
      }
    }
    const history = ready.writes?.writes.findLast(({ kind }) => kind === 'history');
    if (history?.kind === 'history') this.#histories.set(host, history.history);
  }

  /** The core undoes a failed write: it holds again what is on disk, except for what it has written since. */
  #ended(host: Host, write: number, complete: boolean): void {
    const writes = this.#writes.get(host);
    const keys = writes?.get(write) ?? [];
    writes?.delete(write);
    if (complete) return;
    for (const key of keys) {
      if ([...(writes?.values() ?? [])].some((later) => later.includes(key))) continue;
      const entry = host.disk.entry(key);
      // If the database was closed under its node, it may have committed a write that the node takes for refused, with
      // one more owner.
      const state = host.core?.state(key);
      const isKnown = entry && state && entry.hintFor.length < 2 && !lacks(entry, state) && !lacks(state, entry);
      if (isKnown && !entry.heldOnly) this.#held.get(host)?.set(key, entry);
      else this.#held.get(host)?.delete(key);
    }
  }

  #forgotten(host: Host, key: string, entry: Entry, hintedFor: readonly string[], partly = false): void {
    const members = host.core?.explain(key).walk.filter(({ role }) => role !== 'skipped') ?? [];
    const still = hintedFor.filter((owner) => members.some(({ node }) => node === owner));
    const primaries = this.#primaries(host, key, entry);
    const heirs = still.length > 0 || partly ? still : primaries;
    this.#world.mark(entry.hintFor.length > 0 ? 'hint given up' : 'key handed over');
    const spared = host.leaving ? Math.max(0, heirs.length - quorumOf(host)) : 0;
    for (const clock of entry.live) {
      // A value that cannot be read is lost, not given up.
      if (host.disk.hasLost(key) || (this.#had(host.id, key, clock) && !this.#has(host.id, key, clock))) continue;
      // An owner that is leaving has to hand over the key itself.
      const leaver = still.length === 0 && hintedFor.some((owner) => this.#has(owner, key, clock));
      const lacking = leaver ? [] : heirs.filter((heir) => !this.#has(heir, key, clock));
      // If a disk was destroyed after its commit, no node knows so soon.
      const destroyed = lacking.filter((heir) => this.#had(heir, key, clock)).length;
      if (lacking.length <= spared + destroyed) {
        // With W = 1, a leaver may leave the key to one disk. With N = 1, every node may ([XFER-3]).
        if (lacking.length - destroyed === heirs.length - 1) this.#leftToOne(key, clock);
        // An heir that has lost part of the key, and does not know yet, also gives up what it was just handed.
        const rotten = heirs.some((heir) => this.#world.host(heir)?.disk.hasLost(key));
        if (destroyed > 0 || rotten) this.#excuse(host, key, clock);
        continue;
      }
      const what = entry.hintFor.length > 0 ? `its hint of ${key} for ${entry.hintFor.map(shortName)}` : key;
      const text = `${shortName(host.id)} drops ${what}, but ${lacking.map(shortName)} lacks ${dotName(clock.dot)}`;
      this.#world.report('S8', text);
    }
  }

  /** If the ring changes in the step that drops a key, the node may have dropped it by the earlier ring. */
  #primaries(host: Host, key: string, { live }: Entry): readonly NodeId[] {
    const { partition = 0, walk: steps = [] } = host.core?.explain(key) ?? {};
    const before = walk(foldHistory(this.#histories.get(host) ?? []), partition);
    const [now, then] = [steps, before].map((some) =>
      some.flatMap(({ role, node }) => (role === 'primary' ? [node] : [])),
    );
    const lacking = (nodes: readonly NodeId[] = []): number =>
      nodes.filter((node) => live.some((clock) => !this.#has(node, key, clock))).length;
    return (then?.length && lacking(then) < lacking(now) ? then : now) ?? [];
  }

  #leftToOne(key: string, clock: VersionMetadata): void {
    const write = this.#world.log.identify(key, clock);
    if (write) write.leftToOne = true;
  }

  /** The write was only on the destroyed disk and on this one (see acks.ts). */
  #excuse(host: Host, key: string, clock: VersionMetadata): void {
    const write = this.#world.log.identify(key, clock);
    if (write === undefined || isPromisedTwice(write)) return;
    const elsewhere = this.#world.hosts.some(({ disk }) => disk !== host.disk && disk.knows(key, clock.dot));
    if (!elsewhere) write.excused = true;
  }

  #had(heir: NodeId, key: string, clock: VersionMetadata): boolean {
    return this.#world.log.identify(key, clock)?.committedBy.has(heir) ?? false;
  }

  #has(heir: NodeId, key: string, clock: VersionMetadata): boolean {
    if (this.#world.host(heir)?.disk.knows(key, clock.dot)) return true;
    return this.#world.log.identify(key, clock)?.keptBy.has(heir) ?? false;
  }
}

/** W, as the node knows it now ([CFG-1]). */
const quorumOf = (host: Host): number => host.core?.view().ring.w ?? 0;
