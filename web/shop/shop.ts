/**
 * The first screen: what Tabring is, the live ring, the shop and the cart. It renders from the session and the cart's state alone. The
 * event `cart-saving` has the cart with the clicks that are being saved.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { KeyController } from '../../src/bindings/lit.ts';
import { announce } from '../shell/announce.ts';
import { shownSide } from '../state/network-partition.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { price } from '../words/words.ts';
import './cart.ts';
import { CartSession, cartKey, type Line, mostOfOne } from './cart-session.ts';
import { HelperShopping } from './helper-shopping.ts';
import type { Split } from './meeting.ts';
import { picture, pictureStyles } from './pictures.ts';
import { type Product, products } from './products.ts';
import { shopStyles } from './shop-styles.ts';
import './stage.ts';
import type { Stage } from './stage.ts';

export class Shop extends LitElement {
  static override styles = [base, controls, pictureStyles, shopStyles];
  static override properties = {
    session: { attribute: false },
    cart: {},
    earlier: { attribute: false },
    hidden: { type: Boolean },
  };
  declare session: OpenSession | undefined;
  declare cart: string;
  /** The address of another cart, which is offered until this one is used. The event `cart-used` says when it is. */
  declare earlier: string | undefined;
  #cart: CartSession | undefined;
  #shopping: HelperShopping | undefined;
  readonly #versions = new KeyController<unknown>(this, () => [this.session?.store, cartKey(this.cart)]);

  constructor() {
    super();
    this.cart = 'main';
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#close();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const before = changed.get('session');
    const isOther = changed.has('cart') || (changed.has('session') && before?.store !== this.session?.store);
    if (this.session && (isOther || !this.#cart)) this.#open(this.session);
    if (this.#cart && (isOther || changed.has('hidden'))) this.#cart.isInView = !this.hidden;
    // The controller follows another cart from this update on.
    if (!isOther) this.#cart?.hear(this.#versions);
    if (changed.has('session')) void this.#cart?.compare();
  }

  #open({ store, real, helpers, cutControl }: OpenSession): void {
    this.#close();
    const changed = (): void => {
      this.#shopping?.follow();
      if (this.#cart?.state.save.state === 'sending')
        this.dispatchEvent(new CustomEvent('cart-saving', { detail: this.#cart.cart }));
      if (this.#isUsed) this.dispatchEvent(new Event('cart-used'));
      this.requestUpdate();
    };
    // Among helpers, a twin stands for the real node, which still gets the credit for the edits.
    const [self, editor] = [store.view().self.id, real.view().self.id];
    // A hidden page gets no new sessions, and its cart still has to learn the sides.
    const sides = (): Split | undefined => {
      const { split } = cutControl.state(store.view());
      if (!split) return undefined;
      const sideOf = (node: string): number => shownSide(split, node === editor ? self : node, helpers && self);
      return { own: sideOf(self), sideOf };
    };
    this.#cart = new CartSession(store, this.cart, changed, editor, sides);
    this.#shopping = helpers && new HelperShopping(helpers, this.#cart, changed);
  }

  /** The items of helpers do not count, since they leave with them. */
  get #isUsed(): boolean {
    const cart = this.#cart;
    return cart !== undefined && (cart.isEdited || (cart.state.lines.length > 0 && !this.session?.helpers));
  }

  #close(): void {
    this.#cart?.dispose();
    this.#shopping?.dispose();
    this.#cart = undefined;
    this.#shopping = undefined;
  }

  #add(product: Product): void {
    this.#cart?.add(product.id);
    const line = this.#cart?.state.lines.find(({ item }) => item === product.id);
    announce(this, msg(str`Added ${product.name}. ${line?.quantity ?? 1} in the cart.`));
  }

  readonly #explain = async (): Promise<void> => {
    this.#cart?.showMerge(true);
    await this.updateComplete;
    await this.renderRoot.querySelector<Stage>('tb-stage')?.focusMerge();
  };

  protected override render() {
    const { session } = this;
    const cart = this.#cart;
    if (!session || !cart) return nothing;
    const stage = html`<tb-stage .session=${session} .cart=${cart.state} .keyName=${cart.key} .farLines=${this.#shopping?.farLines} .helpersPut=${this.#shopping?.lastPut} @dismiss=${() => cart.showMerge(false)}></tb-stage>`;
    return html`
      <h1>${msg('Tabring turns browser tabs into one database, like Amazon’s Dynamo.')}</h1>
      <div class="screen">
        ${this.hidden ? nothing : stage}
        <section class="shop" aria-labelledby="catalogue">
          <h2 id="catalogue">${msg('The corner shop')}</h2>
          <ul class="products">
            ${repeat(
              products(),
              ({ id }) => id,
              (product) => this.#product(product, cart.state.lines),
            )}
          </ul>
        </section>
        <tb-cart .cart=${cart} .state=${cart.state} .names=${session.names} .room=${session.room} .earlier=${this.#isUsed ? undefined : this.earlier} @explain=${this.#explain}></tb-cart>
      </div>`;
  }

  #product(product: Product, lines: readonly Line[]) {
    const inCart = lines.find(({ item }) => item === product.id)?.quantity ?? 0;
    return html`<li class="product">
      <button data-repeats ?disabled=${inCart >= mostOfOne} aria-label=${msg(str`Add ${product.name}`)} title=${product.unit} @click=${() => this.#add(product)}>
        ${picture(product.id)}
        <span class="add">${icon('plus')}</span>
        <span class="name">${product.name}</span>
      </button>
      <span class="price soft">${price(product.price)}</span>
    </li>`;
  }
}

customElements.define('tb-shop', Shop);
