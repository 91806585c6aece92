/**
 * Data versioning (P§4.4): the state of a key, and the rule by which two replicas of it merge ([VER-2]). A state has the writes that were
 * seen, which are the key's vector clock, and the versions that are live, which are its concurrent siblings. A write that was seen and is not
 * live is obsolete: it was replaced or deleted. That is the whole rule of merging. A deleted key has seen writes, and no live version.
 *
 * The contexts of readers and sessions, and the states in messages, have the same
 * shape, and merge by the same rule. No function here changes its arguments.
 */

import { placeIn } from '../../basics/sorted.ts';
import { compareDots, type Dot, dotName } from '../../ids.ts';
import { covers, dateOf, digestOf, includes, joinSeen, type Seen, seenOf, without } from './seen.ts';

/** The least that is known of a version. */
export interface Dotted {
  readonly dot: Dot;
  readonly size?: number;
  readonly time?: number;
}

/** A version without its value; kept in memory for every key that the node has. */
export interface VersionMetadata extends Dotted {
  /** Bytes of the value. */
  readonly size: number;
  /** Wall time of the write in ms, never for order. It is 0 for a copy, and 1 for a repeat ([REPEAT-1]). */
  readonly time: number;
}

/** One immutable version of a key. */
export interface Version extends VersionMetadata {
  readonly value: Uint8Array;
}

/** `live` is sorted by dot, and covered by `seen`. */
export interface KeyState<T extends Dotted = VersionMetadata> {
  readonly seen: Seen;
  readonly live: readonly T[];
}

/** The writes of a key that a reader or writer has seen. `live`: the versions that it was shown. */
export type KeyContext = KeyState<Dotted>;

export const nothing: KeyState<never> = { seen: [], live: [] };

export const metadataOf = ({ dot, size, time }: VersionMetadata): VersionMetadata => ({ dot, size, time });

export const contextOf = ({ seen, live }: KeyContext): KeyContext => ({ seen, live: live.map(({ dot }) => ({ dot })) });

/** An equal state that takes less memory: an array that has grown by `push`, as in a decoder, reserves room for 17 items. */
export const compacted = ({ seen, live }: KeyState): KeyState => ({
  seen: seen.map(([actor, at, spans]) => [actor, at, spans.slice()]),
  live: live.map(({ dot, size, time }) => ({ dot: [dot[0], dot[1]], size, time })),
});

/** The version with this dot. */
export function versionAt<T extends Dotted>(versions: readonly T[], dot: Dot): T | undefined {
  const found = versions[placeIn(versions, (version) => compareDots(version.dot, dot) < 0)];
  return found && compareDots(found.dot, dot) === 0 ? found : undefined;
}

/** The union of both; `a` itself if `b` brings no news. If both have a version, the result has `a`'s object. */
export function merge<T extends Dotted>(a: KeyState<T>, b: KeyState<T>): KeyState<T> {
  if (a === b) return a;
  // Most merges of a node that loads its keys are of this kind.
  if (a === nothing && b.seen.length > 0) return { seen: b.seen, live: b.live };
  const seen = joinSeen(a.seen, b.seen);
  const live: T[] = [];
  // Both lists are sorted by dot. A version that only one side has stays, unless the other side has seen and dropped it.
  let i = 0;
  let j = 0;
  for (;;) {
    const left = a.live[i];
    const right = b.live[j];
    const order = left && right ? compareDots(left.dot, right.dot) : left ? -1 : 1;
    if (order < 0 && left) {
      if (!covers(b.seen, left.dot)) live.push(left);
    } else if (right) {
      if (order === 0 && left) live.push(oneOf(left, right));
      else if (!covers(a.seen, right.dot)) live.push(right);
    } else break;
    if (order <= 0) i += 1;
    if (order >= 0) j += 1;
  }
  const isSame = live.length === a.live.length && live.every((version, at) => version === a.live[at]);
  if (isSame) return seen === a.seen ? a : { seen, live: a.live };
  return { seen, live };
}

/** Merges two copies of a version. If a faulty node has used the dot for two writes, all nodes keep the same one ([VER-8]). */
function oneOf<T extends Dotted>(a: T, b: T): T {
  if (a.time === undefined || b.time === undefined || (a.time === b.time && a.size === b.size)) return a;
  return isLater(b, a) ? b : a;
}

const isLater = (a: Dotted, b: Dotted): boolean =>
  a.time === b.time ? (a.size ?? 0) > (b.size ?? 0) : (a.time ?? 0) > (b.time ?? 0);

/** Whether `b` has something that `a` lacks, whatever the times. */
export const lacks = <T extends Dotted>(a: KeyState<T>, b: KeyState<T>): boolean =>
  !includes(a.seen, b.seen) || merge(a, b).live !== a.live;

/**
 * A state with only some of its versions. `seen` leaves out the other live versions, so a receiver that merges the part learns which writes
 * are obsolete, and does not take the others for obsolete. A message that leaves versions out carries a `Delta` instead.
 */
export function partOf<T extends Dotted>({ seen, live }: KeyContext, versions: readonly T[]): KeyState<T> {
  const others = live.filter(({ dot }) => versionAt(versions, dot) === undefined);
  return {
    seen: without(
      seen,
      others.map(({ dot }) => dot),
    ),
    live: versions,
  };
}

/** These versions of a state, without its other writes. A receiver that merges the result drops nothing. */
export function onlyVersions<T extends Dotted>({ seen }: KeyContext, versions: readonly T[]): KeyState<T> {
  const sightings = versions.map(({ dot }) => seenOf([dot], dateOf(seen, dot[0]) ?? 0));
  return { seen: sightings.reduce(joinSeen, []), live: versions };
}

/** A state without the versions that its receiver is taken to have. `omitted` names those by spans of dots, and `seen` leaves them out. */
export interface Delta<T extends Dotted> extends KeyState<T> {
  readonly omitted?: Seen;
}

export function deltaOf<T extends Dotted>(state: KeyContext, versions: readonly T[]): Delta<T> {
  const others = state.live.filter(({ dot }) => versionAt(versions, dot) === undefined);
  return { ...partOf(state, versions), ...(others.length > 0 && { omitted: onlyVersions(state, others).seen }) };
}

/**
 * Whether the merge of `own` and the delta has all of the sender's state. If not, the delta must not be merged: it could drop a version whose
 * replacement it omits ([VER-26]).
 */
export const completes = (own: KeyContext, { seen, omitted }: Delta<Dotted>): boolean =>
  omitted === undefined || includes(joinSeen(own.seen, seen), omitted);

/** Some values of a state. `others`: its remaining versions, if it has any. The merge of the two is the whole state. */
export interface StatePart extends KeyState<Version> {
  readonly others?: KeyState;
}

export function statePartOf(state: KeyState, versions: readonly Version[]): StatePart {
  const others = state.live.filter(({ dot }) => versionAt(versions, dot) === undefined).map(metadataOf);
  return { ...partOf(state, versions), ...(others.length > 0 && { others: onlyVersions(state, others) }) };
}

/**
 * The part of `state` to send after the values of `wanted` were read from disk, of which only `found` were there. `now`: the key's state after that
 * read. If a missing version was replaced meanwhile, the part is empty: otherwise its receiver would drop an old version without getting the one that
 * replaces it ([VER-4]).
 */
export function foundPartOf<T extends Dotted>(
  state: KeyContext,
  wanted: readonly Dotted[],
  found: readonly T[],
  now: KeyContext,
): Delta<T> {
  if (found.length === wanted.length) return deltaOf(state, found);
  const missing = wanted.filter(({ dot }) => !versionAt(found, dot));
  if (found.length === 0 || missing.some(({ dot }) => covers(now.seen, dot))) return nothing;
  // The disk has lost the missing values, so the sender's state no longer has their versions ([VER-13]).
  const left = state.live.filter(({ dot }) => !versionAt(missing, dot));
  return deltaOf(partOf(state, left), found);
}

/**
 * Rebuilds the full state from a message whose clock has only the newest writers ([VER-9]). `own`: the receiver's clock, which supplies the rest.
 * Undefined if the result does not match the digest `all`: the receiver lacks some of the omitted writes, or has further ones.
 */
export function wholeOf<T extends Dotted>(
  { seen, live, all }: KeyState<T> & { readonly all?: string },
  own: Seen,
): KeyState<T> | undefined {
  if (all === undefined) return { seen, live };
  const joined = joinSeen(own, seen);
  return digestOf(joined) === all && live.every(({ dot }) => covers(joined, dot)) ? { seen: joined, live } : undefined;
}

/**
 * The state of a write by a client that has read `context`. It replaces exactly the versions in that context ([PUT-2]). Without a version, it is a
 * delete. The writers of the replaced versions get the date `at`, so the clock remembers the replacement for the full time, however old they were.
 * `siblings`: the further versions of a copy, which all sort before `dot`.
 */
export function writeOf<T extends Dotted>(
  context: KeyContext,
  dot: Dot,
  version: T | undefined,
  at: number,
  siblings: readonly T[] = [],
): KeyState<T> {
  const touched = [...context.live, ...siblings].map((each) => each.dot);
  const seen = joinSeen(context.seen, seenOf([...touched, dot], at));
  return { seen, live: version ? [...siblings, version] : [] };
}

/** The dots of those versions of `a` that `b` has as well. */
export const dotsInBoth = (a: readonly VersionMetadata[], b: readonly VersionMetadata[]): Dot[] =>
  a
    .filter((version) => {
      const other = versionAt(b, version.dot);
      return other && other.size === version.size && other.time === version.time;
    })
    .map(({ dot }) => dot);

/** Bytes of all values together. */
export const sizeOf = (versions: readonly VersionMetadata[]): number =>
  versions.reduce((sum, { size }) => sum + size, 0);

/** Equal texts mean equal states, whatever the times. The Merkle trees hash it. */
export function textOf({ seen, live }: KeyState): string {
  const versions = live.map(({ dot, size }) => `${dotName(dot)} ${size}`).join();
  return `${versions};${seen.map(([actor, , spans]) => `${actor} ${spans.join(' ')}`).join()}`;
}
