/**
 * Carries requests between a visitor and a member to which it has no link, through one of its gateways ([CROWD-3]). So a visitor
 * coordinates its requests as any node does. The invariants: a message is relayed once, and the gateway names its sender.
 *
 *     visitor ──{to: owner, message}──► gateway ──{from: visitor, message}──► owner      and the answer the same way back
 * Scenarios: sim/scenarios/crowd.test.ts.
 */
import { isAnswer } from '../calls.ts';
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { Detector } from '../membership/detector.ts';
import { isRelayed, type MessageOf, type Relayed } from '../message.ts';
import type { Send } from '../ready.ts';
import type { Gateways } from './gateways.ts';

/** In ms. For so long a node remembers the way back to a visitor. No request takes longer. */
const BACK_MS = 60_000;

export class Relay {
  readonly #env: Environment;
  readonly #gateways: Gateways;
  readonly #detector: Detector;
  /** The gateway through which each visitor has last asked this node, and when. */
  readonly #back = new Map<NodeId, { readonly via: NodeId; readonly at: number }>();
  /** The relayed calls of this visitor that have no answer yet, by id and member. */
  readonly #open = new Map<string, { readonly id: number; readonly via: NodeId; readonly send: Send }>();

  constructor(env: Environment, gateways: Gateways, detector: Detector) {
    this.#env = env;
    this.#gateways = gateways;
    this.#detector = detector;
  }

  /** Whether any message may need a gateway. */
  get isUsed(): boolean {
    return this.#gateways.routes.size + this.#back.size > 0;
  }

  /** The message as it leaves this node. */
  route(send: Send): Send {
    const { to, message } = send;
    if (!isRelayed(message) || this.#detector.usable(to)) return send;
    const via = this.#gateways.routes.get(to) ?? this.#back.get(to)?.via ?? this.#env.home;
    if (via === undefined) return send;
    if ('id' in message && !isAnswer(message) && this.#env.calls.purpose(message.id)) {
      this.#open.set(`${message.id} ${to}`, { id: message.id, via, send: { to, message } });
    }
    return { ...send, to: via, message: { type: 'relay', to, message } };
  }

  /** Passes a message on, or returns it with its sender if it is for this node. */
  receive(peer: NodeId, { to, from, message }: MessageOf<'relay'>): [from: NodeId, message: Relayed] | undefined {
    const { now, self, ring, out } = this.#env;
    if (to !== undefined) {
      // This node is the gateway.
      if (to !== self && this.#env.linked().includes(to)) out.send(to, { type: 'relay', from: peer, message });
      return undefined;
    }
    if (from === undefined || from === self) return undefined;
    // Members talk to each other directly, so no node can speak for a member to a member.
    if (ring.members.has(from) && !this.#gateways.usable.includes(peer)) return undefined;
    if (!ring.members.has(from)) this.#back.set(from, { via: peer, at: now });
    if ('id' in message) this.#open.delete(`${message.id} ${from}`);
    return [from, message];
  }

  /** Repeats the calls whose gateway is gone: a request that arrives twice changes nothing ([CROWD-9]). */
  reroute(): void {
    for (const [name, { id, via, send }] of this.#open) {
      const isOpen = this.#env.calls.purpose(id) !== undefined;
      if (isOpen && this.#gateways.usable.includes(via)) continue;
      this.#open.delete(name);
      if (isOpen && this.#env.isUsable(send.to)) this.#env.out.send(send.to, send.message);
    }
  }

  tick(): void {
    for (const [visitor, { at }] of this.#back) if (this.#env.now - at > BACK_MS) this.#back.delete(visitor);
  }
}
