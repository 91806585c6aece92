/**
 * Saves a tab's uplink: the tab sends a put once, instead of once for each replica. The put goes to the hub, with the names of the tabs to
 * pass it on to ([GROUP-4]). This file computes those fields of the message.
 * Shortcut: an edit among five phones takes 1.6 kB instead of 2.2 kB.
 * Scenarios: sim/scenarios/groups.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { OpenPut } from '../../dynamo/extensions/kept-nodes.ts';
import type { Spread } from '../../dynamo/extensions/routes.ts';
import type { Target } from '../../dynamo/ring/preference.ts';
import type { NodeId } from '../../ids.ts';

type Env = Needs<'reach' | 'holds' | 'group'>;

/** Whether the hub passes the put on to this node. If this tab does not *hold* the key (store all keys of its prefix), it prefers a direct link. */
export const goesThroughHub = ({ group, holds, reach }: Env, key: string, node: NodeId): boolean =>
  group.isBehindHub(node) && (holds.covers(key) || !reach.isDirect(node));

/** The fields to add to the hub's `store`. Undefined if the hub passes nothing on. */
export function spreadOf(env: Env, put: OpenPut, targets: readonly Target[]): Spread | undefined {
  const { hub } = env.group;
  if (hub === undefined || !targets.some(({ node }) => node === hub)) return undefined;
  const isStrict = (node: NodeId): boolean => mustBeStrict(env.options, put.strictAt === node);
  const tabs = targets.filter(({ node }) => goesThroughHub(env, put.key, node) && isStrict(node) === isStrict(hub));
  if (tabs.length === 0) return undefined;
  const standIns = tabs.flatMap(({ node, hintFor }) => hintFor.map((owner) => ({ for: owner, by: node })));
  return {
    also: tabs.map(({ node }) => node),
    ...(standIns.length > 0 && { standIns }),
  };
}
