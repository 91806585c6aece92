/**
 * How much this browser stores for the page, and whether it keeps it; with a button to ask for that, which only the user presses.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { announce } from '../shell/announce.ts';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { bytes } from '../words/words.ts';
import type { Inspected } from './inspected.ts';

export class DiskPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    asking: { state: true },
    answer: { state: true },
  };
  declare session: Inspected | undefined;
  declare asking: boolean;
  /** The browser's answer; a function, because the visitor may change the language. */
  declare answer: (() => string) | undefined;

  static override styles = [base, controls, css`.panel { display: grid; gap: 12px; justify-items: start; }`];

  constructor() {
    super();
    this.asking = false;
    updateWhenLocaleChanges(this);
  }

  async #ask(): Promise<void> {
    this.asking = true;
    this.answer = undefined;
    try {
      const kept = await this.session?.store.persist();
      this.answer = () =>
        kept
          ? msg('The browser granted the request.')
          : msg('The browser declined. It may agree once you have installed this page.');
    } catch (error) {
      this.answer = () => `${msg('The browser was not asked.')} ${explained(error)}`;
    }
    this.asking = false;
    announce(this, this.answer());
  }

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const { storage } = session.view;
    if (!storage) return html`<p class="soft">${msg('This browser does not report this page’s storage usage.')}</p>`;
    const { usageBytes, quotaBytes, persisted } = storage;
    return html`<div class="panel" data-testid="disk">
      <p>${msg(str`This page uses ${bytes(usageBytes)} of the ${bytes(quotaBytes)} that this browser allows.`)}</p>
      ${persisted ? html`<p class="soft">${msg('The browser keeps this data until you delete it.')}</p>` : this.#evictable(session)}
      ${this.answer ? html`<p class="small">${this.answer()}</p>` : nothing}
    </div>`;
  }

  /** While nothing is stored, there is nothing to ask for. */
  #evictable({ view }: Inspected) {
    if (view.keys === 0) return nothing;
    return html`<p class="notice warn small">${msg('While no tab of this page is open, the browser may delete all of this data: if space runs low, or if you have not used the page for a long time.')}</p>
      <button ?disabled=${this.asking} @click=${this.#ask}>${msg('Ask the browser to keep it')}</button>`;
  }
}

customElements.define('tb-disk', DiskPanel);
