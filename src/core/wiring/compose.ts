/**
 * The composition root: makes the product's node of the Dynamo layer and the extensions. parts.ts creates both. The extensions then plug into the
 * layer in three ways: they answer its questions (extensions.ts), listen to its events (listeners.ts), and register for inputs (below).
 */

import type { NodeOptions } from '../config.ts';
import { Clocks } from '../forgetting/clocks.ts';
import { Uptime } from '../forgetting/uptime.ts';
import { lateCalls } from '../pacing/late-calls.ts';
import type { Registrant } from '../step/handlers.ts';
import { Environment, type Sources } from './environment.ts';
import { copiesOf, forgettingOf, keptNodeRulesOf, pacingOf, routesOf } from './extensions.ts';
import { listenersOf } from './listeners.ts';
import { createSubsystems, type Subsystems } from './parts.ts';

export function compose(options: NodeOptions): Subsystems {
  // The environment and the parts need each other, so `sources` starts empty and is filled below.
  const sources = {} as Sources;
  const env = new Environment(options, sources);
  const uptime = new Uptime();
  const parts = createSubsystems(env, uptime);
  Object.assign(sources, {
    ...parts,
    copies: copiesOf(parts),
    keptNodes: keptNodeRulesOf(parts),
    routes: routesOf(parts),
    pacing: pacingOf(parts),
    forgetting: forgettingOf(parts),
    clocks: new Clocks(env, env.placement, uptime),
  } satisfies Sources);
  env.events.listen(listenersOf(parts));
  for (const part of registrantsOf(parts)) part.register(parts.handlers, parts);
  return parts;
}

const registrantsOf = (parts: Subsystems): readonly Registrant<Subsystems>[] => [
  // These intercept gets and puts, in this order. The coordinator gets those that none of them takes.
  parts.groupLinks,
  parts.commitFirst,
  parts.window,
  parts.searches,
  parts.rounds,
  // The node learns the room's time from a `compare` before any other part takes that message.
  parts.roomTime,
  parts.listsFirst,
  // The order of the others does not matter.
  lateCalls,
  parts.watches,
  parts.watchAnswers,
  parts.prefixWatches,
  parts.prefixClients,
  parts.subscriptions,
  parts.holds,
  parts.listings,
  parts.listingAnswers,
  parts.freshness,
  parts.secondHand,
  parts.confirmations,
  parts.deviceReports,
  parts.keeperSleep,
  parts.lifecycle,
  parts.outVoting,
  parts.inheritance,
  parts.relay,
  parts.relayRole,
  parts.listedPeers,
  parts.topics,
  parts.routeChanges,
  parts.reapedAntiEntropy,
  parts.roundPuts,
  parts.roundGets,
  parts.pulls,
  parts.pullAnswers,
  parts.presence,
  parts.inspections,
];
