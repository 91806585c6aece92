/** Permanent changes of this tab's own node: leaving the ring, or another weight. Each shows its effects first. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { announce } from '../shell/announce.ts';
import { keepWeight, weights } from '../state/own-weight.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import type { Inspected } from './inspected.ts';
import './plan-question.ts';
import { keepersAfter, type Planned } from './ring-after.ts';

export class OwnNode extends LitElement {
  static override properties = {
    session: { attribute: false },
    planned: { state: true },
    isLeaving: { state: true },
    failed: { state: true },
  };
  declare session: Inspected | undefined;
  declare planned: Planned | undefined;
  declare isLeaving: boolean;
  declare failed: string | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; margin-block-start: 8px; }
      select { min-block-size: var(--compact, 44px); }
    `,
  ];

  constructor() {
    super();
    this.isLeaving = false;
    updateWhenLocaleChanges(this);
  }

  readonly #weigh = ({ target }: Event): void => {
    const { session } = this;
    if (!session || !(target instanceof HTMLSelectElement)) return;
    const { id, weight: own } = session.view.self;
    const weight = Number(target.value);
    this.planned = weight === own ? undefined : { kind: 'weight', node: id, weight };
  };

  async #keep(): Promise<void> {
    const asked = this.planned?.kind === 'leave' && !this.isLeaving ? 'button' : 'select';
    this.planned = undefined;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>(asked)?.focus();
  }

  readonly #do = async (): Promise<void> => {
    const { session, planned } = this;
    if (!session || !planned) return;
    this.failed = undefined;
    try {
      if (planned.kind === 'weight') {
        // A store keeps the weight that it was opened with.
        keepWeight(session.room, planned.weight);
        await session.store.close();
        location.reload();
      } else {
        // The question has then said that all keys are deleted.
        const force = !keepersAfter(session.view, { kind: 'leave', node: planned.node })[0]?.length;
        this.isLeaving = true;
        await this.#keep();
        await session.store.leave({ force });
      }
    } catch (error) {
      this.failed = `${msg('That did not work.')} ${explained(error)}`;
      announce(this, this.failed);
    }
    this.isLeaving = false;
  };

  protected override render() {
    const { session, planned, isLeaving } = this;
    if (!session) return nothing;
    const { id, weight } = session.view.self;
    const chosen = planned?.kind === 'weight' ? planned.weight : weight;
    return html`<div class="row">
        <label class="row small">${msg('Weight')}
          <select @change=${this.#weigh}>${[...new Set([...weights, weight])].map((each) => html`<option value=${each} .selected=${each === chosen}>${each}</option>`)}</select></label>
        <button class="compact" ?disabled=${isLeaving} @click=${() => (this.planned = { kind: 'leave', node: id })}>${icon('left')} ${msg('Leave the ring')}</button>
      </div>
      ${isLeaving ? html`<p class="small" role="status">${msg('Leaving: the other tabs are taking over this tab’s data.')}</p>` : nothing}
      ${this.failed ? html`<p class="notice bad small">${this.failed}</p>` : nothing}
      ${planned ? this.#question(session, planned) : nothing}`;
  }

  #question(session: Inspected, planned: Planned) {
    const [question, yes] =
      planned.kind === 'weight'
        ? [msg(str`Change the weight to ${planned.weight}? This tab then reloads.`), msg('Yes, change it')]
        : [msg('Leave for good?'), msg('Yes, leave')];
    return html`<tb-plan .session=${session} .planned=${planned} .question=${question} .yes=${yes} @yes=${this.#do} @no=${this.#keep}></tb-plan>`;
  }
}

customElements.define('tb-own-node', OwnNode);
