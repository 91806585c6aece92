/**
 * Uploads the files that only this device has to *witnesses*, the nodes of other devices or the keeper ([BLOB-17]). A file's chunks have no
 * owners in the ring, so ordinary replication does not carry them. Each kept node gets all of a file's keys. Among tabs, the long chunks go to
 * only one witness, the file's *taker*, which saves this device's uplink. The other members fetch them from any node that has them.
 *
 * The invariant: a taker that fails holds no file up. Tests: sim/scenarios/meetings.test.ts, tests/stores/files/visits.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { CopyOutcome } from '../../dynamo/repair/copy-queue.ts';
import { sizeOf } from '../../dynamo/version/state.ts';
import { fileOf, isLongChunk } from '../../file-keys.ts';
import type { Dot, NodeId } from '../../ids.ts';
import type { Unsynced } from './unsynced.ts';

interface Parts {
  readonly env: Needs<'placement' | 'reach' | 'storing'>;
  readonly refusing: { isPaused(peer: NodeId): boolean };
  readonly unsynced: Pick<Unsynced, 'files' | 'stateOf'>;
  readonly refills: {
    add(to: NodeId, key: string, known: readonly Dot[], ended?: (outcome: CopyOutcome) => void): void;
  };
}

export class FileUploads {
  readonly #parts: Parts;
  /** By file. `hasFailed`: the taker has refused or lost a chunk, so the next other witness replaces it. */
  readonly #takers = new Map<string, { readonly node: NodeId; hasFailed: boolean }>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  covers(key: string): boolean {
    return fileOf(key) !== undefined;
  }

  /** The witness may lack this key of a file. `known`: the versions that it has. */
  send(witness: NodeId, key: string, known: readonly Dot[]): void {
    const { env, unsynced, refills } = this.#parts;
    const isDue = env.storing.takesFiles(witness)
      ? !unsynced.files.isAt(witness, key)
      : env.storing.isOwner(witness, key);
    if (!isDue) return;
    const isLong = isLongChunk(key, sizeOf(unsynced.stateOf(key).live));
    if (isLong && !env.placement.isKept(witness)) this.#sendIfTaker(witness, key, known);
    else refills.add(witness, key, known);
  }

  /** The first witness that answers becomes the taker. It most likely has the shortest round trip and the most free bandwidth. */
  #sendIfTaker(witness: NodeId, key: string, known: readonly Dot[]): void {
    const { refills } = this.#parts;
    const file = fileOf(key) ?? '';
    const last = this.#takers.get(file);
    const stays = last && !last.hasFailed && this.#canTake(last.node);
    const taker = stays || last?.node === witness ? last : { node: witness, hasFailed: false };
    if (taker.node !== witness) return;
    this.#takers.set(file, taker);
    refills.add(witness, key, known, ({ kind }) => {
      taker.hasFailed ||= kind !== 'stored';
    });
  }

  #canTake(node: NodeId): boolean {
    const { env, refusing } = this.#parts;
    return env.reach.isUsable(node) && env.storing.takesFiles(node) && !refusing.isPaused(node);
  }

  tick(): void {
    for (const file of this.#takers.keys()) if (!this.#parts.unsynced.files.has(file)) this.#takers.delete(file);
  }
}
