/**
 * The pacing of optimistic edits, for keys and for items. The first edit is written at once. Later edits
 * gather during a pause, and share one put. An edit whose caller has awaited a receipt is no keystroke, and skips the pause.
 */
import { nextTask } from './next-task.ts';

/** The pause between two puts of one key. It has no clock, so the simulator can run it. Times are in ms. */
export class Pause {
  readonly #ms: number;
  #beganAt = Number.NEGATIVE_INFINITY;

  constructor(ms: number) {
    this.#ms = ms;
  }

  get endsAt(): number {
    return this.#beganAt + this.#ms;
  }

  /** If the clock was set back, the pause is over. */
  isOn(now: number): boolean {
    return this.#beganAt <= now && now < this.endsAt;
  }

  begin(now: number): void {
    this.#beganAt = now;
  }

  skip(): void {
    this.#beganAt = Number.NEGATIVE_INFINITY;
  }
}

/** Wakes a writer at the end of a pause, and tells it which edits have awaited a receipt. */
export class Pacer {
  readonly #wake: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isAfterReceipt = false;

  constructor(wake: () => void) {
    this.#wake = wake;
  }

  /** True for the task in which a receipt has come. An edit in that task has most likely awaited it. */
  get isAfterReceipt(): boolean {
    return this.#isAfterReceipt;
  }

  noteReceipt(): void {
    if (this.#isAfterReceipt) return;
    this.#isAfterReceipt = true;
    void nextTask().then(() => {
      this.#isAfterReceipt = false;
    });
  }

  /** Replaces the last call. Infinity means never. */
  wakeIn(ms: number): void {
    this.cancel();
    if (Number.isFinite(ms)) this.#timer = setTimeout(this.#wake, ms);
  }

  cancel(): void {
    clearTimeout(this.#timer);
  }
}
