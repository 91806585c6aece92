/** `<tabring-room-menu>`: a button, and a dialog with one view at a time ([APP-4]). Invariant: one action runs at a time, and its failure shows. */
import { html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { eraseRoom, openSync, pageLink } from '../../src/index.ts';
import { offersDays } from '../../src/store/day-offer.ts';
import { qrStyles } from '../room-parts/qr-code.ts';
import type { RoomMenuElement } from './api.ts';
import type { TextName } from './english.ts';
import { isInstalled } from './installation.ts';
import { firstView } from './menu-views.ts';
import { RoomElement } from './room-element.ts';
import { menuStyles } from './styles.ts';
import type { Menu, View } from './view.ts';

interface Action {
  readonly stop: AbortController;
  /** From 0 to 1, if it is known. */
  done?: number | undefined;
}

export class RoomMenu extends RoomElement implements RoomMenuElement {
  static override properties = { name: {} };
  static override styles = [qrStyles, menuStyles];
  declare name: string;
  /** Undefined while the dialog is closed. */
  #view: View | undefined;
  #action: Action | undefined;
  #outcome: { readonly told?: readonly TextName[]; readonly error?: unknown } = {};
  #isErasing = false;

  constructor() {
    super();
    this.name = '';
  }

  protected listen(signal: AbortSignal): void {
    const { store } = this;
    const opened = this.#link();
    // The user has opened another invitation in this tab. Any other hash is the page's own.
    const followAddress = ({ oldURL }: HashChangeEvent): void => {
      const stay = (): void => history.replaceState(history.state, '', oldURL);
      if (location.hash.startsWith('#/r/') && (!store || this.#link() !== opened))
        void this.reloadPage(undefined, stay);
    };
    addEventListener('hashchange', followAddress, { signal });
    if (!store) return;

    const closed = (): void => {
      if (!this.#isErasing && store.view().alarms.some(({ code }) => code === 'erased')) this.#clearPage();
      this.refresh();
    };
    store.closed.addEventListener('abort', closed, { signal });
    // The server may answer only when the menu is open already.
    const stop = openSync(store).subscribe(() => this.#view === firstView && offersDays(store) && this.refresh());
    signal.addEventListener('abort', stop);
    // This is when browsers agree.
    const persist = (): void => void store.persist().catch(() => undefined);
    addEventListener('appinstalled', persist, { signal });
    if (isInstalled()) persist();
  }

  #link(): string | undefined {
    try {
      return pageLink(this.name);
    } catch {
      return undefined;
    }
  }

  async #erase(force: boolean): Promise<void> {
    if (this.options === undefined) return;
    this.#isErasing = true;
    try {
      await eraseRoom(this.options, { force });
    } finally {
      this.#isErasing = false;
    }
    this.#clearPage();
  }

  #clearPage(): void {
    this.#close();
    if (!this.dispatchEvent(new Event('room-removed', { bubbles: true, composed: true, cancelable: true }))) return;
    const note = Object.assign(document.createElement('p'), { textContent: this.words.say('removed') });
    note.setAttribute('role', 'alert');
    // An installed app has no button that reloads it.
    const next = Object.assign(document.createElement('button'), { textContent: this.words.say('continue') });
    next.addEventListener('click', () => location.reload());
    document.body.replaceChildren(note, next);
    next.focus();
  }

  /** Also opens the dialog, so the user sees the result of an action that has outlasted it. */
  async #show(view: View, error?: unknown): Promise<void> {
    if (!this.name) throw new TypeError('<tabring-room-menu> needs the attribute "name": that of `pageInvitation`');
    this.#view = view;
    this.#outcome = { error };
    this.refresh();
    await this.updateComplete;
    const dialog = this.renderRoot.querySelector('dialog');
    if (this.isConnected && !dialog?.open) dialog?.showModal();
    const field = this.renderRoot.querySelector<HTMLElement>('textarea:not([readonly])');
    (field ?? this.renderRoot.querySelector('h2'))?.focus();
  }

  readonly #close = (): void => this.renderRoot.querySelector('dialog')?.close();

  readonly #closed = (): void => {
    // The event comes late, and the user may have opened the dialog again.
    if (this.renderRoot.querySelector('dialog')?.open) return;
    this.#action?.stop.abort();
    this.#view = undefined;
    this.refresh();
  };

  async #run(press: (signal: AbortSignal) => unknown, { detail: clicks }: MouseEvent): Promise<void> {
    // The second tap of a double tap would answer the next question.
    if (this.#action || clicks > 1) return;
    const view = this.#view ?? firstView;
    this.#action = { stop: new AbortController() };
    this.#outcome = {};
    this.refresh();
    try {
      await press(this.#action.stop.signal);
    } catch (error) {
      // Unless the user has closed the menu or the share sheet.
      if (Object(error).name !== 'AbortError') await this.#show(view, error);
    }
    this.#action = undefined;
    this.refresh();
  }

  #menu(): Menu {
    const { name, store, options, words } = this;
    return {
      name,
      options,
      words,
      store: store && !store.closed.aborted ? store : undefined,
      link: this.#link(),
      button: (text, press, kind) =>
        html`<button part="action ${kind}" aria-disabled=${this.#action !== undefined} @click=${(event: MouseEvent) => this.#run(press, event)}>${text}</button>`,
      field: () => this.renderRoot.querySelector('textarea'),
      show: (view) => void this.#show(view),
      tell: (...told) => {
        this.#outcome = { told };
        this.refresh();
      },
      progress: (done) => {
        if (this.#action) this.#action.done = done;
        this.refresh();
      },
      reload: (prepare) => this.reloadPage(prepare),
      erase: (force) => this.#erase(force),
    };
  }

  protected override render() {
    const pressBackdrop = ({ target, currentTarget }: Event) => target === currentTarget && this.#close();
    return html`<button part="button" aria-haspopup="dialog" @click=${() => this.#show(firstView)}>
        ${icon('M2 4h12M2 8h12M2 12h12')}${this.words.say('menu')}
      </button>
      <dialog part="dialog" aria-labelledby="title" @close=${this.#closed} @click=${pressBackdrop}>
        ${this.#view ? this.#content(this.#view) : nothing}
      </dialog>`;
  }

  #content(view: View) {
    const { say } = this.words;
    const { told, error } = this.#outcome;
    return html`<div class="content">
      <div class="top">
        ${view === firstView ? nothing : html`<button aria-label=${say('back')} @click=${() => this.#show(firstView)}>${icon('M10 2 4 8l6 6')}</button>`}
        ${keyed(view, html`<h2 id="title" tabindex="-1">${say(view.title)}</h2>`)}
        <button aria-label=${say('close')} @click=${this.#close}>${icon('m3 3 10 10M13 3 3 13')}</button>
      </div>
      <div aria-live="polite">${told ? html`<p part="notice">${told.map((name) => say(name)).join(' ')}</p>` : nothing}</div>
      <div role="alert">${error === undefined ? nothing : html`<p part="notice">${this.words.explain(error)}</p>`}</div>
      <div class="view">
        ${keyed(view, view.content(this.#menu()))}
        ${this.#action ? html`<progress aria-label=${say('working')} value=${this.#action.done ?? nothing}></progress>` : nothing}
      </div>
    </div>`;
  }
}

const icon = (path: string) =>
  html`<svg aria-hidden="true" width="16" height="16" fill="none" stroke="currentColor" stroke-width="2" stroke-linecap="round"><path d=${path} /></svg>`;
