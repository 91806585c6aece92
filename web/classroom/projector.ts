/** The room for the back row of a class: the ring, the cart and the code to join, large and without details. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { KeyController } from '../../src/bindings/lit.ts';
import { addWinsMap } from '../../src/index.ts';
import '../picture/picture.ts';
import { announceFailure } from '../ring/announce-failure.ts';
import { isLoopback, qrCode, qrStyles } from '../room-parts/qr-code.ts';
import { picture, pictureStyles } from '../shop/pictures.ts';
import { productOf } from '../shop/products.ts';
import { health } from '../state/health.ts';
import type { OpenSession } from '../state/room-controller.ts';
import type { RoomModel } from '../state/room-model.ts';
import { isInTwo, isOnRight, sceneLinks, sceneNodes } from '../state/room-scene.ts';
import { counted, untilText } from '../state/room-words.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { projectorStyles } from './projector-styles.ts';

const { addWins, entries, isAddWinsMap } = addWinsMap;

/** More lines than this stand in three columns. */
const mostInTwoColumns = 32;

export class Projector extends LitElement {
  static override properties = { session: { attribute: false }, keyName: {}, link: {}, failed: { state: true } };
  declare session: OpenSession | undefined;
  /** The key of the cart. */
  declare keyName: string;
  /** The link for pupils. */
  declare link: string;
  declare failed: string | undefined;
  readonly #versions = new KeyController<unknown>(this, () => [this.session?.store, this.keyName]);

  static override styles = [base, controls, pictureStyles, qrStyles, projectorStyles];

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
    const { session, link, failed } = this;
    if (!session) return nothing;
    const { model } = session;
    const { level, headline, remark } = wordsOf(model);
    return html`<section class="card" aria-label=${msg('The ring')}>
        <header>
          <div class="words">
            <h1 data-level=${level}>${headline}</h1>
            ${failed && !model.cut ? html`<p class="failed">${failed}</p>` : html`<p class="soft" data-testid="remark">${remark}</p>`}
          </div>
          ${this.#button(session)}
        </header>
        <tb-picture .nodes=${sceneNodes(model)} .links=${sceneLinks(model)} .owners=${model.view.ring.owners} .isChoosable=${false}></tb-picture>
      </section>
      <section class="card" aria-labelledby="cart">
        <h2 id="cart">${cartTitle(model)}</h2>
        ${this.#cart()}
        ${guard([link, msg('Scan to join')], () => (isLoopback(link) ? nothing : html`<div class="join">${qrCode(link, msg('QR code of the link'))}<p>${msg('Scan to join')}</p></div>`))}
      </section>`;
  }

  /** One button for both, so that it keeps the focus. */
  #button({ model, authority, cutControl }: OpenSession) {
    const { cut, isSplitting, reached } = model;
    if (cut ? !cut.mayHeal : !authority.mayCommand) return nothing;
    const canSplit = !isSplitting && reached.tabs.length > 1;
    const press = cut ? () => cutControl.heal() : canSplit ? this.#split : undefined;
    return html`<button class="primary" aria-disabled=${press ? 'false' : 'true'} @click=${press}>${
      cut ? msg('Reconnect') : html`${icon('cut')} ${msg('Split in two halves')}`
    }</button>`;
  }

  #cart() {
    const lines = entries(addWins(this.#versions.values.filter(isAddWinsMap)));
    if (lines.length === 0) return html`<p class="soft">${msg('empty')}</p>`;
    const columns = lines.length > mostInTwoColumns ? 3 : 2;
    return html`<ul tabindex="0" aria-labelledby="cart" .style=${`--columns: ${columns}; --rows: ${Math.ceil(lines.length / columns)}`}>
      ${lines.map(({ item, quantity }) => html`<li>${picture(item)} <span>${quantity} × ${productOf(item).name}</span></li>`)}
    </ul>`;
  }
}

function cartTitle(model: RoomModel): string {
  if (!isInTwo(model)) return msg('The shared cart');
  return isOnRight(model) ? msg('The cart on the right side') : msg('The cart on the left side');
}

/** The status line speaks of "this tab". A class sees two sides instead. */
function wordsOf(model: RoomModel) {
  const { level, sentence, more } = health(model);
  const { cut } = model;
  if (!cut || !isInTwo(model) || level === 'bad') return { level, headline: sentence, remark: more[0] ?? '' };
  const [left, right] = isOnRight(model) ? [cut.there, cut.here] : [cut.here, cut.there];
  return {
    level,
    headline: msg(str`The network is cut ${untilText(cut.end)}`),
    remark: msg(str`Left: ${counted(left)}. Right: ${counted(right)}. Both sides keep working.`),
  };
}

customElements.define('tb-projector', Projector);
