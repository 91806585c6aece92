/**
 * Queues the inputs of a node, and feeds them to it in *turns*: one microtask runs the steps of all waiting inputs.
 *
 * The invariants: the end of a write comes before any other input, as `core/ready.ts` demands. A turn has a bounded number of
 * steps, so that it cannot block the page. No step runs after `close`, or while the node is paused.
 */
import type { GetRequest, PutRequest } from '../core/client-requests.ts';
import type { Input } from '../core/ready.ts';
import type { Deadlines } from './deadlines.ts';

/** Steps of one turn. The other inputs wait for the next. */
const turnSteps = 1000;
/** The least jump of the wall clock that the node is told of, in ms. Smaller differences are ordinary drift. */
const clockJumpMs = 1000;

interface Handlers {
  /** One step of the node. Returns its next deadline. */
  step(input: Input): number;
  /** The steps of a turn are done. */
  turnEnded(): void;
  /** A step has thrown: the turns are over for good. */
  failed(error: unknown): void;
}

const callOf = (input: Input | undefined): GetRequest | PutRequest | undefined =>
  input?.type === 'request' && (input.request.kind === 'get' || input.request.kind === 'put')
    ? input.request
    : undefined;

export class InputQueue {
  readonly #deadlines: Deadlines;
  readonly #handlers: Handlers;
  readonly #completions: Input[] = [];
  readonly #inputs: Input[] = [];
  /** The keys of the gets whose effects come with a later step. */
  readonly #readKeys = new Set<string>();
  #aborts: { readonly type: 'abort'; readonly ids: number[] } = { type: 'abort', ids: [] };
  #state: 'new' | 'idle' | 'due' | 'running' | 'closed' = 'new';
  #isPaused = false;
  /** By how many ms the wall clock was ahead of the node's clock when that was last noticed. */
  #wallAhead = 0;

  constructor(deadlines: Deadlines, handlers: Handlers) {
    this.#deadlines = deadlines;
    this.#handlers = handlers;
  }

  /** Starts the turns, once the node exists. */
  begin(): void {
    this.#state = 'idle';
    this.#wallAhead = Date.now() - this.#deadlines.now();
    this.#schedule();
  }

  feed(input: Input): void {
    if (this.isClosed) return;
    // Links may open before the storage does, but `opened` must be the node's first input.
    if (this.#state === 'new' && input.type === 'opened') this.#inputs.unshift(input);
    else this.#inputs.push(input);
    this.#schedule();
  }

  /** The requests of one signal share an input. Otherwise dropping one would make room for the next, which would then begin. */
  abort(id: number): void {
    if (this.#inputs.at(-1) !== this.#aborts) {
      this.#aborts = { type: 'abort', ids: [] };
      this.feed(this.#aborts);
    }
    this.#aborts.ids.push(id);
  }

  /** A write has ended. `isClosed`: it failed because the database is closed. */
  completed(id: number, isComplete: boolean, isClosed = false): void {
    this.#completions.push(isComplete ? { type: 'written', id } : { type: 'write-failed', id, isClosed });
    this.#schedule();
  }

  /** Steps at once, before all inputs that wait. It does nothing within a turn, or while the node is paused. */
  stepNow(input: Input): void {
    if ((this.#state === 'idle' || this.#state === 'due') && !this.#isPaused) this.#handlers.step(input);
  }

  /** From now on all inputs wait, as in a tab that its browser has frozen. */
  pause(): void {
    this.#isPaused = true;
    if (this.#state === 'due') this.#state = 'idle';
  }

  resume(): void {
    this.#isPaused = false;
    this.#schedule();
  }

  close(): void {
    this.#state = 'closed';
  }

  /** Before the first turn, this is `opened`. */
  get first(): Input | undefined {
    return this.#inputs[0];
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** May become true during any step. */
  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  get #isBusy(): boolean {
    return this.#completions.length > 0 || this.#inputs.length > 0;
  }

  #schedule(): void {
    if (this.#state !== 'idle' || this.#isPaused) return;
    this.#state = 'due';
    queueMicrotask(() => this.run());
  }

  /** While a machine sleeps, the wall clock may go on alone. The node learns that before any input that came meanwhile. */
  #checkWallClock(): void {
    const ahead = Date.now() - this.#deadlines.now();
    if (Math.abs(ahead - this.#wallAhead) < clockJumpMs) return;
    this.#wallAhead = ahead;
    this.#completions.unshift({ type: 'wake', wall: Date.now() });
  }

  /** Gets and puts that came together share a round ([ROUND-1]). A get leaves before a put of its key, which the node may commit at once. */
  #sharesStep(input: Input | undefined, next: Input | undefined): boolean {
    const [call, nextCall] = [callOf(input), callOf(next)];
    if (call === undefined || nextCall === undefined) return false;
    if (call.kind === 'get') this.#readKeys.add(call.key);
    return nextCall.kind === 'get' || !this.#readKeys.has(nextCall.key);
  }

  /** Runs the turn that is due. */
  run(): void {
    if (this.#state !== 'due') return;
    this.#state = 'running';
    this.#checkWallClock();
    let wakeAt: number | undefined;
    try {
      for (let steps = 0, isJoined = false; (steps < turnSteps || isJoined) && this.#isBusy; steps++) {
        const input = this.#completions.shift() ?? this.#inputs.shift();
        isJoined = input?.type === 'request' && input.isFollowed === true;
        const isShared = !isJoined && steps + 1 < turnSteps && this.#sharesStep(input, this.#inputs[0]);
        if (!isJoined && !isShared && this.#readKeys.size > 0) this.#readKeys.clear();
        if (input?.type === 'request' && isShared) wakeAt = this.#handlers.step({ ...input, isFollowed: true });
        else if (input !== undefined) wakeAt = this.#handlers.step(input);
        if (this.isClosed) return;
      }
      this.#handlers.turnEnded();
      if (this.isClosed) return;
    } catch (error) {
      return this.#handlers.failed(error);
    }
    this.#state = 'idle';
    if (this.#isBusy) this.#deadlines.set('turn', this.#deadlines.now(), () => this.#schedule());
    // A turn without a step returns no deadline: the last one holds.
    if (wakeAt !== undefined) this.#deadlines.set('core', wakeAt, () => this.feed({ type: 'wake', wall: Date.now() }));
  }
}
