/**
 * [L2] A store takes requests whatever happens around it, and each request gets an answer in the end. If the ring
 * accepts puts under quorum, none is refused for lack of other nodes. No node refuses a put for lack of storage while
 * its own disk takes writes, unless it is leaving. Nor does a put end with an unknown outcome then, however silent the other nodes are,
 * unless the node is still waiting for its own disk, or a node has refused the put for too many siblings.
 */

import type { ClientReply } from '../../src/core/client-requests.ts';
import type { Message } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Clients } from '../load/clients.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import type { ReadOperation, WriteOperation } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';

/** If a node runs all the time, a request without an answer after this many ms never gets one. */
const patience = 90_000;
const lookEvery = 5000;

const isForSiblings = (message: Message): boolean => message.type === 'refused' && message.why === 'siblings';

export class AvailableChecker implements Observer {
  readonly #world: World;
  readonly #clients: Pick<Clients, 'session'>;
  readonly #reported = new Set<number>();
  /** When the disk of each node last refused a write, or was opened. */
  readonly #troubledAt = new Map<string, number>();
  /** When each node last heard that a key has too many siblings. */
  readonly #refusedAt = new Map<string, number>();
  /** For each node, the puts whose acks of its own disk it has yet to hear, by the ids of their messages. */
  readonly #ownAcks = new Map<string, Set<number>>();
  /** For each node, the keys of the writes, and of the reads of entries, that its disk has yet to answer. */
  readonly #atDisk = new Map<string, Map<string, readonly string[]>>();
  #lookAt = 0;

  constructor(world: World, clients: Pick<Clients, 'session'>) {
    this.#world = world;
    this.#clients = clients;
  }

  stepped(host: Host, input: Input, ready?: Ready): void {
    const { now } = this.#world;
    this.#noteExcuses(host, input, ready);
    this.#noteDisk(host, input, ready);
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

  #noteExcuses({ id }: Host, input: Input, ready: Ready | undefined): void {
    const { now } = this.#world;
    const { sends = [], notices = [] } = ready ?? {};
    const isTroubled = input.type === 'write-failed' || input.type === 'opened';
    if (isTroubled) this.#troubledAt.set(id, now);
    const ownAcks = this.#ownAcks.get(id) ?? new Set<number>();
    this.#ownAcks.set(id, ownAcks);
    if (isTroubled) ownAcks.clear();
    for (const { to, message } of sends) if (to === id && message.type === 'stored') ownAcks.add(message.id);
    // A node takes the refusal of its own replica within the step, so that is neither sent nor an input.
    const hasRefused = notices.some((notice) => notice.kind === 'mark' && notice.name === 'siblings-refused');
    if (hasRefused && !sends.some(({ message }) => isForSiblings(message))) this.#refusedAt.set(id, now);
    if (input.type !== 'message') return;
    const message = input.message.type === 'relay' ? input.message.message : input.message;
    if (message.type === 'stored' && input.from === id) ownAcks.delete(message.id);
    if (isForSiblings(message)) this.#refusedAt.set(id, now);
  }

  /** A node that has yet to load a key reads its entry before it stores a put. A round's own ack is no message that waits. */
  #noteDisk({ id }: Host, input: Input, ready: Ready | undefined): void {
    const atDisk = this.#atDisk.get(id) ?? new Map<string, readonly string[]>();
    this.#atDisk.set(id, atDisk);
    if (input.type === 'opened') atDisk.clear();
    if (input.type === 'read') atDisk.delete(`read ${input.id}`);
    if (input.type === 'written' || input.type === 'write-failed') atDisk.delete(`write ${input.id}`);
    for (const read of ready?.reads ?? []) if (read.withEntry) atDisk.set(`read ${read.id}`, [read.key]);
    const keys = ready?.writes?.writes.flatMap((write) => (write.kind === 'key' ? write.key : []));
    if (keys) atDisk.set(`write ${ready?.writes?.id}`, keys);
  }

  answered(operation: ReadOperation | WriteOperation, reply: ClientReply): void {
    if (operation.kind === 'get' || reply.kind !== 'put' || reply.outcome.ok) return;
    const { error } = reply.outcome;
    if (error === 'quorum' && this.#world.plan.node.underQuorum === 'accept') {
      this.#world.report('L2', `put ${operation.index} of ${operation.key} is refused for want of a quorum`);
    }
    const { node, key, invokedAt } = operation;
    const what = `put ${operation.index} of ${key}`;
    const isLeaving = this.#world.hosts.some(({ id, leaving }) => id === node && leaving);
    const mayStore = !isLeaving && (this.#troubledAt.get(node) ?? -1) < invokedAt;
    if (error === 'storage' && mayStore)
      this.#world.report('L2', `${what} is refused for want of storage, and ${shortName(node)} has some`);
    const isAtDisk = [...(this.#atDisk.get(node)?.values() ?? [])].some((keys) => keys.includes(key));
    const isExcused =
      isAtDisk || Boolean(this.#ownAcks.get(node)?.size) || (this.#refusedAt.get(node) ?? -1) >= invokedAt;
    if (error === 'unknown' && mayStore && !isExcused)
      this.#world.report('L2', `${what} has an unknown outcome, though ${shortName(node)} could store it`);
    this.#world.mark(`put refused: ${error}`);
  }
}
