/**
 * Passes on to the keeper the keys that this node got from other devices ([SYNC-17]). Their authors may never return, so this node may have the
 * last copy. Comparisons miss some of these keys: none covers the chunks of files, and a visitor in a large room compares only the prefixes that
 * it shows. So the node's *note*, a record on its disk, names each such file or prefix until the keeper has it.
 *
 *   a state from another node ─► the note names its file or prefix ─► `fetch` ─► the keeper has it, or gets it ─► the note drops the name
 *
 * The invariant: the keeper is asked about a key only while the note names its file or prefix, and not at each visit. If the keeper is
 * later replaced ([SYNC-6]) or restored from a backup ([SYNC-12]), all stored keys become unsynced, and are asked about again.
 * Tests: tests/stores/files/second-hand.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { Outgoing } from '../../dynamo/repair/outgoing.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { Origin } from '../../dynamo/version/origin.ts';
import { dotsInBoth, lacks } from '../../dynamo/version/state.ts';
import { allChunks, isChunk } from '../../file-keys.ts';
import type { NodeId } from '../../ids.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Alive } from '../../storage.ts';
import type { Devices } from './devices.ts';
import type { Unsynced } from './unsynced.ts';

/** The most keys that are being asked about or sent at a time. */
const KEYS_AT_ONCE = 64;
/** With more files than this, the note names the prefix of all chunks instead of each file. */
const NOTED_FILES = 100;
/** In ms. The node from which a key has come may be uploading it. While that node is within reach, this one waits this long before it asks. */
const HEAD_START_MS = 5000;

/**
 * In ms. A visitor in a crowd hears of the keeper's absence from its gateways within this time. Until then it keeps a doubt about each key that it
 * has got. `eraseRoom` waits longer than this.
 */
const HEARSAY_MS = 7000;

interface Parts {
  readonly env: Needs<'out' | 'calls' | 'reach' | 'crowd' | 'holds' | 'pacing'>;
  readonly replica: Replica;
  readonly devices: Pick<Devices, 'by' | 'keeper'>;
  readonly unsynced: Pick<Unsynced, 'isOn' | 'keys'>;
  readonly outgoing: Pick<Outgoing, 'add' | 'has'>;
  readonly holds: { readonly isCatchingUp: boolean };
  readonly watches: { awaits(peer: NodeId): boolean };
  isRefusing(peer: NodeId): boolean;
  /** Writes the node's note, with `toStore`. */
  note(): void;
}

/** The keys of one file or held prefix that the keeper may lack. */
interface Doubt {
  readonly keys: Set<string>;
  /** Where and when the last of them came. */
  readonly from: NodeId | undefined;
  readonly at: number;
  /** Whether the keeper has seemed within reach ever since the first key came. Such a doubt ends after `HEARSAY_MS`, without a question. */
  isSlight: boolean;
}

export class SecondHand implements CallOwner {
  readonly #parts: Parts;
  /** The prefixes in the note that was opened, until their keys are loaded. */
  #opened: readonly string[] = [];
  /** By prefix. */
  readonly #doubts = new Map<string, Doubt>();
  /** By id. */
  readonly #questions = new Map<number, { readonly key: string; readonly dueAt: number }>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.callers.set('second-hand', this);
  }

  get #isOn(): boolean {
    return this.#parts.unsynced.isOn && this.#parts.devices.by !== 'devices';
  }

  /** Reads the note. If it does not say where chunks came from, all chunks are in doubt. */
  opened(alive: Alive | undefined): void {
    this.#opened = alive ? (alive.secondHand ?? [allChunks]) : [];
  }

  toStore(): Pick<Alive, 'secondHand'> {
    if (!this.#isOn) return {};
    const all = [...new Set([...this.#opened, ...this.#doubts.keys()])];
    const isShort = all.filter(isChunk).length <= NOTED_FILES;
    return { secondHand: isShort ? all : [allChunks, ...all.filter((prefix) => !isChunk(prefix))] };
  }

  /** A state has changed the key's entry. While the keeper is within reach, the hold that has brought a key also passes it on ([HOLD-3]). */
  entered(key: string, origin: Origin): void {
    const { env, devices, note } = this.#parts;
    const from = 'from' in origin ? origin.from : undefined;
    const isOfPeer = from !== undefined && from !== env.self && from !== devices.by;
    const isInDoubt = origin.way === 'heir' || (isOfPeer && (isChunk(key) || !env.reach.isUsable(devices.by)));
    // A visitor in a crowd learns late that the keeper is away, and at its next visit compares only the prefixes that it shows. So it notes the key
    // even while the keeper seems within reach.
    const isHearsay = isOfPeer && env.crowd.isVisitor;
    if (this.#isOn && (isInDoubt || isHearsay) && this.#doubt(key, from, !isInDoubt)) note();
  }

  /**
   * Records that the keeper may lack the key. Returns whether the note has yet to name its prefix. Keys that are neither chunks nor held are
   * ignored, since hinted handoff and anti-entropy bring them to the keeper.
   */
  #doubt(key: string, from?: NodeId, isSlight = false): boolean {
    const { env } = this.#parts;
    const prefix = isChunk(key) ? key.slice(0, key.lastIndexOf('/') + 1) : env.holds.prefixOf(key);
    if (prefix === undefined) return false;
    const known = this.#doubts.get(prefix);
    const keys = (known?.keys ?? new Set<string>()).add(key);
    // A prefix stays marked as lacking at the keeper, even if a later key has probably arrived there. Otherwise the earlier keys would be asked about late.
    if (!isSlight || known?.isSlight !== false) this.#doubts.set(prefix, { keys, from, at: env.now, isSlight });
    return known === undefined;
  }

  tick(): void {
    const { env, replica, devices, isRefusing } = this.#parts;
    const { keeper } = devices;
    for (const [id, { dueAt }] of this.#questions)
      if (keeper === undefined || env.pacing.isOverdue(keeper, { id, dueAt })) this.#end(id);
    if (!this.#isOn || keeper === undefined || !replica.isOpen) return;
    if (!env.reach.isUsable(keeper) || isRefusing(keeper)) {
      for (const doubt of this.#doubts.values()) doubt.isSlight = false;
      return;
    }
    this.#dropSettled(keeper, this.#findOpened());
    this.#ask(keeper);
  }

  /** Puts the stored keys under the prefixes of the opened note in doubt. Returns whether the note had any. */
  #findOpened(): boolean {
    const prefixes = this.#opened;
    if (prefixes.length === 0) return false;
    this.#opened = [];
    for (const key of this.#parts.replica.names())
      if (prefixes.some((prefix) => key.startsWith(prefix))) this.#doubt(key);
    return true;
  }

  /** Whether a hold compares the prefix with the keeper, which costs less than a question for each key. */
  #isCompared(prefix: string): boolean {
    const { crowd, holds } = this.#parts.env;
    return !isChunk(prefix) && !crowd.isVisitor && holds.covers(prefix);
  }

  /** Whether the holds have compared their prefixes with the keeper, and have sent it the keys that it lacked. */
  #hasCompared(keeper: NodeId): boolean {
    const { holds, watches } = this.#parts;
    return !holds.isCatchingUp && !watches.awaits(keeper);
  }

  #dropSettled(keeper: NodeId, isNoteDue: boolean): void {
    const { env, note } = this.#parts;
    const { size } = this.#doubts;
    for (const { keys, at, isSlight } of this.#doubts.values())
      if (isSlight && env.now >= at + HEARSAY_MS) keys.clear();
    for (const [prefix, { keys }] of this.#doubts)
      if (keys.size === 0 || (this.#isCompared(prefix) && this.#hasCompared(keeper))) this.#doubts.delete(prefix);
    if (isNoteDue || this.#doubts.size < size) note();
  }

  #ask(keeper: NodeId): void {
    const { env, outgoing } = this.#parts;
    if (this.#questions.size > 0) return;
    let room = KEYS_AT_ONCE;
    for (const key of this.#due()) {
      if (room-- === 0) return;
      if (outgoing.has(keeper, key, 'repair')) continue;
      const id = env.calls.begin('second-hand', keeper);
      this.#questions.set(id, { key, dueAt: env.now + env.times.requestTimeout });
      env.out.send(keeper, { type: 'fetch', id, key, brief: true });
    }
  }

  /** The keys to ask about now. Unsynced keys are left out, since confirmations.ts sends them. */
  *#due(): Generator<string> {
    const { env, unsynced } = this.#parts;
    for (const [prefix, { keys, from, at, isSlight }] of this.#doubts) {
      const hasHeadStart = from !== undefined && env.reach.isUsable(from) && env.now < at + HEAD_START_MS;
      if (isSlight || hasHeadStart || this.#isCompared(prefix)) continue;
      for (const key of keys) if (!unsynced.keys.has(key)) yield key;
    }
  }

  answered(keeper: NodeId, answer: Answer): void {
    const { env, replica, outgoing } = this.#parts;
    const key = this.#questions.get(answer.id)?.key;
    this.#end(answer.id);
    if (key === undefined || answer.type !== 'fetched') return;
    const own = replica.state(key);
    if (!lacks(answer, own)) return this.#settle(key);
    if (outgoing.has(keeper, key, 'repair')) return;
    const known = dotsInBoth(own.live, answer.live);
    outgoing.add(keeper, key, { reason: 'repair', strict: mustBeStrict(env.options), known }, (outcome) => {
      if (outcome.kind === 'stored' && !lacks(outcome.state, replica.state(key))) this.#settle(key);
    });
  }

  #settle(key: string): void {
    for (const { keys } of this.#doubts.values()) keys.delete(key);
  }

  #end(id: number): void {
    this.#questions.delete(id);
    this.#parts.env.calls.end(id);
  }
}
