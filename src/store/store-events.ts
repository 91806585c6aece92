/** An EventTarget that gives its listeners the events of a store with their types. */
import type { StoreEvents } from '../api/api.ts';

export abstract class StoreEventTarget extends EventTarget {
  /** The types that have had a listener. Each stored key causes an event, which costs time also without one. */
  readonly #heard = new Set<string>();

  override addEventListener<K extends keyof StoreEvents>(
    type: K,
    listener: (event: StoreEvents[K]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  override addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void;
  override addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void {
    this.#heard.add(type);
    super.addEventListener(type, listener, options);
  }

  protected emit(type: keyof StoreEvents, detail?: unknown): void {
    if (this.#heard.has(type)) this.dispatchEvent(new CustomEvent(type, { detail }));
  }
}
