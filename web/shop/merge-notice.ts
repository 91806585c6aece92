/** Explains a merge in the ring's place: the diamond of carts, and why each line has its quantity. A dialog has the cart's full history. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import '../history/history-view.ts';
import { StoredStory } from '../history/stored-story.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { diamond, diamondStyles, reasonStyles, reasons } from './merge-diamond.ts';
import type { MergeView } from './merge-view.ts';
import { pictureStyles } from './pictures.ts';
import { productOf } from './products.ts';

/** Enough for the fork of a long cut to be among them. */
const historyRows = 100;

export class MergeNotice extends LitElement {
  static override properties = {
    merged: { attribute: false },
    isCurrent: { attribute: false },
    session: { attribute: false },
    keyName: {},
    showsHistory: { state: true },
  };
  declare merged: MergeView | undefined;
  /** Whether the cart still has the merged lines. */
  declare isCurrent: boolean;
  declare session: Pick<OpenSession, 'histories' | 'model'> | undefined;
  /** The key of the cart. */
  declare keyName: string;
  declare showsHistory: boolean | undefined;
  readonly #story = new StoredStory();

  static override styles = [
    base,
    controls,
    pictureStyles,
    diamondStyles,
    reasonStyles,
    css`
      section { display: grid; grid-template: auto 1fr / minmax(0, 1fr); gap: 2px; block-size: 100%; }
      .head { display: flex; align-items: center; gap: 4px; }
      h2 { flex: 1; font-size: 1.0625rem; }
      .head button { flex: none; }
      .body { display: grid; grid-template-columns: minmax(0, 1fr); align-content: center; gap: 10px; }
      dialog { inline-size: min(40rem, 100vw - 24px); max-inline-size: none; padding: 0 20px 20px; border: 1px solid var(--line); border-radius: 20px; background: var(--card); color: var(--ink); }
      dialog::backdrop { background: rgb(0 0 0 / 45%); }
      dialog .head { position: sticky; inset-block-start: 0; z-index: 1; padding-block: 12px 8px; background: var(--card); }
      /* Here the cart has the reasons, below its lines. */
      @media (max-width: 820px) {
        section { gap: 0; }
        h2 { font-size: 0.875rem; }
        .head button.compact { font-size: 0.8125rem; }
        .reasons { display: none; }
        .body { gap: 4px; }
        dialog { padding-inline: 8px; }
      }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  override focus(): void {
    this.scrollIntoView({ block: 'nearest' });
    this.renderRoot.querySelector<HTMLElement>('h2')?.focus();
  }

  protected override async updated(changed: PropertyValues<this>): Promise<void> {
    const dialog = this.renderRoot.querySelector('dialog');
    if (!changed.has('showsHistory') || !this.showsHistory || !dialog) return;
    dialog.showModal();
    await dialog.querySelector<LitElement>('tb-history')?.updateComplete;
    // The merge is at the end.
    dialog.scrollTop = dialog.scrollHeight;
  }

  protected override render() {
    const { merged, session } = this;
    if (!merged || !session) return nothing;
    const back = msg('Show the ring again');
    return html`<section aria-labelledby="heading" data-testid="merge-notice">
        <div class="head">
          <h2 id="heading" tabindex="-1">${msg('How the cart was merged')}</h2>
          <button class="plain compact" @click=${() => (this.showsHistory = true)}>${msg('Full history')}</button>
          <button class="plain compact" aria-label=${back} title=${back} @click=${() => this.dispatchEvent(new Event('dismiss'))}>${icon('close')}</button>
        </div>
        <div class="body">
          ${diamond(merged)}
          ${this.isCurrent ? nothing : html`<p class="soft small">${msg('The cart has changed since this merge.')}</p>`}
          ${reasons(merged)}
        </div>
      </section>
      ${this.showsHistory ? this.#history(session) : nothing}`;
  }

  #history({ histories, model }: NonNullable<MergeNotice['session']>) {
    const story = this.#story.of(histories, this.keyName, (item) => productOf(item).name);
    const close = () => this.renderRoot.querySelector('dialog')?.close();
    return html`<dialog aria-labelledby="versions" @close=${() => (this.showsHistory = false)}>
      <div class="head">
        <h2 id="versions">${msg('The versions of the cart')}</h2>
        <button class="compact" @click=${close}>${msg('Close')}</button>
      </div>
      ${story ? html`<tb-history .story=${story} .naming=${model} .rows=${historyRows} .isBrief=${true}></tb-history>` : html`<p>${msg('This tab has recorded no version of the cart.')}</p>`}
    </dialog>`;
  }
}

customElements.define('tb-merge-notice', MergeNotice);
