/**
 * Lets a coordinator reach owners to which it has no direct link, because of a NAT or the size of the room. It routes such messages through a
 * *relay*, a member that has links to both ends, so gets and puts need no special case. The invariants: a message is relayed once, and the relay
 * names its sender.
 *
 *     node ──{to: owner, message}──► relay ──{from: node, message}──► owner      and the answer the same way back
 *
 * A node learns of a relay in one of three ways:
 * - It asks for a link that it lacks, and a member announces a route (relayed-links.ts). Such a link carries all messages ([RELAY-1]).
 * - It is a visitor in a crowd, and its gateway says which members it reaches (crowd/gateways.ts). That way carries only
 *   requests and their answers, so that a visitor costs nothing at rest ([CROWD-3]).
 * - It has a hub, which relays to each tab of its group (group/group.ts).
 * Scenarios: sim/scenarios/relays.test.ts, sim/scenarios/crowd.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { DynamoParts } from '../../dynamo/parts.ts';
import type { NodeId } from '../../ids.ts';
import { isRelayed, isVisitorMessage, type Relayed } from '../../message.ts';
import { lengthOf } from '../../message-contents.ts';
import type { Send } from '../../ready.ts';
import { isAnswer } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Gateways } from '../crowd/gateways.ts';
import type { RelayedLinks } from './relayed-links.ts';

type Env = Needs<'out' | 'calls' | 'reach' | 'silence' | 'group'>;

/** In ms. For this long, a node remembers the route back to a visitor. No request takes longer. */
const BACK_MS = 60_000;

export class Relay {
  readonly #env: Env;
  readonly #gateways: Gateways;
  readonly #detector: Detector;
  readonly #links: RelayedLinks;
  /** The gateway through which each visitor has last asked this node, and when. */
  readonly #back = new Map<NodeId, { readonly via: NodeId; readonly at: number }>();
  /** The relayed calls of this node that have no answer yet, by id and member. */
  readonly #open = new Map<string, { readonly id: number; readonly via: NodeId; readonly send: Send }>();

  constructor(env: Env, gateways: Gateways, detector: Detector, links: RelayedLinks) {
    this.#env = env;
    this.#gateways = gateways;
    this.#detector = detector;
    this.#links = links;
  }

  register(on: Handlers, { peerEvents }: Pick<DynamoParts, 'peerEvents'>): void {
    on.messages.handle('relay', ({ from, message }, peer) => {
      if (from === undefined || !this.accepts(peer, from, message)) return;
      // If the sender's link is not this relayed one, the message says nothing about that link.
      if (this.#detector.via(from) !== undefined) return peerEvents.hear(from, message);
      if (isAnswer(message)) this.#detector.silence.answered(from, 0);
      on.messages.dispatch(message, from);
    });
  }

  /** Whether any message may need a relay. */
  get #isUsed(): boolean {
    return this.#env.group.hub !== undefined || this.#gateways.routes.size + this.#back.size + this.#links.size > 0;
  }

  /** The member that carries this node's requests to the peer; undefined if they go directly, or nowhere. */
  via(peer: NodeId): NodeId | undefined {
    if (this.#detector.usable(peer)) return this.#detector.via(peer);
    return this.#gateways.routes.get(peer) ?? this.#detector.via(peer);
  }

  /** The message as it leaves this node. */
  route(send: Send): Send {
    const { to, message } = send;
    if (!this.#isUsed || to === this.#env.self || !isRelayed(message)) return send;
    const via = this.#relayOf(to, message);
    if (via === undefined) return send;
    if (isVisitorMessage(message) && 'id' in message && !isAnswer(message) && this.#env.calls.purpose(message.id)) {
      this.#open.set(`${message.id} ${to}`, { id: message.id, via, send: { to, message } });
    }
    const envelope = { type: 'relay', to, message } as const;
    this.#detector.sent(via, envelope);
    return { ...send, to: via, message: envelope };
  }

  #relayOf(to: NodeId, message: Relayed): NodeId | undefined {
    const { hub } = this.#env.group;
    // A new tab's request may arrive before the hub's list that names the tab. The answer then needs a route although no link is known.
    if (hub !== undefined && !this.#detector.isLinked(to)) return this.#back.get(to)?.via ?? hub;
    if (this.#detector.usable(to) || !isVisitorMessage(message)) return this.#detector.via(to);
    return this.via(to) ?? this.#back.get(to)?.via ?? this.#env.reach.home;
  }

  /** The relay `peer` has brought a message of `from`. Returns whether this node accepts it from that relay. If so, it notes the route back. */
  accepts(peer: NodeId, from: NodeId, message: Relayed): boolean {
    const { now, self, ring } = this.#env;
    if (from === self) return false;
    const isOfLink = this.#links.maySpeakFor(peer, from);
    // In a crowd, requests and answers need no announced route. But a message in a member's name is accepted only from one of this node's own
    // gateways.
    const isOfCrowd = isVisitorMessage(message) && (!ring.members.has(from) || this.#gateways.usable.includes(peer));
    if (!isOfLink && !isOfCrowd) return false;
    if (!ring.members.has(from) && !isAnswer(message)) this.#back.set(from, { via: peer, at: now });
    if ('id' in message) this.#open.delete(`${message.id} ${from}`);
    if (isOfLink && message.type === 'ping') this.#links.follow(peer, from);
    return true;
  }

  /** Repeats the calls whose relay is gone, or is silent while another way is known: a request that arrives twice changes nothing ([CROWD-3], [RELAY-3]). */
  reroute(): void {
    for (const [name, { id, via, send }] of this.#open) {
      const isOpen = this.#env.calls.purpose(id) !== undefined;
      const isBypassed = this.#env.silence.isSilent(via) && this.via(send.to) !== via;
      const isCarried = this.#gateways.usable.includes(via) || this.#links.carries(via, send.to);
      if (isOpen && isCarried && !isBypassed) continue;
      // A link whose only relay is suspected has no other way.
      if (isOpen && this.#detector.via(send.to) === via) continue;
      this.#open.delete(name);
      if (!isOpen || this.#isLongCopyUnderWay(id, via, send)) continue;
      if (this.#env.reach.isReadable(send.to)) this.#env.out.send(send.to, send.message);
    }
  }

  /**
   * A relay that a direct link has replaced most likely still delivers a long background copy. If it does not, repair finds the key again,
   * and can then offer it by name ([NET-18]).
   */
  #isLongCopyUnderWay(id: number, via: NodeId, { to, message }: Send): boolean {
    const { calls, reach, limits } = this.#env;
    const isReplaced = reach.isDirect(to) && reach.isUsable(via);
    return isReplaced && calls.purpose(id) === 'copy' && lengthOf(message) > limits.frameBytes;
  }

  tick(): void {
    for (const [visitor, { at }] of this.#back) if (this.#env.now - at > BACK_MS) this.#back.delete(visitor);
  }
}
