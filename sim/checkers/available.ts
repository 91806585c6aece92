/**
 * [L2] A store takes requests whatever happens around it, and each request gets an answer in the end. If the ring
 * accepts puts under quorum, none is refused for lack of other nodes. No node refuses a put for lack of storage while
 * its own disk takes writes, unless it is leaving.
 */

import type { ClientReply } from '../../src/core/client-requests.ts';
import type { Input } from '../../src/core/ready.ts';
import type { Clients } from '../load/clients.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import type { ReadOperation, WriteOperation } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';

/** If a node runs all the time, a request without an answer after this many ms never gets one. */
const patience = 90_000;
const lookEvery = 5000;

export class AvailableChecker implements Observer {
  readonly #world: World;
  readonly #clients: Pick<Clients, 'session'>;
  readonly #reported = new Set<number>();
  /** When the disk of each node last refused a write, or was opened. */
  readonly #troubledAt = new Map<string, number>();
  #lookAt = 0;

  constructor(world: World, clients: Pick<Clients, 'session'>) {
    this.#world = world;
    this.#clients = clients;
  }

  stepped(host: Host, input: Input): void {
    const { now } = this.#world;
    if (input.type === 'write-failed' || input.type === 'opened') this.#troubledAt.set(host.id, now);
    if (now < this.#lookAt) return;
    this.#lookAt = now + lookEvery;
    for (const host of this.#world.hosts) {
      if (host.state !== 'up' || host.leaving) continue;
      for (const { index, key, kind, invokedAt } of this.#clients.session(host)?.pending ?? []) {
        if (now - invokedAt < patience || this.#reported.has(index)) continue;
        this.#reported.add(index);
        this.#world.report('L2', `${kind} ${index} of ${key} on ${shortName(host.id)} has no answer`);
      }
    }
  }

  answered(operation: ReadOperation | WriteOperation, reply: ClientReply): void {
    if (operation.kind === 'get' || reply.kind !== 'put' || reply.outcome.ok) return;
    const { error } = reply.outcome;
    if (error === 'quorum' && this.#world.plan.node.underQuorum === 'accept') {
      this.#world.report('L2', `put ${operation.index} of ${operation.key} is refused for want of a quorum`);
    }
    const { node, invokedAt } = operation;
    const isLeaving = this.#world.hosts.some(({ id, leaving }) => id === node && leaving);
    if (error === 'storage' && !isLeaving && (this.#troubledAt.get(node) ?? -1) < invokedAt) {
      const what = `put ${operation.index} of ${operation.key}`;
      this.#world.report('L2', `${what} is refused for want of storage, and ${shortName(node)} has some`);
    }
    this.#world.mark(`put refused: ${error}`);
  }
}
