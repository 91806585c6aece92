/**
 * The parts of messages, as schemas. The invariant: every string, number and list has a
 * bound here, and lists that the core takes as sorted and unique are checked for that.
 */

import { utf8Of } from '../core/basics/utf8.ts';
import { boundsOf, isRingTime, type RingTimes } from '../core/config.ts';
import { DEPARTURES_REMEMBERED } from '../core/dynamo/ring/dropped-events.ts';
import { compareStamps } from '../core/dynamo/ring/history.ts';
import { covers } from '../core/dynamo/version/seen.ts';
import type { KeyContext } from '../core/dynamo/version/state.ts';
import { limits } from '../core/limits.ts';
import { byAge, PERIODS_MAX } from '../core/messages/periods.ts';
import { RUNS_MAX } from '../core/notes/sync-note.ts';
import { REAPED_SHARDS } from '../core/storage.ts';
import { isWellFormed } from './text.ts';
import * as v from './validation/valibot.ts';

/**
 * The longest list that has no closer bound. Senders cut siblings and keys
 * to `partBytes` and `listBytes`, and remember at most 2,500 writers of a key.
 */
export const listMax = 65_536;

export const counter = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const positive = v.pipe(counter, v.minValue(1));

const lamport = v.pipe(counter, v.maxValue(limits.lamportMax));

/** Milliseconds that a room has run ([DEL-3]). */
export const uptime = v.pipe(v.number(), v.finite(), v.minValue(0));

/** Milliseconds that a Date can hold. */
export const wallTime = v.pipe(v.number(), v.finite(), v.minValue(-8.64e15), v.maxValue(8.64e15));

export const nodeId = v.pipe(v.string(), v.regex(/^[a-z2-7]{12}$/));
/** A writer. In old stored versions, it is a node and one of its openings. */
export const actor = v.pipe(v.string(), v.regex(/^(?:[a-z2-7]{10}|[a-z2-7]{12}[0-9a-v]{6}\.\d{1,10})$/));
export const hash = v.pipe(v.string(), v.regex(/^[0-9a-f]{0,32}$/));
export const digest = v.pipe(v.string(), v.regex(/^[0-9a-f]{0,64}$/));

export const syncedBy = v.union([v.picklist(['devices', 'keeper']), nodeId]);
export const runs = v.pipe(v.array(v.pipe(v.string(), v.regex(/^[0-9a-v]{0,6}$/))), v.maxLength(RUNS_MAX));
export const zone = v.pipe(v.string(), v.maxLength(limits.zoneLength), v.check(isWellFormed));

/** [KEY-1] Well-formed UTF-8 of 1 to `storedKeyBytes` bytes. Most keys need not be encoded to know that. */
const isKey = (key: string): boolean =>
  key.length > 0 &&
  key.length <= limits.storedKeyBytes &&
  isWellFormed(key) &&
  (key.length * 3 <= limits.storedKeyBytes || utf8Of(key).length <= limits.storedKeyBytes);

export const key = v.pipe(v.string(), v.check(isKey));
export const keyOrNone = v.union([v.literal(''), key]);

/** A part of something longer is copied, so that a small value does not keep a whole frame in memory. */
export const value = v.pipe(
  v.instance(Uint8Array),
  v.maxLength(limits.valueBytes + limits.sealBytes),
  v.transform((bytes): Uint8Array => (bytes.length < bytes.buffer.byteLength ? new Uint8Array(bytes) : bytes)),
);

const below = (end: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(end - 1));
export const partition = below(limits.partitionsMax);
export const branch = below(16);
/** [AE-1] A partition's tree has 16 branches of 16 leaves. */
export const leaf = below(256);
export const leafCount = 256;
/** N, R or W. */
const copies = below(limits.partitionsMax + 1);
export const lease = below(86_400_001);

export const listOf = <T extends v.GenericSchema>(item: T, max: number = listMax) =>
  v.pipe(v.array(item), v.maxLength(max));

export const nodeIds = listOf(nodeId, limits.partitionsMax);
export const partitions = listOf(partition, limits.partitionsMax);

type WireDot = [actor: string, seq: number];

const dotBefore = (a: WireDot, b: WireDot): boolean => a[0] < b[0] || (a[0] === b[0] && a[1] < b[1]);

const ascending = <T>(list: readonly T[], before: (a: T, b: T) => boolean): boolean =>
  list.every((item, index) => {
    const last = index === 0 ? undefined : list[index - 1];
    return last === undefined || before(last, item);
  });

const dot = v.strictTuple([actor, positive]);
export const dots = v.pipe(v.array(dot), v.maxLength(listMax));
export const dotsInOrder = v.pipe(
  dots,
  v.check((dots) => ascending(dots, dotBefore)),
);
/** One dot for each actor. */
export const vector = v.pipe(
  dots,
  v.check((dots) => ascending(dots, (a, b) => a[0] < b[0])),
);

/** First and last numbers of separate spans. */
const spans = v.pipe(
  v.array(positive),
  v.minLength(2),
  v.maxLength(listMax),
  v.check(
    (ends) =>
      ends.length % 2 === 0 &&
      ends.every((end, at) => at === 0 || (at % 2 === 1 ? end >= (ends[at - 1] ?? 0) : end > (ends[at - 1] ?? 0) + 1)),
  ),
);

/** Seconds that the room has run; -1 for a stored entry without dates. */
export const seenAt = v.pipe(v.number(), v.safeInteger(), v.minValue(-1));

export const seen = v.pipe(
  v.array(v.strictTuple([actor, seenAt, spans])),
  v.maxLength(listMax),
  v.check((seen) => ascending(seen, (a, b) => a[0] < b[0])),
);

/** The number of a shard of the reaped set ([REAP-1]). */
export const shard = below(REAPED_SHARDS);

const fingerprint = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));

const periodEnd = v.strictTuple([fingerprint, seenAt]);

/** The periods are in order, so a receiver hashes each of its records about once. */
export const reapedPeriods = v.pipe(
  listOf(v.strictTuple([periodEnd, periodEnd]), PERIODS_MAX),
  v.check((periods) => ascending(periods.flat(), (a, b) => byAge(a, b) <= 0)),
);

export const periodSummaries = listOf(v.strictTuple([counter, digest]), PERIODS_MAX);

export const reapedRecords = v.pipe(
  v.array(v.strictTuple([fingerprint, seenAt, spans])),
  v.maxLength(listMax),
  v.check((records) => ascending(records, (a, b) => a[0] < b[0])),
);

export const metadataEntries = { dot, size: below(limits.valueBytes + limits.sealBytes + 1), time: wallTime };

export const inDotOrder = (versions: readonly { dot: WireDot }[]): boolean =>
  ascending(versions, (a, b) => dotBefore(a.dot, b.dot));

export const versions = v.pipe(
  v.array(v.object(metadataEntries)),
  v.maxLength(listMax),
  v.check((versions) => inDotOrder(versions)),
);

export const siblings = v.pipe(
  v.array(
    v.pipe(
      v.object({ ...metadataEntries, value }),
      v.check((version) => version.size === version.value.length),
    ),
  ),
  v.maxLength(listMax),
  v.check((versions) => inDotOrder(versions)),
);

/** Long values are left out ([VER-14]). */
export const told = v.pipe(
  v.array(
    v.pipe(
      v.object({ ...metadataEntries, value: v.exactOptional(value) }),
      v.check((version) => version.value === undefined || version.size === version.value.length),
    ),
  ),
  v.maxLength(listMax),
  v.check((versions) => inDotOrder(versions)),
);

/** A live version must be seen: otherwise it would count as new again and again. */
export const isSound = ({ seen, live }: KeyContext): boolean => live.every(({ dot }) => covers(seen, dot));

const stamp = v.strictTuple([lamport, nodeId]);
export const weight = v.pipe(v.number(), v.minValue(limits.weightMin), v.maxValue(limits.weightMax));
const isPowerOfTwo = (count: number): boolean => (count & (count - 1)) === 0;

/** Only settings that a user could ask for ([CFG-1]). */
const ofAll = v.pipe(copies, v.minValue(1), v.maxValue(limits.copiesMax));
const copiesOfAll = { n: ofAll, r: ofAll, w: ofAll };
const ms = (name: keyof RingTimes) => {
  const { least, most, orNever } = boundsOf(name);
  return v.pipe(
    v.number(),
    v.minValue(orNever ? 0 : least),
    v.maxValue(most),
    v.check((time) => isRingTime(name, time)),
  );
};
export const ringConfig = v.pipe(
  v.object({
    stamp,
    kind: v.literal('config'),
    ...copiesOfAll,
    times: v.object({
      suspectAfter: ms('suspectAfter'),
      hedgeAfter: ms('hedgeAfter'),
      requestTimeout: ms('requestTimeout'),
      tombstone: ms('tombstone'),
      reapMemory: ms('reapMemory'),
      removeAfter: ms('removeAfter'),
      // A stored event may lack these.
      outAfter: v.optional(ms('outAfter'), 0),
      probation: v.optional(ms('probation'), 0),
      heirAfter: v.optional(ms('heirAfter'), 0),
    }),
  }),
  v.check(({ n, r, w }) => r <= n && w <= n),
);
/** The place of a member; -1 for none. */
const place = v.pipe(v.number(), v.integer(), v.minValue(-1), v.maxValue(limits.historyEvents));
const partitionCount = v.pipe(
  v.number(),
  v.integer(),
  v.minValue(1),
  v.maxValue(limits.partitionsMax),
  v.check(isPowerOfTwo),
);

const member = { node: nodeId, weight, zone, onProbation: v.exactOptional(v.literal(true)) };

const departures = v.object({
  after: lamport,
  nodes: listOf(v.strictTuple([nodeId, lamport]), DEPARTURES_REMEMBERED),
});

const checkpoint = v.pipe(
  v.object({
    stamp,
    kind: v.literal('checkpoint'),
    digest: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
    folded: counter,
    since: v.exactOptional(lamport),
    partitions: partitionCount,
    ...copiesOfAll,
    config: v.exactOptional(ringConfig),
    members: v.pipe(v.array(v.object(member)), v.maxLength(limits.historyEvents)),
    owners: v.pipe(v.array(place), v.maxLength(limits.partitionsMax)),
    out: v.exactOptional(v.pipe(v.array(nodeId), v.maxLength(limits.historyEvents))),
    departures: v.exactOptional(departures),
    regulars: v.exactOptional(listOf(nodeId, limits.historyEvents)),
  }),
  v.check(({ partitions, members, owners }) => {
    return owners.length === partitions && owners.every((owner) => owner < members.length);
  }),
);

export const ringEvent = v.variant('kind', [
  ringConfig,
  checkpoint,
  v.object({
    stamp,
    kind: v.literal('found'),
    partitions: partitionCount,
    ...copiesOfAll,
  }),
  v.object({ stamp, kind: v.literal('join'), ...member }),
  v.object({ stamp, kind: v.literal('leave'), node: nodeId }),
  v.object({ stamp, kind: v.literal('remove'), node: nodeId }),
  v.object({ stamp, kind: v.literal('out'), node: nodeId }),
  v.object({ stamp, kind: v.literal('weight'), node: nodeId, weight }),
  v.object({ stamp, kind: v.literal('zone'), node: nodeId, zone }),
]);

/** In the order of stamps, each once. A checkpoint comes first. */
export const history = v.pipe(
  listOf(ringEvent, limits.historyEvents),
  v.check((events) => events.every(({ kind }, at) => kind !== 'checkpoint' || at === 0)),
  v.check((events) => ascending(events, (a, b) => compareStamps(a.stamp, b.stamp) < 0)),
);
