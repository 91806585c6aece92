/**
 * The versions under a data key that this store lacks, as after a recovery ([SEAL-9]). Another invitation can read them, so they are not damaged.
 * The invariant: no put of this store replaces a version that the store has met and could not read.
 */
import { unreadableMessage } from '../../api/unreadable-count.ts';
import { covers, without } from '../../core/dynamo/version/seen.ts';
import { type KeyContext, type KeyState, type Version, versionAt } from '../../core/dynamo/version/state.ts';
import type { Dot } from '../../core/ids.ts';
import type { Alarm } from '../../core/monitoring/alarms.ts';
import type { DataKeys } from '../../room/sealed/data-keys.ts';
import { missingKeyOf } from '../../room/sealed/sealing.ts';
import type { KeyRecords } from './key-records.ts';

type Values = readonly (readonly [key: string, versions: readonly Version[]])[];

interface Unread {
  readonly dot: Dot;
  readonly keyId: number;
}

/** The replies of one watch. */
interface Replies {
  /** Calls `tell` after those of earlier replies, when the data keys of these values have had their time. Mostly that is at once. */
  add(values: Values, tell: () => unknown): void;
  end(): void;
}

export class Unreadable {
  readonly #keys: DataKeys;
  readonly #records: KeyRecords;
  readonly #now: () => number;
  readonly #byKey = new Map<string, readonly Unread[]>();
  /** The ids of the data keys that have not come in time. Only their first values wait. */
  readonly #awaited = new Set<number>();
  #since = 0;

  constructor(keys: DataKeys, records: KeyRecords, now: () => number) {
    this.#keys = keys;
    this.#records = records;
    this.#now = now;
    records.onLearned(() => {
      for (const [key, versions] of this.#byKey)
        this.#set(
          key,
          versions.filter(({ keyId }) => keys.withId(keyId).length === 0),
        );
    });
  }

  /** Returns a function that ends the calls. */
  onLearned(listener: () => void): () => void {
    return this.#records.onLearned(listener);
  }

  hasKeysOf(key: string, versions: readonly Version[]): boolean {
    return versions.every(({ value }) => missingKeyOf(this.#keys, key, value) === undefined);
  }

  /** Undefined if there is nothing to wait for. Never rejects. */
  awaitKeys(values: Values): Promise<void> | undefined {
    const ids = new Set<number>();
    for (const [key, versions] of values)
      for (const { value } of versions) {
        const id = missingKeyOf(this.#keys, key, value);
        if (id !== undefined && !this.#awaited.has(id)) ids.add(id);
      }
    if (ids.size === 0) return undefined;
    return this.#records
      .loaded(() => [...ids].every((id) => this.#keys.withId(id).length > 0))
      ?.then(() => {
        for (const id of ids) this.#awaited.add(id);
      });
  }

  inOrder(): Replies {
    const queue: (readonly [Values, () => unknown])[] = [];
    let isEnded = false;
    const tellAll = (hasWaited: boolean): void => {
      for (let next = queue[0]; next && !isEnded; next = queue[0]) {
        const waiting = hasWaited ? undefined : this.awaitKeys(next[0]);
        if (waiting) return void waiting.then(() => tellAll(true));
        hasWaited = false;
        next[1]();
        queue.shift();
      }
    };
    return {
      add(values, tell) {
        if (!isEnded && queue.push([values, tell]) === 1) tellAll(false);
      },
      end() {
        isEnded = true;
      },
    };
  }

  /** Notes a state that the application gets, and returns its readable versions. */
  met(key: string, { seen, live }: KeyState<Version>): readonly Version[] {
    const before = this.#byKey.get(key);
    if (before === undefined && this.hasKeysOf(key, live)) return live;
    const unread = live.flatMap(({ dot, value }) => {
      const keyId = missingKeyOf(this.#keys, key, value);
      return keyId === undefined ? [] : [{ dot, keyId }];
    });
    if (this.#byKey.size === 0) this.#since = this.#now();
    this.#set(key, [...unread, ...(before ?? []).filter(({ dot }) => !covers(seen, dot))]);
    return live.filter(({ dot }) => versionAt(unread, dot) === undefined);
  }

  /** Whether the store has met an unreadable version of the key. */
  has(key: string): boolean {
    return this.#byKey.has(key);
  }

  /** The context without the key's unreadable versions. */
  spare(key: string, context: KeyContext): KeyContext {
    const unread = this.#byKey.get(key);
    if (unread === undefined) return context;
    const dots = unread.map(({ dot }) => dot);
    return {
      seen: without(context.seen, dots),
      live: context.live.filter(({ dot }) => versionAt(unread, dot) === undefined),
    };
  }

  get alarms(): Alarm[] {
    let count = 0;
    for (const versions of this.#byKey.values()) count += versions.length;
    return count === 0 ? [] : [{ code: 'unreadable', message: unreadableMessage(count), since: this.#since }];
  }

  #set(key: string, versions: readonly Unread[]): void {
    if (versions.length > 0) this.#byKey.set(key, versions);
    else this.#byKey.delete(key);
  }
}
