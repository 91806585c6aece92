/**
 * The element `<tabring-inspector>`: a shell that passes its properties on to the frame. Invariant: this module runs anywhere, and loads
 * nothing until an element is on a page.
 */
import type { Store } from '../../src/index.ts';
import { ignoreSecondClicks } from '../room-parts/second-clicks.ts';
import type { InspectorElement } from './api.ts';

const tag = 'tabring-inspector';

export const isStore = (given: unknown): given is Store<unknown> =>
  typeof Object(given).view === 'function' && typeof Object(given).explain === 'function';

/** A strict security policy allows no style elements, but it allows these sheets. */
export function adoptStyles(root: ShadowRoot, styles: string): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  root.adoptedStyleSheets = [sheet];
}

/** `load` defines the frame. If the page has two copies of the package, the first one's element serves both. */
export function defineInspector(load: () => Promise<unknown>): void {
  if (typeof customElements === 'undefined' || customElements.get(tag)) return;

  class Inspector extends HTMLElement implements InspectorElement {
    static readonly observedAttributes = ['store', 'room-faults'];
    readonly #root = this.attachShadow({ mode: 'open' });
    #store: InspectorElement['store'];
    #demo: unknown;
    #frame: HTMLElement | undefined;

    constructor() {
      super();
      adoptStyles(this.#root, ':host { display: block; min-inline-size: 0; } :host([hidden]) { display: none; }');
      ignoreSecondClicks(this.#root);
    }

    get store(): InspectorElement['store'] {
      return this.#store;
    }

    set store(store: InspectorElement['store']) {
      this.#store = store;
      this.#pass();
    }

    /** React 18 writes `room-faults={false}` as the text "false". */
    get roomFaults(): boolean {
      return this.hasAttribute('room-faults') && this.getAttribute('room-faults') !== 'false';
    }

    set roomFaults(isOn: boolean) {
      if (isOn) this.setAttribute('room-faults', '');
      else this.removeAttribute('room-faults');
    }

    /** Not public: the session and the address of the demo page. */
    set demo(demo: unknown) {
      this.#demo = demo;
      this.#pass();
    }

    connectedCallback(): void {
      this.#takeEarlyProperties();
      load().then(
        () => this.#show(),
        (error: unknown) => this.#root.replaceChildren(notLoaded(error)),
      );
    }

    attributeChangedCallback(name: string): void {
      // React updates its note of the props after the attributes.
      if (name === 'store') queueMicrotask(() => this.#takeStoreOfReact());
      else this.#pass();
    }

    /** A property that was set before this class was defined hides the accessor. */
    #takeEarlyProperties(): void {
      for (const name of ['store', 'roomFaults']) {
        if (!Object.hasOwn(this, name)) continue;
        const value: unknown = Reflect.get(this, name);
        Reflect.deleteProperty(this, name);
        Reflect.set(this, name, value);
      }
    }

    /**
     * React 18 turns the props of a custom element into attributes, and so does React 19 before the element is defined. The store
     * itself is then only in React's note on the element. Without that note, the frame gets the text, and says that it is no store.
     */
    #takeStoreOfReact(): void {
      const note = Object.keys(this).find((name) => name.startsWith('__reactProps$'));
      const given: unknown = note ? Object(Reflect.get(this, note)).store : this.getAttribute('store');
      if (note || !this.#store) Reflect.set(this, 'store', given);
    }

    #show(): void {
      if (this.#frame) return;
      this.#frame = document.createElement('tb-frame');
      this.#pass();
      this.#root.replaceChildren(this.#frame);
    }

    #pass(): void {
      if (this.#frame)
        Object.assign(this.#frame, { store: this.#store, roomFaults: this.roomFaults, demo: this.#demo });
    }
  }

  customElements.define(tag, Inspector);
}

function notLoaded(error: unknown): HTMLElement {
  const notice = document.createElement('p');
  notice.role = 'alert';
  notice.style.cssText = 'margin: 0; padding: 16px; background: Canvas; color: CanvasText';
  notice.textContent =
    `The inspector could not be loaded (${String(error)}). Check that the page’s server is running, and reload. If the page’s ` +
    "Content-Security-Policy has a list of trusted-types, add lit-html, and also 'allow-duplicates' if the page uses Lit.";
  return notice;
}
