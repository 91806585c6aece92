/**
 * Gives each write of this node a unique name, its *dot*: the pair (node, counter) of the paper's vector clocks (P§4.4). If two writes had
 * one dot, a merge would silently drop one. A dot is this node's random *writer* name, and the count of its writes of that key ([VER-1]).
 * The invariant: no two writes have one dot. The counts are only in memory. So the node takes a new writer name after each opening
 * of the storage, and when there are too many keys to count. Dots thus need no disk, and a copied database cannot repeat them.
 */

import { digest } from '../../basics/utf8.ts';
import type { Actor, Dot } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Opened } from '../../storage.ts';
import { type Seen, spansOf } from '../version/seen.ts';
import { actorOf } from '../version/writer-name.ts';

/**
 * The name under which a key's writes are counted. A long key is counted under its digest, which bounds the memory. If
 * two keys collide, their shared count still never repeats a dot. The threshold is above the length of a typical key, a
 * prefix with a UUID, since each answer to a get would otherwise cost a digest.
 */
const counterOf = (key: string): string => (key.length > 64 ? digest(key) : key);

export class Writer {
  readonly #limits: Limits;
  readonly #random: { name(): string };
  readonly #counts = new Map<string, number>();
  #store = '';
  actor: Actor = '';

  constructor(limits: Limits, random: { name(): string }) {
    this.#limits = limits;
    this.#random = random;
  }

  open({ storeId, epoch }: Pick<Opened, 'storeId' | 'epoch'>): void {
    this.#store = `${storeId} ${epoch}`;
    this.#rename();
  }

  /** The id and epoch of the storage make the name unique, and the random parts keep peers from guessing it. */
  #rename(): void {
    this.actor = actorOf(`${this.#store} ${this.#random.name()} ${this.#random.name()}`);
    this.#counts.clear();
  }

  /** If `seen` has more writes of this writer than it has made, a peer made them up: the writer takes a new name ([VER-20]). */
  hears(key: string, seen: Seen): void {
    const last = spansOf(seen, this.actor).at(-1);
    if (last !== undefined && last > (this.#counts.get(counterOf(key)) ?? 0)) this.#rename();
  }

  /** The name of the next write of the key. `known`: the dots that were seen of it. */
  next(key: string, known: readonly Seen[]): Dot {
    for (const seen of known) this.hears(key, seen);
    const counter = counterOf(key);
    if (this.#counts.size >= this.#limits.countedKeys && !this.#counts.has(counter)) this.#rename();
    const seq = (this.#counts.get(counter) ?? 0) + 1;
    this.#counts.set(counter, seq);
    return [this.actor, seq];
  }
}
