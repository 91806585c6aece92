/**
 * [L2] At rest, a read of N meets its quorum. Each exception is a limit that docs/SPEC.md states:
 * - A member is out, so it may hold what the owners lack, and the ring cannot know better (see `#isMissed`).
 * - The key has a single owner, whose disk has lost a value since it was opened, or has refused a write within a minute.
 */

import type { MembershipHistory } from '../../src/core/dynamo/ring/history.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import type { Loss, Observer } from '../world/observer.ts';
import type { World } from '../world/world.ts';
import { primariesOf } from './settled.ts';

/** In ms: for so long a node doubts its misses after a refused write ([STO-12]). */
const doubtedMs = 60_000;

export class FinalQuorumChecker implements Observer {
  readonly #world: World;
  /** Hosts whose disk was destroyed, or replaced by an older copy. */
  readonly #destroyed = new Set<Host>();
  /** Nodes whose departure has vanished with the last disk that had it. */
  readonly #leftUnnoticed = new Set<NodeId>();
  #onLosingDisk = new Map<NodeId, number>();
  readonly #lostValue = new Set<Host>();
  /** By the host's own clock. */
  readonly #refusedAt = new Map<Host, number>();

  constructor(world: World) {
    this.#world = world;
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    if (input.type === 'opened') {
      this.#lostValue.delete(host);
      this.#refusedAt.delete(host);
    }
    if (input.type === 'write-failed') this.#refusedAt.set(host, host.clock.now);
    if (ready.notices.some((notice) => notice.kind === 'mark' && notice.name === 'value-lost'))
      this.#lostValue.add(host);
  }

  losing(host: Host, before: boolean, loss: Loss): void {
    if (before) {
      this.#onLosingDisk = departuresIn(host.disk.history);
      return;
    }
    if (loss === 'wiped' || loss === 'restored' || loss === 'removed') this.#destroyed.add(host);
    const remaining = this.#world.hosts.map(({ disk }) => departuresIn(disk.history));
    for (const [node, lamport] of this.#onLosingDisk) {
      if (remaining.every((departures) => (departures.get(node) ?? 0) < lamport)) this.#leftUnnoticed.add(node);
    }
  }

  /** Judges a read of N through `reader` that has answered `under`. */
  judgeUnder(key: string, reader: Host, where: string): void {
    if (this.missesNode(reader) || this.#hasDamagedSingleOwner(key)) return;
    this.#world.report('L2', `${where} of ${key} is under quorum, with nothing amiss`);
  }

  /** Whether a node is out of which the ring cannot know that it holds nothing. */
  missesNode(reader: Host): boolean {
    return reader.core?.view().members.some(({ id, status }) => status === 'out' && this.#isMissed(id)) ?? false;
  }

  #isMissed(node: NodeId): boolean {
    const host = this.#world.host(node);
    // A liar may invent a member, or make one of a node that is gone.
    if (host === undefined) return true;
    if (host.lives) return false;
    return this.#world.plan.liars !== undefined || this.#destroyed.has(host) || this.#leftUnnoticed.has(node);
  }

  #hasDamagedSingleOwner(key: string): boolean {
    const [owner, ...others] = primariesOf(this.#world, key);
    if (owner === undefined || others.length > 0) return false;
    const refusedAt = this.#refusedAt.get(owner) ?? Number.NEGATIVE_INFINITY;
    // The answer has taken some time to reach the reader.
    const answerMs = this.#world.plan.node.times.requestTimeout;
    return this.#lostValue.has(owner) || owner.clock.now - refusedAt < doubtedMs + answerMs;
  }
}

/** The lamport of each node's last leave or removal. */
function departuresIn(history: MembershipHistory): Map<NodeId, number> {
  return new Map(
    history.flatMap((event) => {
      if (event.kind === 'checkpoint') return event.departures?.nodes ?? [];
      return event.kind === 'leave' || event.kind === 'remove' ? [[event.node, event.stamp[0]] as const] : [];
    }),
  );
}
