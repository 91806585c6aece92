/**
 * Takes the inputs that come from links, and turns the failure detector's verdicts into events: a peer is usable, silent, suspected or down.
 * Calls that wait for such a peer hear of it first.
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { Message } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Detector } from '../membership/detector.ts';
import type { Membership } from '../membership/membership.ts';
import type { RefusingPeers } from '../repair/refusing-peers.ts';

interface Parts {
  readonly env: Needs<'out' | 'calls' | 'events' | 'reach' | 'routes'>;
  readonly handlers: Handlers;
  readonly membership: Membership;
  readonly detector: Detector;
  readonly refusing: RefusingPeers;
}

export class PeerEvents {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { env, membership, detector } = this.#parts;
    on.inputs.handle('message', ({ from, message }) => this.hear(from, message));
    on.inputs.handle('peer-up', ({ peer }) => env.events.emit('linkUp', peer));
    on.inputs.handle('peer-down', ({ peer, saidGoodbye }) => env.events.emit('linkDown', peer, saidGoodbye === true));
    on.inputs.handle('unlinked', ({ peers, isUnknown }) => this.#listed(peers, isUnknown !== true));
    on.inputs.handle('hidden', ({ hidden }) => {
      membership.announce(hidden);
      env.events.emit('visibilityChanged', hidden);
    });
    on.timers.handle('silence', () => this.#silent(detector.silence.judge()));
  }

  /** A message has come by a link, direct or relayed. */
  hear(from: NodeId, message: Message): void {
    const { env, detector, handlers } = this.#parts;
    env.events.emit('heard', from, message);
    const wasSilent = detector.silence.isSilent(from);
    if (detector.heard(from, message)) this.usable(from);
    else if (wasSilent && !detector.silence.isSilent(from)) env.events.emit('silenceChanged');
    handlers.messages.dispatch(message, from);
  }

  linkUp(peer: NodeId): void {
    this.usable(peer);
  }

  /** A link has come up, or carries answers again. */
  usable(peer: NodeId): void {
    this.#parts.env.events.emit('verdictsChanged');
    this.meet([peer]);
  }

  meet(peers: readonly NodeId[]): void {
    const { events, routes } = this.#parts.env;
    events.emit('peersMet', peers);
    if (!peers.every((peer) => routes.crowd.isOwnVisitor(peer))) events.emit('peersUsable', peers);
  }

  linkDown(peer: NodeId, saidGoodbye: boolean): void {
    const { env, detector } = this.#parts;
    // If the other end has lost the link sooner, a relay may carry it already.
    if (detector.via(peer) === undefined) env.events.emit('peerDown', peer, saidGoodbye);
  }

  peerDown(peer: NodeId): void {
    this.#suspect(peer);
  }

  /** Pings the peers, and suspects those that have not answered for long. */
  tick(): void {
    const suspects = this.#parts.detector.tick();
    this.#parts.env.events.emit('verdictsChanged');
    for (const peer of suspects) this.#suspect(peer);
  }

  #suspect(peer: NodeId): void {
    const { events, routes } = this.#parts.env;
    events.emit('peerSuspected', peer, routes.crowd.isOwnVisitor(peer));
  }

  /** Fails the calls that wait for the peer, and ends all other work with it. */
  giveUpOn(peer: NodeId): void {
    const { env, handlers, detector, refusing } = this.#parts;
    env.out.notice({ kind: 'membership' });
    detector.silence.forget(peer);
    for (const { id, purpose } of env.calls.to(peer)) handlers.callers.get(purpose)?.suspected?.(peer, id);
    refusing.clear(peer);
    env.events.emit('outOfReach', peer);
  }

  /** Requests stop waiting for these peers. */
  #silent(peers: readonly NodeId[]): void {
    const { env, handlers } = this.#parts;
    for (const peer of peers)
      for (const { id, purpose } of env.calls.to(peer)) handlers.callers.get(purpose)?.passSilent?.(id);
    if (peers.length > 0) env.events.emit('silenceChanged');
  }

  /** The room has these peers, to which this node has no link. */
  #listed(peers: readonly NodeId[], isIntroduced: boolean): void {
    const { reach, events } = this.#parts.env;
    const isFirstList = isIntroduced && !reach.isIntroduced;
    reach.introducedWithoutLink = peers;
    reach.isIntroduced = isIntroduced;
    if (isFirstList) events.emit('introduced');
  }
}
