/**
 * The content of `<tabring-inspector>`. The demo has a session, an address, a status line and colours of its own. In any other page,
 * the frame supplies all four. Invariant: it changes nothing outside of itself but the store and its saved state, and those only at a press.
 */
import { msg } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Store } from '../../src/index.ts';
import { selfOf } from '../../src/store/internals.ts';
import type { Choice, Chooser, Inspected } from '../ring/inspected.ts';
import { panelNamed } from '../ring/view.ts';
import { keepTyping } from '../room-parts/keep-typing.ts';
import type { Announcement, Announcer } from '../shell/announce.ts';
import '../shell/announce.ts';
import { FocusKeeper } from '../shell/focus-keeper.ts';
import { base, controls } from '../theme/shared.ts';
import { isStore } from './element.ts';
import { frameStyles } from './frame-styles.ts';
import { savedState, saveState } from './saved-state.ts';
import { alarmList, statusLine } from './status-line.ts';
import { StoreFollower } from './store-follower.ts';

export interface Demo {
  readonly session: Inspected;
  readonly choice: Choice;
  readonly chooser: Chooser;
}

/** An application's first question is what it has stored, and where. */
const firstChoice: Choice = { show: 'key' };

function savedChoice(store: Store<unknown>): Choice {
  const { show, ...rest } = savedState(`view/${selfOf(store)}`, { show: '', key: '', node: '', find: '' });
  return { ...rest, show: panelNamed(show) ?? 'key' };
}

class Frame extends LitElement {
  static override properties = {
    store: { attribute: false },
    roomFaults: { attribute: false },
    demo: { attribute: false },
    choice: { state: true },
  };
  /** Whatever the application has passed. */
  declare store: unknown;
  declare roomFaults: boolean;
  declare demo: Demo | undefined;
  declare choice: Choice;
  #follower: StoreFollower | undefined;
  readonly #wake = (): void => this.#follower?.refresh();
  /** The first reports the end of `display: none`, the second the opening of a `<details>`. */
  readonly #observers = [new ResizeObserver(this.#wake), new IntersectionObserver(this.#wake)];
  readonly #chooser: Chooser = {
    choose: (choice) => {
      this.choice = { ...firstChoice, ...choice };
      if (isStore(this.store)) saveState(`view/${selfOf(this.store)}`, this.choice);
    },
  };

  static override styles = [base, controls, frameStyles];

  constructor() {
    super();
    this.choice = firstChoice;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (this.demo) return;
    this.toggleAttribute('data-embedded', true);
    for (const observer of this.#observers) observer.observe(this);
    document.addEventListener('visibilitychange', this.#wake);
    if (this.hasUpdated) this.#follow();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    for (const observer of this.#observers) observer.disconnect();
    document.removeEventListener('visibilitychange', this.#wake);
    this.#follow();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.demo) return;
    if (changed.has('store') && isStore(this.store)) this.choice = savedChoice(this.store);
    if (changed.has('store') || changed.has('roomFaults')) this.#follow();
    // The inspector has the colour scheme of the page. If the page names none, it has that of the system.
    const shell = this.parentNode instanceof ShadowRoot ? this.parentNode.host : this;
    this.toggleAttribute('data-system-scheme', getComputedStyle(shell).colorScheme === 'normal');
  }

  protected override firstUpdated(): void {
    if (this.demo) return;
    new FocusKeeper(this, () => this.renderRoot.querySelector('section'));
    this.addEventListener('announce', this.#announce);
    keepTyping(this, 'bubble');
  }

  #follow(): void {
    const { store } = this;
    this.#follower?.dispose();
    this.#follower = undefined;
    if (!this.isConnected || !isStore(store) || store.closed.aborted) return;
    this.#follower = new StoreFollower(store, this.roomFaults, {
      isShown: () => !document.hidden && this.checkVisibility(),
      sessionChanged: () => this.requestUpdate(),
      cutChanged: (isCut) => this.dispatchEvent(new CustomEvent('cut', { detail: isCut, bubbles: true })),
    });
  }

  readonly #announce = (event: Event): void => {
    if (!(event instanceof CustomEvent)) return;
    event.stopPropagation();
    const { detail }: CustomEvent<Announcement> = event;
    this.renderRoot.querySelector<Announcer>('tb-announcer')?.say(detail);
  };

  protected override render() {
    if (this.demo) return view(this.demo);
    return html`<section lang="en" dir="ltr" tabindex="-1" aria-label=${msg('Tabring inspector')}>
      ${this.#content()}<tb-announcer></tb-announcer>
    </section>`;
  }

  #content() {
    const { store, choice } = this;
    if (store === undefined || store === null) return notice(msg('Waiting for a store…'));
    if (!isStore(store)) return notice(msg('This is not a store. Set the “store” property to an open store.'));
    if (store.closed.aborted) return notice(msg('The store is closed.'));
    const follower = this.#follower;
    if (!follower?.session) return nothing;
    const { session, ownCuts } = follower;
    return html`${statusLine(session, ownCuts)}${alarmList(session)}
      ${keyed(store, view({ session, choice, chooser: this.#chooser }))}`;
  }
}

const view = ({ session, choice, chooser }: Demo) =>
  html`<tb-ring-view .session=${session} .choice=${choice} .chooser=${chooser}></tb-ring-view>`;

const notice = (text: string) => html`<p class="empty soft" role="status">${text}</p>`;

customElements.define('tb-frame', Frame);
