/**
 * Saves a tab's uplink: the tab sends a put once, instead of once for each replica. The put goes to the hub, with the names of the tabs to
 * pass it on to ([GROUP-4]). This file computes those fields of the message.
 * Scenarios: sim/scenarios/groups.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { Target } from '../../dynamo/coordinator/fanout.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';

type Env = Needs<'placement' | 'reach' | 'holds' | 'group'>;

interface Put {
  readonly key: string;
  readonly tally: { readonly needed: number };
  readonly strictAt: NodeId | undefined;
}

type Spread = { readonly also: readonly NodeId[] } & Pick<MessageOf<'store'>, 'standIns' | 'needs'>;

/** Whether the hub passes the put on to this node. If this tab does not *hold* the key (store all keys of its prefix), it prefers a direct link. */
export const goesThroughHub = ({ group, holds, reach }: Env, key: string, node: NodeId): boolean =>
  group.isBehindHub(node) && (holds.covers(key) || !reach.isDirect(node));

/** The fields to add to the hub's `store`. Undefined if the hub passes nothing on. */
export function spreadOf(env: Env, put: Put, targets: readonly Target[]): Spread | undefined {
  const { hub } = env.group;
  if (hub === undefined || !targets.some(({ node }) => node === hub)) return undefined;
  const isStrict = (node: NodeId): boolean => mustBeStrict(env.options, put.strictAt === node);
  const tabs = targets.filter(({ node }) => goesThroughHub(env, put.key, node) && isStrict(node) === isStrict(hub));
  if (tabs.length === 0) return undefined;
  const standIns = tabs.flatMap(({ node, hintFor }) => hintFor.map((owner) => ({ for: owner, by: node })));
  return {
    also: tabs.map(({ node }) => node),
    ...(standIns.length > 0 && { standIns }),
    ...(env.holds.covers(put.key) && { needs: acksNeeded(env, put, targets, tabs) }),
  };
}

/**
 * How many acks the hub collects from the tabs before it reports them: W, less the owners that ack directly. The hub only counts
 * acks. So if one of the tabs is a fallback node or a kept node, whose acks count differently, the hub must wait for all.
 */
function acksNeeded({ placement }: Env, { key, tally }: Put, all: readonly Target[], tabs: readonly Target[]): number {
  if (tabs.some(({ node, primary }) => !primary || placement.isKept(node))) return tabs.length;
  const beyondN = placement.keptBeyondN(key);
  const others = all.filter((target) => target.primary && !tabs.includes(target) && !beyondN.includes(target.node));
  return Math.max(0, Math.min(tabs.length, tally.needed - others.length));
}
