import { html, LitElement } from 'lit';
import { CollectionController, PresenceController, StoreController } from 'tabring/lit';

class TodoList extends LitElement {
  static override properties = { room: {}, name: {} };
  declare room: string;
  declare name: string;
  readonly #opening = new StoreController(this, () => ({ room: this.room }));
  readonly #todos = new CollectionController<{ title: string }>(this, () => [this.#opening, 'todo/']);
  readonly #people = new PresenceController(this, () => [this.#opening, { name: this.name }]);

  override render() {
    const { items, status } = this.#todos;
    const names = [...this.#people.states.values()].map(({ name }) => name);
    return html`<p>${status}, with ${names.join(' and ')}</p>
      ${[...items].map(([id, { title }]) => html`<button @click=${() => this.#todos.delete(id)}>Delete ${title}</button>`)}`;
  }
}
customElements.define('todo-list', TodoList);
