/** Says when a tab has not heard its keeper for too long ([LINK-4]). A browser reports a dead socket only after minutes. */

/** In ms. This is below the time after which proxies and NATs forget an idle connection, and below that of the server's own ping. */
const restMs = 25_000;
/** In ms, after a message that has got no answer. */
const answerMs = 2000;
/** In ms. A message that leaves this soon after the keeper's is probably an answer, and gets none itself. */
const replyMs = 500;

export class SilenceTimer {
  readonly #onSilence: () => void;
  #heardAt = performance.now();
  #dueAt = this.#heardAt + restMs;
  /** Undefined from `onSilence` until the keeper is heard again. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(onSilence: () => void) {
    this.#onSilence = onSilence;
    this.#wait();
  }

  heard(): void {
    this.#heardAt = performance.now();
    this.#dueAt = this.#heardAt + restMs;
    if (this.#timer === undefined) this.#wait();
  }

  sent(): void {
    const now = performance.now();
    if (now - this.#heardAt < replyMs || this.#dueAt <= now + answerMs) return;
    this.#dueAt = now + answerMs;
    this.#wait();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #wait(): void {
    this.stop();
    const leftMs = this.#dueAt - performance.now();
    if (leftMs > 0) this.#timer = setTimeout(() => this.#wait(), Math.ceil(leftMs));
    else this.#onSilence();
  }
}
