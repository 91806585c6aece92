/**
 * The clock of a lesson. It plays the messages of a step at a pace that eyes can follow, then leaves time to read. Invariant: a
 * step ends with `now` at its end, from wherever the reader came, and nothing runs after that.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { LessonStep } from '../../sim/lessons/recording.ts';
import { busySpans, timeAt, watchMs } from './pace.ts';

/** Real ms for reading a sentence: at least, and for each letter. */
const reading = { least: 1500, letter: 45 };
const slower = 2.5;

export class Player implements ReactiveController {
  /** The simulated time that is shown, in ms. */
  now = 0;
  isPlaying = false;
  isSlow = false;
  readonly #host: ReactiveControllerHost;
  readonly #goOn: () => void;
  #frame = 0;
  #pause: ReturnType<typeof setTimeout> | undefined;

  /** While the lesson plays, `goOn` is called after the time for reading a step. */
  constructor(host: ReactiveControllerHost, goOn: () => void) {
    this.#host = host;
    this.#goOn = goOn;
    host.addController(this);
  }

  hostDisconnected(): void {
    this.#halt();
  }

  /** Shows the state at the end of a step; if `isNext`, first plays its messages. */
  show(step: LessonStep, isNext: boolean): void {
    this.#halt();
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const spans = isNext && !isStill ? busySpans(step) : [];
    const pace = this.isSlow ? slower : 1;
    const length = watchMs(spans) * pace;
    const begun = performance.now();
    const draw = (at: number): void => {
      const part = length === 0 ? 1 : Math.max(0, at - begun) / length;
      this.now = part < 1 ? timeAt(spans, part) : step.at;
      this.#host.requestUpdate();
      if (part < 1) this.#frame = requestAnimationFrame(draw);
      else if (this.isPlaying) {
        this.#pause = setTimeout(this.#goOn, (reading.least + reading.letter * step.text.length) * pace);
      }
    };
    draw(begun);
  }

  /** Ends the step at once. */
  stop({ at }: LessonStep): void {
    this.#halt();
    this.isPlaying = false;
    this.now = at;
    this.#host.requestUpdate();
  }

  turnSpeed(): void {
    this.isSlow = !this.isSlow;
    this.#host.requestUpdate();
  }

  #halt(): void {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#pause);
  }
}
