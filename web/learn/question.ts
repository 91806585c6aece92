/** The question at the end of a lesson. The simulated ring gives the answer, and the reader may try as often as needed. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { Question } from '../../sim/lessons/question.ts';
import type { Recording } from '../../sim/lessons/recording.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { translate } from '../words/language.ts';
import { judge, type Verdict } from './answer.ts';
import { translateNames } from './story-words.ts';
import { slotOf } from './view.ts';

export class QuestionForm extends LitElement {
  static override properties = {
    question: { attribute: false },
    recording: { attribute: false },
    picked: { attribute: false },
    verdict: { state: true },
  };
  declare question: Question | undefined;
  declare recording: Recording | undefined;
  declare picked: ReadonlySet<string>;
  /** A function, because the visitor may change the language. */
  declare verdict: (() => Verdict) | undefined;

  static override styles = [
    base,
    controls,
    nodes,
    css`
      form, fieldset { display: grid; gap: 16px; }
      fieldset { border: 0; margin: 0; padding: 0; min-inline-size: 0; }
      legend { padding: 0; margin-block-end: 12px; font-size: clamp(1.25rem, 2vw, 1.5rem); letter-spacing: -0.01em; line-height: 1.4; text-wrap: pretty; }
      .choices { display: flex; flex-wrap: wrap; gap: 8px; }
      label { display: inline-flex; align-items: center; gap: 8px; min-block-size: 44px; padding-inline: 14px; border: 1px solid var(--line-strong); border-radius: 10px; cursor: pointer; font-weight: 600; }
      label:hover { background: var(--sunken); }
      label:has(:checked) { background: var(--accent-soft); border-color: var(--accent); }
      input { min-block-size: 0; inline-size: 18px; block-size: 18px; margin: 0; accent-color: var(--accent); }
      .verdict { min-block-size: 1.5em; font-size: 1.125rem; }
      .verdict[data-right] { color: var(--accent); font-weight: 650; }
    `,
  ];

  constructor() {
    super();
    this.picked = new Set();
    updateWhenLocaleChanges(this);
  }

  /** The answer may also be changed on the ring. */
  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('picked')) this.verdict = undefined;
  }

  readonly #check = (event: Event): void => {
    event.preventDefault();
    const { question, recording, picked } = this;
    if (!question || !recording) return;
    this.verdict = () => judge(picked, recording.answer, question);
    if (this.verdict().isRight) this.dispatchEvent(new CustomEvent('solved', { bubbles: true, composed: true }));
  };

  #pick(choice: string): void {
    this.dispatchEvent(new CustomEvent('pick', { detail: choice }));
  }

  protected override render() {
    const { question, recording } = this;
    const verdict = this.verdict?.();
    if (!question || !recording) return html``;
    return html`<form @submit=${this.#check}>
      <fieldset>
        <legend>${translate(question.text)}</legend>
        ${question.key === undefined ? nothing : html`<p class="soft">${wayTo(recording)}</p>`}
        <div class="choices">${(question.choices ?? recording.cast).map((choice) => this.#choice(choice, recording.cast.includes(choice)))}</div>
      </fieldset>
      <div class="row"><button class=${verdict?.isRight ? '' : 'primary'}>${msg('Check')}</button><slot></slot></div>
      <p class="verdict" role="status" ?data-right=${verdict?.isRight ?? false} data-testid="verdict">${verdict?.text}</p>
    </form>`;
  }

  #choice(choice: string, isNode: boolean) {
    return html`<label data-slot=${isNode ? slotOf(choice) : nothing}>
      <input type="checkbox" name="choice" value=${choice} .checked=${this.picked.has(choice)} @change=${() => this.#pick(choice)} />
      ${isNode ? html`<span class="swatch" aria-hidden="true"></span>` : nothing}${translateNames(choice)}</label>`;
  }
}

/** The key's place in words, as the picture shows it. */
function wayTo({ cast, outcome }: Recording): string {
  const { owners } = outcome;
  const partition = outcome.key?.partition ?? 0;
  const following = owners.map((_, at) => owners[(partition + at) % owners.length]);
  const way = translateNames(following.slice(0, cast.length + 1).join(', '));
  return msg(
    str`It hashes to partition ${partition}. Clockwise from there the partitions belong to ${way}, and so on.`,
  );
}

customElements.define('tb-question', QuestionForm);
