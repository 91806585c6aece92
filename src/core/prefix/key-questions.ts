/**
 * Queues the keys that a prefix watch must request by name from one *source*, a node that serves it the prefix. Pushes and lists leave out long
 * values, and may show that the two sides differ on a key without settling it. So the watch asks for those values, or for the key's whole state.
 * The invariant: a state waits here until it has all its values, and holds up no state of another source.
 */

import { type Dot, type NodeId, sameDot } from '../ids.ts';
import type { Limits } from '../limits.ts';
import type { Told } from '../message.ts';
import type { KeyQuestion } from '../messages/prefix-messages.ts';
import type { Watched } from '../version/origin.ts';
import { includes, joinSeen, type Seen } from '../version/seen.ts';
import { type KeyState, merge, sizeOf } from '../version/state.ts';
import { type Sink, withValuesOf } from './sink.ts';

export class KeyQuestions {
  readonly #sink: Sink;
  readonly #source: NodeId;
  /** The keys to ask for once, whatever comes meanwhile, each with the source's versions that the watcher knows as replaced. */
  readonly #toLookUp = new Map<string, readonly Dot[]>();
  /**
   * The keys of `#toLookUp` whose push omitted a version that the watcher lacks, until they are asked for. The answer to an earlier question may
   * be older than that push.
   */
  readonly #missed = new Set<string>();
  /** The source's states that wait for values. */
  readonly #incomplete = new Map<string, KeyState<Told>>();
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

  /** Other sources may be asked for the values. */
  release(): void {
    this.#fetching.clear();
  }

  lookUp(key: string, replaced: readonly Dot[] = []): void {
    this.#toLookUp.set(key, replaced);
  }

  hasHeard(key: string, writes: Seen): boolean {
    return includes(joinSeen(this.#sink.context(key).seen, this.#incomplete.get(key)?.seen ?? []), writes);
  }

  /** A push has omitted a version that the watcher lacks. The rest of it could drop the version that the omitted one replaces ([PREFIX-15]). */
  askForWhole(key: string): void {
    this.lookUp(key, this.#toLookUp.get(key));
    this.#missed.add(key);
  }

  /** Passes a state of the source to the sink, or keeps it. Returns the versions whose values it waits for. */
  hear(key: string, told: KeyState<Told>, way: Watched['way'] = 'pushed'): readonly Told[] {
    const earlier = this.#incomplete.get(key);
    const state = earlier ? withValuesOf(merge(earlier, told), told.live) : told;
    const missing = this.#sink.take(key, state, { way, from: this.#source });
    if (missing.length > 0) this.#incomplete.set(key, state);
    else this.#drop(key);
    return missing;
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
    // A source that still names such a value would be asked without end.
    if (!told.live.some(({ dot }) => wanted.some((asked) => sameDot(dot, asked)))) this.hear(key, told);
    return false;
  }
}
