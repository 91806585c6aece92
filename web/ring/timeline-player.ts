/**
 * Replays a change, slowed down. The event `moment` says which messages are under way; its clock counts steps. Invariant: frames
 * are asked for only while it plays. With reduced motion it does not play by itself: it waits at the first step for Next.
 */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Turn } from '../picture/picture-steps.ts';
import type { Flight } from '../picture/scene.ts';
import { base } from '../theme/shared.ts';
import '../picture/picture-steps.ts';
import type { Timeline } from './timeline.ts';

/** The state that is shown; `step` is the last one that has happened. */
export interface TimelineMoment {
  readonly flights: readonly Flight[];
  readonly now: number;
  readonly step: number;
}

/** Milliseconds for each step. */
const pace = { normal: 700, slow: 2400 };

export class TimelinePlayer extends LitElement {
  static override properties = {
    timeline: { attribute: false },
    step: { state: true },
    isSlow: { state: true },
    isPlaying: { state: true },
  };
  declare timeline: Timeline | undefined;
  declare step: number;
  declare isSlow: boolean;
  declare isPlaying: boolean;
  #now = 0;
  #frame = 0;
  #drawnAt = 0;

  static override styles = [base, css`div { display: flex; flex-wrap: wrap; gap: 2px; }`];

  constructor() {
    super();
    this.step = 0;
    this.isSlow = false;
    this.isPlaying = false;
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop();
  }

  /** A change that was not shown yet plays by itself. */
  protected override willUpdate(changed: PropertyValues<this>): void {
    if (!changed.has('timeline')) return;
    const before = changed.get('timeline');
    if (before && before.id === this.timeline?.id) {
      // Reports of other tabs may add steps: a reader at the end stays at the end.
      const more = this.#last + 1 - before.steps.length;
      if (more > 0 && !this.isPlaying && this.step === before.steps.length - 1) this.#show(this.#now + more);
      return;
    }
    this.#stop();
    if (this.timeline && !matchMedia('(prefers-reduced-motion: reduce)').matches) this.#begin();
    else this.#turnTo(0);
  }

  get #last(): number {
    return Math.max(0, (this.timeline?.steps.length ?? 0) - 1);
  }

  #begin(): void {
    // A message of another node was under way before the first step here.
    this.#now = Math.min(0, ...(this.timeline?.flights ?? []).map(({ sentAt }) => sentAt));
    this.#goOn();
  }

  #goOn(): void {
    this.isPlaying = true;
    this.#drawnAt = performance.now();
    this.#frame = requestAnimationFrame(this.#tick);
  }

  readonly #play = (): void => {
    if (this.isPlaying) this.#stop();
    else if (this.step === this.#last) this.#begin();
    else this.#goOn();
  };

  /** Stops at this moment, because the reader has pressed a message. */
  hold(): void {
    this.#stop();
  }

  #stop(): void {
    cancelAnimationFrame(this.#frame);
    this.isPlaying = false;
  }

  readonly #tick = (at: number): void => {
    const passed = Math.max(0, at - this.#drawnAt) / (this.isSlow ? pace.slow : pace.normal);
    this.#drawnAt = at;
    this.#show(this.#now + Math.min(passed, 0.5));
    if (this.#now < this.#last + 2) this.#frame = requestAnimationFrame(this.#tick);
    else this.#stop();
  };

  #show(now: number): void {
    this.#now = now;
    this.step = Math.min(this.#last, Math.max(0, Math.floor(now)));
    const moment: TimelineMoment = { flights: this.timeline?.flights ?? [], now, step: this.step };
    this.dispatchEvent(new CustomEvent('moment', { detail: moment }));
  }

  /** Turns to just before the next step, so that its messages are seen; after the last step it begins again. */
  readonly #turn = ({ detail }: CustomEvent<Turn>): void => {
    this.#stop();
    const step = this.step + detail;
    this.#turnTo(step > this.#last ? 0 : step);
  };

  #turnTo(step: number): void {
    this.#show(step + 0.5);
  }

  protected override render() {
    if (!this.timeline) return nothing;
    return html`<div role="group" aria-label=${msg('Change')}>
      <tb-steps .isSmall=${true} .isFirst=${this.step === 0} .isPlaying=${this.isPlaying} .isSlow=${this.isSlow}
        @turn=${this.#turn} @play=${this.#play} @slower=${() => (this.isSlow = !this.isSlow)}></tb-steps>
    </div>`;
  }
}

customElements.define('tb-life', TimelinePlayer);
