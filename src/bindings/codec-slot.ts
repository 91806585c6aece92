/**
 * The codec with which a component reads and writes ([BIND-2]).
 *
 * Nothing shows whether two functions do the same: a codec that is written within a component is new at each render,
 * and two codecs from one factory have the same source text. So the codec never decides which store is opened. A
 * component has a slot, and puts its latest codec into it.
 *
 * Components with the very same codec share a slot, and so get the same `store` object. The invariant: a slot that is
 * shared never changes.
 */
import type { Codec } from '../api/api.ts';
import { isSame } from './same.ts';

/** Slots that still have their first codec, by its `decode`. */
const unchanged = new WeakMap<object, CodecSlot>();

export class CodecSlot {
  /** Called after the codec has changed. */
  readonly listeners = new Set<() => void>();
  #codec: Codec<unknown>;
  #isShared = false;

  static of(codec: Codec<unknown>): CodecSlot {
    const known = unchanged.get(codec.decode);
    if (known !== undefined && isSame(known.#codec, codec)) {
      known.#isShared = true;
      return known;
    }
    const slot = new CodecSlot(codec);
    unchanged.set(codec.decode, slot);
    return slot;
  }

  private constructor(codec: Codec<unknown>) {
    this.#codec = codec;
  }

  get codec(): Codec<unknown> {
    return this.#codec;
  }

  /** A slot that `set` may give this codec: this one, or a copy if other components rely on it. */
  ownFor(codec: Codec<unknown>): CodecSlot {
    return this.#isShared && !isSame(this.#codec, codec) ? new CodecSlot(this.#codec) : this;
  }

  set(codec: Codec<unknown>): void {
    if (isSame(this.#codec, codec)) return;
    if (unchanged.get(this.#codec.decode) === this) unchanged.delete(this.#codec.decode);
    this.#codec = codec;
    // React allows no update of a component in the phase in which this is called.
    queueMicrotask(() => {
      for (const listener of this.listeners) listener();
    });
  }
}
