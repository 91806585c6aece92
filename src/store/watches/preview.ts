/**
 * The keys that a watcher has got straight from the disk, before its node has checked and loaded them ([STO-7]). The node then yields
 * the same keys, and a preview says which of these states are news.
 *
 * The invariants: the watcher never goes back meanwhile. When the preview has ended, the watcher has exactly the node's states.
 */

import { type KeyState, merge, nothing, type Version } from '../../core/dynamo/version/state.ts';
import { haveSameDots } from '../../core/lists/prefix/shown-keys.ts';
import { soundOrNothing } from '../../runtime/damaged-records.ts';

type State = KeyState<Version>;

export class Preview {
  /** The states that the watcher has, and the node has not confirmed. */
  readonly #shown = new Map<string, State>();
  /** The node's states of these keys. A write of the client may reach the node before the stored entry does. */
  readonly #ofNode = new Map<string, State>();

  add(key: string, state: State): void {
    this.#shown.set(key, state);
  }

  /** The checked state, until the node has confirmed it. */
  state(key: string): State | undefined {
    const shown = this.#shown.get(key);
    return shown && soundOrNothing(shown);
  }

  /** The state to yield for one of the node; undefined if the watcher has it. */
  news(key: string, state: State): State | undefined {
    const shown = this.#shown.get(key);
    if (shown === undefined) return state;
    if (haveSameDots(shown.live, state.live) && state.live.length > 0) {
      this.#shown.delete(key);
      return undefined;
    }
    const merged = merge(state, soundOrNothing(shown));
    this.#shown.set(key, merged);
    this.#ofNode.set(key, state);
    return merged;
  }

  /** The node has yielded all its keys. Returns the corrections: a version that it lacks was deleted meanwhile, or its record is damaged. */
  *end(): Iterable<readonly [key: string, state: State]> {
    for (const [key, shown] of this.#shown) {
      // A lost record must not look like a deletion: a put with that context would replace the healthy replicas.
      const state = this.#ofNode.get(key) ?? nothing;
      if (!haveSameDots(shown.live, state.live)) yield [key, state];
    }
  }
}
