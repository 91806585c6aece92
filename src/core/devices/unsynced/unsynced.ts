/**
 * Lets an application say whether the user's edits would survive the loss of this device ([SYNC-1]). A key is *unsynced* while it has a write of
 * this device that no *witness* is known to have: a node of another device, or the keeper in a room that has one. This file keeps the set of
 * those keys. After a restart, it derives the set from the entries and the *note*, a small record on disk (notes/sync-note.ts). It sends no write
 * anywhere: hinted handoff, anti-entropy and holds do that.
 *
 *   a write of this node, or a state from another tab ─► unsynced ─► a witness has committed it ─► synced ─► the note says so
 *
 * The invariant: a key becomes synced only when a witness has committed all writes for which it is in the set. It also leaves the set if
 * those writes are lost here: the disk has refused them and no other disk is known to have them, or the database is gone.
 * Scenarios: sim/scenarios/unsynced.test.ts. docs/design/device.md has the reasons.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import type { Origin } from '../../dynamo/version/origin.ts';
import { covers, includes, joinSeen, type Seen, type Sighting } from '../../dynamo/version/seen.ts';
import type { KeyState } from '../../dynamo/version/state.ts';
import { allRecords, chunkKey, fileOf } from '../../file-keys.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Actor, NodeId } from '../../ids.ts';
import type { SeenKey } from '../../message.ts';
import { isUnsynced, type SyncGrounds, type SyncNote, spansOver } from '../../notes/sync-note.ts';
import type { Alive, Entry } from '../../storage.ts';
import type { Devices } from './devices.ts';
import { UnsyncedFiles } from './unsynced-files.ts';

/** The least ms between two notes that only confirm keys. */
const NOTE_PAUSE_MS = 100;

export interface UnsyncedKey {
  /**
   * A number that is also stored in the key's entry. The note lists the unsynced keys as ranges (spans) of these serials. A key keeps its serial
   * through further writes, so that the ranges stay few.
   */
  serial: number;
  /** The writes that a witness must have. */
  seen: Seen;
  /** Set if the key is a mere *copy*: all of these writes came from this other tab. They may have been synced there long ago. */
  copyOf: NodeId | undefined;
  /** The tab that was last asked about the key as a copy. Its answer counts only while `copyOf` is still that tab. */
  askedAsCopy?: NodeId | undefined;
  /** Whether some of these writes are known to be on a disk. If not, the key leaves the set when this node's disk refuses them. */
  isStored: boolean;
  /** Whether another tab of this device may count the key too. */
  isShared: boolean;
  /** Set if another tab has reported all of these writes as unsynced. That tab tells the device's other tabs too, so this node need not. */
  isHeard?: boolean;
  /** Set if the key was synced before. The witness may well have it, and so gets no value unasked. */
  isDoubted?: boolean;
}

interface Parts {
  readonly env: Needs<'out' | 'reach' | 'holds' | 'storing'>;
  readonly replica: Replica<ReapedSet>;
  readonly devices: Devices;
  /** Writes the node's note, with `toStore`. Returns the write, unless the node cannot write a note yet. */
  note(): number | undefined;
  wall(): number | undefined;
}

export class Unsynced {
  readonly #parts: Parts;
  readonly #keys = new Map<string, UnsyncedKey>();
  /** The keys that were unsynced when a database was lost. If an open view stores one in the new database, it is unsynced again ([HOLD-6]). */
  readonly #ofLostDatabase = new Set<string>();
  /** The note that was on disk at the opening. It says which of the entries that are being loaded are unsynced. */
  #opened: SyncNote | undefined;
  #lastSerial = 0;
  #spans: readonly number[] | undefined;
  /** Whether keys were confirmed since the last note, and the write of that note while it is under way. */
  #isNoteDue = false;
  #noteWrite: number | undefined;
  #mayNoteAt = 0;
  readonly files = new UnsyncedFiles();
  /** Whether this node tracks unsynced keys. A keeper does not, since it needs no witness. */
  readonly isOn: boolean;
  /** For confirmations.ts: the keys that have further writes, and the shared keys that were confirmed. */
  readonly news = { grown: new Set<string>(), confirmed: [] as SeenKey[] };
  /** Wall time in ms. */
  syncedAt: number | undefined;

  constructor(parts: Parts) {
    const { options } = parts.env;
    this.#parts = parts;
    this.isOn = options.syncedBy !== undefined && options.zone !== keeperZone;
  }

  get keys(): ReadonlyMap<string, UnsyncedKey> {
    return this.#keys;
  }

  /** Whether the note on disk has all confirmations so far. */
  get isNoted(): boolean {
    return !this.#isNoteDue && this.#noteWrite === undefined;
  }

  /** Whether the keeper has confirmed all that is here. Only this device's writes are tracked, so each must be of this node's `writer`. */
  isAllKept(writer: Actor): boolean {
    const { devices, replica } = this.#parts;
    if (!this.isOn || devices.keeper === undefined || this.#keys.size > 0) return false;
    const isOwn = ({ seen, live }: KeyState): boolean =>
      seen.every(([actor]) => actor === writer) && live.every(({ dot: [actor] }) => actor === writer);
    return [...replica.keys()].every(([, { entry }]) => isOwn(entry));
  }

  // The disk

  /** Storage was opened. Its entries follow. */
  opened(alive: Alive | undefined): void {
    if (!this.isOn) return;
    for (const key of this.#keys.keys()) {
      this.#ofLostDatabase.add(key);
      this.#remove(key);
    }
    this.#noteWrite = undefined;
    this.#opened = alive?.synced;
    this.#lastSerial = this.#opened?.upTo ?? 0;
    this.syncedAt = this.#opened?.at;
    this.#parts.devices.by = this.#opened?.by ?? 'devices';
    this.#parts.devices.runs.reset(this.#opened?.runs);
    this.witnessesMayHaveChanged();
  }

  loaded(key: string, entry: Entry): void {
    if (!this.isOn) return;
    this.#lastSerial = Math.max(this.#lastSerial, entry.serial ?? 0);
    if (this.isUnsyncedOnDisk(entry)) this.#addEntry(key, entry);
  }

  /** For an entry that is not loaded yet. */
  isUnsyncedOnDisk(entry: Pick<Entry, 'serial'>): boolean {
    return this.isOn && isUnsynced(entry, this.#opened);
  }

  toStore(): Pick<Alive, 'synced'> {
    if (!this.isOn) return {};
    this.#spans ??= spansOver(Array.from(this.#keys.values(), ({ serial }) => serial));
    const at = this.syncedAt !== undefined && { at: this.syncedAt };
    return { synced: { ...this.#parts.devices.grounds, upTo: this.#lastSerial, except: this.#spans, ...at } };
  }

  /** Writes the note if keys were confirmed. Returns when to call again. */
  note(): number {
    const { env, note } = this.#parts;
    if (this.#isNoteDue && env.now >= this.#mayNoteAt) {
      this.#mayNoteAt = env.now + NOTE_PAUSE_MS;
      this.#noteWrite = note();
      this.#isNoteDue = this.#noteWrite === undefined;
    }
    return this.#isNoteDue ? this.#mayNoteAt : Number.POSITIVE_INFINITY;
  }

  /** The tab may close without another step, so the next note does not wait for `NOTE_PAUSE_MS`. */
  mayEnd(): void {
    this.#mayNoteAt = 0;
  }

  /** A disk write has ended. `undone`: its keys, if the disk has refused it. If it was the note, the next note makes up for it. */
  writeEnded(write: number, undone: readonly { readonly key: string }[]): void {
    for (const { key } of undone) this.#undone(key);
    if (this.#noteWrite === write) this.#noteWrite = undefined;
  }

  #undone(key: string): void {
    const unsynced = this.#keys.get(key);
    const entry = this.#parts.replica.entryOf(key);
    if (unsynced === undefined) return;
    if (entry && (entry.serial ?? 0) === unsynced.serial) unsynced.seen = entry.seen;
    else if (!unsynced.isStored) this.#remove(key);
  }

  // Writes of this device

  /** A state is about to be merged into the replica. Counts the key if the state has new writes of this device, and returns the entry's serial. */
  arriving(key: string, state: KeyState, origin: Origin): number | undefined {
    if (!this.isOn) return undefined;
    const { seen } = state;
    const { env, replica } = this.#parts;
    if (origin.way === 'heir') this.#inherited(key, seen, origin.syncedBy);
    const tab = this.#tabOf(key, origin);
    if (tab !== undefined && seen.some((sighting) => replica.retention.isUnknown(key, replica.state(key), sighting))) {
      const unsynced = this.#grow(key, seen, tab === env.self ? undefined : tab);
      unsynced.isStored ||= tab !== env.self;
      this.#number(unsynced);
    }
    const forgotten = this.#forgottenIn(key, state, origin);
    if (forgotten.length > 0) this.#grow(key, forgotten, undefined);
    if (origin.way === 'client' && key.startsWith(allRecords)) this.#doubtChunksOf(key);
    return this.#keys.get(key)?.serial || undefined;
  }

  /**
   * The writes that this replica had forgotten (moved to the reaped set), and that an arriving state brings back. They count as unsynced, since
   * they may be this device's own, and a new keeper may lack them.
   */
  #forgottenIn(key: string, { seen, live }: KeyState, origin: Origin): Seen {
    const { devices, replica } = this.#parts;
    if (this.#keys.has(key)) return replica.reaped.storedOf(key, seen);
    if (devices.by === 'devices' || !('from' in origin)) return [];
    const own = replica.state(key).seen;
    const isRecent = ([, at]: Sighting): boolean => at >= replica.retention.oldest && !devices.isWitness(origin.from);
    // Old writes count too if the sender still has one of them as a live version. That version brings all forgotten writes of its writer back into
    // the entry, and shows that the sender lacks the write that has replaced it.
    const isLive = (sighting: Sighting): boolean => live.some(({ dot }) => covers([sighting], dot));
    const isOutdated = 'isOutdated' in origin && origin.isOutdated === true;
    const isBack = (sighting: Sighting): boolean =>
      (isRecent(sighting) || isLive(sighting) || isOutdated) && !includes(own, [sighting]);
    return replica.reaped.storedOf(key, seen).filter(isBack);
  }

  /**
   * The client writes a file's record (its manifest), so the file's chunks become unsynced again. One witness must have the whole file, and the
   * first chunks may have reached another witness than the one that gets the manifest ([BLOB-11]).
   */
  #doubtChunksOf(record: string): void {
    const { devices, replica, note } = this.#parts;
    if (devices.by !== 'devices') return;
    for (const key of this.#parts.env.storing.chunks.at(chunkKey(fileOf(record) ?? '', 0)) ?? []) {
      const entry = fileOf(key) === fileOf(record) ? replica.entryOf(key) : undefined;
      if (entry?.serial) this.#addEntry(key, entry, true);
    }
    note();
  }

  /**
   * The node of this device from which a state has come, if any: the state may then have unsynced writes. Acknowledged puts and the keys of closed
   * tabs are counted elsewhere, by `acknowledged` and `#inherited`.
   */
  #tabOf(key: string, origin: Origin): NodeId | undefined {
    const { env, devices } = this.#parts;
    if ('from' in origin) return devices.mayBeHere(origin.from) ? origin.from : undefined;
    const isOwn = origin.way === 'client' || (origin.way === 'view' && this.#ofLostDatabase.has(key));
    return isOwn ? env.self : undefined;
  }

  /**
   * Counts the key as unsynced: a tab of this device has these writes, and no witness is known to. This node need not store the key.
   * `isCopy`: that tab has only copied the writes. If it has made them, the key is no mere copy any longer, and `copyOf` is cleared: the tab named
   * there may have got the writes from another device, and would wrongly confirm them.
   */
  add(key: string, seen: Seen, isCopy = false): UnsyncedKey {
    const unsynced = this.#grow(key, seen, undefined);
    if (!isCopy && unsynced.copyOf !== undefined) {
      unsynced.copyOf = undefined;
      this.news.grown.add(key);
    }
    unsynced.isStored = true;
    return unsynced;
  }

  /** A put of this node's client has these acks. */
  acknowledged(key: string, seen: Seen, acks: readonly NodeId[]): void {
    if (this.isOn && !acks.some((node) => this.#parts.devices.isWitness(node))) this.#count(key, seen);
    // Questions to witnesses skip a held key while its put is under way, so queue the key again now.
    if (this.#keys.has(key) && this.#parts.env.holds.covers(key)) this.news.grown.add(key);
  }

  /** Counts a key that this node takes over from a closed tab, unless it is known to be synced. `syncedBy`: set if it was synced in that tab. */
  #inherited(key: string, seen: Seen, syncedBy: SyncGrounds | undefined): void {
    const { devices, replica } = this.#parts;
    const isSyncedHere = devices.by === 'devices' && !this.#keys.has(key) && includes(replica.state(key).seen, seen);
    const wasSynced = syncedBy !== undefined && devices.accept(syncedBy);
    if (!isSyncedHere && !wasSynced) this.#count(key, seen);
  }

  #count(key: string, seen: Seen): void {
    const { replica } = this.#parts;
    const serial = this.#number(this.add(key, seen));
    // If the entry already has the writes, as by way of another device, no disk write would store the serial. So store it here.
    if (includes(replica.state(key).seen, seen)) replica.setSerial(key, serial);
  }

  /**
   * Whether this node must store a copy of its client's put. It must if the keeper has yet to get the write and no node of this device has stored
   * it: after a reload, nothing would show that the write is unsynced.
   */
  needsCopy(key: string, acks: readonly NodeId[]): boolean {
    const { env, devices } = this.#parts;
    if (!this.#remembersForKeeper) return false;
    return !env.holds.covers(key) && !acks.some((node) => devices.isWitness(node) || devices.isHere(node));
  }

  /** For the same reason, an entry with such a write stays here after its owners have taken it over. A held one stays anyway. */
  needsEntry(key: string): boolean {
    const { env, replica } = this.#parts;
    if (!this.#remembersForKeeper || !this.#keys.has(key)) return false;
    return !env.holds.covers(key) && replica.entryOf(key)?.serial !== undefined;
  }

  /** Without a keeper, any node that takes a key over is a witness, or a tab of this device. */
  get #remembersForKeeper(): boolean {
    const { env, devices } = this.#parts;
    return this.isOn && devices.by !== 'devices' && !env.options.isVolatile && !env.leaves;
  }

  #grow(key: string, seen: Seen, copyOf: NodeId | undefined): UnsyncedKey {
    const known = this.#keys.get(key);
    const unsynced = known ?? this.#begin(key, { serial: 0, seen, copyOf, isStored: false, isShared: false });
    if (known === undefined) this.#number(unsynced);
    if (known === undefined || includes(known.seen, seen)) return unsynced;
    known.seen = joinSeen(known.seen, seen);
    known.isHeard = false;
    this.files.add(key);
    if (known.copyOf !== copyOf) known.copyOf = undefined;
    this.news.grown.add(key);
    return known;
  }

  /** Gives the key a serial, unless it has one. A stored key needs it in its entry too, or the note would call that entry synced. */
  #number(unsynced: UnsyncedKey): number {
    if (unsynced.serial === 0) {
      unsynced.serial = ++this.#lastSerial;
      this.#spans = undefined;
    }
    return unsynced.serial;
  }

  #addEntry(key: string, { serial = 0, seen }: Entry, isDoubted = false): void {
    const known = this.#keys.get(key);
    if (known === undefined)
      this.#begin(key, { serial, seen, copyOf: undefined, isStored: true, isShared: false, isDoubted });
    else Object.assign(known, { serial, seen: joinSeen(known.seen, seen), copyOf: undefined });
    this.#spans = undefined;
  }

  #begin(key: string, unsynced: UnsyncedKey): UnsyncedKey {
    this.#tell(key, true);
    this.#keys.set(key, unsynced);
    this.files.add(key);
    this.news.grown.add(key);
    return unsynced;
  }

  // Witnesses

  /** The key's state with the unsynced writes that its entry has forgotten. An ack of less would not confirm the key. */
  stateOf(key: string): KeyState {
    const { replica } = this.#parts;
    const state = replica.state(key);
    const owed = this.#keys.get(key)?.seen ?? [];
    // Without a version beside them, overwritten writes would read as a delete ([REAP-9]).
    const forgotten =
      state.live.length > 0 ? replica.reaped.storedOf(key, owed) : replica.reaped.storedBeside(key, state, owed);
    return forgotten.length === 0 ? state : { seen: joinSeen(state.seen, forgotten), live: state.live };
  }

  /**
   * Whether every unsynced key waits for a confirmation from `node`. That is true only of the keeper: of several other devices, any one is enough.
   */
  isConfirmedBy(node: NodeId): boolean {
    const { env, devices } = this.#parts;
    return this.isOn && node === devices.keeper && env.reach.linked().includes(node);
  }

  /** A node has committed these writes of the key. */
  committed(node: NodeId, key: string, seen: Seen): void {
    if (!this.#keys.has(key) || !this.#parts.devices.isWitness(node)) return;
    this.confirm(key, seen, node);
    this.mayBeInStep();
  }

  /** A witness has these writes of the key. `by`: that witness, or the tab of this device that says so. */
  confirm(key: string, seen: Seen, by: NodeId): void {
    const unsynced = this.#keys.get(key);
    if (unsynced === undefined || !includes(seen, unsynced.seen)) return;
    const { devices } = this.#parts;
    // The keeper is the only witness of its room, so it may confirm a file chunk by chunk.
    const ofFile = devices.by === 'devices' && !devices.isHere(by) ? this.files.witnessed(by, key) : undefined;
    if (ofFile === undefined) this.#synced(key, seen);
    else for (const part of ofFile) this.#synced(part, this.#keys.get(part)?.seen ?? []);
  }

  #synced(key: string, seen: Seen): void {
    if (this.#keys.get(key)?.isShared) this.news.confirmed.push({ key, seen });
    this.#remove(key);
  }

  #remove(key: string): void {
    this.#keys.delete(key);
    this.files.remove(key);
    this.news.grown.delete(key);
    this.#tell(key, false);
    this.#isNoteDue = true;
    this.#spans = undefined;
  }

  /**
   * If the room gets a keeper, another one, or none, earlier confirmations say nothing: all stored keys are unsynced ([SYNC-6]).
   * The same holds if the keeper may have lost what it has confirmed ([SYNC-12]).
   */
  witnessesMayHaveChanged(): void {
    if (!this.isOn) return;
    const { env, devices, note } = this.#parts;
    const before = devices.by;
    devices.by = devices.choose();
    if (devices.by !== before) devices.runs.reset([]);
    const mayBeRestored = !devices.runs.follow(devices.by);
    if (devices.by === before && !mayBeRestored) return;
    env.out.notice({ kind: 'membership' });
    if (before !== 'keeper') this.#addAll(mayBeRestored);
    note();
  }

  /** Makes all stored keys unsynced again, because the other devices' confirmations no longer count. Does nothing if the witness is a keeper. */
  witnessesLost(): void {
    if (!this.isOn || this.#parts.devices.by !== 'devices') return;
    this.#addAll(true);
    this.#parts.note();
  }

  #addAll(isDoubted: boolean): void {
    this.#opened = undefined;
    this.news.confirmed.length = 0;
    for (const [key, { entry }] of this.#parts.replica.keys()) this.#addEntry(key, entry, isDoubted);
  }

  /** Sets `syncedAt` to now if a witness is within reach, and no key is unsynced. */
  mayBeInStep(): void {
    const { env, devices, replica, wall } = this.#parts;
    if (!this.isOn || this.#keys.size > 0 || !replica.isOpen) return;
    if (env.reach.reached().some((peer) => env.reach.isUsable(peer) && devices.isWitness(peer))) this.syncedAt = wall();
  }

  #tell(key: string, isUnsynced: boolean): void {
    this.#parts.env.out.notice({ kind: 'unsynced', key, isUnsynced });
  }
}
