/** The history of the chosen key, as far as this tab has seen it. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import '../history/history-view.ts';
import { StoredStory } from '../history/stored-story.ts';
import { base } from '../theme/shared.ts';
import type { Inspected } from './inspected.ts';

class HistoryPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    keyName: { attribute: false },
    version: { attribute: false },
  };
  declare session: Inspected;
  declare keyName: string;
  /** The number of the version to show first. */
  declare version: number | undefined;
  readonly #story = new StoredStory();

  static override styles = [
    base,
    css`
      :host { display: contents; }
      section { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; margin-block-start: 6px; }
      h2 { color: var(--ink-soft); font-size: 0.875rem; }
      h2 span { font-weight: 400; }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  protected override render() {
    const { session, keyName } = this;
    const story = this.#story.of(session.histories, keyName);
    if (!story) return nothing;
    return html`<section>
      <h2>${msg('History')} <span>· ${msg('as this tab has seen it, oldest first')}</span></h2>
      <tb-history .story=${story} .naming=${session.model} .pickedAtFirst=${this.version}></tb-history>
    </section>`;
  }
}

customElements.define('tb-key-history', HistoryPanel);
