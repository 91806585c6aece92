/**
 * Merges the two sources of a watcher, as replicas merge ([VER-2]): the read with which a watch begins, and what the watch itself
 * hears. The invariant: the watcher sees no older state again ([GET-4]), except one on which all holders of the key agree ([WATCH-1]).
 */
import type { GetOutcome } from '../../core/client-requests.ts';
import { covers } from '../../core/dynamo/version/seen.ts';
import {
  contextOf,
  type KeyContext,
  type KeyState,
  merge,
  nothing,
  type Version,
} from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';

export class WatchMerger {
  readonly #emit: (outcome: GetOutcome) => void;
  readonly #session: () => KeyContext;
  readonly #hasKeeper: () => boolean;
  #state: KeyState<Version> = nothing;
  #hasRead = false;
  /** The last outcome that the watch has heard, if it was held back for the first read. */
  #heldBack: GetOutcome | undefined;
  /** Undefined until the watcher has got its first outcome. */
  #lastEmitted: GetOutcome | undefined;

  /** `session`: what this store has seen of the key. */
  constructor(emit: (outcome: GetOutcome) => void, session: () => KeyContext = () => nothing, hasKeeper = () => false) {
    this.#hasKeeper = hasKeeper;
    this.#emit = emit;
    this.#session = session;
  }

  /** The result of the first read. The watch may have heard more since, and will hear what it has not. */
  read(outcome: GetOutcome): void {
    this.#hasRead = true;
    // A read that lacks values is not shown. The watch loads them again, or says that they are too large ([WATCH-7]).
    if (outcome.lacksSiblings) {
      if (this.#heldBack) this.#show(this.#heldBack);
      return;
    }
    this.#state = merge(this.#state, stateOf(outcome));
    this.#show(outcome);
  }

  /** `isSettled`: a version that is missing here is gone, whatever was seen before. */
  heard(outcome: GetOutcome, isSettled: boolean): void {
    // The siblings are too large to be shown. The watcher is told so, with the context that replaces them.
    if (outcome.lacksSiblings) return this.#emit(outcome);
    this.#state = isSettled ? stateOf(outcome) : merge(this.#state, stateOf(outcome));
    // One replica's answer may be stale, so it waits for the first read, which asks R of them.
    const isEnough = isSettled || (outcome.quorum === 'met' && this.#state.seen.length > 0);
    if (this.#hasRead || isEnough) this.#show(outcome);
    else this.#heldBack = outcome;
  }

  #show({ replicas, quorum }: GetOutcome): void {
    const state = this.#state;
    const coversSession = this.#session().live.every(({ dot }) => covers(state.seen, dot));
    const next: GetOutcome = {
      siblings: state.live,
      context: contextOf(state),
      replicas,
      quorum: coversSession ? quorum : 'under',
    };
    if (this.#lastEmitted && !isNews(this.#lastEmitted, next, this.#hasKeeper())) return;
    this.#lastEmitted = next;
    this.#emit(next);
  }
}

/** Other versions are news. If a key has no value, so is its delete. A quorum that becomes `met` is news then too, and in a kept room ([WATCH-6]). */
function isNews(last: GetOutcome, next: GetOutcome, hasKeeper: boolean): boolean {
  if (dotsOf(last) !== dotsOf(next)) return true;
  if (next.siblings.length > 0 && !hasKeeper) return false;
  const isDeletedSince = last.context.seen.length === 0 && next.context.seen.length > 0;
  return isDeletedSince || (last.quorum === 'under' && next.quorum === 'met');
}

const dotsOf = ({ siblings }: GetOutcome): string => siblings.map(({ dot }) => dotName(dot)).join(' ');

const stateOf = ({ context, siblings }: GetOutcome): KeyState<Version> => ({ seen: context.seen, live: siblings });
