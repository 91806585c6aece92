/** The pause after a write of a key, in which further edits gather for one put ([BIND-7]). */
import { nextTask } from '../async/next-task.ts';

const pauseMs = 250;
/** A page that is hidden may be closed next. */
const pageEvents = ['pagehide', 'visibilitychange'];

export class WritePause {
  readonly #ended: () => void;
  #endsAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Counts `begin` and `end`, so that a pause which was ended before its task does not begin. */
  #turn = 0;

  /** `ended` is called after `wait`, when the pause is over. */
  constructor(ended: () => void) {
    this.#ended = ended;
  }

  get isOn(): boolean {
    return performance.now() < this.#endsAt;
  }

  /**
   * A caller that awaits each edit makes the next one within this task, and would only be slowed down. So the pause
   * holds for such an edit only if it was already waiting.
   */
  begin(hasWaiting: boolean): void {
    const turn = ++this.#turn;
    const endsAt = performance.now() + pauseMs;
    this.#endsAt = hasWaiting ? endsAt : 0;
    void nextTask().then(() => {
      if (turn === this.#turn) this.#endsAt = endsAt;
    });
  }

  wait(): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(this.#over, this.#endsAt - performance.now());
    for (const type of pageEvents) globalThis.addEventListener?.(type, this.#over);
  }

  end(): void {
    this.#turn += 1;
    this.#endsAt = 0;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const type of pageEvents) globalThis.removeEventListener?.(type, this.#over);
  }

  readonly #over = (): void => {
    this.end();
    this.#ended();
  };
}
