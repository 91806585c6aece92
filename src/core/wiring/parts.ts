/**
 * Creates the extensions of one node beside the parts of its Dynamo layer, and passes each its dependencies.
 * The invariant: a part is given only the dependencies that it needs.
 */

import { CommitFirst } from '../batching/commit-first.ts';
import { Importing } from '../batching/importing.ts';
import { Inbox } from '../batching/inbox.ts';
import { Mail } from '../batching/mail.ts';
import { Pace } from '../batching/pace.ts';
import { PullAnswers } from '../batching/pull-answers.ts';
import { Pulls } from '../batching/pulls.ts';
import { RoundGets } from '../batching/round-gets.ts';
import { RoundPuts } from '../batching/round-puts.ts';
import { Rounds } from '../batching/rounds.ts';
import { Window } from '../batching/window.ts';
import { Absences } from '../devices/absence/absences.ts';
import { Attendance } from '../devices/absence/attendance.ts';
import { Inheritance } from '../devices/absence/inheritance.ts';
import { Lifecycle } from '../devices/absence/lifecycle.ts';
import { OutVoting } from '../devices/absence/out-voting.ts';
import { ChunkHandOff } from '../devices/files/chunk-hand-off.ts';
import { Searches } from '../devices/files/searches.ts';
import { ChangeLog } from '../devices/kept/change-log.ts';
import { KeeperSleep } from '../devices/kept/keeper-sleep.ts';
import { ListsFirst } from '../devices/kept/lists-first.ts';
import { Waking } from '../devices/kept/waking.ts';
import { AckedWrites } from '../devices/unsynced/acked-writes.ts';
import { Confirmations } from '../devices/unsynced/confirmations.ts';
import { DeviceReports } from '../devices/unsynced/device-reports.ts';
import { Devices } from '../devices/unsynced/devices.ts';
import { FileUploads } from '../devices/unsynced/file-uploads.ts';
import { Freshness } from '../devices/unsynced/freshness.ts';
import { OwnRuns } from '../devices/unsynced/keeper-runs.ts';
import { SecondHand } from '../devices/unsynced/second-hand.ts';
import { Unsynced } from '../devices/unsynced/unsynced.ts';
import { createParts, type DynamoParts } from '../dynamo/parts.ts';
import { Replica } from '../dynamo/replica/replica.ts';
import { Forgetting } from '../forgetting/forgetting.ts';
import { ReapedAntiEntropy } from '../forgetting/reaped-anti-entropy.ts';
import { ReapedSet } from '../forgetting/reaped-set.ts';
import { RoomTime } from '../forgetting/room-time.ts';
import type { Uptime } from '../forgetting/uptime.ts';
import { Holds } from '../lists/hold/holds.ts';
import { Refills } from '../lists/hold/refills.ts';
import { ListingAnswers } from '../lists/keys/listing-answers.ts';
import { Listings } from '../lists/keys/listings.ts';
import { PrefixClients } from '../lists/prefix/prefix-clients.ts';
import { PrefixWatches } from '../lists/prefix/prefix-watches.ts';
import { ReplicaFeeds } from '../lists/prefix/replica-feeds.ts';
import { SharedFeeds } from '../lists/prefix/shared-feeds.ts';
import { Subscriptions } from '../lists/prefix/subscriptions.ts';
import { Watches } from '../lists/watch/watch.ts';
import { WatchAnswers } from '../lists/watch/watch-answers.ts';
import { AlarmChecks } from '../monitoring/alarm-checks.ts';
import { Alarms } from '../monitoring/alarms.ts';
import { Inspections } from '../monitoring/inspect.ts';
import { Beats } from '../pacing/beats.ts';
import { Pacing } from '../pacing/pacing.ts';
import { Rest } from '../pacing/rest.ts';
import { Uplink } from '../pacing/uplink.ts';
import { PresenceExchange } from '../presence/presence-exchange.ts';
import { Crowd } from '../routes/crowd/crowd.ts';
import { GatewayRole } from '../routes/crowd/gateway-role.ts';
import { Gateways } from '../routes/crowd/gateways.ts';
import { Links } from '../routes/crowd/links.ts';
import { Topics } from '../routes/crowd/topics.ts';
import { Group } from '../routes/group/group.ts';
import { GroupLinks } from '../routes/group/group-links.ts';
import { HubRole } from '../routes/group/hub-role.ts';
import { ListedPeers } from '../routes/group/listed-peers.ts';
import { Relay } from '../routes/relay/relay.ts';
import { RelayRole } from '../routes/relay/relay-role.ts';
import { RelayedLinks } from '../routes/relay/relayed-links.ts';
import { RouteChanges } from '../routes/route-changes.ts';
import type { Environment } from './environment.ts';

export type Subsystems = ReturnType<typeof createSubsystems>;

export function createSubsystems(env: Environment, uptime: Uptime) {
  const replica = new Replica(env.out, env.limits, {
    reaped: new ReapedSet(env.out, env.limits),
    second: () => env.clocks.uptime / 1000,
    unowned: env.storing.chunks,
  });
  const dynamo = createParts(env, replica);
  const { membership, entrance, loader, note, values, answers, refusing, handOff, outgoing, antiEntropy } = dynamo;
  const { writer, loads, puts, gets } = dynamo;
  const peers = createPeers(env, dynamo, uptime);
  const devices = new Devices(env);
  const unsynced = new Unsynced({ env, replica, devices, note: () => note.write(), wall: () => uptime.wall(env.now) });
  const { pacing } = peers;
  const prefixWatches = new PrefixWatches(env);
  const uplink = new Uplink({ env, pacing, watches: prefixWatches });
  const watchAnswers = new WatchAnswers(env, replica, answers, handOff);

  const importing = new Importing(env);
  const feeds = new ReplicaFeeds(env, replica, values, loader, (partition) => handOff.coversWatch(partition));
  const shared = new SharedFeeds(env, replica.reaped, prefixWatches);
  const subscriptions = new Subscriptions(env, replica, { own: feeds, shared }, uplink, {
    isUnderWay: () => importing.isUnderWay,
    brings: (key) => commitFirst.isWaiting(key),
  });

  const refills = new Refills(env, outgoing);
  const hubRole: HubRole = new HubRole({ env, handOff, refills });
  const chunks = new ChunkHandOff({
    env,
    replica,
    outgoing,
    isUnsynced: (key) => unsynced.keys.has(key),
    isRefusing: (peer) => refusing.isPaused(peer),
  });
  const holds: Holds = new Holds({
    env,
    replica,
    loader,
    feeds,
    watches: prefixWatches,
    refills,
    entrance,
    isAboutToBePut: (key) => commitFirst.isWaiting(key),
    isRefusing: (peer) => refusing.isPaused(peer),
    beingPut: (key) => puts.versionsOf(key),
    importing,
    note: () => note.write(),
    released: (prefix) => chunks.release(prefix),
  });
  const secondHand: SecondHand = new SecondHand({
    env,
    replica,
    devices,
    unsynced,
    outgoing,
    holds,
    watches: prefixWatches,
    isRefusing: (peer) => refusing.isPaused(peer),
    note: () => loader.whenAllKnown(() => note.write()),
  });
  const prefixClients = new PrefixClients(env, replica.reaped, prefixWatches, (...asked) => holds.view(...asked));

  const window = new Window(env);
  const pace = new Pace();
  const mail = new Mail(env);
  const inbox = new Inbox({ env, replica, loader, answers, entrance, mail });
  const roundPuts = new RoundPuts(env, puts, pace);
  const roundGets = new RoundGets(env, gets, writer, replica, dynamo.detector, pace);
  const commitFirst: CommitFirst = new CommitFirst({
    env,
    replica,
    holds,
    puts,
    window,
    importing,
    receipts: dynamo.receipts,
    isHidden: () => membership.isHidden(env.self),
  });
  const inspections = new Inspections(env, loads);
  const searches = new Searches({ env, loads, replica });
  const listings = new Listings(env, loader);
  const forgetting = new Forgetting(env, replica, loader, (key) => watchAnswers.notify(key));
  const reapedAntiEntropy = new ReapedAntiEntropy(env, replica, forgetting, {
    isHolder: (peer) => subscriptions.isHolder(peer),
    isCatchingUp: () => holds.isCatchingUp,
    watches: prefixWatches,
  });
  const changeLog = new ChangeLog(env);
  const waking = new Waking({
    log: changeLog,
    env,
    replica,
    loader,
    forgetting,
    reapedAntiEntropy,
    feeds,
    subscriptions,
    holds,
    runs: peers.runs,
  });
  const pulls: Pulls = new Pulls(env, replica, handOff, {
    entrance,
    ended: () => antiEntropy.pullEnded(),
    isJoining: () => membership.hasRequests,
    isWatchLoading: () => prefixWatches.isLoading,
    heldPrefixes: () => holds.followed().slice(0, env.limits.heldPrefixes),
  });
  const freshness: Freshness = new Freshness({
    env,
    isOn: unsynced.isOn,
    devices,
    membership: membership,
    watches: prefixWatches,
    wall: (now) => uptime.wall(now),
    compare: (peer) => antiEntropy.compareNow(peer),
    note: () => note.write(),
  });
  const watches = new Watches(env, loads, replica);
  const confirmations = new Confirmations({
    env,
    replica,
    loader,
    devices,
    unsynced,
    pace,
    isWritingHeld: (key) => commitFirst.isWriting(key),
    isWriting: (key) => commitFirst.isWriting(key) || puts.isWriting(key) || roundPuts.isWriting(key),
    refill: (owner, key, known) => refills.add(owner, key, known),
    isRefilling: (owner, key) => outgoing.has(owner, key, 'repair'),
    refusing,
    uploads: new FileUploads({ env, refusing, unsynced, refills }),
    comesInPages: (key) =>
      pulls.isUnderWay(env.placement.partitionOf(key)) || (holds.covers(key) && prefixWatches.isFillingReplica),
  });
  const presence = new PresenceExchange(env, dynamo.detector);
  const deviceReports = new DeviceReports({ env, devices, unsynced, freshness, confirmations });
  const alarms = new Alarms();
  const allWatches = { watches, prefixWatches };
  return {
    ...dynamo,
    ...peers,
    env,
    // Lists
    watches,
    watchAnswers,
    prefixWatches,
    prefixClients,
    feeds,
    subscriptions,
    holds,
    refills,
    listings,
    listingAnswers: new ListingAnswers({ ...dynamo, env }),
    // Devices
    devices,
    unsynced,
    freshness,
    secondHand,
    confirmations,
    deviceReports,
    ackedWrites: new AckedWrites({ env, loader, entrance, holds, prefixClients }),
    searches,
    chunks,
    waking,
    changeLog,
    listsFirst: new ListsFirst({ env, answers: dynamo.antiEntropyAnswers, watches: prefixWatches }),
    keeperSleep: new KeeperSleep({ ...dynamo, ...peers, ...allWatches, confirmations, presence }),
    absences: new Absences({ ...peers, env, membership }),
    inheritance: new Inheritance(env, replica, forgetting, entrance),
    // Routes
    hubRole,
    topics: new Topics(env, watches, replica),
    routeChanges: new RouteChanges({ ...dynamo, ...peers, ...allWatches, env, deviceReports }),
    // Forgetting
    uptime,
    forgetting,
    reapedAntiEntropy,
    roomTime: new RoomTime({ env, uptime, replica, membership, note, forgetting, reapedAntiEntropy, devices }),
    // Pacing and batching
    uplink,
    beats: new Beats({ env, rest: peers.rest, membership, watches }),
    window,
    commitFirst,
    importing,
    pace,
    inbox,
    roundPuts,
    roundGets,
    rounds: new Rounds({ env, puts, gets, roundPuts, roundGets, window, inbox, mail, pace }),
    pulls,
    pullAnswers: new PullAnswers(env, replica, values),
    // Presence and monitoring
    presence,
    inspections,
    alarms,
    alarmChecks: new AlarmChecks({ ...dynamo, alarms, uptime }),
  };
}

/** The parts that know the other nodes, and the links to them. */
function createPeers(env: Environment, { membership, detector, directLinks }: DynamoParts, uptime: Uptime) {
  const runs = new OwnRuns(env);
  const crowd = new Crowd(env);
  const group = new Group(env);
  const groupLinks = new GroupLinks(env, group);
  const gateways = new Gateways(env, crowd, detector, groupLinks);
  const lifecycle = new Lifecycle(env, membership, crowd, gateways);
  const attendance = new Attendance(env, uptime);
  const outVoting = new OutVoting(env, detector, attendance);
  const gatewayRole = new GatewayRole(env, crowd, membership, detector, outVoting);
  const relayRole = new RelayRole(env, directLinks);
  const relayedLinks = new RelayedLinks(env, directLinks, detector, gateways);
  const links = new Links(env, { crowd, gateways, membership, lifecycle, gatewayRole, relayedLinks, groupLinks });
  const relay = new Relay(env, gateways, detector, relayedLinks);
  const pacing = new Pacing({
    env,
    nextHop: (node) => env.reach.nextHop(node),
    isDirectPeer: (peer) => env.reach.isDirectPeer(peer),
  });
  const rest = new Rest({
    env,
    via: (peer) => detector.via(peer),
    isInStep: (peer) => detector.usable(peer) && membership.agrees(peer),
  });
  return {
    runs,
    pacing,
    rest,
    attendance,
    outVoting,
    lifecycle,
    crowd,
    gateways,
    links,
    relayRole,
    relayedLinks,
    relay,
    group,
    groupLinks,
    listedPeers: new ListedPeers({ env, group, groupLinks, detector, membership, crowd }),
  };
}
