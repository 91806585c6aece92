import { html, LitElement } from 'lit';
import { json, union } from 'tabring';
import { KeyController, StoreController } from 'tabring/lit';

class ShoppingList extends LitElement {
  static override properties = { room: {} };
  declare room: string;
  readonly #opening = new StoreController(this, () => ({ room: this.room, codec: json<string[]>() }));
  readonly #list = new KeyController(this, () => [this.#opening, 'list'], union.union);

  override render() {
    const { state, error } = this.#opening;
    if (state !== 'ready') return html`<p>${state === 'failed' ? String(error) : 'Opening…'}</p>`;
    const add = () => this.#list.update((versions) => union.withItem(union.union(versions), 'tea'));
    return html`<button @click=${add}>Add tea</button>
      <ul>${this.#list.value.map((item) => html`<li>${item}</li>`)}</ul>`;
  }
}
customElements.define('shopping-list', ShoppingList);
