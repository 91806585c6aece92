/** The last change of a key in words, step by step, and a button that saves the value again, to watch it. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { explained } from '../errors.ts';
import { announce } from '../shell/announce.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { base, controls } from '../theme/shared.ts';
import { milliseconds } from '../words.ts';
import type { Timeline } from './timeline.ts';

export class TimelineSteps extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    timeline: { attribute: false },
    step: { attribute: false },
    ofAny: { attribute: false },
    problem: { state: true },
  };
  declare session: OpenSession | undefined;
  declare keyName: string | undefined;
  declare timeline: Timeline | undefined;
  /** The step that the picture shows. */
  declare step: number;
  /** The address that shows the last change by any tab. Set only while the last change by this tab is shown. */
  declare ofAny: string | undefined;
  declare problem: string | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host { display: grid; gap: 8px; justify-items: start; }
      h2 { font-size: 1rem; }
      ol { display: grid; gap: 2px; inline-size: 100%; font-size: 0.875rem; }
      li { display: grid; grid-template-columns: 4.2rem minmax(0, 1fr); gap: 8px; padding: 3px 6px; border-radius: 6px; overflow-wrap: anywhere; }
      li span { text-align: end; color: var(--ink-soft); }
      li[aria-current] { background: var(--accent-soft); }
      .outcome { font-weight: 650; }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  /** Writes the same value with the context that was read, so only the version changes. */
  readonly #again = async (): Promise<void> => {
    const { session, keyName } = this;
    if (!session || !keyName) return;
    this.problem = undefined;
    try {
      const { values, context } = await session.store.get(keyName);
      if (values.length === 1) await session.store.put(keyName, values[0], { context });
      else
        this.problem =
          values.length === 0
            ? msg('Nothing is stored under this key yet.')
            : msg('This key has several versions: choose one of them first.');
    } catch (error) {
      this.problem = `${msg('Your change was not saved.')} ${explained(error)}`;
    }
    if (this.problem) announce(this, this.problem);
  };

  protected override render() {
    const { timeline, step, ofAny } = this;
    return html`<h2>${ofAny ? msg('The last change by this tab') : msg('The last change of this key')}</h2>
      ${ofAny ? html`<a class="small" href=${ofAny}>${msg('Watch the last change by any tab')}</a>` : nothing}
      ${
        timeline
          ? html`<ol data-testid="life">${timeline.steps.map(
              ({ ms, text, isOutcome }, at) =>
                html`<li class=${isOutcome ? 'outcome' : ''} aria-current=${at === step ? 'step' : nothing}><span>${milliseconds(ms)}</span>${text}</li>`,
            )}</ol>
            <p class="small soft">${msg('This tab has seen these steps, or other tabs have reported them while the ring was open. If no tab reports that a message arrived, the picture shows it half way.')}</p>`
          : html`<p class="small soft">${msg('This tab has not seen a change of this key yet.')}</p>`
      }
      <button class="compact" @click=${this.#again}>${msg('Save it again')}</button>
      ${this.problem ? html`<p class="small">${this.problem}</p>` : nothing}`;
  }
}

customElements.define('tb-life-steps', TimelineSteps);
