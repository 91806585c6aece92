/**
 * Saves a writing phone packets when its put goes through the hub ([GROUP-4]). The hub holds back the owners' acks until they are enough for
 * the writer's quorum or a short time has passed, so that they share one packet. Later acks would come after the put has ended, and are
 * dropped.
 *
 * The invariant: this part only delays and drops acks. It creates none, and the hub's own ack leaves only after the hub's commit.
 * Scenarios: sim/scenarios/groups.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Send } from '../../ready.ts';

interface Gathering {
  readonly since: number;
  /** How many acks of tabs the writer still needs. */
  missing: number;
  hasOwnAck: boolean;
  /** The tabs whose acks have yet to come. A fallback node that the writer asks later is not among them. */
  readonly tabs: Set<NodeId>;
  readonly held: Send[];
}

export class GatheredAcks {
  readonly #env: Needs<'timers'>;
  /** By writer and id, the oldest first. */
  readonly #gatherings = new Map<string, Gathering>();
  /** The gatherings that still hold acks back. */
  readonly #waiting = new Set<Gathering>();
  /** The hub's own acks, by the id of the disk write that they wait for. */
  readonly #uncommitted = new Map<number, Send[]>();
  readonly #committed: Send[] = [];

  constructor(env: Needs<'timers'>) {
    this.#env = env;
  }

  /** The longest time for which acks are held back. The writer must get the hub's ack before it takes the hub for late, and asks other nodes. */
  get #longestMs(): number {
    return this.#env.times.hedgeAfter / 2;
  }

  begin(writer: NodeId, { id, also, needs }: MessageOf<'store'>): void {
    const { now, timers } = this.#env;
    if (needs === undefined || this.#gatherings.has(`${writer} ${id}`)) return;
    const gathering = { since: now, missing: needs, hasOwnAck: false, tabs: new Set(also), held: [] };
    this.#gatherings.set(`${writer} ${id}`, gathering);
    this.#waiting.add(gathering);
    timers.at(now + this.#longestMs, { kind: 'acks' });
  }

  writeEnded(write: number, complete: boolean): void {
    if (complete) this.#committed.push(...(this.#uncommitted.get(write) ?? []));
    this.#uncommitted.delete(write);
  }

  /** Takes the messages of a step, and returns those that leave now. */
  filter(sends: readonly Send[]): readonly Send[] {
    if (this.#gatherings.size + this.#committed.length === 0) return sends;
    const { now, times } = this.#env;
    const leaving = [...this.#committed.splice(0), ...sends].flatMap((send) => this.#take(send));
    for (const gathering of this.#waiting) {
      if (now < gathering.since + this.#longestMs) break;
      leaving.push(...this.#release(gathering));
    }
    for (const [name, { since }] of this.#gatherings) {
      if (now < since + times.requestTimeout) break;
      this.#gatherings.delete(name);
    }
    return leaving;
  }

  #take(send: Send): Send[] {
    const { to, message, after } = send;
    const ack = message.type === 'relay' ? message.message : message;
    const gathering = ack.type === 'stored' ? this.#gatherings.get(`${to} ${ack.id}`) : undefined;
    if (gathering === undefined || (message.type === 'relay' && !gathering.tabs.delete(message.from ?? '')))
      return [send];
    if (after !== undefined) {
      this.#uncommitted.set(after, [...(this.#uncommitted.get(after) ?? []), { to, message }]);
      return [];
    }
    const isComplete = (): boolean => gathering.hasOwnAck && gathering.missing <= 0;
    if (isComplete()) return [];
    if (ack === message) gathering.hasOwnAck = true;
    else gathering.missing -= 1;
    gathering.held.push(send);
    return isComplete() || !this.#waiting.has(gathering) ? this.#release(gathering) : [];
  }

  #release(gathering: Gathering): Send[] {
    this.#waiting.delete(gathering);
    return gathering.held.splice(0);
  }
}
