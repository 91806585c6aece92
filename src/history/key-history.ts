/**
 * The writes of one key that this tab has seen. A put shows the context of its write. A replica's state shows only that some
 * writes were replaced, and not by which version. Invariant: each version comes after the versions in its `past`.
 */

import { covers, joinSeen, latestDate, type Seen, without } from '../core/dynamo/version/seen.ts';
import {
  contextOf,
  type Dotted,
  type KeyContext,
  type KeyState,
  merge,
  nothing,
} from '../core/dynamo/version/state.ts';
import { type Actor, type Dot, dotName, type NodeId, sameDot } from '../core/ids.ts';
import { repeatTime } from '../store/requests/repeats.ts';
import { minus, withDot } from './clocks.ts';

/** A version, with its stored value if that has come along. */
export type Sighted = Dotted & { readonly value?: Uint8Array | undefined };

export interface SeenVersion {
  /** Counts the versions of the key from 1, in the order in which this tab has seen them. */
  readonly number: number;
  readonly dot: Dot;
  /** Its writer's context if `hasContext`. Otherwise all that was replaced when this tab first saw it, which includes that context. */
  past: Seen;
  hasContext: boolean;
  /** Set for a delete. A clock does not say which write is the delete, so there may be several candidates. `dot` is the first one. */
  readonly deletedBy?: readonly Dot[];
  /** A collection deletes a seeded item by a put of a tombstone ([COLL-14]). */
  isTombstone?: boolean;
  /** The node that has sent it as its own put. */
  sender?: NodeId | undefined;
  /** The writer's wall time in ms. */
  time?: number | undefined;
  /** Of the stored value, in bytes. */
  size?: number | undefined;
  value?: Uint8Array | undefined;
}

export const isDelete = ({ deletedBy, isTombstone }: SeenVersion): boolean =>
  deletedBy !== undefined || isTombstone === true;

/** `bytes` bounds a key's values and clocks together. */
export const historyLimits = { versions: 2000, valueBytes: 65_536, bytes: 8_000_000 };

/** A rough number of bytes in memory. */
const weightOf = ({ past, value }: SeenVersion): number => 300 + 100 * past.length + (value?.length ?? 0);

export class KeyHistory {
  readonly versions: SeenVersion[] = [];
  /** The merge of the replicas' states. Its live versions are the current ones. */
  state: KeyContext = nothing;
  /** Grows with each change. */
  revision = 0;
  weight = 0;
  readonly #byDot = new Map<string, SeenVersion>();
  /** The versions and their pasts. */
  #explained: Seen = [];
  #count = 0;
  readonly #copied = new Set<Actor>();
  readonly #isTombstone: (stored: Uint8Array) => boolean;

  constructor(isTombstone: (stored: Uint8Array) => boolean = () => false) {
    this.#isTombstone = isTombstone;
  }

  /** Writes that were replaced or deleted, though no version in the history can have done that. */
  get unexplained(): Seen {
    return minus(this.state.seen, this.#explained);
  }

  get isDeleted(): boolean {
    return this.state.seen.length > 0 && this.state.live.every(({ dot }) => this.versionAt(dot)?.isTombstone);
  }

  versionAt(dot: Dot): SeenVersion | undefined {
    return this.#byDot.get(dotName(dot));
  }

  /** A write with its context, as the writer has made it. */
  write(version: Sighted, context: Seen, deletes: boolean, sender?: NodeId): void {
    const { dot } = version;
    const known = deletes ? (this.versionAt(dot) ?? this.#add(dot, context, [dot])) : this.#sight(version, context);
    known.sender ??= sender;
    known.time ??= version.time;
    if (known.hasContext) return;
    this.#change(known, { past: context, hasContext: true });
    this.#explained = joinSeen(this.#explained, context);
  }

  /** The message of a put. It may merge several puts of its sender. */
  put(state: KeyState<Sighted>, sender: NodeId): void {
    const [only, ...others] = state.live;
    if (only && others.length === 0) return this.write(only, without(state.seen, [only.dot]), false, sender);
    this.part(state);
    if (only) return;
    const deletion = this.#deletion(state.seen, sender);
    if (deletion) this.#change(deletion, { sender, hasContext: true });
  }

  /** Some versions of a replica. Having none says nothing. */
  part({ seen, live }: KeyState<Sighted>): void {
    const dots = live.map(({ dot }) => dot);
    const replaced = without(seen, dots);
    for (const version of live) this.#sight(version, replaced);
  }

  /** The whole state of a replica. */
  whole(state: KeyState<Sighted>): void {
    this.part(state);
    const merged = merge(this.state, contextOf(state));
    if (merged !== this.state) this.revision += 1;
    this.state = merged;
    if (state.live.length === 0) this.#deletion(state.seen);
  }

  setValue(dot: Dot, value: Uint8Array | undefined): void {
    const version = this.versionAt(dot);
    if (!version || version.value || !value || value.length > historyLimits.valueBytes) return;
    // A copy, since the value may be a view of a large message.
    this.#change(version, { value: Uint8Array.from(value), isTombstone: this.#isTombstone(value) });
  }

  /** Whether the writer's versions come from a file. A restore is a new writer, which belongs to no node. */
  isCopied(actor: Actor): boolean {
    return this.#copied.has(actor);
  }

  /** A deletion from a file. It has no version whose time would show that. */
  copiedDeletion(seen: Seen): void {
    for (const [actor] of minus(seen, this.#explained)) this.#copied.add(actor);
  }

  /** For a write that no node has stored. */
  remove(dot: Dot): void {
    const version = this.versionAt(dot);
    if (version) this.#drop(version);
  }

  #sight({ dot, time, size, value }: Sighted, past: Seen): SeenVersion {
    const known = this.versionAt(dot);
    if (known?.deletedBy) this.#acquit(known);
    const version = this.versionAt(dot) ?? this.#add(dot, past);
    // An imported copy has the time 0.
    if (time === 0) this.#copied.add(dot[0]);
    if (time !== repeatTime) version.time ||= time || undefined;
    version.size ??= size ?? value?.length;
    this.setValue(dot, value);
    return version;
  }

  /** The write that was taken for a delete has a value. So the delete is another candidate. */
  #acquit(deletion: SeenVersion): void {
    const { dot, past, deletedBy = [] } = deletion;
    const [next, ...rest] = deletedBy.filter((other) => !sameDot(other, dot));
    this.#drop(deletion);
    if (next) this.#add(next, without(withDot(past, dot), [next]), [next, ...rest]);
  }

  /** A clock without a live version ends in a delete. That is a write which no known version explains, and the last such one of its writer. */
  #deletion(seen: Seen, sender?: NodeId): SeenVersion | undefined {
    const unknown = minus(seen, this.#explained);
    // No entry of a clock has a later date than that of its last delete.
    const writers = this.#explained.length > 0 ? unknown : unknown.filter(([, at]) => at === latestDate(unknown));
    const candidates = writers.map(([actor, , spans]): Dot => [actor, spans.at(-1) ?? 0]);
    const own = candidates.filter(([actor]) => sender !== undefined && this.senderOf(actor) === sender);
    const deletedBy = own.length > 0 ? own : candidates;
    const [dot] = deletedBy;
    return dot && this.#add(dot, without(seen, [dot]), deletedBy);
  }

  senderOf(actor: Actor): NodeId | undefined {
    return this.versions.find(({ dot, sender, deletedBy }) => sender && dot[0] === actor && !deletedBy?.[1])?.sender;
  }

  #add(dot: Dot, past: Seen, deletedBy?: readonly Dot[]): SeenVersion {
    this.#count += 1;
    const version = { number: this.#count, dot, past, hasContext: false, ...(deletedBy && { deletedBy }) };
    const later = covers(this.#explained, dot) ? this.versions.findIndex((other) => covers(other.past, dot)) : -1;
    this.versions.splice(later < 0 ? this.versions.length : later, 0, version);
    this.#byDot.set(dotName(dot), version);
    this.#explained = joinSeen(this.#explained, withDot(past, dot));
    this.weight += weightOf(version);
    this.revision += 1;
    return version;
  }

  #change(version: SeenVersion, change: Partial<SeenVersion>): void {
    this.weight -= weightOf(version);
    Object.assign(version, change);
    this.weight += weightOf(version);
    this.revision += 1;
  }

  #drop(version: SeenVersion): void {
    this.versions.splice(this.versions.indexOf(version), 1);
    this.#byDot.delete(dotName(version.dot));
    this.weight -= weightOf(version);
    this.revision += 1;
  }

  /** Forgets the oldest versions beyond the limits. They become part of a gap. */
  trim(): void {
    const isLong = () => this.versions.length > historyLimits.versions || this.weight > historyLimits.bytes;
    for (let oldest = this.versions[0]; oldest && isLong(); oldest = this.versions[0]) this.#drop(oldest);
  }
}
