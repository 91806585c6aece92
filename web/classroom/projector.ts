/** The room for the back row of a class: the ring, the cart and the code to join, large and without details. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { KeyController } from '../../src/bindings/lit.ts';
import { addWinsMap } from '../../src/index.ts';
import '../picture/picture.ts';
import { announceFailure } from '../ring/announce-failure.ts';
import { sceneLinks, sceneNodes } from '../ring/scene.ts';
import { keyProblem } from '../router.ts';
import { isLoopback, qrCode, qrStyles } from '../shell/qr-code.ts';
import { picture, pictureStyles } from '../shop/pictures.ts';
import { productOf } from '../shop/products.ts';
import { health } from '../state/health.ts';
import { reachableOthers } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';

const { addWins, entries, isAddWinsMap } = addWinsMap;

export class Projector extends LitElement {
  static override properties = { session: { attribute: false }, keyName: {}, link: {}, failed: { state: true } };
  declare session: OpenSession | undefined;
  /** The key of the cart. */
  declare keyName: string;
  /** The link for pupils. */
  declare link: string;
  declare failed: string | undefined;
  readonly #versions = new KeyController<unknown>(this, () => [this.session?.store, this.keyName]);

  static override styles = [
    base,
    controls,
    pictureStyles,
    qrStyles,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; flex: 1; min-block-size: 0; }
      .card { display: flex; flex-direction: column; gap: 12px; padding: 16px; min-block-size: 0; }
      h1 { font-size: 1.375rem; overflow-wrap: anywhere; }
      h1[data-level='degraded'] { color: var(--warn); }
      h1[data-level='bad'] { color: var(--bad); }
      tb-picture { flex: auto; block-size: min(92vw, 520px); }
      ul { flex: auto; display: grid; grid-template-columns: repeat(auto-fill, minmax(min(10rem, 100%), 1fr)); align-content: start; gap: 8px; overflow-y: auto; }
      li { display: grid; grid-template-columns: 44px minmax(0, 1fr); gap: 10px; align-items: center; font-size: 1.125rem; font-weight: 600; overflow-wrap: anywhere; }
      li.soft { display: block; }
      .join { display: flex; flex-wrap: wrap; align-items: center; gap: 12px; font-weight: 600; }
      .code { inline-size: 190px; }
      @media (min-width: 1100px) and (min-height: 640px) {
        :host { grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); grid-template-rows: minmax(0, 1fr); }
        tb-picture { block-size: 0; min-block-size: 240px; }
      }
    `,
  ];

  constructor() {
    super();
    this.keyName = '';
    this.link = '';
    updateWhenLocaleChanges(this);
  }

  /** The split has no time limit: the class needs time to shop in both halves. */
  readonly #split = async (): Promise<void> => {
    this.failed = await announceFailure(this, this.session?.cutControl.split(undefined));
  };

  protected override render() {
    const { session, link } = this;
    if (!session) return nothing;
    const { view, names, cuts, authority } = session;
    const { level, sentence } = health(session.model);
    const lines = entries(addWins(this.#versions.values.filter(isAddWinsMap)));
    const key = keyProblem(this.keyName) ? undefined : { key: this.keyName, ...session.store.explain(this.keyName) };
    const canSplit = !cuts.splitting && cuts.cut.size === 0 && reachableOthers(view, cuts) > 0;
    return html`<section class="card" aria-label=${msg('The ring')}>
        <h1 data-level=${level}>${sentence}</h1>
        <tb-picture .nodes=${sceneNodes(view, names, cuts)} .links=${sceneLinks(view, cuts)} .owners=${view.ring.owners}
          .primaries=${view.ring.primaries} .key=${key}><strong class="small">${msg('Cart')}</strong></tb-picture>
      </section>
      <section class="card" aria-labelledby="cart">
        <h2 id="cart">${msg('The cart, as this tab sees it')}</h2>
        <ul tabindex="0" aria-labelledby="cart">
          ${lines.map(({ item, quantity }) => html`<li>${picture(item)} <span>${quantity} × ${productOf(item).name}</span></li>`)}
          ${lines.length === 0 ? html`<li class="soft">${msg('empty')}</li>` : nothing}
        </ul>
        ${isLoopback(link) ? nothing : html`<div class="join">${qrCode(link)} ${msg('Scan to join')}</div>`}
        ${authority.mayCommand ? html`<button ?disabled=${!canSplit} @click=${this.#split}>${icon('cut')} ${msg('Split in two halves')}</button>` : nothing}
        ${this.failed ? html`<p class="notice bad">${this.failed}</p>` : nothing}
      </section>`;
  }
}

customElements.define('tb-projector', Projector);
