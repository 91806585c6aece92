/**
 * The states of a kept room, and all transitions between them ([KEEP-10]). KeeperRoom does the work of each state.
 *
 *   asleep ─wake─► opening ─opened─► open ─stop─► closing ─► asleep
 *      │              └──── an error ──┴─► failed ─wake, after a pause─► opening
 *      └─restore─► restoring ─► asleep or failed
 *
 * The invariant: one node or one restore has the room's files at a time. A wake meanwhile waits as `next`.
 */
import { retryDelay } from '../core/basics/retry-policy.ts';

/** In ms. A room that has failed is not opened again sooner, however many tabs ask. */
const againMs = 5000;

type RoomState<Run> =
  | { readonly kind: 'asleep' }
  /** `at`: wall time in ms. */
  | { readonly kind: 'failed'; readonly at: number }
  | { readonly kind: 'opening' | 'open'; readonly run: Run }
  | { readonly kind: 'closing'; readonly thenRestores: boolean; readonly next: Run | undefined }
  | { readonly kind: 'restoring'; readonly next: Run | undefined };

export type Outcome = 'done' | 'failed';

/** The promises resolve when the room's files are closed, and never reject. */
interface Work<Run> {
  newRun(): Run;
  /** Opens the node, and runs it until it is stopped or fails. */
  live(run: Run): Promise<Outcome>;
  /** The run may not have begun. */
  stop(run: Run): void;
  restore(): Promise<Outcome>;
}

export class RoomLife<Run> {
  readonly #work: Work<Run>;
  #state: RoomState<Run> = { kind: 'asleep' };
  /** Since a node last opened. */
  #failures = 0;
  /** The callers of `stop` that wait for the files. */
  readonly #waiting: (() => void)[] = [];

  constructor(work: Work<Run>) {
    this.#work = work;
  }

  get state(): RoomState<Run>['kind'] {
    return this.#state.kind;
  }

  /** The run that serves the tabs, or is about to. */
  get run(): Run | undefined {
    const state = this.#state;
    if ('run' in state) return state.run;
    return 'next' in state ? state.next : undefined;
  }

  /** Whether nothing has the room's files open. */
  get isClosed(): boolean {
    return this.state === 'asleep' || this.state === 'failed';
  }

  /** Whether the room has failed so recently that only a tab's request should open it ([RETRY-9]). */
  get isBackingOff(): boolean {
    return this.#state.kind === 'failed' && Date.now() - this.#state.at < retryDelay(this.#failures - 1);
  }

  wake(): void {
    const state = this.#state;
    if (this.run !== undefined || (state.kind === 'failed' && Date.now() - state.at < againMs)) return;
    if ('next' in state) this.#state = { ...state, next: this.#work.newRun() };
    else this.#open(this.#work.newRun());
  }

  opened(): void {
    this.#failures = 0;
    if (this.#state.kind === 'opening') this.#state = { kind: 'open', run: this.#state.run };
  }

  /** Resolves when the node, and any restore, have closed the files. */
  stop(): Promise<void> {
    if (this.isClosed) return Promise.resolve();
    if (this.run !== undefined) this.#work.stop(this.run);
    const state = this.#state;
    this.#state =
      'next' in state ? { ...state, next: undefined } : { kind: 'closing', thenRestores: false, next: undefined };
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Returns false if a restore is under way already. */
  restore(): boolean {
    const state = this.#state;
    if (state.kind === 'restoring' || (state.kind === 'closing' && state.thenRestores)) return false;
    void this.stop();
    if (this.isClosed) this.#restore(undefined);
    else this.#state = { kind: 'closing', thenRestores: true, next: undefined };
    return true;
  }

  #open(run: Run): void {
    this.#begin({ kind: 'opening', run }, () => this.#work.live(run));
  }

  #restore(next: Run | undefined): void {
    this.#begin({ kind: 'restoring', next }, () => this.#work.restore());
  }

  /** The work starts after the caller has returned. */
  #begin(state: RoomState<Run>, work: () => Promise<Outcome>): void {
    this.#state = state;
    queueMicrotask(() => void work().then((outcome) => this.#ended(outcome)));
  }

  #ended(outcome: Outcome): void {
    const state = this.#state;
    if (outcome === 'failed') this.#failures += 1;
    if (state.kind === 'closing' && state.thenRestores) return this.#restore(state.next);
    // The node has ended by itself.
    if ('run' in state) this.#work.stop(state.run);
    for (const resolve of this.#waiting.splice(0)) resolve();
    if ('next' in state && state.next !== undefined) this.#open(state.next);
    else this.#state = outcome === 'failed' ? { kind: 'failed', at: Date.now() } : { kind: 'asleep' };
  }
}
