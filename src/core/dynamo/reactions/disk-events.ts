/**
 * Takes the inputs that come from storage: it has opened, entries have come, a write or a read has ended. Tells the other parts by events.
 * Scenarios: sim/scenarios/opening.test.ts, sim/scenarios/storage.test.ts.
 */

import type { Handlers } from '../../step/handlers.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Opened } from '../../storage.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Puts } from '../coordinator/put.ts';
import type { Writer } from '../coordinator/writer.ts';
import type { Membership } from '../membership/membership.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import type { Replica } from '../replica/replica.ts';
import type { RingChanges } from './ring-changes.ts';

/** The timers that repeat, from the first opening on. */
const PERIODIC = ['ping', 'gossip', 'hints', 'anti-entropy', 'scrub', 'note'] as const;

interface Parts {
  readonly env: Needs<'timers' | 'slices' | 'disk' | 'events'>;
  readonly membership: Membership;
  readonly replica: Replica;
  readonly writer: Writer;
  readonly loader: EntryLoader;
  readonly puts: Puts;
  readonly ringChanges: RingChanges;
}

export class DiskEvents {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { env, loader } = this.#parts;
    on.inputs.handle('opened', ({ opened, more }) => this.#opened(opened, more === true));
    on.inputs.handle('entries', ({ entries, more, completes }) => {
      loader.add(entries, more, completes);
      if (!env.slices.isUnderWay('load')) env.slices.begin('load', this.#load());
    });
    on.inputs.handle('written', ({ id }) => this.#writeEnded(id, true));
    on.inputs.handle('write-failed', ({ id, isClosed }) => {
      env.disk.isClosed = isClosed === true;
      this.#writeEnded(id, false);
    });
    on.inputs.handle('read', ({ id, found }) => env.disk.found(id, found));
  }

  #opened(opened: Opened, more: boolean): void {
    const { env, membership, replica, writer, loader, puts, ringChanges } = this.#parts;
    const isFirst = !replica.isOpen && env.timers.next === Number.POSITIVE_INFINITY;
    const opening = { ...opened, more, isFirst };
    env.disk.isClosed = false;
    membership.open(opened.history);
    replica.open(opened.epoch, env.ring.partitions);
    replica.reaped.open(opened.reaped ?? []);
    writer.open(opened);
    env.events.emit('opened', opened.alive, opening);
    loader.begin(opened, more);
    env.slices.clear();
    env.events.emit('clear');
    if (isFirst) for (const kind of PERIODIC) env.timers.at(env.now, { kind });
    env.events.emit('loading', opening);
    env.slices.begin('load', this.#load());
    puts.diskOpened();
    ringChanges.check();
  }

  /** Until all entries are loaded, this node does not announce what it has, and compares nothing. */
  *#load(): SlicedWork {
    const { env, loader, replica } = this.#parts;
    while (loader.isBehind) {
      yield* loader.take((entries) => env.events.emit('entriesLoaded', entries));
      if (replica.isOpen) env.events.emit('allLoaded');
      env.events.emit('partLoaded');
    }
  }

  #writeEnded(write: number, complete: boolean): void {
    const { env, replica } = this.#parts;
    env.events.emit('writeEnded', write, complete, replica.changesOf(write));
  }
}
