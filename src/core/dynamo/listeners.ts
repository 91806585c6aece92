/**
 * The listeners of each event in the paper's node, in the order in which they run. capabilities/events.ts says what each event means.
 * wiring/listeners.ts has the same lists with the extensions in between, and gives the reasons for the order.
 */

import { addsToNote, forEachPeer, type Listeners } from './capabilities/events.ts';
import type { JoinOnRequest } from './membership/join-on-request.ts';
import type { DynamoParts } from './parts.ts';

export function dynamoListeners(parts: DynamoParts, lifecycle: JoinOnRequest): Listeners {
  const { env, membership, detector, directLinks, replica, answers, note, waiting, puts, gets } = parts;
  const { hints, antiEntropy, handOff, outgoing, refusing, freeSpace, scrub } = parts;
  const { peerEvents, ringChanges, joinsAndLeaves, repairs } = parts;
  const reassignHints = (): void => hints.reassign();
  const adaptToRing = (): void => ringChanges.check();
  const tryLeave = (): void => joinsAndLeaves.tryLeave();
  const tryJoin = (): void => lifecycle.tick();

  return {
    postpone: [detector],
    stalled: [detector],
    stepped: [outgoing],
    tick: [
      peerEvents,
      refusing,
      outgoing,
      waiting,
      membership,
      antiEntropy,
      () => membership.announce(),
      tryLeave,
      adaptToRing,
      tryJoin,
      adaptToRing,
      () => handOff.dropHandedOver(),
      () => handOff.hasFilledAll && note.write(),
    ],

    clear: [antiEntropy, scrub, handOff, outgoing],
    loading: [handOff],
    partLoaded: [joinsAndLeaves],
    allLoaded: [reassignHints, membership, () => env.events.emit('mayBeBehind')],
    noting: [addsToNote(handOff)],
    writeEnded: [membership, answers, (write, complete) => replica.ended(write, complete, env.now), freeSpace, repairs],
    valueLost: [repairs],

    linkUp: [directLinks, detector, peerEvents],
    linkDown: [directLinks, peerEvents],
    peersMet: [forEachPeer((peer) => membership.greet(peer)), () => env.out.notice({ kind: 'membership' })],
    peersUsable: [
      forEachPeer(
        (peer) => puts.peerUsable(peer),
        (peer) => gets.peerUsable(peer),
        (peer) => hints.deliver(peer),
        (peer) => antiEntropy.due(peer),
      ),
    ],
    sent: [detector],
    peerDown: [detector, membership, peerEvents],
    peerSuspected: [(peer) => peerEvents.giveUpOn(peer)],
    outOfReach: [antiEntropy, outgoing, handOff, gets],

    historyMayHaveChanged: [adaptToRing, tryJoin, adaptToRing, tryLeave],
    ringChanged: [
      () => ringChanges.repartition(),
      handOff,
      antiEntropy,
      reassignHints,
      () => ringChanges.tellPeers(),
      () => note.write(),
    ],
    joining: [lifecycle],
    leaving: [lifecycle],

    mayBeBehind: [() => env.events.emit('repairDue')],
    repairDue: [repairs],
    syncReceived: [antiEntropy],
  };
}
