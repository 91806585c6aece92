/**
 * Turns entries of databases 1 and 2, in which each version has what its writer had seen, into states of their keys
 * ([STO-4]). They are upgraded when they are read, since a storage of one's own keeps them as plain data. The invariant:
 * all versions that nothing had replaced are there, and all that had been replaced or deleted are remembered.
 */

import { joinSeen, type Seen, seenOf, UNDATED } from '../core/dynamo/version/seen.ts';
import type { Entry } from '../core/storage.ts';
import { dotsInOrder, inDotOrder, metadataEntries, nodeIds, vector } from './schema-parts.ts';
import { parse } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

/** All writes of each actor up to a number, and single ones apart from those. */
export const earlierContext = v.object({ vector, dots: dotsInOrder });

const schema = v.object({
  versions: v.pipe(
    v.array(v.object({ ...metadataEntries, context: earlierContext, deleted: v.boolean(), op: v.string() })),
    v.check((versions) => inDotOrder(versions)),
  ),
  hintFor: nodeIds,
  reapRecord: v.exactOptional(v.object({ context: earlierContext, earlier: v.exactOptional(earlierContext) })),
});

export const seenOfContext = ({ vector, dots }: v.InferOutput<typeof earlierContext>): Seen =>
  joinSeen(
    vector.map(([actor, seq]) => [actor, UNDATED, [1, seq]]),
    seenOf(dots, UNDATED),
  );

/** Undefined for anything else. */
export function earlierEntry(stored: unknown): Entry | undefined {
  const entry = parse(schema, stored);
  if (entry === undefined) return undefined;
  const { versions, hintFor, reapRecord } = entry;
  const { context, earlier } = reapRecord ?? {};
  const held = { vector: [], dots: versions.map(({ dot }) => dot) };
  const seen = [...versions.map((version) => version.context), context, earlier, held].reduce<Seen>(
    (all, some) => (some ? joinSeen(all, seenOfContext(some)) : all),
    [],
  );
  // Two coordinators may each have stored a write that was forwarded again: it counts once.
  const ops = new Set<string>();
  const live = versions.flatMap(({ dot, deleted, size, time, op }) => {
    if (deleted || ops.has(op)) return [];
    ops.add(op);
    return [{ dot, size, time }];
  });
  return { seen, live, hintFor };
}
