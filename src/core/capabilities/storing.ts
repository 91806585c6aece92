/**
 * Decides which nodes store a key, and in which role, where the preference list alone does not say it. An ordinary key is stored by its
 * owners, as a hint by fallback nodes, and by nodes that *hold* its prefix (keep all its keys for offline use). A chunk of a file has no
 * owners: it is stored by the nodes that store all files, and by its readers ([BLOB-10]). Other parts ask here, and so need no special cases
 * for chunks.
 * Tests: tests/stores/files/visits.test.ts, sim/scenarios/holds.test.ts.
 */

import type { Facts } from '../dynamo/capabilities/facts.ts';
import type { Placement } from '../dynamo/capabilities/placement.ts';
import { keptNodesOf } from '../dynamo/ring/kept.ts';
import type { Origin } from '../dynamo/version/origin.ts';
import { type KeyState, sizeOf } from '../dynamo/version/state.ts';
import { allFiles, fileOf, isChunk, isLongChunk } from '../file-keys.ts';
import type { NodeId } from '../ids.ts';
import type { OpenedEntry } from '../storage.ts';
import { ChunkIndex } from './chunk-index.ts';

export interface StoringSources {
  readonly replica: { readonly heldOnly: ReadonlySet<string> };
  readonly holds: { covers(key: string): boolean; keeps(key: string): boolean };
  readonly subscriptions: { isWatched(prefix: string): boolean };
  readonly devices: { readonly by: string };
  readonly unsynced: { readonly isOn: boolean; readonly keys: { has(key: string): boolean } };
  readonly crowd: { readonly isVisitor: boolean };
}

/**
 * Whether the sender of a chunk relies on this node to pass it on. A repair does not count, since its sender keeps the chunk.
 */
const isEntrusted = (origin: Origin): boolean =>
  origin.way === 'put' || origin.way === 'hint' || (origin.way === 'heir' && !origin.heldOnly);

export class Storing {
  readonly chunks = new ChunkIndex();
  readonly #facts: Facts;
  readonly #placement: Placement;
  readonly #sources: StoringSources;

  constructor(facts: Facts, placement: Placement, sources: StoringSources) {
    this.#facts = facts;
    this.#placement = placement;
    this.#sources = sources;
  }

  isOwner(node: NodeId, key: string): boolean {
    return !isChunk(key) && this.#placement.preferenceOf(key).primaries.includes(node);
  }

  /**
   * Whether this node tells the other holders that it has just stored the key, so that they can fetch it. A chunk has no owner that would push it
   * ([BLOB-17]).
   */
  announces(key: string, { live }: KeyState): boolean {
    return isLongChunk(key, sizeOf(live)) && !this.#sources.unsynced.keys.has(key);
  }

  /** A key without owners is found by a search, and its value travels by `FileUploads`. */
  hasOwners(key: string): boolean {
    return !isChunk(key);
  }

  /** Whether the key is neither held nor part of a file, so that each request waits for its owners. */
  isPlain(key: string): boolean {
    return !this.#sources.holds.covers(key) && fileOf(key) === undefined;
  }

  /** Kept nodes store all files. In a room without one, all members do, since any two of them may be the only ones that meet. */
  storesAllFiles(node: NodeId): boolean {
    const { ring } = this.#facts;
    const awaitsKeeper = this.#sources.devices.by !== 'devices';
    return awaitsKeeper || keptNodesOf(ring).length > 0 ? this.#placement.isKept(node) : ring.members.has(node);
  }

  /**
   * Whether this node uploads its new files to this *witness*, a node of another device whose commit makes a write synced. A visitor in a large room
   * uploads to any witness, since it has links to only a few members.
   */
  takesFiles(witness: NodeId): boolean {
    return this.storesAllFiles(witness) || this.#sources.crowd.isVisitor;
  }

  /**
   * The prefix of all files, if this node holds it without a client's request, in order to collect them. The keeper does not need to: each device
   * uploads its files there.
   */
  get collectedPrefix(): string | undefined {
    const { subscriptions, unsynced } = this.#sources;
    // A member may own no record of a file. It then learns of files from the members that collect them.
    const hasFiles = this.chunks.hasFiles || subscriptions.isWatched(allFiles);
    return hasFiles && unsynced.isOn && this.storesAllFiles(this.#facts.self) ? allFiles : undefined;
  }

  /**
   * Why this node keeps an arriving state. A list of absent owners makes it a hint. An empty list makes it the node's own copy, or one to hand
   * over. 'hold': the node keeps it only for itself.
   */
  keptFor(key: string, origin: Origin): readonly NodeId[] | 'hold' {
    const { holds, replica } = this.#sources;
    // The sender of a hint deletes its chunk after the ack. So this node must pass the chunk on, even if it already stores it as a reader.
    if (isChunk(key)) return origin.way === 'hint' || (isEntrusted(origin) && !replica.heldOnly.has(key)) ? [] : 'hold';
    // If the sender's ring is outdated, it may ask an owner to keep a hint. The owner then stores a copy of its own.
    if (this.#placement.ownsKey(key)) return [];
    if ('hintFor' in origin) return origin.hintFor;
    const isOwed = origin.way === 'pull' || (origin.way === 'heir' && !origin.heldOnly);
    return isOwed || !holds.covers(key) ? [] : 'hold';
  }

  /** A disk may have a chunk as a hint for the ring's owners. Chunks have no owners, so such a hint is loaded as an ordinary copy. */
  fromDisk(key: string, entry: OpenedEntry): OpenedEntry {
    return isChunk(key) ? { ...entry, hintFor: [] } : entry;
  }

  /** Whether this node stores a long value that it has loaded for a reader. */
  storesLoaded(key: string): boolean {
    const { options, leaves } = this.#facts;
    if (this.#sources.holds.covers(key)) return true;
    return isChunk(key) ? options.join !== 'visit' && !leaves : this.#placement.ownsKey(key);
  }

  /**
   * Whether a key that this node stores only for itself keeps that role. False if the node has come to own the key, or has released its prefix and
   * must hand it over. A chunk keeps the role even without a hold, until its file is released.
   */
  staysHeldOnly(key: string): boolean {
    return isChunk(key) || (!this.#placement.ownsKey(key) && this.#sources.holds.keeps(key));
  }

  /**
   * Whether this node's answer to a get may count towards R. A copy that it only holds does not ([HOLD-4]). Only a kept node can answer
   * for all chunks.
   */
  countsInQuorum(key: string): boolean {
    return isChunk(key) ? this.#placement.isKept(this.#facts.self) : !this.#sources.replica.heldOnly.has(key);
  }

  /** Whether a holder may send the key to a node that lacks it ([HOLD-3]). Tabs fetch chunks by themselves. */
  mayRefill(node: NodeId, key: string): boolean {
    return !isChunk(key) || this.#placement.isKept(node);
  }
}
