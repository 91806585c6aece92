/**
 * The recent events of this tab about keys, for users who watch a change. Invariant: the store is traced only while the ring is
 * shown, and for a while after each press; the number of events is limited, and background traffic and commands are left out.
 */

import { isCommandKey } from '../../src/api/command-keys.ts';
import type { NodeId, Store, TraceEvent } from '../../src/index.ts';
import { type SeenComparison, withEvent } from './comparison.ts';

const followMs = 10_000;
const eventsMax = 600;
/** Nobody can read more events a second. Further ones ask for no view, and are shown with the view of each second. */
const readableEvents = 100;
/** Messages that pages send only to show a key. They are left out, because they would bury the gets and puts. */
const background: ReadonlySet<string> = new Set(['inspect', 'inspected', 'watch']);

export class EventLog {
  /** The oldest first. */
  comparisons: readonly SeenComparison[] = [];
  readonly #store: Pick<Store<unknown>, 'trace'>;
  readonly #changed: () => void;
  /** The node of each actor, as far as its puts were traced or nodes have reported it. */
  readonly writers = new Map<string, NodeId>();
  #events: readonly TraceEvent[] = [];
  /** The events since `events` was last read. A busy store has a thousand a second, and the page reads them four times a second. */
  #unread: TraceEvent[] = [];
  #tracing: AbortController | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Pick<Store<unknown>, 'trace'>, changed: () => void) {
    this.#store = store;
    this.#changed = changed;
  }

  /** The oldest first. The array is replaced as a whole. */
  get events(): readonly TraceEvent[] {
    this.#takeUnread();
    return this.#events;
  }

  /** Traces the store for a while; each call extends the time. */
  follow(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.dispose(), followMs);
    if (this.#tracing) return;
    this.#tracing = new AbortController();
    void this.#take(this.#tracing.signal);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#tracing?.abort();
    this.#tracing = undefined;
  }

  async #take(signal: AbortSignal): Promise<void> {
    for await (const event of this.#store.trace({ signal })) {
      if (isCommandKey(event.key ?? '')) continue;
      this.comparisons = withEvent(this.comparisons, event);
      if (event.key === undefined || background.has(event.name)) continue;
      // The sender of a put is its writer.
      const [dot] = event.reason === 'put' && event.name === 'store' ? event.dots : [];
      if (dot !== undefined) this.writers.set(dot.slice(0, dot.lastIndexOf(':')), event.from);
      this.#unread.push(event);
      if (this.#unread.length >= eventsMax) this.#takeUnread();
      if (this.#isReadable(event)) this.#changed();
    }
  }

  /** Whether the latest events have come slowly enough to be read. */
  #isReadable({ at }: TraceEvent): boolean {
    const earlier = this.#unread.at(-readableEvents) ?? this.#events.at(this.#unread.length - readableEvents);
    return earlier === undefined || at - earlier.at > 1000;
  }

  #takeUnread(): void {
    if (this.#unread.length === 0) return;
    this.#events = [...this.#events, ...this.#unread].slice(-eventsMax);
    this.#unread = [];
  }
}
