/**
 * Writes the node's *note*: the one record on disk with all that must survive a restart beside the keys and the ring. It has the node's times,
 * and the fields that the listeners of `noting` add, such as which partitions are incomplete. Its stored name is `alive`.
 */

import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { EntryLoader } from './entry-loader.ts';

type Env = Needs<'out' | 'timers' | 'events' | 'clocks'>;

export class NodeNote {
  readonly #env: Env;
  readonly #loader: Pick<EntryLoader, 'isLoading'>;

  constructor(env: Env, loader: Pick<EntryLoader, 'isLoading'>) {
    this.#env = env;
    this.#loader = loader;
  }

  register(on: Handlers): void {
    on.timers.handle('note', (timer) => {
      const { timers, now, clocks } = this.#env;
      timers.repeat(now, clocks.notePause, timer);
      this.write();
    });
  }

  /** Returns the number of the disk write; undefined if the node cannot write its note yet. */
  write(): number | undefined {
    const { out, events, clocks } = this.#env;
    const note = clocks.toStore();
    if (!note || this.#loader.isLoading) return undefined;
    events.emit('noting', note);
    return out.write({ kind: 'alive', alive: note }, false);
  }
}
