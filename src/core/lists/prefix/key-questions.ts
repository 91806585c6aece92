/**
 * Queues the keys that a prefix watch must request by name from one *source*, a node that serves it the prefix. Pushes and lists leave out long
 * values, and may show that the two sides differ on a key without settling it. So the watch asks for those values, or for the key's whole state.
 * The invariant: a state waits here until it has all its values, and holds up no state of another source.
 */

import type { Watched } from '../../dynamo/version/origin.ts';
import { joinSeen } from '../../dynamo/version/seen.ts';
import { completes, type Delta, type KeyState, merge, sizeOf } from '../../dynamo/version/state.ts';
import { type Dot, type NodeId, sameDot } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Told } from '../../message.ts';
import type { KeyQuestion } from '../../messages/prefix-messages.ts';
import { type Sink, withValuesOf } from './sink.ts';

/** The merge of two states of a source, with the values that either has. */
function joined(earlier: Delta<Told>, later: Delta<Told>): Delta<Told> {
  const omitted = joinSeen(earlier.omitted ?? [], later.omitted ?? []);
  return { ...withValuesOf(merge(earlier, later), later.live), ...(omitted.length > 0 && { omitted }) };
}

export class KeyQuestions {
  readonly #sink: Sink;
  readonly #source: NodeId;
  /**
   * The keys to ask for once, even if a push brings them meanwhile. Each has the source's versions that the watcher knows to be replaced, so that
   * the source does not send their values.
   */
  readonly #toLookUp = new Map<string, readonly Dot[]>();
  /**
   * The keys given to `#askForWhole` and not yet asked for since. The answer to an earlier question does not settle them, because it may be older
   * than the push.
   */
  readonly #missed = new Set<string>();
  /** The source's states that wait for values. */
  readonly #incomplete = new Map<string, Delta<Told>>();
  /** The keys of `#incomplete` whose values this source was asked for. */
  readonly #fetching = new Set<string>();

  constructor(sink: Sink, source: NodeId) {
    this.#source = source;
    this.#sink = sink;
  }

  get isEmpty(): boolean {
    return this.#toLookUp.size + this.#incomplete.size === 0;
  }

  get lacksValues(): boolean {
    return this.#incomplete.size > 0;
  }

  isFetching(key: string): boolean {
    return this.#fetching.has(key);
  }

  /** This source is too busy to send the requested values, so other sources may be asked for them. */
  release(): void {
    this.#fetching.clear();
  }

  lookUp(key: string, replaced: readonly Dot[] = []): void {
    this.#toLookUp.set(key, replaced);
  }

  /**
   * Passes a state of the source to the watcher's store (sink.ts), or keeps it here if values are missing. Returns the versions that lack one.
   * If a push has omitted a version that the watcher lacks, this asks for the whole state instead ([PREFIX-15]).
   */
  hear(key: string, told: Delta<Told>, way: Watched['way'] = 'pushed'): readonly Told[] {
    const earlier = this.#incomplete.get(key);
    const state = earlier ? joined(earlier, told) : told;
    const isUsable = state.omitted === undefined || completes(this.#sink.context(key), state);
    const missing = isUsable ? this.#sink.take(key, state, { way, from: this.#source }) : [];
    if (!isUsable) this.#askForWhole(key);
    if (missing.length > 0) this.#incomplete.set(key, state);
    else this.#drop(key);
    return missing;
  }

  #askForWhole(key: string): void {
    this.lookUp(key, this.#toLookUp.get(key));
    this.#missed.add(key);
  }

  #drop(key: string): void {
    this.#incomplete.delete(key);
    this.#fetching.delete(key);
  }

  /** The versions of the key whose values are still missing. Another source may have brought some meanwhile. */
  #missing(key: string): readonly Told[] {
    const state = this.#incomplete.get(key);
    return state ? this.hear(key, state) : [];
  }

  /** The next page of questions, and the bytes of the values that they ask for. It leaves out the keys that are being fetched from another source. */
  next(limits: Limits, isFetchedElsewhere: (key: string) => boolean): { keys: KeyQuestion[]; bytes: number } {
    const keys: KeyQuestion[] = [];
    let bytes = 0;
    for (const key of new Set([...this.#incomplete.keys(), ...this.#toLookUp.keys()])) {
      if (keys.length >= limits.prefixPageKeys || bytes >= limits.prefixPageBytes) break;
      if (!this.#fetching.has(key) && isFetchedElsewhere(key)) continue;
      const missing = this.#missing(key);
      if (missing.length > 0) this.#fetching.add(key);
      else if (!this.#toLookUp.has(key)) continue;
      const known = [...this.#sink.context(key).live.map(({ dot }) => dot), ...(this.#toLookUp.get(key) ?? [])];
      keys.push([key, known, missing.map(({ dot }) => dot)]);
      this.#missed.delete(key);
      bytes += sizeOf(missing);
    }
    return { keys, bytes };
  }

  /** The answer to a question was heard. Returns false if it has none of the wanted values: the source has lost them. */
  answered([key, , wanted]: KeyQuestion, told: KeyState<Told>): boolean {
    if (!this.#missed.has(key)) this.#toLookUp.delete(key);
    const missing = this.#missing(key);
    const hasProgress = wanted.some((asked) => !missing.some(({ dot }) => sameDot(dot, asked)));
    if (wanted.length === 0 || hasProgress) return true;
    this.#drop(key);
    // Take the rest of the answer, unless it still lists a version whose value is lost: the watch would then ask for that value without end.
    if (!told.live.some(({ dot }) => wanted.some((asked) => sameDot(dot, asked)))) this.hear(key, told);
    return false;
  }
}
