/** The shell: reads the route, keeps the store of its room open, and shows the page that was asked for. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { type AddWinsMap, createSecret, type Store } from '../src/index.ts';
import { isClosed, nameOfRoom } from '../src/room/invitations/invitation-url.ts';
import type { ReplayOffer } from './replay/offer.ts';
import { enterRoom, invitationTo, secretOf, secretReplaced } from './routes/room-secrets.ts';
import {
  cutShort,
  formatRoute,
  newRoom,
  parseRoute,
  type RingRoute,
  type RoomRoute,
  type Route,
} from './routes/router.ts';
import type { Announcement, Announcer } from './shell/announce.ts';
import { FocusKeeper } from './shell/focus-keeper.ts';
import { HelperStart } from './shell/helper-start.ts';
import './shell/invite.ts';
import { NewerPage } from './shell/newer-page.ts';
import { showInTabStrip } from './shell/tab-strip.ts';
import { applyTheme, nextTheme, storedTheme, type Theme, themeIcon, themeLabel } from './shell/theme-choice.ts';
import './shell/status-line.ts';
import './shop/shop.ts';
import { appStyles } from './app-styles.ts';
import { keepCart, keepUsedCart, lastCart, usedCartBeside } from './routes/last-cart.ts';
import { hasRoom } from './routes/stored-rooms.ts';
import { cartKey } from './shop/cart-session.ts';
import { isClassRoom, takeTeacherKey } from './state/class-rooms.ts';
import { outageSeconds } from './state/outages.ts';
import { hasLeft } from './state/reachability.ts';
import { type OpenClassroom, type OpenSession, type OpenStore, RoomController } from './state/room-controller.ts';
import type { RoomModel } from './state/room-model.ts';
import { icon } from './theme/icons.ts';
import { withWholeOptions } from './theme/options.ts';
import { base, controls } from './theme/shared.ts';
import { explained } from './words/errors.ts';
import { chooseLanguage, languages, shownLanguage } from './words/language.ts';

const waiting = (words: TemplateResult) =>
  html`<section class="card wait" aria-live="polite"><div class="pulse" aria-hidden="true"></div>${words}</section>`;

const joining = () =>
  html`<h1>${msg('Joining the room…')}</h1><p class="soft">${msg('Looking for the other tabs.')}</p>`;

/** If opening takes long: what the tab is waiting for, and what to do about it. */
const slow = {
  storage: () => html`<h1>${msg('Waiting for this browser’s storage…')}</h1>
    <p>${msg('The browser has not opened this tab’s database yet.')}</p>
    <p class="soft">${msg('If this continues, close other tabs of this page or restart the browser.')}</p>`,
  introducer: () => html`<h1>${msg('Waiting for the server…')}</h1>
    <p>${msg('The signaling server, which connects the tabs in a room, has not accepted this tab yet. This page keeps trying.')}</p>
    <p class="soft">${msg(html`Check that you are online. If you run Tabring yourself, see whether <span class="mono">npm start</span> is still running.`)}</p>`,
  ring: () => html`<h1>${msg('Waiting for the other tabs…')}</h1>
    <p>${msg('This tab is waiting for the list of tabs in this room, and for its own storage.')}</p>`,
} as const;

const openClassroom: OpenClassroom = async (...all) => (await import('./optional-parts.ts')).openClassroom(...all);
const openHelpers = async (real: Store<unknown>) => (await import('./optional-parts.ts')).openHelpers(real);

export class App extends LitElement {
  static override styles = [base, controls, appStyles];
  static override properties = {
    open: { attribute: false },
    hash: { attribute: false },
    rest: { attribute: false },
    arrival: { state: true },
    theme: { state: true },
    route: { state: true },
  };
  /** How a room's store is opened; the gallery opens a prepared one. */
  declare open: OpenStore | undefined;
  /** An address to use in place of the browser's own. */
  declare hash: string | undefined;
  /** Resolves with whether the ring and the lessons have been loaded; the gallery has no lessons. */
  declare rest: Promise<boolean> | undefined;
  declare arrival: Arrival;
  declare theme: Theme;
  declare route: Route;
  #stores: RoomController | undefined;
  readonly #helpers = new HelperStart(this, async () => this.#stores?.help(openHelpers));
  readonly #newer = new NewerPage(this);
  /** The cart that the ring leads back to. */
  #cart = 'main';
  /** The last cart of each room since this page was loaded: Back may lead to another room. */
  readonly #carts = new Map<string, string>();

  constructor() {
    super();
    this.theme = storedTheme();
    this.arrival = 'there';
    this.route = { page: 'home' };
    applyTheme(this.theme);
    updateWhenLocaleChanges(this);
    new FocusKeeper(this, () => this.renderRoot.querySelector('main'));
  }

  override connectedCallback(): void {
    super.connectedCallback();
    for (const type of ['hashchange', secretReplaced]) window.addEventListener(type, this.#arrive);
    this.addEventListener('announce', this.#announce);
    for (const type of ['navigate', 'readdress']) this.addEventListener(type, this.#navigate);
    // Before the pressed control does anything: it may save something.
    this.addEventListener('click', this.#follow, { capture: true });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    for (const type of ['hashchange', secretReplaced]) window.removeEventListener(type, this.#arrive);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('rest') && this.rest) {
      this.arrival = 'coming';
      void this.rest.then((isThere) => {
        this.arrival = isThere ? 'there' : 'failed';
      });
    }
    if (!this.#stores && this.open) {
      this.#stores = new RoomController(this, this.open, openClassroom, this.#label);
      this.#arrive();
    } else if (changed.has('hash')) this.#arrive();
    if (this.#stores?.session.state === 'open') this.#helpers.follow(this.#stores.session);
  }

  protected override updated(): void {
    const { route } = this;
    const session = this.#stores?.session;
    if (session?.state === 'open') void this.#findSpelledCart(session);
    this.toggleAttribute('data-large', route.page === 'ring' && route.large === true);
    this.#label(session?.state === 'open' ? session.model : undefined);
  }

  readonly #label = (model: RoomModel | undefined): void => {
    const { route } = this;
    const room = 'room' in route ? [nameOfRoom(route.room)] : [];
    const title = route.page === 'home' ? 'Tabring' : [titleOf(route.page), ...room, 'Tabring'].join(' · ');
    showInTabStrip(title, 'room' in route ? model : undefined, this.theme);
  };

  /** Follows the address; if it names no room, makes one. */
  readonly #arrive = (): void => {
    const asked = parseRoute(this.hash ?? location.hash);
    if (asked.page === 'states') return;
    if (asked.page === 'home') {
      const room = newRoom((bytes) => crypto.getRandomValues(bytes));
      this.#helpers.made(room);
      // The helpers load while the store opens. If that fails, the page says so when it adds them.
      import('./optional-parts.ts').catch(() => undefined);
      location.replace(formatRoute({ page: 'cart', room, cart: 'main', secret: createSecret() }));
      return;
    }
    const isReal = this.hash === undefined;
    if (isReal && 'room' in asked && asked.spelled !== undefined) return void this.#findSpelled(asked);
    const route = this.#invited(asked);
    if (isReal) showAddress(route);
    const room = this.#follows(route);
    const isMove = this.route.page !== 'home' && this.route.page !== route.page;
    this.route = route;
    if (room !== undefined) this.#stores?.show(room);
    if (!isMove) return;
    void this.updateComplete.then(() => {
      // The focus alone would scroll a long page to its middle, past the way back.
      this.renderRoot.querySelector('main')?.focus({ preventScroll: true });
      scrollTo(0, 0);
    });
  };

  /** Chooses the cart, and the room to open. While lessons are shown the node stays open, also after a reload. */
  #follows(route: ShownRoute): string | undefined {
    const session = this.#stores?.session;
    const here = session && 'room' in session ? session.room : undefined;
    const isReal = this.hash === undefined;
    const last = isReal && here === undefined ? lastCart() : undefined;
    if (route.page === 'learn') {
      if (!last || (isClosed(last.room) && enterRoom(last) === undefined)) return undefined;
      this.#cart = last.cart;
      return last.room;
    }
    if (!('room' in route)) return undefined;
    if (route.page === 'cart') this.#cart = route.cart;
    else if (route.room !== here)
      this.#cart = last?.room === route.room ? last.cart : (this.#carts.get(route.room) ?? 'main');
    this.#carts.set(route.room, this.#cart);
    if (isReal) keepCart({ room: route.room, cart: this.#cart });
    return route.room;
  }

  /** If this browser has a room from before names were tidied, the old spelling still leads to it. */
  async #findSpelled({ spelled = '', ...route }: RoomRoute): Promise<void> {
    const { hash } = location;
    const room = (await hasRoom(spelled)) ? spelled : route.room;
    if (location.hash !== hash) return;
    history.replaceState(null, '', formatRoute({ ...route, room }));
    this.#arrive();
  }

  /** The same for carts, which are stored in the room. */
  async #findSpelledCart({ store }: OpenSession): Promise<void> {
    if (this.route.page !== 'cart' || this.route.spelledCart === undefined) return;
    const { spelledCart, ...route } = this.route;
    this.route = route;
    const found = await store.get(cartKey(spelledCart)).catch(() => undefined);
    if (!found?.values.length || this.route !== route) return;
    history.replaceState(null, '', formatRoute({ ...route, cart: spelledCart }));
    this.#arrive();
  }

  /** If an address of an earlier build lacks the secret, this browser has stored it. */
  #invited(route: ShownRoute): ShownRoute {
    if (!('room' in route) || !isClosed(route.room)) return route;
    const before = secretOf(route.room);
    const secret = enterRoom(route);
    if (secret === undefined) return { page: 'wrong', hash: formatRoute(route), why: cutShort() };
    if (takeTeacherKey(route.room, this.hash ?? location.hash) || secret !== before) this.#stores?.leave();
    return { ...route, secret };
  }

  readonly #follow = (): void => {
    const session = this.#stores?.session;
    if (session?.state === 'open') session.eventLog.follow();
  };

  /** `readdress`: the same view with more in its address, which replaces the old one in the history. */
  readonly #navigate = (event: Event): void => {
    if (!(event instanceof CustomEvent) || typeof event.detail !== 'string') return;
    if (this.hash !== undefined) this.hash = event.detail;
    else if (event.type === 'navigate') location.hash = event.detail;
    else {
      history.replaceState(null, '', event.detail);
      this.#arrive();
    }
  };

  readonly #announce = (event: Event): void => {
    if (!(event instanceof CustomEvent)) return;
    const { detail }: CustomEvent<Announcement> = event;
    this.renderRoot.querySelector<Announcer>('tb-announcer')?.say(detail);
  };

  readonly #record = ({ detail }: CustomEvent<AddWinsMap>): void => {
    // The element may not be loaded yet.
    this.renderRoot.querySelector<Element & Partial<ReplayOffer>>('tb-replay-offer')?.noteSaving?.(detail);
  };

  readonly #turnTheme = (): void => {
    this.theme = nextTheme(this.theme);
    applyTheme(this.theme);
  };

  readonly #addHelpers = (): void => void this.#helpers.add();

  protected override render() {
    const { route } = this;
    if (route.page === 'wrong') return wrongAddress(route);
    if (route.page === 'home' || route.page === 'states') return nothing;
    const session = this.#stores?.session;
    const open = session?.state === 'open' && !this.#helpers.isAwaited ? session : undefined;
    // The lessons stay while the room is shown, with the goal that the reader has taken along.
    const lessons = html`<tb-learn .route=${route} .session=${session} .keyName=${cartKey(this.#cart)}></tb-learn>`;
    return html`
      ${this.#header(route)}
      ${open ? this.#status(open, route) : nothing}
      <main id="main" tabindex="-1" @add-helpers=${this.#addHelpers}>
        ${open ? nothing : this.#newer.notice()}
        ${'room' in route ? lessons : this.#arrived(route.page === 'replay' ? html`<tb-replay .packed=${route.packed}></tb-replay>` : lessons)}
        ${open ? this.#shop(open, route.page === 'cart') : nothing}
        ${'room' in route ? this.#main(route) : nothing}
      </main>
      ${'room' in route ? about(this.rest && this.arrival === 'there') : nothing}
      <tb-announcer></tb-announcer>`;
  }

  /** This is not a link, because the hash is the page's address. */
  readonly #skip = (): void => {
    this.renderRoot.querySelector<HTMLElement>('main')?.focus();
  };

  #header(route: RoomRoute | RoomlessRoute) {
    const session = this.#stores?.session;
    const room = 'room' in route ? route.room : session && 'room' in session ? session.room : undefined;
    const other = shownLanguage() === 'en' ? 'de' : 'en';
    const short = other.toUpperCase();
    const theme = themeLabel(this.theme);
    const tab = (page: 'cart' | 'ring' | 'learn', hash: string, label: string) =>
      html`<a href=${hash} aria-current=${route.page === page ? 'page' : 'false'} @click=${this.#stay}>${label}</a>`;
    return html`<header>
      <button class="skip" @click=${this.#skip}>${msg('Skip to the content')}</button>
      <div class="brand">
        <svg viewBox="0 0 32 32" aria-hidden="true"><g fill="none" stroke-width="6">
          <path d="M16 5a11 11 0 0 1 9.530 5.500" class="arc-b" /><path d="M26.800 14.600A11 11 0 0 1 18.600 26.700" class="arc-a" /><path d="M14.100 26.800A11 11 0 0 1 13.100 5.400" class="arc-c" />
        </g></svg>
        <span class="wordmark">Tabring</span>
        ${room === undefined ? nothing : html`<span class="room"><span class="hidden-text">${msg('Room')} </span>${nameOfRoom(room)}</span>`}
      </div>
      <nav aria-label=${msg('Pages')}>
        ${tab('cart', room === undefined ? formatRoute({ page: 'home' }) : invitationTo({ page: 'cart', room, cart: this.#cart }), msg('Shop'))}
        ${room === undefined ? nothing : tab('ring', invitationTo({ page: 'ring', room, key: cartKey(this.#cart) }), msg('Ring'))}
        ${this.rest ? tab('learn', formatRoute({ page: 'learn' }), msg('Lessons')) : nothing}
      </nav>
      <div class="choices">
        <button class="plain" lang=${other} aria-label="${short}, ${languages[other]}" title=${languages[other]} @click=${() => chooseLanguage(other)}>${short}</button>
        <button class="plain" data-repeats aria-label=${theme} title=${theme} @click=${this.#turnTheme}>${icon(themeIcon[this.theme])}</button>
      </div>
    </header>`;
  }

  /** In the gallery, links stay within the shown page. */
  readonly #stay = (event: Event): void => {
    if (this.hash === undefined || !(event.currentTarget instanceof HTMLAnchorElement)) return;
    event.preventDefault();
    this.hash = event.currentTarget.hash;
  };

  /** It stays while the lessons are shown, because its parts record a split and follow the teacher. */
  #status(session: OpenSession, route: RoomRoute | RoomlessRoute) {
    const { room, classroom } = session;
    const link = this.#invitation(room);
    const keyName = cartKey(this.#cart);
    const replace = isClosed(room) && classroom?.mayCommand !== false ? () => session.store.rotate() : undefined;
    const ofClass = html`<tb-class-note slot="note" .session=${session}></tb-class-note>
      <tb-class .session=${session} .route=${route} .keyName=${keyName} .link=${link}></tb-class>`;
    return html`<tb-status ?hidden=${!('room' in route) && !classroom} .session=${session} .offersHeal=${route.page !== 'cart'}
      .helpersError=${this.#helpers.error} .follow=${this.#stay} @add-helpers=${this.#addHelpers} @remove-helpers=${() => this.#helpers.remove(session)}>
      ${this.#newer.isThere ? html`<span slot="note">${msg('Update available')}</span>` : nothing}
      ${this.#newer.notice()}
      ${classroom ? ofClass : nothing}
      <tb-replay-offer slot="action" .session=${session} .keyName=${keyName}></tb-replay-offer>
      <tb-invite slot="invite" .link=${link} .replace=${replace}></tb-invite>
    </tb-status>`;
  }

  /** Opens the shown cart in another tab. */
  #invitation(room: string): string {
    const invitation = new URL(invitationTo({ page: 'cart', room, cart: this.#cart }), location.href);
    invitation.search = '';
    return invitation.href;
  }

  /** A part of the page that is loaded after the first script. */
  #arrived(page: TemplateResult) {
    if (this.arrival === 'there') return page;
    return html`<section class="card wait" role=${this.arrival === 'failed' ? 'alert' : 'status'}>
      ${
        this.arrival === 'coming'
          ? html`<h1>${msg('Loading this part of the page…')}</h1>`
          : html`<h1>${msg('This part of the page could not be loaded')}</h1>
            <p>${msg('The server did not respond.')}</p>
            <p class="soft">${msg('Check that it is running, then reload this page. Your cart is kept.')}</p>`
      }
    </section>`;
  }

  /** A tab that has left the ring knows nothing new of it, and cannot change it. */
  #ring(session: OpenSession, route: RingRoute) {
    if (hasLeft(session.view)) return goneFromRing();
    if (route.large)
      return this.#arrived(
        html`<tb-projector .session=${session} .keyName=${route.key ?? cartKey(this.#cart)} .link=${this.#invitation(session.room)}></tb-projector>`,
      );
    return this.#arrived(html`<tb-ring .session=${session} .route=${route}></tb-ring>`);
  }

  /** The shop stays while other pages are shown, because only it knows the receipt, the cut and the merge. It gets no new views meanwhile. */
  #shop(session: OpenSession, isShown: boolean) {
    const given = guard([isShown ? session : session.store], () => session);
    const shown = this.hash === undefined ? { room: session.room, cart: this.#cart } : undefined;
    return html`<tb-shop .session=${given} cart=${this.#cart} ?hidden=${!isShown} .earlier=${shown && usedCartBeside(shown)}
      @cart-used=${() => shown && keepUsedCart(shown)} @cart-saving=${this.#record}></tb-shop>`;
  }

  #main(route: RoomRoute) {
    const session = this.#stores?.session;
    switch (session?.state) {
      case undefined:
      case 'none':
        return nothing;
      case 'opening':
        return waiting(session.slow ? slow[session.waitsFor]() : joining());
      case 'failed':
        return html`<section class="card wait" role="alert">
          <h1>${msg('This tab could not join')}</h1>
          <p>${withWholeOptions(explained(session.error))}</p>
          ${session.again ? html`<p class="soft">${msg('This page keeps trying.')}</p>` : nothing}
          <button class="primary" @click=${() => this.#stores?.retry()}>${msg('Try again')}</button>
        </section>`;
      case 'killed':
        return html`<section class="card wait" role="alert" data-testid="killed">
          <h1>${msg('This tab was stopped')}</h1>
          <p>${isClassRoom(session.room) ? msg('The teacher is demonstrating a crash.') : msg('Another tab of this room is demonstrating a crash.')} ${msg('Your cart is safe, on this device and in the other tabs.')}</p>
          <p class="soft">${msg(str`This tab restarts automatically after ${outageSeconds} s.`)}</p>
          <button class="primary" @click=${() => this.#stores?.retry()}>${msg('Start it now')}</button>
        </section>`;
      case 'open':
        if (this.#helpers.isAwaited) return waiting(joining());
        return route.page === 'ring' ? this.#ring(session, route) : nothing;
      default:
        return session satisfies never;
    }
  }
}

const goneFromRing = () =>
  html`<section class="card wait" data-testid="left">
    <h1>${msg('This tab has left the room')}</h1>
    <p>${msg('Reload this page to join again.')}</p>
    <button class="primary" @click=${() => location.reload()}>${msg('Reload')}</button>
  </section>`;

/** The address bar is the invitation: it has the whole link, without parameters that others have added. */
function showAddress(route: ShownRoute): void {
  const hash = formatRoute(route);
  if (location.hash !== hash || location.search)
    history.replaceState(null, '', document.URL.replace(/[?#].*/s, '') + hash);
}

/** `isWhole`: all parts of the page are loaded. */
const about = (isWhole = false) => html`<footer class="soft small">
  <p>${msg('Each tab stores part of the data and exchanges it directly with the other tabs. The server only introduces the tabs to each other.')}</p>
  ${isWhole ? forTeachers() : nothing}
</footer>`;

const forTeachers = () =>
  html`<p class="row">${msg('Showing this to a class?')} ${
    isSecureContext
      ? html`<button class="compact" @click=${openTeachersRoom}>${msg('Open a teacher’s room')}</button>`
      : html`<span>${withWholeOptions(msg('A teacher’s room needs https: start the server with “npm start -- --https”.'))}</span>`
  }</p>`;

async function openTeachersRoom(): Promise<void> {
  location.hash = await (await import('./optional-parts.ts')).newTeachersRoom();
  scrollTo(0, 0);
}

type ShownRoute = Exclude<Route, { page: 'home' | 'states' }>;
type RoomlessRoute = Extract<Route, { page: 'learn' | 'replay' }>;
type Arrival = 'coming' | 'there' | 'failed';

const titleOf = (page: Exclude<Route['page'], 'home'>): string =>
  ({
    cart: msg('Cart'),
    ring: msg('Ring'),
    learn: msg('Lessons'),
    replay: msg('Replay'),
    states: msg('States'),
    wrong: msg('Page not found'),
  })[page];

/** Opens no room, because the reader wanted another one. */
const wrongAddress = ({ why }: Extract<Route, { page: 'wrong' }>) =>
  html`<main id="main" tabindex="-1"><section class="card wait" role="alert" data-testid="wrong-address">
    <h1>${msg('There is no page at this URL')}</h1>
    <p>${why}</p>
    <p class="soft">${msg('Check the URL or ask for the link again. Email apps sometimes truncate long links.')}</p>
    <a class="button primary" href="#/">${msg('Open a new room')}</a>
  </section></main>`;

customElements.define('tb-app', App);

declare global {
  interface HTMLElementTagNameMap {
    'tb-app': App;
  }
}
