/** The listeners of a collection or of the sync state. The invariant: each gets the latest snapshot within the task that made it, and none twice. */
import { callListener } from './call-listener.ts';

/**
 * How many edits in a row are announced at once. A listener takes time for each item, so a loop of thousands of edits is announced when
 * it has ended.
 */
const immediateMax = 10;

export class Subscribers<S> {
  readonly #snapshot: () => S;
  readonly #all = new Set<{ readonly listener: (snapshot: S) => void; last: S }>();
  #immediate = 0;
  #isScheduled = false;

  constructor(snapshot: () => S) {
    this.#snapshot = snapshot;
  }

  add(listener: (snapshot: S) => void): () => void {
    const subscriber = { listener, last: this.#snapshot() };
    this.#all.add(subscriber);
    callListener(listener, subscriber.last);
    return () => void this.#all.delete(subscriber);
  }

  /** For the tab's own edits: React resets a controlled input, and its caret, unless it hears of the change within the event. */
  announceNow(): void {
    this.announceSoon();
    this.#immediate += 1;
    if (this.#immediate <= immediateMax) this.#announce();
  }

  announceSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    queueMicrotask(() => {
      this.#isScheduled = false;
      this.#immediate = 0;
      this.#announce();
    });
  }

  #announce(): void {
    for (const subscriber of this.#all) {
      // An earlier listener may have made an edit.
      const snapshot = this.#snapshot();
      if (subscriber.last === snapshot) continue;
      subscriber.last = snapshot;
      callListener(subscriber.listener, snapshot);
    }
  }
}
