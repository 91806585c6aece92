/**
 * The prefixes that this node holds ([HOLD-1]). A hold lasts through restarts, until the client releases it.
 *
 * The invariant: a released key leaves the disk only as any other key does, when its owners have committed it ([HOLD-5]). An entry is
 * `heldOnly` while the node has no other reason to keep it. Such an entry is in no Merkle tree, and counts for no quorum ([HOLD-4]).
 * Scenarios: sim/scenarios/holds.test.ts. docs/decisions/holding.md has the reasons.
 */
import { backoff } from '../backoff.ts';
import type { HoldRequest } from '../client-requests.ts';
import type { PrefixView, ViewListener } from '../prefix/prefix-clients.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import type { SlicedWork } from '../slices.ts';
import type { Alive } from '../storage.ts';
import { type KeyState, lacks, nothing, type Version } from '../version/state.ts';
import { Hold, type HoldParts } from './hold.ts';

interface Parts extends HoldParts {
  readonly loader: Pick<EntryLoader, 'whenKnown' | 'whenAllKnown'>;
  /** Writes the node's note, with `toStore`. */
  note(): void;
}

/** In ms. A disk that is nearly full takes the node's small notes, and refuses the same keys again. */
const RESTORE_PAUSE = { least: 1000, most: 60_000 };

/** A reply that waits for a write. */
interface Wait {
  /** Undefined while the node reads the entries that the write needs. */
  write: number | undefined;
  readonly until: number;
  reply(isStored: boolean): void;
}

export class Holds {
  readonly #parts: Parts;
  readonly #holds = new Map<string, Hold>();
  /** The prefixes that are not released, in the order of their last use. A released one is held while a client watches it. */
  #lasting: readonly string[] = [];
  readonly #waits = new Set<Wait>();
  /** Whether the disk has refused a write, or was opened again, since the holds last made up for that. */
  #isDiskBehind = false;
  /** The number of values that the disk had lost by then. */
  #losses = 0;
  /** When the holds may next make up for it, and how often they have done so in a row. */
  #restore = { at: 0, retries: 0 };
  /** Whether this node was in the ring when it began to leave. */
  #leavesRing: boolean | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** A held prefix of the key, if there is one. */
  prefixOf(key: string): string | undefined {
    if (this.#releasesAll) return undefined;
    for (const prefix of this.#holds.keys()) if (key.startsWith(prefix)) return prefix;
    return undefined;
  }

  /** A member that leaves hands its held keys over as it does all others: it may have acknowledged them as an owner. */
  get #releasesAll(): boolean {
    const { leaves, ring, self } = this.#parts.env;
    if (leaves) this.#leavesRing ??= ring.known.has(self);
    return leaves && this.#leavesRing === true;
  }

  /** Whether this node may leave. A visitor refills the nodes within reach, and waits for no absent one ([HOLD-10]). */
  get isHandedOver(): boolean {
    const { heldOnly, isRefusing } = this.#parts.replica;
    return this.#releasesAll ? heldOnly.size === 0 || isRefusing : !this.isCatchingUp;
  }

  /** Whether a hold has yet to compare with a source, or has keys on their way from or to one. */
  get isCatchingUp(): boolean {
    return this.#parts.refills.isBusy || [...this.#holds.values()].some(({ isCatchingUp }) => isCatchingUp);
  }

  toStore(): Pick<Alive, 'holds'> {
    return this.#lasting.length > 0 ? { holds: this.#lasting } : {};
  }

  /** Storage was opened for the first time, with this note. */
  opened(note: Alive | undefined): void {
    this.#lasting = note?.holds ?? [];
    for (const prefix of this.#lasting) this.#holdOf(prefix);
  }

  /** Storage was opened again, and may lack anything. */
  reopened(): void {
    for (const hold of this.#holds.values()) hold.reopened();
    for (const wait of this.#waits) this.#endWait(wait, false);
    this.#isDiskBehind = true;
  }

  // Clients

  view(prefix: string, listener: ViewListener): PrefixView {
    return this.#use(prefix).view(listener, (isTooLarge) => {
      if (isTooLarge) this.#lasting = this.#lasting.filter((each) => each !== prefix);
      this.#endReleased();
    });
  }

  /** Replies when the hold and the states are on disk. */
  hold(request: number, { prefix, states = [] }: HoldRequest): void {
    const { env, entrance } = this.#parts;
    if (env.leaves) return env.out.reply(request, { kind: 'failed', error: 'closed' });
    this.#use(prefix).update();
    this.#commit(request, () => {
      for (const { key, seen, live } of states) entrance.enter(key, { seen, live }, { way: 'client' });
    });
  }

  release(request: number, prefix: string): void {
    this.#lasting = this.#lasting.filter((each) => each !== prefix);
    this.#endReleased();
    this.#commit(request, () => undefined);
  }

  #commit(request: number, change: () => void): void {
    const { env, loader, replica, note } = this.#parts;
    const reply = (isStored: boolean): void => env.out.replyStored(request, isStored);
    loader.whenAllKnown(() => {
      change();
      note();
      this.#waits.add({ write: replica.flush(), until: env.now + env.times.requestTimeout, reply });
    });
  }

  /** Another node may have committed a write of this node's client. Its receipt also waits for this disk, unless that stalls. */
  wrote(key: string, write: KeyState<Version>, reply: () => void): void {
    const { env, loader, replica, entrance } = this.#parts;
    if (!env.holds(key) || !lacks(replica.storedEntry(key) ?? nothing, write)) return reply();
    const wait: Wait = { write: undefined, until: env.now + env.times.suspectAfter, reply };
    this.#waits.add(wait);
    loader.whenKnown(key, () => {
      wait.write = entrance.enter(key, write, { way: 'receipt' });
      if (wait.write === undefined) this.#endWait(wait, true);
    });
  }

  #endWait(wait: Wait, isStored: boolean): void {
    if (this.#waits.delete(wait)) wait.reply(isStored);
  }

  /** Above the limit, this releases the prefix that was not used for longest ([HOLD-7]). */
  #use(prefix: string): Hold {
    const { env, loader, note } = this.#parts;
    const isNew = !this.#lasting.includes(prefix);
    this.#lasting = [...this.#lasting.filter((each) => each !== prefix), prefix].slice(-env.limits.heldPrefixes);
    if (isNew) loader.whenAllKnown(note);
    const hold = this.#holdOf(prefix);
    this.#endReleased();
    return hold;
  }

  #holdOf(prefix: string): Hold {
    const hold = this.#holds.get(prefix) ?? new Hold(this.#parts, prefix);
    this.#holds.set(prefix, hold);
    return hold;
  }

  #endReleased(): void {
    for (const [prefix, hold] of this.#holds) {
      if (hold.isViewed || this.#lasting.includes(prefix)) continue;
      this.#holds.delete(prefix);
      hold.end();
      this.reassign();
    }
  }

  // The disk and the ring

  writeEnded(write: number, complete: boolean): void {
    this.#isDiskBehind ||= !complete;
    for (const hold of this.#holds.values()) hold.writeEnded(write, complete);
    for (const wait of this.#waits) if (wait.write === write) this.#endWait(wait, complete);
  }

  /** Ends waits that are late, and makes up for what the disk has refused or lost, once it takes writes. */
  tick(): void {
    const { env, replica, note } = this.#parts;
    for (const wait of this.#waits) if (env.now >= wait.until) this.#endWait(wait, false);
    const isBehind = this.#isDiskBehind || this.#losses !== replica.losses.count;
    if (!isBehind || !replica.isOpen || replica.isRefusing || env.now < this.#restore.at) return;
    const retries = env.now < this.#restore.at + RESTORE_PAUSE.most ? this.#restore.retries + 1 : 0;
    this.#restore = { at: env.now + backoff(RESTORE_PAUSE, retries), retries };
    this.#isDiskBehind = false;
    this.#losses = replica.losses.count;
    if (this.#holds.size > 0) note();
    for (const [prefix, hold] of this.#holds) env.slices.begin(`restore ${prefix}`, hold.restore());
    this.reassign();
  }

  /** A key is no longer `heldOnly` if this node owns it, or has to hand it over since it is released. */
  reassign(): void {
    const { env, replica } = this.#parts;
    if (replica.isOpen && replica.heldOnly.size > 0) env.slices.begin('holds', this.#reassignAll());
  }

  *#reassignAll(): SlicedWork {
    const { env, replica } = this.#parts;
    for (const key of [...replica.heldOnly]) {
      const isDue = env.owns(env.partitionOf(key)) || !env.holds(key);
      if (isDue && replica.heldOnly.has(key)) replica.setHintFor(key, []);
      yield;
    }
  }
}
