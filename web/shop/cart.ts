/** The cart: its lines, the receipt of the last change, and the marks of a merge. The event `explain` asks for its explanation. */

import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { isMotionReduced } from '../picture/motion.ts';
import { invitationTo } from '../routes/room-secrets.ts';
import { announce } from '../shell/announce.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import type { Names } from '../words/animals.ts';
import { count, price } from '../words/words.ts';
import { type CartSession, type CartState, currentMerge, type Line, mostOfOne } from './cart-session.ts';
import { cartStyles } from './cart-styles.ts';
import { reasonStyles, reasons } from './merge-diamond.ts';
import { itemCount, mergedLines } from './merge-view.ts';
import { addedBy, briefChanges, mergeNews } from './merge-words.ts';
import { picture, pictureStyles } from './pictures.ts';
import { productOf } from './products.ts';
import { failedSave, receiptText } from './receipt.ts';

const highlightMs = 2000;

export class Cart extends LitElement {
  static override properties = {
    cart: { attribute: false },
    state: { attribute: false },
    names: { attribute: false },
    room: {},
    earlier: { attribute: false },
    typing: { state: true },
    problem: { state: true },
  };
  declare cart: CartSession | undefined;
  declare state: CartState | undefined;
  declare names: Names | undefined;
  declare room: string;
  /** The address of the cart that the visitor has used before. It takes the place of the receipt until there is one. */
  declare earlier: string | undefined;
  /** A quantity that is being typed; news from other tabs does not change it. */
  declare typing: { readonly item: string; readonly text: string } | undefined;
  /** Why the last typed quantity was refused; a function, because the visitor may change the language. */
  declare problem: (() => string) | undefined;
  #told = '';

  static override styles = [base, controls, pictureStyles, reasonStyles, cartStyles];

  constructor() {
    super();
    this.room = '';
    updateWhenLocaleChanges(this);
  }

  #focusHeading(): void {
    this.renderRoot.querySelector<HTMLElement>('h2')?.focus();
  }

  #add(item: string, more: number): void {
    this.problem = undefined;
    this.cart?.add(item, more);
  }

  async #remove(item: string): Promise<void> {
    this.problem = undefined;
    this.cart?.remove(item);
    announce(this, msg(str`Removed ${productOf(item).name}.`));
    // The shop renders first, and hands the new state down; then this cart renders.
    await this.updateComplete;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('#undo')?.focus();
  }

  #undo(): void {
    this.cart?.undoRemove();
    announce(this, msg('Put back.'));
    this.#focusHeading();
  }

  #quantity(item: string, event: Event): void {
    if (!(event.target instanceof HTMLInputElement)) return;
    const { valueAsNumber } = event.target;
    this.typing = undefined;
    const isQuantity = Number.isInteger(valueAsNumber) && valueAsNumber >= 0 && valueAsNumber <= mostOfOne;
    this.problem = isQuantity
      ? undefined
      : () =>
          msg(
            str`The quantity of ${productOf(item).name} was not changed: type a whole number from 0 to ${mostOfOne}.`,
          );
    if (this.problem) announce(this, this.problem());
    else if (valueAsNumber === 0) void this.#remove(item);
    else this.cart?.setQuantity(item, valueAsNumber);
    this.requestUpdate();
  }

  readonly #type = (item: string, { target }: Event): void => {
    if (target instanceof HTMLInputElement) this.typing = { item, text: target.value };
  };

  /** Arrow keys add and take away as the buttons do, so that changes by other tabs at the same time count as well. */
  readonly #step = (item: string, quantity: number, event: KeyboardEvent): void => {
    const more = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (more === undefined || this.typing !== undefined) return;
    event.preventDefault();
    if (quantity + more > 0) this.#add(item, more);
  };

  protected override updated(changed: PropertyValues<this>): void {
    const { state } = this;
    if (!changed.has('state') || !state) return;
    const receipt = receiptText(state.save, this.names);
    if (receipt !== this.#told && receipt !== '') announce(this, `${receipt}.`, 'receipt');
    this.#told = receipt;
    if (state.merged && changed.get('state')?.merged !== state.merged) announce(this, mergeNews(state.merged), 'merge');
    if (state.isReplaced && !changed.get('state')?.isReplaced) announce(this, replacedText(), 'others');
    if (state.heard.length > 0 && changed.get('state')?.heard !== state.heard) {
      announce(this, heardText(state.heard), 'others');
      this.#highlight(state.heard);
    }
  }

  /** The colour stays during the delay, in which no frame is drawn. Then it fades, or with reduced motion goes at once. */
  #highlight(heard: readonly Line[]): void {
    const duration = isMotionReduced() ? 0 : highlightMs / 2;
    const timing = { delay: highlightMs - duration, duration, fill: 'backwards' } as const;
    for (const line of this.renderRoot.querySelectorAll<HTMLElement>('.line'))
      if (heard.some(({ item }) => item === line.dataset.item))
        line.animate([{ '--highlight': '100%', offset: 0 }], timing);
  }

  /** The line's price; for a merged line, or one that a named tab has added, who changed it. */
  #about({ item, quantity }: Line, merged: string | undefined) {
    if (merged !== undefined) return html`<strong>${msg('merged')}</strong> · ${merged}`;
    const adders = (this.state?.adders.get(item) ?? []).flatMap((node) => this.names?.(node) ?? []);
    return addedBy(adders) ?? price(productOf(item).price * quantity);
  }

  protected override render() {
    const { cart, state, names } = this;
    if (!cart || !state || !names) return nothing;
    const { lines, save, merged } = state;
    const marks = mergedLines(currentMerge(state));
    const gone = state.heard.filter(
      ({ item, quantity }) => quantity === 0 && !lines.some((line) => line.item === item),
    );
    const ring = invitationTo({ page: 'ring', room: this.room, key: cart.key, own: true });
    return html`
      <section class="card" tabindex="-1" aria-labelledby="heading" data-testid="cart">
        <div class="head">
          <h2 id="heading" tabindex="-1">${msg('Your cart')}</h2>
          ${this.earlier ? html`<a class="button compact" href=${this.earlier}>${msg('Open your last cart')}</a>` : html`<tb-receipt .save=${save} .waiting=${state.waiting} .names=${names}></tb-receipt>`}
        </div>
        ${save.state === 'failed' ? failedSave(save, () => cart.retry()) : nothing}
        ${lines.length === 0 ? this.#empty(state) : nothing}
        <ul class="lines">
          ${repeat(
            lines,
            ({ item }) => item,
            (line) => {
              const mark = marks.get(line.item);
              return this.#line(line, mark && briefChanges(mark, names));
            },
          )}
        </ul>
        ${this.problem ? html`<p class="notice warn" data-testid="problem">${this.problem()}</p>` : nothing}
        ${
          state.removed
            ? html`<p class="notice"><span>${msg(str`Removed ${productOf(state.removed.item).name}.`)}</span><button id="undo" class="compact" @click=${this.#undo}>${msg('Undo')}</button></p>`
            : nothing
        }
        ${gone.length > 0 ? html`<p class="notice" data-testid="gone">${heardText(gone)}</p>` : nothing}
        ${state.isReplaced ? html`<p class="notice" data-testid="replaced">${replacedText()}</p>` : nothing}
        ${state.foreign > 0 ? html`<p class="notice warn">${msg(str`Part of this cart cannot be read and is left out: ${count(state.foreign, 'version')}.`)}</p>` : nothing}
        ${sumOf(lines)}
        ${merged && state.showsMerge ? reasons(merged) : nothing}
        ${merged ? html`<button class="plain compact explain" @click=${() => this.dispatchEvent(new Event('explain'))}>${msg('See how the cart was merged')}</button>` : nothing}
        ${save.state === 'none' ? nothing : html`<a class="watch" href=${ring}>${msg('Watch this change on the ring')}</a>`}
      </section>`;
  }

  #empty({ isAsking, isKnown }: CartState) {
    const unknown = isAsking
      ? msg('Asking the other tabs what is in your cart…')
      : msg('Your cart is empty, unless a tab that is out of reach has added something.');
    return html`<div class="empty">
      <svg viewBox="0 0 88 72" fill="none" stroke="currentColor" stroke-width="3" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">
        <path d="M10 32h68l-8 32H18zM24 32L38 8M64 32L50 8M32 42v12M44 42v12M56 42v12"/>
      </svg>
      <p>${isKnown ? msg('Your cart is empty. Anything you add appears in every tab in this room.') : unknown}</p>
    </div>`;
  }

  /** `merged`: what each side has changed, if the line was merged. */
  #line(line: Line, merged: string | undefined) {
    const { item, quantity } = line;
    const product = productOf(item);
    const add = (more: number) => this.#add(item, more);
    const remove = msg(str`Remove ${product.name}`);
    return html`<li class="line" data-item=${item} data-testid="line-${item}" ?data-merged=${merged !== undefined}>
      ${picture(item)}
      <span class="text"><span class="name">${product.name}</span> <span class="about">${this.#about(line, merged)}</span></span>
      <span class="stepper" role="group" aria-label="${product.name}">
        <button data-repeats aria-label=${msg(str`One ${product.name} less`)} @click=${() => (quantity > 1 ? add(-1) : this.#remove(item))}>${icon('minus')}</button>
        <input type="number" inputmode="numeric" min="0" max=${mostOfOne} aria-label=${msg(str`Quantity of ${product.name}`)}
          .value=${live(this.typing?.item === item ? this.typing.text : String(quantity))}
          @input=${(event: Event) => this.#type(item, event)} @blur=${() => (this.typing = undefined)} @change=${(event: Event) => this.#quantity(item, event)}
          @keydown=${(event: KeyboardEvent) => this.#step(item, quantity, event)} />
        <button data-repeats ?disabled=${quantity >= mostOfOne} aria-label=${msg(str`One ${product.name} more`)} @click=${() => add(1)}>${icon('plus')}</button>
      </span>
      <button aria-label=${remove} title=${remove} @click=${() => this.#remove(item)}>${icon('bin')}</button>
    </li>`;
  }
}

function sumOf(lines: readonly Line[]) {
  const cents = lines.reduce((total, { item, quantity }) => total + productOf(item).price * quantity, 0);
  return html`<p class="sum" ?hidden=${lines.length === 0}>
    <strong>${msg('Total')}</strong>
    <span class="soft small" data-testid="item-count">${count(itemCount(lines), 'item')}</span>
    <strong data-testid="total">${price(cents)}</strong>
  </p>`;
}

const replacedText = (): string => msg('The stored cart was replaced, for example by a restore.');

/** "In another tab: 3 Lemons; Honey removed." */
function heardText(heard: readonly Line[]): string {
  const said = heard.map(({ item, quantity }) => {
    const { name } = productOf(item);
    return quantity > 0 ? `${quantity} ${name}` : msg(str`${name} removed`);
  });
  const more = said.length > 4 ? msg(str`; and ${said.length - 4} more`) : '';
  return `${msg('In another tab:')} ${said.slice(0, 4).join('; ')}${more}.`;
}

customElements.define('tb-cart', Cart);

declare global {
  interface HTMLElementTagNameMap {
    'tb-cart': Cart;
  }
}
