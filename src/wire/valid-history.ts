/**
 * Mends histories from disks and from peers ([RING-10]): invalid events are left out, and the rest stands. The
 * invariant: the result passes the schema of histories, so that each peer takes it, and equal histories give equal results.
 */

import { compareStamps, type MembershipHistory, type RingEvent } from '../core/dynamo/ring/history.ts';
import { limits } from '../core/limits.ts';
import { nodeId, ringConfig, ringEvent, weight, zone } from './schema-parts.ts';
import { parse } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

export interface SoundHistory {
  readonly events: MembershipHistory;
  /** How many events were left out, or were mended. */
  readonly unsound: number;
}

export function soundHistory(given: unknown): SoundHistory {
  if (!Array.isArray(given)) return { events: [], unsound: 1 };
  let mended = 0;
  const sound = given.flatMap((event, at) => {
    const valid = parse(ringEvent, event);
    if (valid) return [valid];
    const checkpoint = at === 0 ? mendedCheckpoint(event) : undefined;
    if (checkpoint) mended += 1;
    return checkpoint ? [checkpoint] : [];
  });
  const events = inOrder(sound).slice(0, limits.historyEvents);
  return { events, unsound: given.length - events.length + mended };
}

/** The checkpoint comes first, then the events after it, each once. */
function inOrder(events: readonly RingEvent[]): RingEvent[] {
  const folded = events.find(({ kind }) => kind === 'checkpoint');
  const rest = events.filter(({ kind }) => kind !== 'checkpoint');
  const kept: RingEvent[] = folded ? [folded] : [];
  for (const event of rest.toSorted((a, b) => compareStamps(a.stamp, b.stamp))) {
    const last = kept.at(-1);
    if (last === undefined || compareStamps(last.stamp, event.stamp) < 0) kept.push(event);
  }
  return kept;
}

/**
 * Removes from a checkpoint what none can have: a change of configuration, a weight or a zone that its ring took
 * while it was a single node. The owners stay, and the members say their weights and zones when they are back.
 */
function mendedCheckpoint(given: unknown): RingEvent | undefined {
  if (!v.is(looseCheckpoint, given)) return undefined;
  const { config, members, ...rest } = given;
  return parse(ringEvent, {
    ...rest,
    ...(v.is(ringConfig, config) && { config }),
    members: members.map((member) => ({
      node: member.node,
      weight: v.is(weight, member.weight) ? member.weight : 1,
      zone: v.is(zone, member.zone) ? member.zone : member.node,
      ...(member.onProbation === true && { onProbation: true }),
    })),
  });
}

/** The fields that may need mending. */
const looseCheckpoint = v.object({
  kind: v.literal('checkpoint'),
  config: v.optional(v.unknown()),
  members: v.array(
    v.object({ node: nodeId, weight: v.unknown(), zone: v.unknown(), onProbation: v.optional(v.unknown()) }),
  ),
});
