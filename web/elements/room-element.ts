/** The base of the badge and the menu. Invariant: an element listens only while it is on a page, and only to its present properties. */
import { LitElement, type PropertyDeclarations, type PropertyValues } from 'lit';
import { openSync } from '../../src/index.ts';
import { attachmentsOf, forElementsOf } from '../../src/store/internals.ts';
import { ignoreSecondClicks } from '../room-parts/second-clicks.ts';
import type { RoomProperties } from './api.ts';
import { isSavedSoon } from './saving.ts';
import { languageOf, Words } from './words.ts';

export abstract class RoomElement extends LitElement implements RoomProperties {
  static override properties: PropertyDeclarations = {
    store: { attribute: false },
    options: { attribute: false },
    texts: { attribute: false },
  };
  declare store: RoomProperties['store'];
  declare options: RoomProperties['options'];
  declare texts: RoomProperties['texts'];
  protected words = new Words('');
  protected readonly refresh = (): void => this.requestUpdate();
  readonly #languages = new MutationObserver(this.refresh);
  #listening: AbortController | undefined;

  protected get storeOptions(): RoomProperties['options'] {
    return this.options ?? (this.store ? forElementsOf(this.store).openedWith : undefined);
  }

  /** Adds all listeners, until the signal aborts. */
  protected abstract listen(store: RoomProperties['store'], signal: AbortSignal): void;

  override connectedCallback(): void {
    super.connectedCallback();
    ignoreSecondClicks(this);
    for (const root of [document, this.getRootNode()])
      this.#languages.observe(root, { subtree: true, attributeFilter: ['lang'] });
    this.listenAgain();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#languages.disconnect();
    this.#listening?.abort();
  }

  protected override willUpdate(changed: PropertyValues): void {
    this.words = new Words(languageOf(this), this.texts);
    if (changed.has('store')) this.listenAgain();
  }

  protected listenAgain(): void {
    const { store } = this;
    if (store && typeof store.view !== 'function')
      throw new TypeError(
        `<${this.localName}>: "store" is not a store: set it to the result of \`await openStore(…)\``,
      );
    this.#listening?.abort();
    this.#listening = new AbortController();
    if (!this.isConnected) return;
    const { signal } = this.#listening;
    // A look at the store would start its node before the page has painted its list ([STO-40]).
    const starting = store ? attachmentsOf(store).starting() : undefined;
    this.listen(starting ? undefined : store, signal);
    void starting?.then(() => {
      if (!signal.aborted) this.listenAgain();
      this.refresh();
    });
  }

  /** As `leavePage`. `prepare` may change the address. */
  protected reloadPage(prepare?: () => void, stay?: () => void): Promise<void> {
    return this.leavePage(() => {
      prepare?.();
      location.reload();
    }, stay);
  }

  /**
   * Waits for the writes under way, closes the store, and calls `go`. If the writes take long, it asks the user, and calls `stay`
   * if the user wants to keep them.
   */
  protected async leavePage(go: () => void, stay?: () => void): Promise<void> {
    const { store } = this;
    const isSaved = !store || store.closed.aborted || (await isSavedSoon(openSync(store)));
    if (!isSaved && !confirm(this.words.say('unsavedQuestion'))) return stay?.();
    await store?.close().catch(console.warn);
    // "Back" may bring this page out of the browser's cache, with its store closed.
    addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
    go();
  }
}
