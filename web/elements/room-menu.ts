/** `<tabring-room-menu>`: a button, and a dialog with one view at a time. Invariant: one action runs at a time, and its failure shows. */
import { html, nothing, type PropertyValues } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { logoutFolder } from '../../src/api/logout-marks.ts';
import { eraseRoom, openRoomName, openSync, openUserName, pageLink } from '../../src/index.ts';
import { keepTyping } from '../room-parts/keep-typing.ts';
import { qrStyles } from '../room-parts/qr-code.ts';
import type { RoomMenuElement } from './api.ts';
import type { TextName } from './english.ts';
import { firstView } from './first-view.ts';
import { icon } from './icons.ts';
import { isInstalled } from './installation.ts';
import { entriesOf } from './menu-entries.ts';
import { addMenu, menusChanged, type PageMenu } from './page-menus.ts';
import { showRemovedPage } from './removed-page.ts';
import { RoomElement } from './room-element.ts';
import { menuStyles } from './styles.ts';
import type { EntryName, Menu, Press, View } from './view.ts';

interface Action {
  readonly stop: AbortController;
  /** From 0 to 1, if it is known. */
  done?: number | undefined;
}

export class RoomMenu extends RoomElement implements RoomMenuElement, PageMenu {
  static override properties = { name: {}, askName: { type: Boolean, attribute: 'ask-name' } };
  static override styles = [qrStyles, menuStyles];
  declare name: string;
  declare askName: boolean;
  /** Undefined while the dialog is closed. */
  #view: View | undefined;
  #action: Action | undefined;
  #outcome: { readonly told?: readonly TextName[]; readonly error?: unknown } = {};
  #isErasing = false;

  constructor() {
    super();
    this.name = '';
    this.askName = false;
  }

  protected listen(store: this['store'], signal: AbortSignal): void {
    const opened = this.link;
    // The user has opened another invitation in this tab. Any other hash is the page's own.
    const followAddress = ({ oldURL }: HashChangeEvent): void => {
      const stay = (): void => history.replaceState(history.state, '', oldURL);
      if (location.hash.startsWith('#/r/') && (!this.store || this.link !== opened))
        void this.reloadPage(undefined, stay);
    };
    addEventListener('hashchange', followAddress, { signal });
    addMenu(this, signal);
    let isCleared = false;
    const removed = (): void => {
      if (!isCleared && !this.#isErasing) this.#clearPage();
      isCleared = true;
    };
    // A store that has closed before the logout, or has never opened, reports nothing.
    const lookForLogout = (): void => {
      if (opened && !this.link && (!store || store.closed.aborted)) removed();
    };
    addEventListener('storage', ({ key }) => key?.startsWith(logoutFolder) && lookForLogout(), { signal });
    addEventListener('pageshow', ({ persisted }) => persisted && lookForLogout(), { signal });
    if (!store) return;

    const closed = (): void => {
      if (store.view().alarms.some(({ code }) => code === 'erased')) removed();
      this.refresh();
    };
    if (store.closed.aborted) closed();
    else store.closed.addEventListener('abort', closed, { signal });
    const refreshEntries = (): void => {
      if (['menu', 'invite', 'install'].includes(this.#view?.title ?? '')) this.refresh();
    };
    for (const { subscribe } of [openSync(store), openRoomName(store)])
      signal.addEventListener('abort', subscribe(refreshEntries));
    // This is when browsers agree.
    const persist = (): void => void store.persist().catch(() => undefined);
    addEventListener('appinstalled', persist, { signal });
    if (isInstalled()) persist();
  }

  get isOpen(): boolean {
    return this.#view !== undefined;
  }

  offers(entry: EntryName): boolean {
    return entriesOf(this.#menu())[entry] !== undefined;
  }

  choose(entry: EntryName): void {
    // The dialog returns the focus here, since the badge's button may be gone by then.
    this.renderRoot.querySelector('button')?.focus({ preventScroll: true });
    void this.#show(firstView());
    void this.#run(entriesOf(this.#menu())[entry]);
  }

  get link(): string | undefined {
    try {
      return pageLink(this.name);
    } catch {
      return undefined;
    }
  }

  async #erase(force: boolean): Promise<void> {
    const options = this.storeOptions;
    if (options === undefined) return;
    this.#isErasing = true;
    try {
      await eraseRoom(options, { force });
    } finally {
      this.#isErasing = false;
    }
    await openUserName().set('');
    this.#clearPage();
  }

  #clearPage(): void {
    this.#close();
    if (!this.dispatchEvent(new Event('room-removed', { bubbles: true, composed: true, cancelable: true }))) return;
    showRemovedPage(this.words);
  }

  /** Also opens the dialog, so the user sees the result of an action that has outlasted it. */
  async #show(view: View, error?: unknown): Promise<void> {
    if (!this.name)
      throw new TypeError(
        '<tabring-room-menu> needs the attribute "name": use the name that you pass to `pageInvitation`',
      );
    this.#view = view;
    this.#outcome = { error };
    this.refresh();
    await this.updateComplete;
    const dialog = this.renderRoot.querySelector('dialog');
    if (this.isConnected && !dialog?.open) dialog?.showModal();
    const field = this.renderRoot.querySelector<HTMLElement>('input:not(.picker *), textarea:not([readonly])');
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

  async #run(press: Press | undefined): Promise<void> {
    if (!press || this.#action) return;
    const view = this.#view ?? firstView();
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
    const { name, store, storeOptions: options, words } = this;
    return {
      name,
      asksName: this.askName,
      options,
      words,
      store: store && !store.closed.aborted ? store : undefined,
      link: this.link,
      button: (label, press, kind) =>
        html`<button part="action ${kind}" aria-disabled=${!press || this.#action !== undefined} @click=${() => this.#run(press)}>${label}</button>`,
      field: () => this.renderRoot.querySelector<HTMLInputElement | HTMLTextAreaElement>('input, textarea'),
      show: (view) => void this.#show(view),
      showFirst: () => void (this.isOpen && this.#show(firstView())),
      refresh: this.refresh,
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

  /** A question or a typed name is about the room in which the dialog was opened. */
  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    const store = changed.has('store') ? changed.get('store') : this.store;
    const options = changed.get('options');
    const hasOtherOptions = options && (options.room !== this.options?.room || options.secret !== this.options.secret);
    const hasOtherRoom = store ? store.closed !== this.store?.closed : hasOtherOptions;
    if (hasOtherRoom && !this.#isErasing) this.#close();
  }

  protected override firstUpdated(): void {
    // The window cannot see the fields if the menu is within a closed shadow root.
    keepTyping(this.renderRoot, 'capture');
    this.renderRoot.addEventListener('input', (event) => event.stopPropagation());
  }

  protected override updated(): void {
    menusChanged();
  }

  protected override render() {
    const pressBackdrop = ({ target, currentTarget }: Event) => target === currentTarget && this.#close();
    return html`<button part="button" aria-haspopup="dialog" @click=${() => this.#show(firstView())}>
        ${icon('menu')}${this.words.say('menu')}
      </button>
      <dialog part="dialog" aria-labelledby="title" @close=${this.#closed} @click=${pressBackdrop}>
        ${this.#view ? this.#content(this.#view) : nothing}
      </dialog>`;
  }

  #content(view: View) {
    const { say } = this.words;
    const { told, error } = this.#outcome;
    const menu = this.#menu();
    const subtitle = view.subtitle?.(menu);
    return html`<div class="content">
      <div class="top">
        ${view.title === 'menu' ? nothing : html`<button aria-label=${say('back')} @click=${() => this.#show(firstView())}>${icon('back')}</button>`}
        ${keyed(view, html`<h2 id="title" tabindex="-1">${subtitle ? html`<small>${say(view.title)}</small> <bdi>${subtitle}</bdi>` : say(view.title)}</h2>`)}
        <button aria-label=${say('close')} @click=${this.#close}>${icon('close')}</button>
      </div>
      <div class="view">${keyed(view, view.content(menu))}</div>
      <div class="outcome">
        <div aria-live="polite">${told ? html`<p part="notice">${told.map((name) => say(name)).join(' ')}</p>` : nothing}</div>
        <div role="alert">${error === undefined ? nothing : html`<p part="notice">${icon('warning')}${this.words.explain(error)}</p>`}</div>
        ${this.#action ? html`<progress aria-label=${say('working')} value=${this.#action.done ?? nothing}></progress>` : nothing}
      </div>
    </div>`;
  }
}
