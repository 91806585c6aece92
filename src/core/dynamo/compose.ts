/**
 * Makes the paper's node: the parts of the layer, with the default answer to each of their questions (extensions/).
 */

import type { NodeOptions } from '../config.ts';
import type { Extensions } from './capabilities/needs.ts';
import { DynamoEnvironment, type DynamoSources } from './environment.ts';
import { onlyOwners } from './extensions/copies.ts';
import { forgetsNothing, nothingReaped, withoutRoomTime } from './extensions/forgetting.ts';
import { noKeptNodes } from './extensions/kept-nodes.ts';
import { atOnce } from './extensions/pacing.ts';
import { onlyDirectLinks } from './extensions/routes.ts';
import { dynamoListeners } from './listeners.ts';
import { JoinOnRequest } from './membership/join-on-request.ts';
import { createParts, type DynamoParts } from './parts.ts';
import { Replica } from './replica/replica.ts';

export function composeDynamo(options: NodeOptions): DynamoParts {
  // The environment and the parts need each other, so `sources` starts empty and is filled below.
  const sources = {} as DynamoSources;
  const env = new DynamoEnvironment(options, sources);
  const replica = new Replica(env.out, env.limits, { reaped: nothingReaped });
  const parts = createParts(env, replica);
  const defaults: Extensions = {
    copies: onlyOwners(
      (key) => env.placement.ownsKey(key),
      (key) => replica.state(key),
    ),
    keptNodes: noKeptNodes,
    routes: onlyDirectLinks,
    pacing: atOnce(env),
    forgetting: forgetsNothing,
    clocks: withoutRoomTime(env),
  };
  Object.assign(sources, { ...parts, ...defaults } satisfies DynamoSources);
  const lifecycle = new JoinOnRequest(env, parts.membership);
  env.events.listen(dynamoListeners(parts, lifecycle));
  lifecycle.register(parts.handlers);
  return parts;
}
