/**
 * The entry point of the core: the node that a tab, a server and the simulator run. It is a Dynamo node (dynamo/node.ts, which has `step`) whose
 * parts include the extensions (wiring/compose.ts). This file only adds what observers ask of those.
 */

import type { Window } from './batching/window.ts';
import type { Needs } from './capabilities/needs.ts';
import type { NodeOptions } from './config.ts';
import { outcomeOfStored } from './devices/unsynced/stored-outcome.ts';
import { DynamoNode } from './dynamo/node.ts';
import { keeperZone } from './dynamo/ring/kept.ts';
import type { NodeId } from './ids.ts';
import type { PutOutcome } from './message.ts';
import type { Entry } from './storage.ts';
import { type CoreView, type SyncView, syncViewOf, viewOf } from './view.ts';
import { compose } from './wiring/compose.ts';
import type { Subsystems } from './wiring/parts.ts';

export class RingNode extends DynamoNode {
  readonly #parts: Subsystems;

  /** `parts`: a test may pass them in order to inspect them. */
  constructor(options: NodeOptions, parts = compose(options)) {
    super(parts);
    this.#parts = parts;
  }

  /** The ring and its times, as this node knows them. */
  get env(): Needs<'reach' | 'holds' | 'crowd'> {
    return this.#parts.env;
  }

  get window(): Pick<Window, 'limit' | 'waiting' | 'waitingBytes' | 'isUntouched'> {
    return this.#parts.window;
  }

  /** Whether calls or messages wait for a round, which the input `ending` would send. */
  get awaitsRound(): boolean {
    return this.#parts.rounds.isWaiting;
  }

  /** Whether some entries of the storage are not loaded yet ([STO-7]). */
  get isReading(): boolean {
    return this.#parts.env.inventory.isReading;
  }

  /** Whether the link to the keeper may be on its way ([KEEP-16]). `isConnecting`: the transport says so. */
  expectsKeeper(isConnecting: boolean): boolean {
    const { env, group, devices, directLinks } = this.#parts;
    // A tab that has founded its own ring learns one round trip after the link that the keeper is a member.
    const isNewKeeper = (peer: NodeId): boolean =>
      devices.zoneOf(peer) === keeperZone &&
      !group.isKeeper(peer) &&
      directLinks.has(peer) &&
      directLinks.age(peer) < env.times.requestTimeout;
    return (
      group.expectsHub || (isConnecting && group.lacksHub) || (!group.isOn && env.reach.linked().some(isNewKeeper))
    );
  }

  /** Whether the held prefixes are still being compared with the peers. */
  get isCatchingUp(): boolean {
    return this.#parts.holds.isCatchingUp;
  }

  /** Whether the disk knows of all keys that have become synced ([SYNC-2]). */
  get hasNotedSynced(): boolean {
    return this.#parts.unsynced.isNoted;
  }

  /** The number of keys, also deleted ones, that this node has as a replica or as hints. */
  get entries(): number {
    const { forest, hints } = this.#parts.replica;
    return forest.partitions().reduce((sum, partition) => sum + forest.allKeys(partition).length, hints.size);
  }

  get isCopiedElsewhere(): boolean {
    return this.#parts.handOff.isCopiedElsewhere;
  }

  get isAllKept(): boolean {
    return !this.isReading && this.#parts.unsynced.isAllKept(this.#parts.writer.actor);
  }

  outcomeOfStored(key: string, isDiskRefusing: boolean): PutOutcome {
    const isSynced = !this.isReading && !this.#parts.unsynced.keys.has(key);
    return outcomeOfStored(this.#parts, key, { isSynced, isDiskRefusing });
  }

  /** Whether an entry of this node's disk will count as unsynced once it is loaded. */
  isUnsyncedOnDisk(entry: Pick<Entry, 'serial'>): boolean {
    return this.#parts.unsynced.isUnsyncedOnDisk(entry);
  }

  /** Whether the node has to write its note to disk once more before it closes. */
  get needsLastStep(): boolean {
    return !this.hasNotedSynced || !this.#parts.freshness.isNoted || this.#parts.runs.isRunning;
  }

  /** Whether the client has asked to hold exactly this prefix. */
  isAskedToHold(prefix: string): boolean {
    return this.#parts.holds.isAsked(prefix);
  }

  /** The prefixes that this node holds or has parked, other than those of single files. */
  lastingHolds(): string[] {
    return this.#parts.holds.lasting();
  }

  /** Whether this node has once loaded all keys of the prefix, and has kept them since ([HOLD-21]). */
  hasCopyOf(prefix: string): boolean {
    return this.#parts.holds.hasCopyOf(prefix);
  }

  /** Whether this node has the bytes of this chunk. */
  hasChunk(key: string): boolean {
    return this.state(key).live.length > 0;
  }

  /** The chunks whose bytes this node has. */
  chunks(): string[] {
    return [...this.#parts.env.storing.chunks.all].filter((key) => this.hasChunk(key));
  }

  /** The unsynced keys of a file that the witness with most of it still lacks. */
  unsentOf(file: string): string[] {
    return this.#parts.unsynced.files.unsent(file);
  }

  override view(): CoreView {
    return viewOf(this.#parts);
  }

  /** The alarms of `view`, without the cost of building the whole view: a store reads them every second. */
  get alarms(): CoreView['alarms'] {
    return this.#parts.alarms.raised;
  }

  /** The number of keys, as in `view`. */
  get keys(): number {
    return this.#parts.replica.size;
  }

  syncView(): SyncView {
    return syncViewOf(this.#parts);
  }

  hintedKeys(): Iterable<string> {
    return this.#parts.replica.hints.keys();
  }

  /** How many keys this node keeps for each absent owner ([HINT-1]). */
  hintsByOwner(): { for: NodeId; held: number }[] {
    const { hints } = this.#parts.replica;
    return hints.owners().map((owner) => ({ for: owner, held: hints.of(owner).size }));
  }
}
