/**
 * The replica's side of a *watch* (a subscription to one key): it tells the nodes that have a lease of each change of the key ([WATCH-1]).
 * watch.ts is the subscriber's side.
 * The invariant: a watcher hears only of states that are on disk ([WATCH-2]).
 */

import { digest } from '../../basics/utf8.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { HandOff } from '../../dynamo/repair/hand-off.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { ReplicaAnswers } from '../../dynamo/replica/replica-answers.ts';
import { newsOf } from '../../dynamo/version/seen.ts';
import { type KeyState, textOf } from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import { Leases } from './leases.ts';

type Env = Needs<'out' | 'slices' | 'storing'>;

/** Caches the digest of each state. Equal states have equal digests. */
const names = new WeakMap<KeyState, string>();

export function nameOf(state: KeyState): string {
  const name = names.get(state) ?? digest(textOf(state));
  names.set(state, name);
  return name;
}

export class WatchAnswers {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #answers: ReplicaAnswers;
  readonly #handOff: HandOff;
  readonly #leases: Leases;

  constructor(env: Env, replica: Replica, answers: ReplicaAnswers, handOff: HandOff) {
    this.#env = env;
    this.#replica = replica;
    this.#answers = answers;
    this.#handOff = handOff;
    this.#leases = new Leases(env);
  }

  register(on: Handlers, { loader }: { readonly loader: EntryLoader }): void {
    on.messages.handle('watch', (message, from) => {
      if (this.#replica.isOpen) this.receive(from, message);
      else loader.whenKnown(message.key, () => this.receive(from, message));
    });
  }

  receive(from: NodeId, { key, told, lease }: MessageOf<'watch'>): void {
    this.#leases.grant(key, from, lease);
    if (lease === 0) return;
    const isNews = told?.of !== nameOf(this.#replica.state(key)) || (!told.settled && this.#lacksNothing(key));
    if (isNews) this.#tellWatchers(key, [from], told === undefined);
  }

  /**
   * Whether a watcher can take this node's state of the key as complete. That also holds if it is the only owner, and
   * lacks only values that its own disk has lost.
   */
  #lacksNothing(key: string): boolean {
    const { partition } = this.#replica.place(key);
    const settled = this.#handOff.isWhole(partition);
    return this.#handOff.hasAllThatIsLeft(partition) && !this.#replica.lacksRefused(key, settled, this.#env.now);
  }

  /** Forgets leases that are over. */
  sweep(): void {
    this.#env.slices.begin('leases', this.#leases.sweep());
  }

  /** Tells the watchers of a key that it has changed. */
  notify(key: string): void {
    this.#tellWatchers(key, this.#leases.watchersOf(key));
  }

  /**
   * Watchers are told only of what is on disk ([WATCH-2]). They get only the latest writers of the key's clock, unless
   * `tellsAll` says that they have no earlier state ([VER-9]).
   */
  #tellWatchers(key: string, watchers: readonly NodeId[], tellsAll = false): void {
    if (watchers.length === 0) return;
    // A file's chunk is announced without its value, so that the watcher loads it. A watcher stores only the values
    // that it loads, and the reader of a file needs the chunk on its disk ([NET-18]).
    const isBrief = !this.#env.storing.hasOwners(key);
    this.#answers.tell(key, isBrief, (told) => {
      const news = tellsAll ? told : { ...told, ...newsOf(told.seen, this.#env.limits.writersTold) };
      const held = this.#replica.heldOnly.has(key) && { lost: true as const };
      const message = { type: 'changed', key, ...news, ...held, settled: this.#lacksNothing(key) } as const;
      for (const to of watchers) this.#env.out.send(to, message, this.#replica.uncommitted(key));
    });
  }
}
