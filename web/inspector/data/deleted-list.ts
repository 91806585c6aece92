/** The keys that this tab has seen being deleted. They have no row, so this list leads to their histories. */
import { html, LitElement, nothing } from 'lit';
import { isDelete } from '../../../src/history/key-history.ts';
import { Writers } from '../../history/history-words.ts';
import { StoredStory } from '../../history/stored-story.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { shortened } from '../../words/words.ts';
import { dataStyles, keyListStyles } from './data-styles.ts';

const firstRows = 3;
const moreRows = 50;

class DeletedList extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyPrefix: { attribute: false },
    rows: { state: true },
  };
  declare session: Inspected;
  declare keyPrefix: string;
  declare rows: number;

  static override styles = [dataStyles, keyListStyles];

  constructor() {
    super();
    this.rows = firstRows;
  }

  protected override render() {
    const keys = this.session.histories.deleted(this.keyPrefix);
    if (keys.length === 0) return nothing;
    const more = keys.length - this.rows;
    return html`<section data-testid="deleted">
      <h2>Recently deleted</h2>
      <ul>${keys.slice(0, this.rows).map((key) => this.#row(key))}</ul>
      ${more > 0 ? html`<button class="plain compact" @click=${() => (this.rows += moreRows)}>Show more (${more})</button>` : nothing}
    </section>`;
  }

  #row(key: string) {
    const { histories, model } = this.session;
    const story = new StoredStory().of(histories, key);
    const { versions = [] } = story?.history ?? {};
    const last = versions.findLast((version) => version.value && !isDelete(version));
    // Any tab may add a tombstone to a delete.
    const deletion = versions.findLast(
      (version, at) => isDelete(version) && !(version.isTombstone && versions.slice(at - 1, at).some(isDelete)),
    );
    return html`<li><button class="compact" @click=${() => this.dispatchEvent(new CustomEvent('choose-key', { detail: key }))}>
      <bdi class="mono">${shortened(key.slice(this.keyPrefix.length), 24)}</bdi>
      <bdi class="mono soft">${shortened((last && story?.contentOf(last)?.text) ?? '', 40)}</bdi>
      ${story && deletion ? html`<span class="by">by <bdi>${new Writers(story.history, model).of(deletion).name}</bdi></span>` : nothing}
    </button></li>`;
  }
}

customElements.define('tb-deleted', DeletedList);
