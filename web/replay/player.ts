/**
 * The clock of a replay: it moves the messages of a step, leaves time to read, and goes on. Invariant: it counts frames, so a replay that
 * opens in a background tab waits for its reader.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { isMotionReduced } from '../picture/motion.ts';
import type { RecordedStep } from './recording.ts';

const flightMs = 1500;
/** How long a step stays. A change after a change has nearly the same sentence. */
const stepMs = { first: 3600, repeated: 1800 };
const slower = 2.5;
/** A longer gap between two frames is a pause of the page. */
const longestFrameMs = 500;
/** Without motion, the messages stand where lost ones end. */
const halfWay = 0.6;

export class Player implements ReactiveController {
  /** The step that is shown, from 0. */
  at = 0;
  isPlaying = false;
  isSlow = false;
  readonly #host: ReactiveControllerHost;
  #steps: readonly RecordedStep[] = [];
  #shownMs = 0;
  #frame = 0;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }

  hostDisconnected(): void {
    cancelAnimationFrame(this.#frame);
  }

  /** How far the messages of the step have come, from 0 to 1. */
  get now(): number {
    return isMotionReduced() ? halfWay : Math.min(1, this.#shownMs / flightMs);
  }

  /** Plays from the first step, unless the user asks for reduced motion. */
  open(steps: readonly RecordedStep[]): void {
    this.#steps = steps;
    this.#show(0, !isMotionReduced());
  }

  /** The reader takes over. */
  turnTo(at: number): void {
    this.#show(at, false);
  }

  /** Pauses, or plays on; after the last step, from the start. */
  toggle(): void {
    if (this.isPlaying) this.isPlaying = false;
    else this.#show((this.at + 1) % this.#steps.length, true);
    this.#host.requestUpdate();
  }

  turnSpeed(): void {
    this.isSlow = !this.isSlow;
    this.#host.requestUpdate();
  }

  #show(at: number, isPlaying: boolean): void {
    this.at = at;
    this.isPlaying = isPlaying && at < this.#steps.length - 1;
    this.#shownMs = 0;
    this.#host.requestUpdate();
    this.#awaitFrame(performance.now());
  }

  #awaitFrame(last: number): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame((now) => {
      const step = this.#steps[this.at];
      if (this.#shownMs < flightMs && step?.messages.length) this.#host.requestUpdate();
      this.#shownMs += Math.max(0, Math.min(longestFrameMs, now - last)) / (this.isSlow ? slower : 1);
      const stays = step?.kind === this.#steps[this.at - 1]?.kind ? stepMs.repeated : stepMs.first;
      if (this.isPlaying && this.#shownMs >= stays) this.#show(this.at + 1, true);
      else if (this.isPlaying || this.#shownMs < flightMs) this.#awaitFrame(now);
    });
  }
}
