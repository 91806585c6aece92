/**
 * Shows one client a *held* prefix, whose keys this node stores whichever nodes own them ([HOLD-2]). The view reads the node's own disk, so a
 * list also opens offline. It reads the keys page by page, then each committed change, and adds the client's own writes.
 * The invariant: the view ends its loading only when it has shown all that the hold has stored by then.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { covers } from '../../dynamo/version/seen.ts';
import { type KeyState, partOf, type Version } from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Told } from '../../message.ts';
import type { PrefixStatus } from '../../messages/prefix-messages.ts';
import type { Feed } from '../prefix/feed.ts';
import type { PrefixView, ViewListener, ViewStatus } from '../prefix/prefix-clients.ts';
import { ShownKeys } from '../prefix/shown-keys.ts';
import { hasValue, withValuesOf } from '../prefix/sink.ts';

/** A hold, as its views use it. */
export interface ViewedHold {
  readonly feed: Feed;
  /** The prefix's keys that the node has loaded from disk so far. The hold passes the later ones to the view's `update`. */
  keys(): readonly string[];
  isLoaded(): boolean;
  status(): PrefixStatus;
  lacksCopy(): boolean;
  later(work: () => void): void;
  began(): void;
  /** Makes the hold subscribe again at its sources (the nodes that send it the prefix), and compare its keys with theirs. */
  restart(): void;
  ended(isTooLarge: boolean): void;
}

export class HeldView implements PrefixView {
  readonly shown: ShownKeys;
  readonly listener: ViewListener;
  readonly #env: Needs<'clocks'>;
  readonly #replica: Replica<ReapedSet>;
  readonly #hold: ViewedHold;
  /** The keys that have changed since `takeChanged`. */
  readonly #changed = new Set<string>();
  /** The keys that may have changed on disk. */
  readonly #toRead = new Set<string>();
  /** The view reads its keys in batches (pages). This many reads of the present batch are still under way. */
  #reading = 0;
  #isPaused = false;
  /** The number of the last finished disk write at the time of the last `#report`. */
  #written: number;
  #status: ViewStatus = 'reading';

  constructor(env: Needs<'clocks'>, replica: Replica<ReapedSet>, hold: ViewedHold, listener: ViewListener) {
    this.#env = env;
    this.#replica = replica;
    this.#hold = hold;
    this.#written = replica.lastWritten;
    this.listener = listener;
    // The view remembers no more writers of a key than a replica does, because the client's next put carries them as its context. With extra
    // writers, the put's digest of writers would differ from the owners', and they would ask for the put again in full ([VER-9]).
    this.shown = new ShownKeys(env, replica.reaped, replica.retention.writersMax, (key, news) => {
      if (news === 'versions') this.#changed.add(key);
    });
  }

  status(): ViewStatus {
    return this.#status;
  }

  lacksCopy(): boolean {
    return this.#hold.lacksCopy();
  }

  begin(): void {
    for (const key of this.#hold.keys()) this.#toRead.add(key);
    this.#hold.began();
  }

  end(isTooLarge: boolean): void {
    this.#toRead.clear();
    this.#hold.ended(isTooLarge);
  }

  takeChanged(): string[] {
    const changed = [...this.#changed];
    this.#changed.clear();
    return changed;
  }

  wrote(key: string, write: KeyState<Version>): void {
    // While the replica is loading, the view may not yet have read that this key is deleted: deleted keys come last. An import may write a version
    // that the deletion has already replaced. So merge the stored state first, or the view would show that version.
    if (!this.#replica.isOpen) this.shown.take(key, this.#hold.feed.state(key));
    if (this.shown.isNewsToWriter(key, write)) this.#changed.add(key);
    this.shown.take(key, write);
  }

  /** Reads the keys that have changed on disk. Called without keys if only the hold's status or its feed (prefix/feed.ts) may have changed. */
  update(keys: readonly string[] = []): void {
    for (const key of keys) this.#toRead.add(key);
    if (this.#toRead.size > 0 && this.#reading === 0 && !this.#isPaused) this.#readPage();
    else this.#report();
  }

  #readPage(): void {
    const keys: string[] = [];
    for (const key of this.#toRead) if (keys.push(key) === this.#env.limits.prefixPageKeys) break;
    this.#reading = keys.length;
    for (const key of keys) {
      this.#toRead.delete(key);
      this.#read(key, () => {
        this.#reading -= 1;
        if (this.#reading === 0) this.#pageRead();
      });
    }
  }

  #read(key: string, then: () => void): void {
    const { feed } = this.#hold;
    const stored = feed.state(key);
    feed.read(key, this.shown.take(key, stored), (found) => {
      // If a value was not found, a disk write under way has replaced it. When that write ends, the view reads the key again.
      this.shown.take(key, this.#withoutLost(key, withValuesOf(stored, found)));
      then();
    });
  }

  /** Removes the versions whose values the disk has lost. A state is shown only with all its values, so these would hide their siblings. */
  #withoutLost(key: string, state: KeyState<Told>): KeyState<Told> {
    if (state.live.every(hasValue)) return state;
    const { seen } = this.#replica.state(key);
    const left = state.live.filter(({ dot, value }) => value !== undefined || covers(seen, dot));
    return left.length > 0 ? partOf(state, left) : state;
  }

  #pageRead(): void {
    this.#report();
    if (this.#toRead.size === 0) return;
    this.#isPaused = true;
    this.#hold.later(() => {
      this.#isPaused = false;
      this.update();
    });
  }

  #report(): void {
    const { lastLoss, lastWritten, isRefusing } = this.#replica;
    // A value was lost before the view became live: compare again, to fetch it from another node. The checksums show the gap only after the disk
    // write that records the loss, so this is checked until that write has ended ([PREFIX-4]).
    if (lastLoss > this.#written && this.#status !== 'live' && !isRefusing) this.#hold.restart();
    this.#written = lastWritten;
    const status = this.#hold.status();
    const isBehind = !this.#hold.isLoaded() || this.#toRead.size + this.#reading > 0;
    const waits = isBehind && (this.#status === 'reading' || this.#status === 'loading' || status === 'live');
    if (!waits) this.#status = status;
    this.listener.worked();
  }
}
