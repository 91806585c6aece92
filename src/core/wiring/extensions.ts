/**
 * The product's answers to the questions of the Dynamo layer (dynamo/extensions). Each answer names the part that gives it.
 */

import { KeptQuorum, keptReadersOf } from '../devices/kept/kept-answers.ts';
import { acksBeyondN, awaitsKeptNode, expectsKeptNode, standIn, withKeptNodes } from '../devices/kept/kept-puts.ts';
import type { Copies } from '../dynamo/extensions/copies.ts';
import type { ForgettingRules } from '../dynamo/extensions/forgetting.ts';
import type { KeptNodes } from '../dynamo/extensions/kept-nodes.ts';
import type { PacingRules } from '../dynamo/extensions/pacing.ts';
import type { Routes } from '../dynamo/extensions/routes.ts';
import { goesThroughHub, spreadOf } from '../routes/group/spread.ts';
import type { Subsystems } from './parts.ts';

export const copiesOf = ({ env: { storing }, holds, unsynced, ackedWrites, runs }: Subsystems): Copies => ({
  isHeld: (key) => holds.covers(key),
  staysHere: (key) => holds.keeps(key),
  isCatchingUp: () => holds.isCatchingUp,
  isHandedOver: () => holds.isHandedOver,
  keptFor: (key, origin) => storing.keptFor(key, origin),
  countsInQuorum: (key) => storing.countsInQuorum(key),
  storesLoaded: (key) => storing.storesLoaded(key),
  hasOwners: (key) => storing.hasOwners(key),
  fromDisk: (key, entry) => storing.fromDisk(key, entry),
  isUnsynced: (key) => unsynced.keys.has(key),
  needsEntry: (key) => unsynced.needsEntry(key),
  isConfirmedBy: (node) => unsynced.isConfirmedBy(node),
  stateToSend: (key) => unsynced.stateOf(key),
  loaded: (key, entry) => unsynced.loaded(key, entry),
  arriving: (key, state, origin) => unsynced.arriving(key, state, origin),
  committed: (node, key, seen) => unsynced.committed(node, key, seen),
  wrote: (key, write, acks, reply) => ackedWrites.show(key, write, acks, reply),
  repeated(key, seen, acks) {
    unsynced.acknowledged(key, seen, acks);
    return unsynced.needsCopy(key, acks);
  },
  statusFor: (peer) => runs.saysTo(peer),
});

export const keptNodeRulesOf = ({ env, changeLog }: Subsystems): KeptNodes => ({
  areAwaited: (put) => awaitsKeptNode(env, put),
  areExpected: (put) => expectsKeptNode(env, put),
  acksBeyondN: (put) => acksBeyondN(env, put).length,
  standIn: (put) => standIn(env, put),
  copiesOf: (put, hinted) => withKeptNodes(env, put, hinted),
  readers: () => keptReadersOf(env),
  answersTo: (key, isExplicit) => new KeptQuorum(env, key, isExplicit),
  recentKeys: () => changeLog.keys,
});

export const routesOf = ({ env, relay, links, groupLinks, group, crowd, gateways }: Subsystems): Routes => ({
  route: (send) => relay.route(send),
  statusFor: (peer) => ({ ...links.saysTo(peer), ...groupLinks.saysTo(peer) }),
  group,
  goesThroughHub: (key, node) => goesThroughHub(env, key, node),
  spreadOf: (put, targets) => spreadOf(env, put, targets),
  crowd,
  gateways,
});

export const pacingOf = ({
  env,
  pacing,
  uplink,
  rest,
  pace,
  pulls,
  prefixWatches,
  importing,
}: Subsystems): PacingRules => ({
  dispatch: (sends) => pacing.dispatch(sends),
  isOverdue: (peer, wait) => pacing.isOverdue(peer, wait),
  isBusy: (peer) => pacing.isBusy(peer),
  answerInTurn: (peer, answer) => pacing.answerInTurn(peer, answer),
  carried: pacing.carried,
  uplink,
  idle: rest,
  movesManyKeys: () => prefixWatches.isFillingReplica || importing.isUnderWay,
  isPulling: (partition) => pulls.isUnderWay(partition),
  takesTurn: (job) => pace.takesTurn(job, env.now),
});

export const forgettingOf = ({ forgetting, reapedAntiEntropy }: Subsystems): ForgettingRules => ({
  catchUp: () => forgetting.catchUp(),
  isHandedOver: () => reapedAntiEntropy.isHandedOver,
});
