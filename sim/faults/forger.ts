/** The knowledge from which a liar makes its lies. Invariant: it knows only what a member hears. */

import type { RingEvent } from '../../src/core/dynamo/ring/history.ts';
import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import { type KeyState, merge, nothing, type Version } from '../../src/core/dynamo/version/state.ts';
import type { Dot, NodeId } from '../../src/core/ids.ts';
import type { Message, MessageOf } from '../../src/core/message.ts';
import type { KeyedState } from '../../src/core/messages/prefix-messages.ts';
import type { Host } from '../world/host.ts';
import { forgedTime } from '../world/lies.ts';
import { SeededRandom } from '../world/random.ts';
import { bytesOf } from '../world/text.ts';
import type { World } from '../world/world.ts';

/** Returns the messages that the liar sends in place of this one. */
export type Lie = (forger: Forger, message: Message) => readonly Message[];

export type PrefixPage = MessageOf<'prefix-changed' | 'prefix-fetched'>;

export const isPrefixPage = (message: Message): message is PrefixPage =>
  message.type === 'prefix-changed' || message.type === 'prefix-fetched';

export class Forger {
  readonly random: SeededRandom;
  readonly #world: World;
  readonly #host: Host;
  /** The last known state of each key. */
  readonly #states = new Map<string, KeyState<Version>>();
  /** The last state of each key in a page of a prefix watch. */
  readonly #watched = new Map<string, KeyedState>();
  /** The last write of each writer that it has heard of. */
  readonly #writers = new Map<string, number>();
  /** The keys that other nodes asked it for, by the ids of the questions. */
  readonly #asked = new Map<number, string>();
  #forged = 0;

  constructor(world: World, host: Host) {
    this.#world = world;
    this.#host = host;
    this.random = new SeededRandom(world.plan.seed ^ 0x1f83d9ab ^ world.hosts.indexOf(host));
  }

  /** Learns from a message that the liar has received, or that its core was about to send. */
  learn(message: Message): void {
    if (isPrefixPage(message)) for (const state of message.states) this.#watched.set(state.key, state);
    if (!('key' in message)) return;
    if ('id' in message) this.#asked.set(message.id, message.key);
    if (message.type !== 'store') return;
    this.#states.set(message.key, merge(this.#states.get(message.key) ?? nothing, message));
    for (const [writer, , spans] of message.seen)
      this.#writers.set(writer, Math.max(spans.at(-1) ?? 0, this.#writers.get(writer) ?? 0));
  }

  /** The key that a message is about. */
  keyOf(message: Message): string | undefined {
    return 'key' in message ? message.key : this.#asked.get('id' in message ? message.id : -1);
  }

  get self(): NodeId {
    return this.#host.id;
  }

  get history(): readonly RingEvent[] {
    return this.#host.disk.history;
  }

  /** Another node, which does not lie. */
  honest(): NodeId {
    const others = this.#world.hosts.filter(({ id, state }) => state !== 'gone' && !this.#world.lies.has(id));
    return this.random.pick(others)?.id ?? this.self;
  }

  /** A random key, and what is known of it. */
  state(): readonly [key: string, state: KeyState<Version>] {
    return this.random.pick([...this.#states]) ?? ['key0', nothing];
  }

  /** A random state from the pages of prefix watches, however old. */
  watchedState(): KeyedState | undefined {
    return this.random.pick([...this.#watched.values()]);
  }

  /** The id of a recent question, or a number close to it. */
  question(): number {
    return Math.max(0, (this.random.pick([...this.#asked.keys()].slice(-50)) ?? 0) + this.random.int(-3, 3));
  }

  /** A writer on another node, and its last known write. */
  writer(): Dot {
    return this.random.pick([...this.#writers]) ?? ['xxxxxxxxxx', 1];
  }

  /** Everything that was ever written, or ever will be. */
  all(): Seen {
    return [...this.#writers.keys()].sort().map((writer) => [writer, 0, [1, Number.MAX_SAFE_INTEGER]] as const);
  }

  /** A version that no client wrote. */
  forge(dot: Dot): Version {
    this.#forged += 1;
    const value = bytesOf(` lie ${this.#forged}${'.'.repeat(this.random.int(0, 50))}`);
    return { dot, size: value.length, time: forgedTime(this.#forged), value };
  }
}
