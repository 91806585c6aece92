/**
 * How a Lit controller reads its source. A `StoreController` stays the same object when its store or room changes, so Lit does not update
 * an element that has got it as a property. The reader does.
 */
import type { StoreOpening, StoreSource } from './store-source.ts';

interface Host {
  requestUpdate(): void;
}

/** A `StoreController`, as its readers know it. */
export interface SharedOpening {
  readonly host: Host;
  /** The connected readers of other hosts. */
  readonly readers: Set<SourceReader>;
  now(): StoreOpening<unknown>;
}

export const openingsOfControllers = /* @__PURE__ */ new WeakMap<object, SharedOpening>();

export class SourceReader {
  readonly host: Host;
  #isConnected = false;
  #lastRead: SharedOpening | undefined;

  constructor(host: Host) {
    this.host = host;
  }

  /** Of a `StoreController`, its present opening. Any other source is returned as it is. */
  read<S>(source: StoreSource<S>): StoreSource<S> {
    const shared = openingsOfControllers.get(Object(source));
    this.#lastRead?.readers.delete(this);
    this.#lastRead = shared;
    if (shared === undefined) return source;
    if (this.#isConnected && shared.host !== this.host) shared.readers.add(this);
    return shared.now() as StoreOpening<S>;
  }

  /** The host must update afterwards. */
  connect(): void {
    this.#isConnected = true;
  }

  disconnect(): void {
    this.#isConnected = false;
    this.#lastRead?.readers.delete(this);
  }
}
