/**
 * The peer's side of `keys()`: answers a `list` that has a prefix with the next keys of that prefix, in any role ([KEY-3]). listings.ts asks.
 * The invariant: the node answers only when it has read all keys of the prefix from its disk ([KEY-8]).
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { AntiEntropyAnswers } from '../../dynamo/repair/anti-entropy-answers.ts';
import type { HandOff } from '../../dynamo/repair/hand-off.ts';
import type { EntryLoader } from '../../dynamo/replica/entry-loader.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import { withoutRuns } from './listed-runs.ts';

interface Parts {
  readonly env: Needs<'out' | 'storing'>;
  readonly replica: Replica;
  readonly loader: EntryLoader;
  readonly handOff: HandOff;
  readonly antiEntropyAnswers: AntiEntropyAnswers;
}

export class ListingAnswers {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.messages.intercept('list', (list, from) => {
      const { prefix } = list;
      if (prefix !== undefined) this.#parts.loader.whenPrefixKnown(prefix, () => this.#list(from, prefix, list));
      return prefix !== undefined;
    });
  }

  #list(from: NodeId, prefix: string, { id, partition, after, strict, runs }: MessageOf<'list'>): void {
    const { env, replica, handOff, antiEntropyAnswers } = this.#parts;
    if (!replica.hasRoots) return;
    const all: string[] = [];
    for (const key of env.storing.chunks.at(prefix) ?? replica.names())
      if (key > after && key.startsWith(prefix)) all.push(key);
    const entries = antiEntropyAnswers.firstListed(all, replica.isDurable(partition) || !strict);
    const left = all.length - entries.length;
    // This includes the partitions that this node does not own, since the asker may have another view of the ring, in which it does.
    const partial = [...env.ring.owners.keys()].filter((each) => !handOff.isFilled(each));
    const page = runs ? withoutRuns(replica, entries, all, runs) : { entries };
    env.out.send(from, { type: 'listed', id, partition, ...page, more: left > 0, left, partial });
  }
}
