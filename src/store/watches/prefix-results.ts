/**
 * Makes the results of one prefix watch. The invariant: the first result of a held prefix has all keys on the node's disk ([HOLD-2]).
 * It comes from the node, or from a preview if that is complete sooner.
 */

import type { KeyChange, PrefixChanges } from '../../api/prefix-changes.ts';
import { isHidden } from '../../api/room-keys.ts';
import type { ClientReply } from '../../core/client-requests.ts';
import type { KeyState, Version } from '../../core/dynamo/version/state.ts';
import type { Entry } from '../../core/storage.ts';
import { soundOrNothing } from '../../runtime/damaged-records.ts';
import type { PrefixReader } from '../../runtime/prefix-reading.ts';
import type { Latest } from '../latest.ts';
import type { Session } from '../requests/session.ts';
import type { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import { changeOf, type Decoding } from './key-change.ts';
import { Preview } from './preview.ts';

export interface ResultParts<T> extends Decoding<T> {
  readonly session: Pick<Session, 'saw' | 'previews'>;
  readonly unsynced: Pick<UnsyncedKeys, 'count'>;
  isUnsyncedOnDisk(entry: Pick<Entry, 'serial'>): boolean;
}

type Changes<T> = Map<string, KeyChange<T>>;
type Reply = Extract<ClientReply, { kind: 'prefix' }>;

/** The two candidates for the first result. */
interface Gathered<T> {
  readonly ofNode: Changes<T>;
  readonly states: Map<string, KeyState<Version>>;
  readonly ofDisk: Changes<T>;
  readonly preview: Preview;
}

export class PrefixResults<T> implements PrefixReader {
  readonly #prefix: string;
  readonly #parts: ResultParts<T>;
  readonly #results: Latest<PrefixChanges<T>>;
  /** Undefined after the first result. */
  #first: Gathered<T> | undefined = { ofNode: new Map(), states: new Map(), ofDisk: new Map(), preview: new Preview() };
  /** That of the node's last reply. */
  #status: Reply['status'] | undefined;
  /** Set while the watcher is ahead of the node. */
  #preview: Preview | undefined;
  /** The keys that count as unsynced until the node has loaded them, and counts them itself. */
  readonly #unsynced: string[] = [];

  constructor(prefix: string, parts: ResultParts<T>, results: Latest<PrefixChanges<T>>) {
    this.#prefix = prefix;
    this.#parts = parts;
    this.#results = results;
  }

  found(key: string, state: KeyState<Version>, entry: Pick<Entry, 'serial'>): void {
    if (this.#first === undefined || isHidden(key, this.#prefix)) return;
    this.#first.preview.add(key, state);
    this.#first.ofDisk.set(key, changeOf(key, state, this.#parts, soundOrNothing));
    if (!this.#parts.isUnsyncedOnDisk(entry)) return;
    this.#unsynced.push(key);
    this.#parts.unsynced.count(key, 1);
  }

  complete(): void {
    if (this.#first === undefined) return;
    const { preview, states, ofDisk: changes } = this.#first;
    this.#first = undefined;
    this.#preview = preview;
    this.#parts.session.previews.add(preview);
    for (const [key, state] of states) this.#addNews(changes, key, state);
    this.#results.push({ changes, status: 'loading' });
  }

  /** A reply of the node. */
  replied({ changes: all, status, isReading }: Reply): void {
    const states = all.filter(([key]) => !isHidden(key, this.#prefix));
    const isOnlyHidden = states.length === 0 && all.length > 0 && status === this.#status;
    this.#status = status;
    if (isOnlyHidden && !this.#first && !this.#preview) return;
    const preview = this.#preview;
    const changes = this.#first?.ofNode ?? this.#results.newest?.changes ?? new Map();
    for (const [key, state] of states) {
      this.#parts.session.saw(key, state);
      this.#first?.states.set(key, state);
      this.#addNews(changes, key, state);
    }
    if (isReading && this.#first) return;
    if (!isReading) {
      for (const [key, state] of preview?.end() ?? []) changes.set(key, changeOf(key, state, this.#parts));
      this.endPreview();
    }
    const isKnown = preview !== undefined && changes.size === 0 && status === 'loading';
    if (!isKnown) this.#results.push({ changes, status });
  }

  endPreview(): void {
    if (this.#preview) this.#parts.session.previews.delete(this.#preview);
    this.#first = undefined;
    this.#preview = undefined;
    for (const key of this.#unsynced.splice(0)) this.#parts.unsynced.count(key, -1);
  }

  #addNews(changes: Changes<T>, key: string, state: KeyState<Version>): void {
    const news = this.#preview ? this.#preview.news(key, state) : state;
    if (news) changes.set(key, changeOf(key, news, this.#parts));
  }
}
