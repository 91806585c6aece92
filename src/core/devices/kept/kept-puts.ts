/**
 * The rules of a put (put.ts) for a kept node.
 * A put waits for it, so that the receipt can say `kept` ([KEEP-2], [KEEP-13]). But read and write quorums overlap only within the N, so
 * its ack counts like that of a fallback node.
 * Scenarios: sim/scenarios/kept.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { OpenPut } from '../../dynamo/extensions/kept-nodes.ts';
import { keptNodesOf } from '../../dynamo/ring/kept.ts';
import type { Target } from '../../dynamo/ring/preference.ts';
import type { NodeId } from '../../ids.ts';
import type { Hinted } from '../../message.ts';

type Env = Needs<'placement'>;

export const awaitsKeptNode = ({ placement }: Env, { fanout }: OpenPut): boolean =>
  fanout.waiting.some(({ node }) => placement.isKept(node));

/** Whether this tab has just opened or resumed, and its link to a kept node may still be on its way ([KEEP-13]). */
export function expectsKeptNode(
  { ring, times, group, clocks }: Needs<'clocks' | 'group'>,
  { fanout }: OpenPut,
): boolean {
  const isEarly = clocks.visitMs < times.suspectAfter || group.expectsHub;
  return isEarly && keptNodesOf(ring).some((node) => !fanout.asks(node));
}

/**
 * If the keeper has the write and an owner is late, this node becomes that owner's fallback node. That saves a round trip, and the next
 * node of the preference list may be a locked phone too ([KEEP-15]). Returns this node if it is to store the write.
 */
export function standIn(env: Needs<'silence' | 'group'>, { fanout, tally, isExplicit }: OpenPut): Target | undefined {
  const { self, options, leaves, group, silence } = env;
  if (isExplicit || leaves || options.join === 'visit' || !tally.acks.some((node) => node === group.hub))
    return undefined;
  const late = fanout.waiting.find(({ node }) => silence.isLate(node));
  return late && fanout.add({ node: self, primary: false, hintFor: late.primary ? [late.node] : late.hintFor });
}

/** The kept nodes that have acked, and are not among the N owners. */
export const acksBeyondN = ({ placement }: Env, { key, tally }: OpenPut): readonly NodeId[] =>
  placement.keptBeyondN(key).filter((node) => tally.acks.includes(node));

/**
 * The kept nodes' part of the receipt, given the hints of the fallback nodes. A kept node that is not among the N owners is listed as a hint
 * if W needs its ack, since a get from R owners may then miss the write until the missing owner has it ([KEEP-2]).
 */
export function withKeptNodes(
  env: Env,
  put: OpenPut,
  hinted: readonly Hinted[],
): { hinted: readonly Hinted[]; kept?: true } {
  const { acks, needed } = put.tally;
  if (!acks.some((node) => env.placement.isKept(node))) return { hinted };
  const kept = acksBeyondN(env, put);
  const lackingAcks = Math.max(0, needed - (acks.length - kept.length));
  const hasCopy = (owner: NodeId): boolean => acks.includes(owner) || hinted.some((hint) => hint.for === owner);
  const owners = env.placement.preferenceOf(put.key).primaries.filter((owner) => !hasCopy(owner));
  const ofKeptNodes = kept.slice(0, lackingAcks).flatMap((by, at) => {
    const owner = owners[at];
    return owner === undefined ? [] : [{ for: owner, by }];
  });
  return { hinted: [...hinted, ...ofKeptNodes], kept: true };
}
