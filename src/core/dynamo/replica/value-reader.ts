/**
 * A node keeps the metadata of all keys in memory, but only some values ([STO-3]). This file reads the values of stored
 * versions from the cache or the disk. If the disk has lost one, it tells the replica, so that repair brings the value back.
 * The invariant: a value counts as lost only if storage lacks it while its version is live, and no write under way may bring it.
 * Scenarios: sim/scenarios/storage.test.ts.
 */

import { type Dot, dotName } from '../../ids.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Version, VersionMetadata } from '../version/state.ts';
import type { EntryLoader } from './entry-loader.ts';
import type { Replica } from './replica.ts';

type Env = Needs<'out' | 'disk'>;

export class ValueReader {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #loader: Pick<EntryLoader, 'whenKnown'>;
  /** The number of reads that storage has not answered yet. */
  #owed = 0;

  constructor(env: Env, replica: Replica, loader: Pick<EntryLoader, 'whenKnown'>) {
    this.#env = env;
    this.#replica = replica;
    this.#loader = loader;
  }

  get isReading(): boolean {
    return this.#owed > 0;
  }

  /** Calls `then` with those of these versions whose values are there, at once or when storage has answered. */
  read(key: string, versions: readonly VersionMetadata[], then: (found: readonly Version[]) => void): void {
    // Cached values are collected now, since the cache may evict them while storage is read.
    const values = new Map<string, Uint8Array>();
    const missing: VersionMetadata[] = [];
    for (const version of versions) {
      const value = this.#replica.writes.value(key, version);
      if (value === undefined) missing.push(version);
      else values.set(dotName(version.dot), value);
    }
    if (missing.length === 0) return then(withValues(versions, values));
    this.#owed += 1;
    this.#env.out.mark('read-from-disk');
    this.#env.disk.read({ key, dots: missing.map(({ dot }) => dot), withEntry: false }, (found) => {
      this.#owed -= 1;
      // If storage was opened again meanwhile, the answer comes from the new one, whose entry may not be loaded yet.
      this.#loader.whenKnown(key, () => {
        const lost = this.#take(key, missing, found.values, values);
        const isBeingWritten = this.#replica.uncommitted(key) !== undefined;
        if (lost.length > 0 && isBeingWritten) return this.read(key, versions, then);
        if (lost.length > 0) this.#replica.lost(key, lost);
        then(withValues(versions, values));
      });
    });
  }

  /** Adds the values found to `values`. Returns the lost ones. A value of another length is damaged, and no peer would take it. */
  #take(
    key: string,
    missing: readonly VersionMetadata[],
    found: readonly (Uint8Array | undefined)[],
    values: Map<string, Uint8Array>,
  ): Dot[] {
    const { live } = this.#replica.state(key);
    const lost: Dot[] = [];
    for (const [at, version] of missing.entries()) {
      const value = found[at];
      // A version that was replaced during the read is not cached, and does not count as lost if its value is gone.
      const isLive = live.includes(version);
      if (value?.length === version.size) {
        values.set(dotName(version.dot), value);
        if (isLive) this.#replica.writes.cache(key, version.dot, value);
      } else if (isLive) {
        lost.push(version.dot);
      }
    }
    return lost;
  }
}

const withValues = (versions: readonly VersionMetadata[], values: ReadonlyMap<string, Uint8Array>): Version[] =>
  versions.flatMap((version) => {
    const value = values.get(dotName(version.dot));
    return value ? [{ ...version, value }] : [];
  });
