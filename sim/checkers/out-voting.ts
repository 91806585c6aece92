/**
 * [MEM-19] A member goes out, or is removed for its silence, only by agreement. The node that says so has asked all
 * members within its reach. There was at least one, and each answered that it had not heard of the absent member for as
 * long. Such an answer must be true.
 */

import type { RingEvent } from '../../src/core/dynamo/ring/history.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { ownMessages } from '../world/own-messages.ts';
import type { World } from '../world/world.ts';

/** The last question of one node about another. */
interface Asked {
  /** The other members within reach at the time of the question. */
  readonly present: readonly NodeId[];
  readonly agreed: Set<NodeId>;
}

const isUp = (status: string | undefined): boolean => status === 'up' || status === 'hidden';

export class OutVotingChecker implements Observer {
  readonly #world: World;
  /** By asker and absent node. */
  readonly #asked = new Map<string, Asked>();
  readonly #seen = new Set<string>();

  constructor(world: World) {
    this.#world = world;
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    if (input.type === 'message') {
      const from = input.message.type === 'relay' ? input.message.from : input.from;
      const message = input.message.type === 'relay' ? input.message.message : input.message;
      if (from !== undefined && message.type === 'absence-vote' && message.agrees) {
        this.#asked.get(`${host.id} ${message.node}`)?.agreed.add(from);
      }
      if (from !== undefined && message.type === 'absence') this.#votes(host, message, ready);
    }
    const write = ready.writes?.writes.findLast(({ kind }) => kind === 'history');
    if (write?.kind === 'history') for (const event of write.history) this.#said(host, event);
    for (const message of ownMessages(ready)) if (message.type === 'absence') this.#asks(host, message.node);
  }

  #asks(host: Host, node: NodeId): void {
    this.#asked.set(`${host.id} ${node}`, { present: this.#within(host), agreed: new Set() });
  }

  /** The other members within reach. */
  #within(host: Host): readonly NodeId[] {
    const { members = [] } = host.core?.view() ?? {};
    return members.filter(({ id, status }) => id !== host.id && isUp(status)).map(({ id }) => id);
  }

  #votes(host: Host, { node, ms }: { node: NodeId; ms: number }, ready: Ready): void {
    const vote = ownMessages(ready).find((message) => message.type === 'absence-vote' && message.node === node);
    if (vote?.type !== 'absence-vote' || !vote.agrees) return;
    const member = host.core?.view().members.find(({ id }) => id === node);
    const silentMs = host.clock.now - (member?.heardAt ?? Number.NEGATIVE_INFINITY);
    if (node !== host.id && silentMs >= ms && !isUp(member?.status)) return;
    this.#say(`${shortName(host.id)} agrees that ${shortName(node)} is absent, which it heard ${silentMs} ms ago`);
  }

  #said(host: Host, event: RingEvent): void {
    if (event.kind !== 'out' || event.stamp[1] !== host.id) return;
    const key = `${event.stamp.join()} ${event.node}`;
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    this.#world.mark('out');
    const asked = `${host.id} ${event.node}`;
    if (!this.#asked.has(asked)) this.#asks(host, event.node);
    const { present = [], agreed } = this.#asked.get(asked) ?? {};
    // Members that are out of reach by now need not agree.
    const there = this.#within(host);
    const missing = present.filter((node) => there.includes(node) && !agreed?.has(node));
    const says = `${shortName(host.id)} says that ${shortName(event.node)} is out`;
    if (missing.length > 0) this.#say(`${says}, and ${missing.map(shortName)} did not agree`);
    // The only other member may have left, and be handing over its data.
    if (there.length === 0 && !agreed?.size) this.#say(`${says}, though nobody else is there`);
  }

  #say(text: string): void {
    this.#world.report('MEM-19', text);
  }
}
