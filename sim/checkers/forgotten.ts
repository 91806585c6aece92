/**
 * [DEL-2] Entries remember for long enough what was replaced or deleted, and [REAP-1] forget only what the reaped set on the same
 * disk has. A key with too many writers forgets sooner ([VER-5]).
 *
 * This also finds the writes that may come back, which [S4] does not count: those whose last proof of replacement was on a disk
 * that lost data. No absence, however long, lets a write come back.
 */

import { type KeyState, nothing } from '../../src/core/dynamo/version/state.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Loss, Observer } from '../world/observer.ts';
import { isSeen, type WriteOperation } from '../world/operation-log.ts';
import { covers, has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

/**
 * Whether a write was replaced or deleted so long ago that entries may have forgotten that ([DEL-2], [VER-5]). A node with the new version may
 * then get the old one from a node that was away, and keeps both until it has the reaped set.
 */
export function mayBeForgotten({ now, plan }: World, write: WriteOperation): boolean {
  if (write.outnumbered === 'replacement') return true;
  const { reapMemory, day } = plan.node.times;
  const since = obsoleteSince(write);
  // Clocks differ: a node may be a little ahead.
  return since !== undefined && (write.isDatedEarly || now - since >= reapMemory - day);
}

const obsoleteSince = ({ kind, invokedAt, replacedAt }: WriteOperation): number | undefined =>
  kind === 'delete' ? invokedAt : replacedAt;

/** Why an entry has changed: by a write, since its node gave the key up, or since its disk lost data. */
type Cause = 'written' | 'given-up' | 'lost';

export class ForgottenChecker implements Observer {
  readonly #world: World;
  /** The state of each key on each disk. There are hundreds of disks, and few have a given key. */
  readonly #states = new Map<string, Map<Host, KeyState>>();
  /** The keys that nodes have given up since their last commit. The disk may have refused that, and taken the next write. */
  readonly #dropped = new Set<string>();
  /** Writes of whose replacement some disk has lost its proof. Other nodes may have relied on that disk. */
  readonly #weakened = new Set<WriteOperation>();
  /** The writes in the reaped set of a disk that is about to lose data. */
  #reapedBefore: readonly WriteOperation[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  stepped(host: Host, _input: Input, { writes }: Ready): void {
    for (const write of writes?.writes ?? [])
      if (write.kind === 'key' && !write.entry) this.#dropped.add(`${host.id} ${write.key}`);
  }

  committed(host: Host, { writes }: WriteBatch): void {
    // A key that is given up may come back in the same batch, as a hint.
    const givenUp = new Set(writes.flatMap((write) => (write.kind === 'key' && !write.entry ? [write.key] : [])));
    for (const write of writes) {
      if (write.kind !== 'key') continue;
      const isGivenUp = this.#dropped.delete(`${host.id} ${write.key}`) || givenUp.has(write.key);
      this.#becomes(host, write.key, isGivenUp ? 'given-up' : 'written');
    }
  }

  losing(host: Host, before: boolean, loss: Loss): void {
    const isReaped = ({ key, dot }: WriteOperation): boolean => dot !== undefined && host.disk.hasReaped(key, dot);
    if (before) {
      this.#reapedBefore = [...this.#world.log.writes.values()].filter(isReaped);
      return;
    }
    const cause = loss === 'handed-over' ? 'given-up' : 'lost';
    for (const key of new Set([...host.disk.keys(), ...this.#states.keys()])) this.#becomes(host, key, cause);
    for (const write of this.#reapedBefore) {
      if (isReaped(write)) continue;
      if (cause === 'lost') this.#weakened.add(write);
      this.#proofGone(write);
    }
  }

  #becomes(host: Host, key: string, cause: Cause): void {
    const ofKey = this.#states.get(key) ?? new Map<Host, KeyState>();
    this.#states.set(key, ofKey);
    const before = ofKey.get(host) ?? nothing;
    const after = host.disk.entry(key);
    if (after) ofKey.set(host, after);
    else ofKey.delete(host);
    const { seen } = after ?? nothing;
    const kept = new Set(seen);
    const changed = before.seen.filter((sighting) => !kept.has(sighting));
    // A liar can invent so many writers that the key forgets even the newest true ones (docs/SECURITY.md).
    const { liars, node } = this.#world.plan;
    const isFlooded = liars !== undefined && cause === 'written' && seen.length >= node.limits.writersMax;
    for (const write of this.#world.log.seenIn(key, changed)) {
      if (write.dot === undefined || isSeen(seen, write)) continue;
      write.mayReturn ||= isFlooded;
      // A value that the disk has lost is not forgotten, nor is a key that is given up.
      const isForgotten = cause !== 'lost' && !has(before.live, write.dot) && !isFlooded;
      if (host.disk.hasReaped(key, write.dot)) {
        if (isForgotten) this.#reaps(host, write);
        continue;
      }
      if (isForgotten && cause === 'written') this.#report('REAP-1', host, write, 'without a record in its reaped set');
      if (cause === 'lost') this.#weakened.add(write);
      this.#proofGone(write);
    }
  }

  #reaps(host: Host, write: WriteOperation): void {
    const since = obsoleteSince(write);
    if (since === undefined || mayBeForgotten(this.#world, write)) return;
    this.#report('DEL-2', host, write, `replaced ${Math.round((this.#world.now - since) / 1000)} s ago`);
  }

  #report(rule: string, host: Host, { index, key }: WriteOperation, how: string): void {
    this.#world.report(rule, `${shortName(host.id)} forgets write ${index} of ${key}, ${how}`);
  }

  /** A disk no longer knows of the write. */
  #proofGone(write: WriteOperation): void {
    const { key, dot } = write;
    if (dot === undefined || write.mayReturn || !this.#weakened.has(write)) return;
    const states = [...(this.#states.get(key)?.values() ?? [])];
    if (!states.some(({ live }) => has(live, dot))) return;
    const proves = ({ seen, live }: KeyState): boolean => covers(seen, dot) && !has(live, dot);
    write.mayReturn = !states.some(proves) && !this.#world.hosts.some(({ disk }) => disk.hasReaped(key, dot));
  }
}
