/** Shows the effects of a change of the ring, and asks for confirmation. Invariant: nothing happens before the event `yes`. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { base, controls } from '../theme/shared.ts';
import { effectList, effectStyles } from './effects.ts';
import type { Inspected } from './inspected.ts';
import type { Planned } from './ring-after.ts';
import { ringPreview } from './ring-preview.ts';

export class PlanQuestion extends LitElement {
  static override properties = {
    session: { attribute: false },
    planned: { attribute: false },
    question: { attribute: false },
    yes: { attribute: false },
  };
  declare session: Inspected | undefined;
  declare planned: Planned | undefined;
  declare question: string;
  /** The label of the button that makes the change. */
  declare yes: string;

  static override styles = [
    base,
    controls,
    effectStyles,
    css`
      .plan { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; padding-block: 4px 8px; font-size: 0.875rem; overflow-wrap: anywhere; }
      .effects { padding: 8px 10px; }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  /** Focuses “Cancel”, but not while the user goes through weights by arrow keys, each of which opens this question. */
  protected override firstUpdated(): void {
    if (this.planned?.kind !== 'weight') this.renderRoot.querySelector<HTMLElement>('.no')?.focus();
  }

  #answer(name: 'yes' | 'no'): void {
    this.dispatchEvent(new CustomEvent(name));
  }

  protected override render() {
    const { session, planned } = this;
    if (!session || !planned) return nothing;
    return html`<div class="plan" role="group" aria-labelledby="question" aria-describedby="effects">
      <p id="question"><strong>${this.question}</strong></p>
      <div id="effects" aria-live="polite">${effectList(ringPreview(session.view, session.names, planned))}</div>
      <div class="row">
        <button class="compact" @click=${() => this.#answer('yes')}>${this.yes}</button>
        <button class="plain compact no" @click=${() => this.#answer('no')}>${msg('Cancel')}</button>
      </div>
    </div>`;
  }
}

customElements.define('tb-plan', PlanQuestion);
