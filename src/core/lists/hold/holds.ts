/**
 * Manages the prefixes that this node *holds*: it stores all their keys, whichever nodes own them, because a key's N owners are tabs that may all
 * be closed ([HOLD-1]). This file begins and ends the holds (hold.ts), commits the client's own writes of held keys, and stores again whatever
 * the disk has refused. A hold lasts through restarts, until the client releases it. A prefix that was not watched for long is
 * *parked*: its keys stay on the disk, and the node otherwise treats them as keys that it does not hold ([HOLD-7]).
 *
 * The invariant: a released key leaves the disk only as any other key does, when its owners have committed it ([HOLD-5]). An entry is
 * `heldOnly` while the node has no other reason to keep it. Such an entry is in no Merkle tree, and counts for no quorum ([HOLD-4]).
 * Scenarios: sim/scenarios/holds.test.ts. docs/design/prefixes.md has the reasons.
 */

import { PrefixSet } from '../../basics/prefix-set.ts';
import { retryDelay, wakingRetryDelay } from '../../basics/retry-policy.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { HoldRequest } from '../../client-requests.ts';
import type { Opening } from '../../dynamo/capabilities/events.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import { type KeyState, lacks, nothing, type Version } from '../../dynamo/version/state.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Alive, StoredEntries } from '../../storage.ts';
import type { PrefixView, ViewListener } from '../prefix/prefix-clients.ts';
import { Hold, type HoldParts } from './hold.ts';
import { type HoldReason, type HoldsNote, isPin, LastingPrefixes } from './lasting-prefixes.ts';
import { surplusOf } from './parked-sizes.ts';

interface Parts extends HoldParts {
  readonly env: HoldParts['env'] & Needs<'rest'>;
  readonly loader: Pick<EntryLoader, 'whenKnown' | 'whenAllKnown' | 'hasAllOf'>;
  /** Writes the node's note (its own record on disk), which includes `toStore`. */
  note(): void;
  released(prefix: string): void;
}

/** In ms. The disk has recovered if it refuses nothing for this long after the holds have stored the refused keys again. */
const RECOVERED_MS = 60_000;

/** In ms, between two measurements of the parked prefixes. Each looks at all keys that the node only holds. */
const MEASURE_MS = 60_000;

/** A reply to a client that waits for a disk write. */
interface Wait {
  /** The number of the disk write. Undefined while the node still loads the key's entry. */
  write: number | undefined;
  /** When to stop waiting. Set only if other nodes have acknowledged the put. Otherwise the reply waits as long as the disk takes ([PUT-20]). */
  readonly until?: number;
  reply(isStored: boolean): void;
}

export class Holds {
  readonly #parts: Parts;
  readonly #holds = new Map<string, Hold>();
  /** The keys of `#holds`. */
  readonly #watched = new PrefixSet();
  /** The prefixes that stay held across restarts. One that was released from here stays in `#holds` while a client still watches it. */
  readonly #lasting: LastingPrefixes;
  /** The prefix of file chunks that this node holds without a client's request, if any: the last value of `Storing.collectedPrefix`. */
  #collected: string | undefined;
  readonly #waits = new Set<Wait>();
  /** Whether the disk has refused a write, or was opened again, since the last *restore*, in which the holds store the missing keys again. */
  #isDiskBehind = false;
  /** The number of values that the disk had lost at the last restore. */
  #losses = 0;
  /** The time of the last restore, and the number of restores before it. Undefined once the disk has recovered. */
  #restore: { readonly at: number; readonly retries: number } | undefined;
  /** Whether this node was in the ring when it began to leave. */
  #leavesRing: boolean | undefined;
  /** When the parked prefixes were last measured, and whether a prefix has been used since, which may have parked another. */
  #measuredAt = Number.NEGATIVE_INFINITY;
  #isMeasured = false;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#lasting = new LastingPrefixes(parts.env.limits);
  }

  register(on: Handlers): void {
    on.requests.handle('hold', (request, { id }) => this.hold(id, request));
    on.requests.handle('release', ({ prefix }, { id }) => this.release(id, prefix));
  }

  /** The number of held prefixes that have a watch. */
  get count(): number {
    return this.#holds.size;
  }

  /** Whether this node holds a prefix of the key, whoever owns the key ([HOLD-1]). */
  covers(key: string): boolean {
    return !this.#releasesAll && this.#heldPrefixOf(key) !== undefined;
  }

  /** Whether the key stays on the disk after its owners have it: a prefix of it is held or parked. */
  keeps(key: string): boolean {
    return this.prefixOf(key) !== undefined;
  }

  /** A held or parked prefix of the key, if there is one. */
  prefixOf(key: string): string | undefined {
    return this.#releasesAll ? undefined : (this.#heldPrefixOf(key) ?? this.#lasting.parked.prefixOf(key));
  }

  #heldPrefixOf(key: string): string | undefined {
    return this.#watched.prefixOf(key) ?? this.#lasting.pinOf(key);
  }

  /** Whether this node has once loaded all keys of the prefix, and has kept them since ([HOLD-21]). */
  hasCopyOf(prefix: string): boolean {
    return this.#lasting.hasCopyOf(prefix);
  }

  /** The held prefixes that outlast a restart and need a watch of their own. */
  followed(): string[] {
    return this.#lasting.followed();
  }

  isAsked(prefix: string): boolean {
    return this.#lasting.reasonOf(prefix) === 'asked';
  }

  lasting(): string[] {
    return this.#lasting.all();
  }

  /** A member that leaves hands its held keys over as it does all others: it may have acknowledged them as an owner. */
  get #releasesAll(): boolean {
    const { leaves, ring, self } = this.#parts.env;
    if (leaves) this.#leavesRing ??= ring.known.has(self);
    return leaves && this.#leavesRing === true;
  }

  /**
   * Whether the holds let this node leave. A visitor first sends the nodes within reach the keys that they lack, but waits for no absent node
   * ([HOLD-10]).
   */
  get isHandedOver(): boolean {
    const { heldOnly, isRefusing } = this.#parts.replica;
    if (this.#parts.env.storing.chunks.owed.size > 0 && !isRefusing) return false;
    return this.#releasesAll ? heldOnly.size === 0 || isRefusing : !this.isCatchingUp;
  }

  /**
   * This node begins to leave. An unsynced held key may be on no other node, if its tab closed after the local commit and before the put had its
   * acks. If no owner is within reach, the key becomes a plain copy, which even a visitor must hand over before it leaves.
   */
  leaves(unsynced: Iterable<string>): void {
    const { env, replica } = this.#parts;
    for (const key of unsynced) {
      const { heldOnly, serial } = replica.entryOf(key) ?? {};
      const isRefilled = env.placement.preferenceOf(key).primaries.some((owner) => env.reach.isUsable(owner));
      if (heldOnly && serial !== undefined && !isRefilled) replica.setHintFor(key, []);
    }
  }

  /** Whether a hold has yet to compare with a source, or has keys on their way from or to one. */
  get isCatchingUp(): boolean {
    return this.#parts.refills.isBusy || [...this.#holds.values()].some(({ isCatchingUp }) => isCatchingUp);
  }

  toStore(): HoldsNote {
    return this.#lasting.toStore();
  }

  loading({ isFirst, alive }: Opening): void {
    if (isFirst) this.#opened(alive);
    else this.#reopened(alive);
  }

  #opened(note: Alive | undefined): void {
    this.#lasting.opened(note);
    this.#arrange();
  }

  /** Storage was opened again, and may lack anything. Without a note, it is a new one. */
  #reopened(note: Alive | undefined): void {
    if (note === undefined) this.#lasting.loseCopies();
    for (const hold of this.#holds.values()) hold.reopened();
    for (const wait of this.#waits) this.#endWait(wait, false);
    this.#isDiskBehind = true;
  }

  /** These entries have come from the disk, and may be the last of a prefix. */
  entriesLoaded(entries: StoredEntries): void {
    for (const hold of this.#holds.values()) hold.loaded(entries);
  }

  // Clients

  /** Opens a view of `prefix`. `within`: a shorter prefix to hold instead, whose watch then also brings the keys of `prefix`. */
  view(prefix: string, listener: ViewListener, within = prefix): PrefixView {
    this.#use(within, 'watched');
    const hold = this.#holdOf(prefix);
    if (within !== prefix) hold.nestIn(this.#holdOf(within));
    return hold.view(listener, (isTooLarge) => {
      if (isTooLarge && !this.isAsked(prefix)) this.#lasting.release(prefix);
      // A list that was open all the while is among the latest.
      if (this.#lasting.parked.has(within)) this.#use(within, 'watched');
      this.#arrange();
    });
  }

  /** Replies when the hold and the states are on disk. */
  hold(request: number, { prefix, states = [], was, hasCopy }: HoldRequest): void {
    const { env, entrance } = this.#parts;
    if (env.leaves) return env.out.reply(request, { kind: 'failed', error: 'closed' });
    if (!was && !this.#lasting.hasRoomFor(prefix)) return env.out.reply(request, { kind: 'failed', error: 'holds' });
    this.#use(prefix, was ?? 'asked');
    if (hasCopy) this.#lasting.loaded(prefix);
    this.#holds.get(prefix)?.begin();
    this.#commit(request, () => {
      for (const { key, seen, live } of states) entrance.enter(key, { seen, live }, { way: 'client' });
    });
  }

  release(request: number, prefix: string): void {
    const wasParked = this.#lasting.parked.has(prefix);
    this.#lasting.release(prefix);
    this.#arrange();
    if (wasParked) this.reassign();
    this.#commit(request, () => this.#parts.released(prefix));
  }

  #commit(request: number, change: () => void): void {
    const { env, loader, replica, note } = this.#parts;
    const reply = (isStored: boolean): void => env.out.replyStored(request, isStored);
    loader.whenAllKnown(() => {
      change();
      note();
      this.#waits.add({ write: replica.flush(), reply });
    });
  }

  /**
   * A put has its acks. If the key is held or parked, and the local disk lacks the write, as after a refusal, this stores it. The client's receipt (`reply`)
   * waits for that disk write, but at most for `suspectAfter`.
   */
  wrote(key: string, write: KeyState<Version>, reply: () => void): void {
    const { env, loader, replica, entrance } = this.#parts;
    if (!this.keeps(key) || !lacks(replica.storedEntry(key) ?? nothing, write)) return reply();
    const wait: Wait = { write: undefined, until: env.now + env.times.suspectAfter, reply };
    this.#waits.add(wait);
    loader.whenKnown(key, () => {
      wait.write = entrance.enter(key, write, { way: 'receipt' });
      if (wait.write === undefined) this.#endWait(wait, true);
    });
  }

  /** Commits a write of this node's client without waiting for any other node ([PUT-18]). */
  store(key: string, write: KeyState<Version>, reply: Wait['reply']): void {
    const { loader, entrance } = this.#parts;
    loader.whenKnown(key, () => {
      const commit = entrance.enter(key, write, { way: 'client' });
      if (commit === undefined) reply(true);
      else this.#waits.add({ write: commit, reply });
    });
  }

  #endWait(wait: Wait, isStored: boolean): void {
    if (this.#waits.delete(wait)) wait.reply(isStored);
  }

  #use(prefix: string, reason: HoldReason): void {
    const { loader, note } = this.#parts;
    const isNew = this.#lasting.reasonOf(prefix) === undefined;
    this.#lasting.use(prefix, reason);
    // The request for a pin writes the note itself, and begins no watch.
    if (reason === 'watched' || !isPin(prefix)) {
      if (isNew) loader.whenAllKnown(note);
      this.#isMeasured = false;
      this.#arrange();
    }
  }

  #holdOf(prefix: string): Hold {
    const known = this.#holds.get(prefix);
    if (known) return known;
    const hold = new Hold(this.#parts, prefix, {
      isMissing: () => this.#lasting.isUnloaded(prefix),
      completed: () => this.#loaded(prefix),
    });
    this.#holds.set(prefix, hold);
    this.#watched.add(prefix);
    return hold;
  }

  #loaded(prefix: string): void {
    const { loader, note } = this.#parts;
    this.#lasting.loaded(prefix);
    loader.whenAllKnown(note);
  }

  /** Begins and ends watches, so that each held key has one. */
  #arrange(): void {
    const followed = new Set([...this.#lasting.followed(), ...(this.#collected ? [this.#collected] : [])]);
    for (const prefix of followed) this.#holdOf(prefix);
    for (const [prefix, hold] of this.#holds) {
      if (hold.isViewed || followed.has(prefix)) continue;
      this.#holds.delete(prefix);
      this.#watched.delete(prefix);
      hold.end();
      if (!this.keeps(prefix)) this.reassign();
    }
  }

  #measureIfDue(): void {
    const { env, replica } = this.#parts;
    if (this.#isMeasured || this.#lasting.parked.size === 0) return;
    if (!replica.isOpen || env.now < this.#measuredAt + MEASURE_MS) return;
    this.#isMeasured = true;
    this.#measuredAt = env.now;
    env.slices.begin('parked', this.#releaseSurplus());
  }

  *#releaseSurplus(): SlicedWork {
    const { env, replica, note } = this.#parts;
    const surplus = yield* surplusOf(this.#lasting.parked, replica, env.limits.parkedBytes);
    const unused = surplus.filter((prefix) => !this.#holds.has(prefix));
    if (unused.length === 0) return;
    for (const prefix of unused) this.#lasting.release(prefix);
    note();
    this.reassign();
  }

  #collectIfDue(): void {
    const { collectedPrefix } = this.#parts.env.storing;
    if (this.#collected === collectedPrefix) return;
    this.#collected = collectedPrefix;
    this.#arrange();
  }

  // The disk and the ring

  writeEnded(write: number, complete: boolean): void {
    this.#isDiskBehind ||= !complete;
    for (const hold of this.#holds.values()) hold.writeEnded(write, complete);
    for (const wait of this.#waits) if (wait.write === write) this.#endWait(wait, complete);
  }

  /** Sends the replies that have waited too long. Once the disk takes writes again, restores the keys that it has refused or lost. */
  tick(): void {
    const { env, replica, note } = this.#parts;
    this.#collectIfDue();
    this.#measureIfDue();
    for (const wait of this.#waits) if (wait.until !== undefined && env.now >= wait.until) this.#endWait(wait, false);
    const isBehind = this.#isDiskBehind || this.#losses !== replica.losses.count;
    if (!isBehind && this.#restore && env.now >= this.#restore.at + RECOVERED_MS) this.#restore = undefined;
    if (!isBehind || !replica.isOpen || replica.isRefusing || !this.#mayRestore) return;
    this.#restore = { at: env.now, retries: this.#restore ? this.#restore.retries + 1 : 0 };
    this.#isDiskBehind = false;
    this.#losses = replica.losses.count;
    if (this.#holds.size > 0) note();
    for (const [prefix, hold] of this.#holds) env.slices.begin(`restore ${prefix}`, hold.restore());
    this.reassign();
  }

  /**
   * Whether the next restore is due. Restores back off, since a nearly full disk seems to recover when it takes the node's small note, and then
   * refuses the same keys again.
   */
  get #mayRestore(): boolean {
    const { now, reach, rest } = this.#parts.env;
    const delay = reach.linked().some((peer) => rest.isAsleep(peer)) ? wakingRetryDelay : retryDelay;
    return this.#restore === undefined || now >= this.#restore.at + delay(this.#restore.retries);
  }

  /** Turns a `heldOnly` key into a plain copy if this node now owns it, or if its prefix was released and the key must be handed to its owners. */
  reassign(): void {
    const { env, replica } = this.#parts;
    this.#collectIfDue();
    if (replica.isOpen && replica.heldOnly.size > 0) env.slices.begin('holds', this.#reassignAll());
  }

  *#reassignAll(): SlicedWork {
    const { env, replica } = this.#parts;
    for (const key of [...replica.heldOnly]) {
      const isDue = this.#releasesAll || !env.storing.staysHeldOnly(key);
      if (isDue && replica.heldOnly.has(key)) replica.setHintFor(key, []);
      yield;
    }
  }
}
