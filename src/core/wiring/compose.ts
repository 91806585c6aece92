/**
 * The composition root: creates all parts of one node, such as coordinator, replica, repair and membership, and passes each its dependencies.
 * The invariant: a part is given only the dependencies that it needs.
 */

import { BusyTime } from '../batching/busy-time.ts';
import type { NodeOptions } from '../config.ts';
import { Bulk } from '../coordinator/bulk.ts';
import { Gets } from '../coordinator/get.ts';
import { GetPages } from '../coordinator/get-pages.ts';
import { HedgeBudget } from '../coordinator/hedging.ts';
import { HeldPuts } from '../coordinator/held-puts.ts';
import { Importing } from '../coordinator/importing.ts';
import { Inspections } from '../coordinator/inspect.ts';
import { Listings } from '../coordinator/listings.ts';
import { Loads } from '../coordinator/loads.ts';
import { Puts } from '../coordinator/put.ts';
import { PutPages } from '../coordinator/put-pages.ts';
import { Receipts } from '../coordinator/receipts.ts';
import { Searches } from '../coordinator/searches.ts';
import { Watches } from '../coordinator/watch.ts';
import { Writer } from '../coordinator/writer.ts';
import { GatewayRole } from '../crowd/gateway-role.ts';
import { Gateways } from '../crowd/gateways.ts';
import { Links } from '../crowd/links.ts';
import { Topics } from '../crowd/topics.ts';
import { GatheredAcks } from '../group/gathered-acks.ts';
import { Group } from '../group/group.ts';
import { GroupLinks } from '../group/group-links.ts';
import { HubRole } from '../group/hub-role.ts';
import { ListedPeers } from '../group/listed-peers.ts';
import { FirstKeys } from '../hold/first-keys.ts';
import { Holds } from '../hold/holds.ts';
import { Refills } from '../hold/refills.ts';
import { Waking } from '../keeper/waking.ts';
import { Attendance } from '../membership/attendance.ts';
import { Crowd } from '../membership/crowd.ts';
import { Detector } from '../membership/detector.ts';
import { Lifecycle } from '../membership/lifecycle.ts';
import { Membership } from '../membership/membership.ts';
import { OutVoting } from '../membership/out-voting.ts';
import { Alarms } from '../monitoring/alarms.ts';
import { Offers } from '../pacing/offers.ts';
import { Outgoing } from '../pacing/outgoing.ts';
import { Pacing } from '../pacing/pacing.ts';
import { Rest } from '../pacing/rest.ts';
import { Uplink } from '../pacing/uplink.ts';
import { PrefixClients } from '../prefix/prefix-clients.ts';
import { PrefixWatches } from '../prefix/prefix-watches.ts';
import { ReplicaFeeds } from '../prefix/replica-feeds.ts';
import { SharedFeeds } from '../prefix/shared-feeds.ts';
import { Subscriptions } from '../prefix/subscriptions.ts';
import { PresenceExchange } from '../presence/presence-exchange.ts';
import { DirectLinks } from '../relay/direct-links.ts';
import { Relay } from '../relay/relay.ts';
import { RelayRole } from '../relay/relay-role.ts';
import { RelayedLinks } from '../relay/relayed-links.ts';
import { AntiEntropy } from '../repair/anti-entropy.ts';
import { AntiEntropyAnswers } from '../repair/anti-entropy-answers.ts';
import { ChunkHandOff } from '../repair/chunk-hand-off.ts';
import type { Holders } from '../repair/comparison.ts';
import { Forgetting } from '../repair/forgetting.ts';
import { FreeSpace } from '../repair/free-space.ts';
import { HandOff } from '../repair/hand-off.ts';
import { Hints } from '../repair/hints.ts';
import { Inheritance } from '../repair/inheritance.ts';
import { PullAnswers } from '../repair/pull-answers.ts';
import { Pulls } from '../repair/pulls.ts';
import { ReapedAntiEntropy } from '../repair/reaped-anti-entropy.ts';
import { RefusingPeers } from '../repair/refusing-peers.ts';
import { Scrub } from '../repair/scrub.ts';
import { Entrance } from '../replica/entrance.ts';
import { EntryLoader } from '../replica/entry-loader.ts';
import { writeNote } from '../replica/node-note.ts';
import { PageAnswers } from '../replica/page-answers.ts';
import { Replica } from '../replica/replica.ts';
import { ReplicaAnswers } from '../replica/replica-answers.ts';
import { ValueReader } from '../replica/value-reader.ts';
import { WaitingValues } from '../replica/waiting-values.ts';
import type { CallOwner, PeerPurpose } from '../step/calls.ts';
import { Confirmations } from '../unsynced/confirmations.ts';
import { Devices } from '../unsynced/devices.ts';
import { FileUploads } from '../unsynced/file-uploads.ts';
import { Freshness } from '../unsynced/freshness.ts';
import { OwnRuns } from '../unsynced/keeper-runs.ts';
import { SecondHand } from '../unsynced/second-hand.ts';
import { Unsynced } from '../unsynced/unsynced.ts';
import { Uptime } from '../version/uptime.ts';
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

  const firstKeys = new FirstKeys({ env, replica, entrance, arrived: () => prefixWatches.update() });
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
    firstKeys,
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
    isWatchLoading: () => prefixWatches.isLoading || firstKeys.areAwaited,
    heldPrefixes: () => holds.followed().slice(0, env.limits.heldPrefixes),
  });
  const holders: Holders = {
    get movesManyKeys() {
      return prefixWatches.isFillingReplica || firstKeys.areAwaited || importing.isUnderWay;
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
    firstKeys,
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
    gatheredAcks: new GatheredAcks(env),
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
