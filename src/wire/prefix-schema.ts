/** The parts of the messages of prefix watches, as schemas ([PREFIX-1]). */
import { limits } from '../core/limits.ts';
import { counter, dots, hash, isSound, key, listOf, partitions, seen, told } from './schema-parts.ts';
import * as v from './validation/valibot.ts';

/** A ring has at most one partition for each bucket. */
const buckets = limits.partitionsMax;
const bucket = v.pipe(counter, v.maxValue(buckets));

/** In order and without overlap, so that one message costs at most one pass over the buckets. */
const ranges = v.pipe(
  listOf(v.strictTuple([bucket, bucket]), buckets),
  v.check((all) => all.every(([from, to], at) => from < to && from >= (all[at - 1]?.[1] ?? 0))),
);

export const checksums = listOf(counter, buckets);

export const keyedStates = listOf(
  v.pipe(
    v.object({ key, seen, live: told }),
    v.check((state) => isSound(state)),
  ),
);

export const pushedStates = listOf(
  v.pipe(
    v.object({ key, seen, live: told, omitted: v.exactOptional(seen) }),
    v.check((state) => isSound(state)),
  ),
);

export const sourceSummary = v.object({
  checksum: counter,
  held: v.exactOptional(counter),
  exact: v.exactOptional(counter),
  completeness: v.variant('kind', [
    v.object({ kind: v.literal('replica'), ring: hash, partial: partitions }),
    v.object({ kind: v.literal('gateway'), status: v.picklist(['loading', 'live', 'offline']) }),
  ]),
});

export const prefixQuery = v.variant('kind', [
  v.object({ kind: v.literal('checksums'), ranges, exact: v.exactOptional(v.literal(true)) }),
  v.object({ kind: v.literal('list'), ranges, brief: v.boolean() }),
  v.object({
    kind: v.literal('keys'),
    keys: listOf(v.strictTuple([key, dots, dots]), limits.listKeys),
    mayWait: v.exactOptional(v.literal(true)),
  }),
]);
