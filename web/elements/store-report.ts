/** The facts about a store that the badge shows. It follows them until the signal aborts. */

import { unreadableCountIn } from '../../src/api/unreadable-count.ts';
import { type AlarmCode, openSync, type Store, type SyncState } from '../../src/index.ts';
import type { ItemConflict } from '../../src/store/extensions/open-collection.ts';
import { conflictsOf, itemConflictsOf } from '../../src/store/internals.ts';
import { followCalmly } from './saving.ts';
import { isAllWell, problemOf } from './sync-words.ts';

/** In ms. No event reports the end of an alarm, so the report looks again while there is one. */
const alarmMs = 3000;

export class StoreReport {
  state: SyncState;
  alarms: readonly AlarmCode[] = [];
  /** How many values the invitation cannot read. Empty if it reads all. */
  unreadable = '';
  readonly #store: Store<unknown>;
  /** Undefined while the store reads its disk. */
  #hasKeys: boolean | undefined;
  /** Undefined after a change, until the badge asks. */
  #itemConflicts: readonly ItemConflict[] | undefined;

  constructor(store: Store<unknown>, changed: () => void, signal: AbortSignal) {
    this.#store = store;
    this.state = openSync(store).snapshot();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const readAlarms = (): void => {
      const { alarms } = store.view();
      this.alarms = alarms.map(({ code }) => code);
      [this.unreadable = ''] = alarms.flatMap(({ message }) => unreadableCountIn(message) ?? []);
      clearTimeout(timer);
      if (this.alarms.length > 0) timer = setTimeout(readAlarms, alarmMs);
      changed();
    };
    const found = (hasKeys: boolean): void => {
      this.#hasKeys ||= hasKeys;
      changed();
    };
    store.addEventListener('alarm', readAlarms, { signal });
    store.closed.addEventListener('abort', readAlarms, { signal });
    store.addEventListener('change', () => found(true), { signal, once: true });
    conflictsOf(store).addEventListener('change', changed, { signal });
    const forgetConflicts = (): void => {
      this.#itemConflicts = undefined;
      changed();
    };
    itemConflictsOf(store).addEventListener('change', forgetConflicts, { signal });
    readAlarms();
    hasAnyKey(store).then(found, () => undefined);
    const stop = followCalmly(openSync(store), (state) => {
      this.state = state;
      changed();
    });
    signal.addEventListener('abort', () => {
      stop();
      clearTimeout(timer);
    });
  }

  get isClosed(): boolean {
    return this.#store.closed.aborted;
  }

  get hasConflict(): boolean {
    return conflictsOf(this.#store).first !== undefined;
  }

  get itemConflicts(): readonly ItemConflict[] {
    this.#itemConflicts ??= itemConflictsOf(this.#store).all();
    return this.#itemConflicts;
  }

  get hasStopped(): boolean {
    return this.isClosed && problemOf(this.state, this.alarms, true) === 'stopped';
  }

  get isWell(): boolean {
    return isAllWell(this.state) && isAllWell(openSync(this.#store).snapshot());
  }

  /** Whether the room has no content, and none is on its way. */
  get isEmpty(): boolean {
    const { waiting, saved, freshness } = this.state;
    return this.#hasKeys === false && !waiting && saved !== 'checking' && freshness !== 'receiving' && !this.isClosed;
  }
}

async function hasAnyKey(store: Store<unknown>): Promise<boolean> {
  for await (const _ of store.held()) return true;
  return false;
}
