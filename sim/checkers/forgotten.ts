/**
 * [DEL-2] Disks remember for long enough what was replaced or deleted, unless a key has too many writers ([VER-5]).
 *
 * This also finds the writes that may come back. If a disk still has a replaced write, and no disk knows any more that
 * it was replaced, [S4] does not count it. This happens if a node was away for too long, or if the disks that knew were
 * destroyed.
 */
import { dotName } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { WriteBatch } from '../../src/core/storage.ts';
import { type KeyState, nothing } from '../../src/core/version/state.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { isSeen, type WriteOperation } from '../world/operation-log.ts';
import { covers, has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

/**
 * Whether a write was replaced or deleted so long ago that nodes may have forgotten that ([DEL-2]). A node with the new version may
 * then get the old one from a node that was away, and keeps both until another node tells it of the replacement.
 */
export function mayBeForgotten({ now, plan }: World, { kind, invokedAt, replacedAt }: WriteOperation): boolean {
  const { reapMemory, day } = plan.node.times;
  const since = kind === 'delete' ? invokedAt : replacedAt;
  // Clocks differ: a node may be a little ahead.
  return since !== undefined && now - since >= reapMemory - day;
}

export class ForgottenChecker implements Observer {
  readonly #world: World;
  /** The state of each key on each disk. There are hundreds of disks, and few have a given key. */
  readonly #states = new Map<string, Map<Host, KeyState>>();
  /** The keys that nodes have given up since their last commit. The disk may have refused that, and taken the next write. */
  readonly #dropped = new Set<string>();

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
    for (const write of writes)
      if (write.kind === 'key')
        this.#becomes(host, write.key, this.#dropped.delete(`${host.id} ${write.key}`) || givenUp.has(write.key));
  }

  losing(host: Host, before: boolean): void {
    if (before) return;
    for (const key of new Set([...host.disk.keys(), ...this.#states.keys()])) this.#becomes(host, key, true);
  }

  #becomes(host: Host, key: string, isLost: boolean): void {
    const ofKey = this.#states.get(key) ?? new Map<Host, KeyState>();
    this.#states.set(key, ofKey);
    const before = ofKey.get(host) ?? nothing;
    const after = host.disk.entry(key);
    if (after) ofKey.set(host, after);
    else ofKey.delete(host);
    const { seen } = after ?? nothing;
    const kept = new Set(seen);
    const changed = before.seen.filter((sighting) => !kept.has(sighting));
    let somewhere: ReadonlySet<string> | undefined;
    for (const write of this.#world.log.seenIn(key, changed)) {
      if (isSeen(seen, write)) continue;
      // A value that the disk has lost is not forgotten, nor is a key that is given up.
      const wasThere = write.dot !== undefined && has(before.live, write.dot);
      if (after && !isLost && !wasThere) this.#forgets(host, write, after);
      somewhere ??= new Set([...ofKey.values()].flatMap(({ live }) => live.map(({ dot }) => dotName(dot))));
      const isSomewhere = write.dot !== undefined && somewhere.has(dotName(write.dot));
      if (isSomewhere && !this.#isProven(write, before)) write.mayReturn = true;
    }
  }

  #forgets(host: Host, write: WriteOperation, { seen }: KeyState): void {
    const { now, plan, marks } = this.#world;
    // A node whose clock was set forward believes that it was away, and says so. Its notes are old for all nodes that
    // hear of them.
    const isLate = ({ core }: Host): boolean => core?.view().alarms.some(({ code }) => code === 'late-return') === true;
    if (this.#world.hosts.some(isLate)) return;
    // A liar that lies about the time of the room makes other nodes forget.
    if (plan.liars || marks.has('configured') || seen.length >= plan.node.limits.writersMax) return;
    const since = write.kind === 'delete' ? write.invokedAt : write.replacedAt;
    if (since === undefined || mayBeForgotten(this.#world, write)) return;
    const ago = Math.round((now - since) / 1000);
    this.#world.report(
      'DEL-2',
      `${shortName(host.id)} forgets write ${write.index} of ${write.key}, replaced ${ago} s ago`,
    );
  }

  /**
   * Whether a disk knows of the replacement, and noted it later than the disk that forgets. Otherwise it is about to
   * forget it, too.
   */
  #isProven({ key, dot }: WriteOperation, forgotten: KeyState): boolean {
    if (dot === undefined) return false;
    const notedAt = ({ seen }: KeyState): number => seen.find(([actor]) => actor === dot[0])?.[1] ?? 0;
    const states = [...(this.#states.get(key)?.values() ?? [])];
    return states.some(
      (state) => notedAt(state) > notedAt(forgotten) && covers(state.seen, dot) && !has(state.live, dot),
    );
  }
}
