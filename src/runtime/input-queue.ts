/**
 * The inputs of a node, and the turns in which it takes them. The invariants: completions of its disk come before all else, as
 * Ready asks. A turn has an end, so that it cannot hold up the page. After `close`, and while the node is paused, it takes none.
 */
import type { Input } from '../core/ready.ts';
import type { Deadlines } from './deadlines.ts';

/** Steps of one turn. The other inputs wait for the next. */
const turnSteps = 1000;
/** In ms. The two clocks always differ by so much after a while. */
const noticedMs = 1000;

interface Handlers {
  /** One step of the node. Returns its next deadline. */
  step(input: Input): number;
  /** A step has thrown: the turns are over for good. */
  failed(error: unknown): void;
}

export class InputQueue {
  readonly #deadlines: Deadlines;
  readonly #handlers: Handlers;
  readonly #completions: Input[] = [];
  readonly #inputs: Input[] = [];
  #state: 'new' | 'none' | 'due' | 'running' | 'closed' = 'new';
  #isPaused = false;
  /** By how many ms the wall clock was ahead of the node's clock when that was last noticed. */
  #wallAhead = 0;

  constructor(deadlines: Deadlines, handlers: Handlers) {
    this.#deadlines = deadlines;
    this.#handlers = handlers;
  }

  /** The node is there, and takes its turns. */
  begin(): void {
    this.#state = 'none';
    this.#wallAhead = Date.now() - this.#deadlines.now();
    this.#schedule();
  }

  feed(input: Input): void {
    if (this.isClosed) return;
    // Peers may be met while the storage opens.
    if (this.#state === 'new' && input.type === 'opened') this.#inputs.unshift(input);
    else this.#inputs.push(input);
    this.#schedule();
  }

  completed(id: number, isComplete: boolean, isClosed = false): void {
    this.#completions.push(isComplete ? { type: 'written', id } : { type: 'write-failed', id, isClosed });
    this.#schedule();
  }

  /** From now on all inputs wait, as in a tab that its browser has frozen. */
  pause(): void {
    this.#isPaused = true;
    if (this.#state === 'due') this.#state = 'none';
  }

  resume(): void {
    this.#isPaused = false;
    this.#schedule();
  }

  close(): void {
    this.#state = 'closed';
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Any step may close the turns. */
  get isClosed(): boolean {
    return this.#state === 'closed';
  }

  get #isBusy(): boolean {
    return this.#completions.length > 0 || this.#inputs.length > 0;
  }

  #schedule(): void {
    if (this.#state !== 'none' || this.#isPaused) return;
    this.#state = 'due';
    queueMicrotask(() => this.#run());
  }

  /** While a machine sleeps, the wall clock may go on alone. The node hears of that before it takes what came meanwhile. */
  #lookAtWall(): void {
    const ahead = Date.now() - this.#deadlines.now();
    if (Math.abs(ahead - this.#wallAhead) < noticedMs) return;
    this.#wallAhead = ahead;
    this.#completions.unshift({ type: 'wake', wall: Date.now() });
  }

  #run(): void {
    if (this.#state !== 'due') return;
    this.#state = 'running';
    this.#lookAtWall();
    let wakeAt: number | undefined;
    try {
      for (let steps = 0; steps < turnSteps && this.#isBusy; steps++) {
        const input = this.#completions.shift() ?? this.#inputs.shift();
        if (input !== undefined) wakeAt = this.#handlers.step(input);
        if (this.isClosed) return;
      }
    } catch (error) {
      return this.#handlers.failed(error);
    }
    this.#state = 'none';
    if (this.#isBusy) this.#deadlines.set('turn', this.#deadlines.now(), () => this.#schedule());
    // A turn without a step returns no deadline: the last one holds.
    if (wakeAt !== undefined) this.#deadlines.set('core', wakeAt, () => this.feed({ type: 'wake', wall: Date.now() }));
  }
}
