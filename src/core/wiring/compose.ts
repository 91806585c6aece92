/**
 * The composition root: creates all parts of one node, such as coordinator, replica, repair and membership, and passes each its dependencies.
 * The invariant: a part is given only the dependencies that it needs.
 */

import { Bulk } from '../batching/bulk.ts';
import { BusyTime } from '../batching/busy-time.ts';
import { PageAnswers } from '../batching/multi-answers.ts';
import { GetPages } from '../batching/multi-get.ts';
import { PutPages } from '../batching/multi-put.ts';
import { PullAnswers } from '../batching/pull-answers.ts';
import { Pulls } from '../batching/pulls.ts';
import type { NodeOptions } from '../config.ts';
import { Attendance } from '../devices/absence/attendance.ts';
import { Inheritance } from '../devices/absence/inheritance.ts';
import { OutVoting } from '../devices/absence/out-voting.ts';
import { ChunkHandOff } from '../devices/files/chunk-hand-off.ts';
import { Searches } from '../devices/files/searches.ts';
import { Waking } from '../devices/kept/waking.ts';
import { Confirmations } from '../devices/unsynced/confirmations.ts';
import { Devices } from '../devices/unsynced/devices.ts';
import { FileUploads } from '../devices/unsynced/file-uploads.ts';
import { Freshness } from '../devices/unsynced/freshness.ts';
import { OwnRuns } from '../devices/unsynced/keeper-runs.ts';
import { SecondHand } from '../devices/unsynced/second-hand.ts';
import { Unsynced } from '../devices/unsynced/unsynced.ts';
import { Gets } from '../dynamo/coordinator/get.ts';
import { HedgeBudget } from '../dynamo/coordinator/hedging.ts';
import { Loads } from '../dynamo/coordinator/loads.ts';
import { Puts } from '../dynamo/coordinator/put.ts';
import { Receipts } from '../dynamo/coordinator/receipts.ts';
import { Writer } from '../dynamo/coordinator/writer.ts';
import { Detector } from '../dynamo/membership/detector.ts';
import { Lifecycle } from '../dynamo/membership/lifecycle.ts';
import { Membership } from '../dynamo/membership/membership.ts';
import { AntiEntropy } from '../dynamo/repair/anti-entropy.ts';
import { AntiEntropyAnswers } from '../dynamo/repair/anti-entropy-answers.ts';
import type { Holders } from '../dynamo/repair/comparison.ts';
import { FreeSpace } from '../dynamo/repair/free-space.ts';
import { HandOff } from '../dynamo/repair/hand-off.ts';
import { Hints } from '../dynamo/repair/hints.ts';
import { Outgoing } from '../dynamo/repair/outgoing.ts';
import { RefusingPeers } from '../dynamo/repair/refusing-peers.ts';
import { Scrub } from '../dynamo/repair/scrub.ts';
import { Entrance } from '../dynamo/replica/entrance.ts';
import { EntryLoader } from '../dynamo/replica/entry-loader.ts';
import { writeNote } from '../dynamo/replica/node-note.ts';
import { Offers } from '../dynamo/replica/offers.ts';
import { Replica } from '../dynamo/replica/replica.ts';
import { ReplicaAnswers } from '../dynamo/replica/replica-answers.ts';
import { ValueReader } from '../dynamo/replica/value-reader.ts';
import { WaitingValues } from '../dynamo/replica/waiting-values.ts';
import { Forgetting } from '../forgetting/forgetting.ts';
import { ReapedAntiEntropy } from '../forgetting/reaped-anti-entropy.ts';
import { Uptime } from '../forgetting/uptime.ts';
import { HeldPuts } from '../lists/hold/held-puts.ts';
import { Holds } from '../lists/hold/holds.ts';
import { Importing } from '../lists/hold/importing.ts';
import { Refills } from '../lists/hold/refills.ts';
import { Listings } from '../lists/keys/listings.ts';
import { PrefixClients } from '../lists/prefix/prefix-clients.ts';
import { PrefixWatches } from '../lists/prefix/prefix-watches.ts';
import { ReplicaFeeds } from '../lists/prefix/replica-feeds.ts';
import { SharedFeeds } from '../lists/prefix/shared-feeds.ts';
import { Subscriptions } from '../lists/prefix/subscriptions.ts';
import { Watches } from '../lists/watch/watch.ts';
import { Alarms } from '../monitoring/alarms.ts';
import { Inspections } from '../monitoring/inspect.ts';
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
import { DirectLinks } from '../routes/relay/direct-links.ts';
import { Relay } from '../routes/relay/relay.ts';
import { RelayRole } from '../routes/relay/relay-role.ts';
import { RelayedLinks } from '../routes/relay/relayed-links.ts';
import type { CallOwner, PeerPurpose } from '../step/calls.ts';
import { Environment, type Sources } from './environment.ts';

export type Subsystems = ReturnType<typeof compose>;

export function compose(options: NodeOptions) {
  const uptime = new Uptime();
  // The environment and these parts need each other, so `sources` starts empty and is filled below.
  const sources = {} as Sources;
  const env = new Environment(options, uptime, sources);
  const peers = composePeers(env, uptime);
  const replica = new Replica(env.out, env.limits, () => env.clocks.uptime / 1000);
  const devices = new Devices(env);
  const unsynced = new Unsynced({ env, replica, devices, note: () => noteAlive(), wall: () => uptime.wall(env.now) });
  const writer = new Writer(env.limits, env.random);
  const entrance: Entrance = new Entrance({
    env,
    uptime,
    replica,
    serials: unsynced,
    writer,
    changed: (key, origin, isOnlyNews) => {
      feeds.entered(key, origin, isOnlyNews);
      answers.notify(key);
      secondHand.entered(key, origin);
      hubRole.entered(key, origin);
    },
  });
  const loader = new EntryLoader(env.disk, replica, entrance, (prefix) =>
    env.out.notice({ kind: 'needs-entries', prefix }),
  );
  const refusing = new RefusingPeers(env);
  const handOff = new HandOff(env, replica, refusing, (peer, partition) => freshness.compared(peer, partition));
  const values = new ValueReader(env, replica, loader);
  const waiting = new WaitingValues(env);
  const { pacing } = peers;
  const prefixWatches = new PrefixWatches(env);
  const uplink = new Uplink({ env, pacing, watches: prefixWatches });
  const outgoing = new Outgoing({
    env,
    pacing,
    uplink,
    values,
    refusing,
    stateOf: (key) => unsynced.stateOf(key),
    isAwaited: (key) => unsynced.keys.has(key),
    takesOffers: (peer) => env.reach.isDirectPeer(peer),
  });
  const answers = new ReplicaAnswers(env, replica, entrance, values, handOff);

  const importing = new Importing(env);
  const feeds = new ReplicaFeeds(env, replica, values, loader, (partition) => handOff.coversWatch(partition));
  const shared = new SharedFeeds(env, replica.reaped, prefixWatches);
  const subscriptions = new Subscriptions(env, replica, { own: feeds, shared }, uplink, {
    isUnderWay: () => importing.isUnderWay,
    brings: (key) => heldPuts.isWaiting(key),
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
    isAboutToBePut: (key) => heldPuts.isWaiting(key),
    beingPut: (key) => puts.versionsOf(key),
    importing,
    note: () => noteAlive(),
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
    note: () => loader.whenAllKnown(noteAlive),
  });
  Object.assign(sources, { ...peers, replica, devices, unsynced, holds, subscriptions } satisfies Sources);
  const noteAlive = (): number | undefined => {
    const authors = [handOff, holds, peers.attendance, peers.runs, unsynced, freshness, secondHand, waking];
    return writeNote({ env, uptime, loader, authors });
  };
  const prefixClients = new PrefixClients(env, replica.reaped, prefixWatches, (...asked) => holds.view(...asked));

  const budget = new HedgeBudget(env);
  const loads = new Loads(env, budget, { replica, loader, entrance, waiting });
  const seenHere = (key: string) => replica.state(key).seen;
  const puts: Puts = new Puts(env, writer, budget, seenHere, (...ended) => heldPuts.ended(...ended));
  const gets = new Gets(env, writer, loads, budget, replica);
  const putPages = new PutPages(env, puts);
  const getPages = new GetPages(env, gets, writer, replica);
  const bulk = new Bulk(env.limits, { pages: putPages, singles: puts }, { pages: getPages, singles: gets });
  const heldPuts: HeldPuts = new HeldPuts({
    env,
    replica,
    holds,
    puts,
    bulk,
    importing,
    receipts: new Receipts({ env, loader, entrance, holds, prefixClients }),
    isHidden: () => peers.membership.isHidden(env.self),
  });
  const inspections = new Inspections(env, loads);
  const searches = new Searches({ env, loads, replica });
  const listings = new Listings(env, loader);
  const forgetting = new Forgetting(env, replica, loader, (key) => answers.notify(key));
  const reapedAntiEntropy = new ReapedAntiEntropy(env, replica, forgetting, {
    isHolder: (peer) => subscriptions.isHolder(peer),
    isCatchingUp: () => holds.isCatchingUp,
    watches: prefixWatches,
  });
  const waking = new Waking({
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
  const hints = new Hints(env, replica, outgoing, refusing);
  const pulls: Pulls = new Pulls(env, replica, handOff, {
    entrance,
    ended: () => antiEntropy.pullEnded(),
    isJoining: () => peers.membership.hasRequests,
    isWatchLoading: () => prefixWatches.isLoading,
    heldPrefixes: () => holds.followed().slice(0, env.limits.heldPrefixes),
  });
  const holders: Holders = {
    get movesManyKeys() {
      return prefixWatches.isFillingReplica || importing.isUnderWay;
    },
    awaits: (peer) => prefixWatches.awaits(peer),
  };
  const antiEntropy = new AntiEntropy(env, replica, outgoing, handOff, refusing, forgetting, pulls, holders, loader);
  const antiEntropyAnswers = new AntiEntropyAnswers(env, replica, outgoing, handOff, forgetting, pulls, holders);
  const freshness: Freshness = new Freshness({
    env,
    isOn: unsynced.isOn,
    devices,
    membership: peers.membership,
    watches: prefixWatches,
    wall: (now) => uptime.wall(now),
    compare: (peer) => antiEntropy.compareNow(peer),
    note: noteAlive,
  });
  const watches = new Watches(env, loads, replica);
  const busy = new BusyTime();
  const callers: Readonly<Record<PeerPurpose, CallOwner>> = {
    put: puts,
    get: gets,
    'put-page': putPages,
    'get-page': getPages,
    load: loads,
    inspect: inspections,
    search: searches,
    list: listings,
    copy: outgoing,
    'second-hand': secondHand,
  };
  return {
    env,
    callers,
    busy,
    alarms: new Alarms(),
    uptime,
    ...peers,
    replica,
    loader,
    outgoing,
    uplink,
    waiting,
    offers: new Offers({ out: env.out, values, waiting, entrance, stateOf: (key) => replica.state(key) }),
    answers,
    handOff,
    refusing,
    freeSpace: new FreeSpace(env),
    writer,
    loads,
    puts,
    gets,
    putPages,
    getPages,
    bulk,
    heldPuts,
    pageAnswers: new PageAnswers(env, replica, answers, entrance),
    inspections,
    searches,
    chunks,
    listings,
    watches,
    prefixWatches,
    prefixClients,
    holds,
    refills,
    noteAlive,
    devices,
    unsynced,
    freshness,
    secondHand,
    confirmations: new Confirmations({
      env,
      replica,
      loader,
      devices,
      unsynced,
      busy,
      isWritingHeld: (key) => heldPuts.isWriting(key),
      isWriting: (key) => heldPuts.isWriting(key) || puts.isWriting(key) || putPages.isWriting(key),
      refill: (owner, key, known) => refills.add(owner, key, known),
      isRefilling: (owner, key) => outgoing.has(owner, key, 'repair'),
      refusing,
      uploads: new FileUploads({ env, refusing, unsynced, refills }),
      comesInPages: (key) =>
        pulls.isUnderWay(env.placement.partitionOf(key)) || (holds.covers(key) && prefixWatches.isFillingReplica),
    }),
    feeds,
    subscriptions,
    hubRole,
    topics: new Topics(env, watches, replica),
    presence: new PresenceExchange(env, peers.detector),
    forgetting,
    waking,
    reapedAntiEntropy,
    hints,
    antiEntropy,
    antiEntropyAnswers,
    pulls,
    pullAnswers: new PullAnswers(env, replica, values),
    inheritance: new Inheritance(env, replica, forgetting, entrance),
    scrub: new Scrub(env, replica, values),
  };
}

/** The parts that know the other nodes, and the links to them. */
function composePeers(env: Environment, uptime: Uptime) {
  const runs = new OwnRuns(env);
  const membership: Membership = new Membership(env, (peer) => ({
    ...links.saysTo(peer),
    ...groupLinks.saysTo(peer),
    ...runs.saysTo(peer),
  }));
  const detector: Detector = new Detector(env, {
    isHidden: (node) => membership.isHidden(node),
    isBusy: (node) => pacing.isBusy(node),
  });
  const crowd = new Crowd(env);
  const group = new Group(env);
  const groupLinks = new GroupLinks(env, group);
  const gateways = new Gateways(env, crowd, detector, groupLinks);
  const lifecycle = new Lifecycle(env, membership, crowd, gateways);
  const attendance = new Attendance(env, uptime);
  const outVoting = new OutVoting(env, detector, attendance);
  const gatewayRole = new GatewayRole(env, crowd, membership, detector, outVoting);
  const directLinks = new DirectLinks(env);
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
    membership,
    runs,
    pacing,
    rest,
    detector,
    silence: detector.silence,
    attendance,
    outVoting,
    lifecycle,
    crowd,
    gateways,
    links,
    directLinks,
    relayRole,
    relayedLinks,
    relay,
    group,
    groupLinks,
    listedPeers: new ListedPeers({ env, group, groupLinks, detector, membership, crowd }),
  };
}
