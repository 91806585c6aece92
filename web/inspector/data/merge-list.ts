/** The merges that have lost data, over all keys with a history. Each row leads to its merge there. */
import { css, html, LitElement, nothing } from 'lit';
import { Writers } from '../../history/history-words.ts';
import { type LossyMerge, LossyMerges } from '../../history/lossy-merges.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { shortened, timeOfDay } from '../../words/words.ts';
import { dataStyles, keyListStyles } from './data-styles.ts';

export interface ChosenMerge {
  readonly key: string;
  /** Its number in the key's history. */
  readonly version: number;
}

const firstRows = 3;
const moreRows = 50;

class MergeList extends LitElement {
  static override properties = { session: { attribute: false }, rows: { state: true } };
  declare session: Inspected;
  declare rows: number;
  readonly #merges = new LossyMerges();

  static override styles = [dataStyles, keyListStyles, css`.lost { color: var(--bad); }`];

  constructor() {
    super();
    this.rows = firstRows;
  }

  protected override render() {
    const merges = this.#merges.of(this.session.histories);
    if (merges.length === 0) return nothing;
    const more = merges.length - this.rows;
    return html`<section data-testid="lossy-merges">
      <h2>Merges that dropped data</h2>
      <ul>${merges.slice(0, this.rows).map((merge) => this.#row(merge))}</ul>
      ${more > 0 ? html`<button class="plain compact" @click=${() => (this.rows += moreRows)}>Show more (${more})</button>` : nothing}
    </section>`;
  }

  #row({ key, history, version, lost, isCertain }: LossyMerge) {
    const detail: ChosenMerge = { key, version: version.number };
    const { name } = new Writers(history, this.session.model).of(version);
    return html`<li><button class="compact" @click=${() => this.dispatchEvent(new CustomEvent('choose-merge', { detail }))}>
      <bdi class="mono">${shortened(key, 32)}</bdi>
      ${isCertain ? nothing : html`<span class="soft">maybe</span>`}
      <bdi class="mono lost">${shortened(lost.join(', '), 60)}</bdi>
      <span class="by">by <bdi>${name}</bdi> <time class="soft">${version.time ? timeOfDay(version.time) : ''}</time></span>
    </button></li>`;
  }
}

customElements.define('tb-merges', MergeList);
