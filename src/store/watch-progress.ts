/**
 * Merges the two sources of a watcher, as replicas merge ([VER-2]): the read with which a watch begins, and what the watch itself
 * hears. The invariant: the watcher sees no older state again ([GET-4]), except one on which all holders of the key agree ([WATCH-1]).
 */

import type { GetOutcome } from '../core/client-requests.ts';
import { dotName } from '../core/ids.ts';
import { contextOf, type KeyState, merge, nothing, type Version } from '../core/version/state.ts';

export class Progress {
  readonly #tell: (outcome: GetOutcome) => void;
  #state: KeyState<Version> = nothing;
  /** The versions that were told last; undefined before the first. */
  #told: string | undefined;

  constructor(tell: (outcome: GetOutcome) => void) {
    this.#tell = tell;
  }

  /** The result of the first read. The watch may have heard more since, and will hear what it has not. */
  read(outcome: GetOutcome): void {
    this.#show(outcome, merge(this.#state, stateOf(outcome)));
  }

  /**
   * `isSettled`: a version that is missing here is gone, whatever was seen before. Until then, a node that
   * knows nothing of the key tells nothing: others may know it, and the first read asks enough of them.
   */
  heard(outcome: GetOutcome, isSettled: boolean): void {
    const state = isSettled ? stateOf(outcome) : merge(this.#state, stateOf(outcome));
    if (isSettled || state.seen.length > 0) this.#show(outcome, state);
  }

  #show(outcome: GetOutcome, state: KeyState<Version>): void {
    // If not all siblings can be shown, the watcher is told so, with the context that replaces them.
    if (outcome.isPart) return this.#tell(outcome);
    this.#state = state;
    const versions = state.live.map(({ dot }) => dotName(dot)).join(' ');
    if (versions === this.#told) return;
    this.#told = versions;
    this.#tell({ ...outcome, siblings: state.live, context: contextOf(state) });
  }
}

const stateOf = ({ context, siblings }: GetOutcome): KeyState<Version> => ({ seen: context.seen, live: siblings });
