/**
 * The listeners of each event in the product's node, in the order in which they run: those of the Dynamo layer (dynamo/listeners.ts), with the
 * extensions in between. dynamo/capabilities/events.ts says what each event means. The order matters only where a comment says so.
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import { addsToNote, forEachPeer, type Listeners } from '../dynamo/capabilities/events.ts';
import type { Subsystems } from './parts.ts';

export function listenersOf(parts: Subsystems): Listeners {
  const work = workOf(parts);
  return {
    ...ofSteps(parts, work),
    ...ofTick(parts, work),
    ...ofDisk(parts, work),
    ...ofLinks(parts, work),
    ...ofPeers(parts, work),
    ...ofRing(parts, work),
    ...ofRepair(parts, work),
  };
}

type Work = ReturnType<typeof workOf>;

/** The listeners that several events share. */
const workOf = ({ env, rest, watches, prefixWatches, routeChanges, ringChanges, ...parts }: Subsystems) => ({
  leaveIdleMode: () => rest.stir(),
  renewWatches: () => watches.renew(),
  updatePrefixWatches: () => prefixWatches.update(),
  checkGroup: () => routeChanges.checkGroup(),
  checkRelays: () => routeChanges.checkRelays(),
  checkGateways: () => routeChanges.checkGateways(),
  checkMembersReached: () => routeChanges.checkMembersReached(),
  checkPresence: () => parts.presence.check(),
  checkWitnesses: () => parts.unsynced.witnessesMayHaveChanged(),
  checkFreshness: () => parts.freshness.mayHaveChanged(),
  checkAlarms: () => parts.alarmChecks.check(),
  reassignHints: () => parts.hints.reassign(),
  reassignHeldKeys: () => parts.holds.reassign(),
  adaptToRing: () => ringChanges.check(),
  tryJoin: () => parts.lifecycle.tick(),
  tryLeave: () => parts.joinsAndLeaves.tryLeave(),
  writeNote: () => parts.note.write(),
  mayEnd: () => env.events.emit('mayEnd'),
});

const ofSteps = (parts: Subsystems, work: Work): Listeners => ({
  postpone: [parts.detector, parts.groupLinks],
  stalled: [parts.roomTime, parts.detector, parts.outVoting, parts.lifecycle, () => parts.freshness.interrupted()],
  inputArrives: [parts.rounds],
  drained: [parts.rounds],
  replied: [parts.window],
  stepped: [parts.confirmations, parts.listsFirst, parts.freshness, parts.outgoing],
  visibilityChanged: [
    (isHidden) => (isHidden ? parts.groupLinks.pageHidden() : work.leaveIdleMode()),
    // A hidden tab takes the last place among the standby links (group/standby.ts). The hub must hear that now, since the tab may be frozen after
    // this step.
    work.checkGroup,
    work.mayEnd,
  ],
  mayEnd: [
    parts.unsynced,
    () => parts.freshness.isNoted || work.writeNote(),
    () => parts.subscriptions.flush(),
    () => parts.commitFirst.flush(),
    () => parts.rounds.flush(),
  ],
  closing: [() => parts.runs.end() && work.writeNote()],
});

const ofTick = (parts: Subsystems, work: Work): Listeners => ({
  tick: [
    // Links come first, since all that follows asks which peers are usable. A beat lets this tick's messages pass on idle links. Relays build on
    // the detector's verdicts, and gateways on both.
    parts.beats,
    parts.peerEvents,
    () => parts.hubRole.tellAll(),
    work.checkRelays,
    () => parts.relayedLinks.request(),
    () => parts.relayRole.update(),
    work.checkMembersReached,
    parts.links,
    parts.relay,
    parts.topics,
    work.checkGateways,

    // Overdue sends and writes are repeated or given up.
    () => parts.watches.remind(),
    parts.refusing,
    parts.holds,
    parts.chunks,
    parts.pacing,
    parts.uplink,
    parts.outgoing,
    parts.waiting,

    // The sync state. The witnesses come first: a new keeper makes keys unsynced again, and the node must then not record that it is in sync.
    work.checkWitnesses,
    parts.confirmations,
    parts.secondHand,
    work.checkFreshness,
    () => parts.holds.isCatchingUp || parts.unsynced.mayBeInStep(),

    // Subscriptions.
    parts.subscriptions,
    () => parts.feeds.update(),
    work.updatePrefixWatches,
    work.checkPresence,

    // Repair. Forgetting adds to the reaped set, so it runs before that set is compared with peers. A pull whose source is silent ends before
    // anti-entropy, which skips the partitions that are being pulled.
    parts.membership,
    () => parts.forgetting.catchUp(),
    parts.reapedAntiEntropy,
    parts.pulls,
    parts.antiEntropy,

    // The ring. A checkpoint or a vote on absent members may have changed the history. All parts adapt to the new ring before the node joins, or
    // drops a partition.
    () => parts.membership.announce(),
    work.tryLeave,
    parts.absences,
    work.adaptToRing,
    work.tryJoin,
    work.adaptToRing,
    () => parts.handOff.dropHandedOver(),
    // A node that is closed in its first minute must know at its next opening that it has all data of its partitions.
    () => (parts.handOff.hasFilledAll || parts.absences.needsNote) && work.writeNote(),

    // Alarms come last, since they report the outcome.
    work.checkAlarms,
  ],
});

const ofDisk = (parts: Subsystems, work: Work): Listeners => ({
  opened: [parts.lifecycle, parts.runs, parts.unsynced, parts.secondHand, parts.freshness],
  clear: [
    parts.antiEntropy,
    parts.pulls,
    parts.scrub,
    parts.handOff,
    parts.forgetting,
    parts.inheritance,
    parts.outgoing,
  ],
  loading: [
    parts.handOff,
    parts.roomTime,
    ({ isFirst, alive }) => isFirst && parts.attendance.opened(alive),
    () => parts.feeds.reopened(),
    parts.holds,
    parts.waking,
  ],
  entriesLoaded: [parts.holds],
  partLoaded: [parts.joinsAndLeaves],
  allLoaded: [
    parts.roomTime,
    work.reassignHints,
    work.reassignHeldKeys,
    parts.membership,
    () => parts.env.events.emit('mayBeBehind'),
  ],
  noting: [
    parts.handOff,
    parts.holds,
    parts.attendance,
    parts.runs,
    parts.unsynced,
    parts.freshness,
    parts.secondHand,
    parts.waking,
  ].map(addsToNote),
  entered: [parts.feeds, (key) => parts.watchAnswers.notify(key), parts.secondHand, parts.hubRole],
  writeEnded: [
    parts.hubRole,
    // Before the replica, which then no longer says that its disk has been refusing writes.
    parts.forgetting,
    parts.membership,
    parts.answers,
    parts.inbox,
    parts.rounds,
    parts.inheritance,
    parts.rest,
    (write, complete) => parts.replica.ended(write, complete, parts.env.now),
    (write, complete, changes) => parts.unsynced.writeEnded(write, complete ? [] : changes),
    parts.changeLog,
    (_write, complete, changes) => parts.feeds.stored(complete ? changes : []),
    parts.holds,
    // After the replica: the comparison that follows a pull needs Merkle trees that include this write.
    parts.pulls,
    parts.freeSpace,
    parts.repairs,
  ],
  // On idle links, the comparisons could take minutes.
  valueLost: [work.leaveIdleMode, parts.repairs],
});

const ofLinks = (parts: Subsystems, work: Work): Listeners => ({
  linkUp: [
    (peer) => parts.hubRole.arriving(peer),
    parts.directLinks,
    parts.detector,
    (peer) => parts.pacing.lost(peer),
    parts.peerEvents,
  ],
  linkDown: [
    parts.directLinks,
    (peer) => parts.rest.woke(peer),
    parts.relayRole,
    parts.relayedLinks,
    parts.group,
    parts.hubRole,
    // Before the hub is down: the tabs that only it relayed to must be unreachable by then, or requests would fall back to them.
    (peer) => peer === parts.group.hub && work.checkGroup(),
    parts.peerEvents,
    (_peer, saidGoodbye) => saidGoodbye || work.checkGroup(),
    work.checkRelays,
  ],
  // The first list tells a node that is alone that its prefix watches are complete.
  introduced: [work.updatePrefixWatches],
  heard: [parts.pacing, parts.subscriptions],
  sent: [parts.detector, parts.subscriptions],
  verdictsChanged: [work.checkGroup],
});

const ofPeers = (parts: Subsystems, work: Work): Listeners => ({
  peersMet: [
    work.leaveIdleMode,
    forEachPeer(
      (peer) => parts.freshness.met(peer),
      (peer) => parts.runs.lost(peer),
      (peer) => parts.membership.greet(peer),
    ),
    () => parts.env.out.notice({ kind: 'membership' }),
    work.checkPresence,
    forEachPeer((peer) => parts.confirmations.peerChanged(peer)),
  ],
  peersUsable: [
    work.checkGateways,
    () => parts.reapedAntiEntropy.share(),
    forEachPeer(
      (peer) => parts.puts.peerUsable(peer),
      (peer) => parts.gets.peerUsable(peer),
      (peer) => parts.hints.deliver(peer),
      (peer) => parts.antiEntropy.due(peer),
    ),
    work.renewWatches,
    work.updatePrefixWatches,
    work.checkAlarms,
    work.checkMembersReached,
  ],
  // A visitor's requests avoid a silent gateway, and watches also ask the nodes that stand in for silent owners.
  silenceChanged: [work.checkGateways, () => parts.watches.follow()],
  peerDown: [
    parts.detector,
    (peer) => parts.pacing.lost(peer),
    parts.reapedAntiEntropy,
    parts.membership,
    parts.crowd,
    parts.topics,
    parts.devices,
    (peer) => parts.runs.lost(peer),
    parts.uptime,
    parts.listedPeers,
    (peer) => parts.confirmations.peerChanged(peer),
    parts.subscriptions,
    parts.freshness,
    (peer, saidGoodbye) => saidGoodbye && parts.outVoting.saidGoodbye(peer),
    parts.peerEvents,
  ],
  peerSuspected: [
    work.leaveIdleMode,
    work.checkPresence,
    // Before its calls fail: a visitor may still reach the peer through a gateway.
    (_peer, isOwnVisitor) => isOwnVisitor || work.checkGateways(),
    (peer) => parts.peerEvents.giveUpOn(peer),
    (_peer, isOwnVisitor) => isOwnVisitor || work.renewWatches(),
    (_peer, isOwnVisitor) => isOwnVisitor || work.updatePrefixWatches(),
  ],
  outOfReach: [
    work.checkFreshness,
    parts.antiEntropy,
    parts.listsFirst,
    parts.outgoing,
    parts.handOff,
    parts.gets,
    parts.pulls,
  ],
});

const ofRing = (parts: Subsystems, work: Work): Listeners => ({
  statusHeard: [parts.deviceReports, parts.hubRole, parts.routeChanges],
  // The parts adapt before the node joins again. Otherwise they would not notice that it owned nothing while it was out.
  historyMayHaveChanged: [work.adaptToRing, work.tryJoin, work.adaptToRing, work.tryLeave],
  ringChanged: [
    () => parts.rest.letPass(),
    parts.waking,
    () => parts.ringChanges.repartition(),
    work.checkWitnesses,
    work.checkFreshness,
    parts.handOff,
    parts.antiEntropy,
    () => parts.pulls.ringChanged(parts.membership.withManyKeys()),
    work.checkGroup,
    work.checkGateways,
    work.reassignHints,
    work.reassignHeldKeys,
    // Only now does the node report its partitions to peers, so that the report is based on the new ring.
    () => parts.ringChanges.tellPeers(),
    work.renewWatches,
    () => parts.feeds.update(),
    work.updatePrefixWatches,
    // The note records which partitions are new here, so that a restart does not take them for complete.
    work.writeNote,
  ],
  joining: [parts.roomTime, parts.lifecycle],
  leaving: [
    () => parts.commitFirst.flush(),
    parts.lifecycle,
    () =>
      parts.loader.whenAllKnown(() => {
        parts.chunks.leaves();
        parts.holds.leaves(parts.unsynced.keys.keys());
      }),
    work.updatePrefixWatches,
    work.reassignHeldKeys,
  ],
});

const ofRepair = (parts: Subsystems, work: Work): Listeners => ({
  mayBeBehind: [work.leaveIdleMode, () => parts.env.events.emit('repairDue')],
  repairDue: [() => parts.watchAnswers.sweep(), parts.repairs],
  peerHas: [parts.pulls],
  syncReceived: [parts.antiEntropy],
  compared: [parts.freshness],
  peerHasSpace: [(peer) => parts.prefixWatches.compareWith(peer)],
});
