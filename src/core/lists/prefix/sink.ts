/**
 * Lets one implementation of the prefix watch serve both a list in memory and a prefix that the node stores. A *sink* is the place into which a
 * watch merges the states that it receives: memory (watched-keys.ts), or the node's replica (hold/hold.ts).
 */

import type { Watched } from '../../dynamo/version/origin.ts';
import {
  type Delta,
  type KeyContext,
  type KeyState,
  merge,
  type Version,
  versionAt,
} from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';
import type { Told } from '../../message.ts';
import type { Feed } from './feed.ts';

interface AnySink {
  readonly buckets: Feed['buckets'];
  /** False while the sink loads the keys that it already has. The watch has no sources meanwhile. */
  readonly isReady: boolean;
  context(key: string): KeyContext;
  /** Merges a state if it has the values of all new versions. Otherwise it changes nothing, and returns the versions without one. */
  take(key: string, told: Delta<Told>, origin: Watched): readonly Told[];
}

export interface MemorySink extends AnySink {
  readonly kind: 'memory';
  /** A source still lists this state after a comparison, so the sink may wrongly count its versions as replaced (see watched-keys.ts). */
  doubt(key: string, named: KeyState<Told>): void;
  /** The keys to ask all sources for. */
  takeQuestions(): readonly string[];
  /** The watch is live, and has the answers to all its questions. */
  completed(): void;
}

export interface ReplicaSink extends AnySink {
  readonly kind: 'replica';
  /** Whether a check of the checksums must wait: the disk has refused its last write, or an import has yet to reach the sources. */
  readonly isBoundToDiffer: boolean;
  /** Whether copies for the node are paused, since its disk has refused one ([RETRY-1]). */
  isRefusing(node: NodeId): boolean;
  /** The number of the last disk write under way for these keys; undefined if all are committed. */
  uncommitted(keys: readonly string[]): number | undefined;
  /** Whether the node is known to have all records of a reaped set with this digest. */
  hasReaped(digest: string | undefined): boolean;
  /** Sends the key to a node that has only `theirs`. */
  refill(node: NodeId, key: string, theirs: KeyState<Told>): void;
}

export type Sink = MemorySink | ReplicaSink;

export const hasValue = (version: Told): version is Version => version.value !== undefined;

/** The versions that `told` would add to `own`, and whose values it lacks. */
export const missingValues = (own: KeyState, told: KeyState<Told>): Told[] =>
  merge<Told>(own, told).live.filter((version) => !hasValue(version) && versionAt(own.live, version.dot) !== version);

/** The state with the values that `others` have. A faulty member may have given one name to two writes ([VER-8]). */
export function withValuesOf({ seen, live }: KeyState<Told>, others: readonly Told[]): KeyState<Told> {
  const filled = (version: Told): Told => {
    const other = hasValue(version) ? undefined : versionAt(others, version.dot);
    return other?.size === version.size && other.time === version.time ? other : version;
  };
  return { seen, live: live.map(filled) };
}
