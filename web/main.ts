/** The page's entry: opens the store of a room, and shows the page or the gallery. */
import { holdPrefix, json, openStore } from '../src/index.ts';
import { isClosed } from '../src/room/invitations/invitation-url.ts';
import type { App } from './app.ts';
import './app.ts';
import { ignoreSecondClicks } from './room-parts/second-clicks.ts';
import { replaceSecret, secretOf } from './routes/room-secrets.ts';
import { parseRoute } from './routes/router.ts';
import { allowOwnScripts } from './shell/trusted-types.ts';
import { cartPrefix } from './shop/cart-session.ts';
import { isClassRoom } from './state/class-rooms.ts';
import { forgetSide, takeSideFromUrl } from './state/other-side.ts';
import { weightIn } from './state/own-weight.ts';
import type { OpenStore } from './state/room-controller.ts';
import { showLanguage, wantedLanguage } from './words/language.ts';

allowOwnScripts();
takeSideFromUrl();
ignoreSecondClicks(document);

/** The signaling server is at the folder that the page came from. */
const signaling = new URL('.', location.href);
signaling.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';

/**
 * The rest of the page is loaded `calm` ms after the store has opened, so that the store may read and write first, and after `latest` ms in
 * any case. Among twelve tabs, opening takes seconds.
 */
const latest = 5000;
const calm = 300;
const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

let opened = (): void => undefined;
const isOpen = new Promise<void>((resolve) => {
  opened = resolve;
});

/** Each new tab owns a share at once, until the ring has this many members. Beyond that, the picture gets crowded. */
const mostArcs = 12;

const open: OpenStore = async (room, signal, onWaiting) => {
  // If the secret of a closed room is missing, opening fails: the room is never opened without one.
  let secret = isClosed(room) ? (secretOf(room) ?? '') : undefined;
  const onSecret = (successor: string): void => {
    replaceSecret(room, secret ?? '', successor);
    secret = successor;
  };
  const closed = secret === undefined ? {} : { secret, onSecret };
  // In a class, many phones come and go, so new tabs visit as in any application.
  const place = { weight: weightIn(room), membersAtOnce: isClassRoom(room) ? 0 : mostArcs };
  const store = await openStore({ room, ...closed, ...place, signaling, codec: json<unknown>(), signal, onWaiting });
  forgetSide();
  // A customer who returns alone then sees the cart. If the disk refuses the hold, the store raises an alarm.
  holdPrefix(store, cartPrefix).catch(() => undefined);
  opened();
  Object.assign(globalThis, { tabring: store });
  return store;
};

const isShop = (): boolean => ['home', 'cart'].includes(parseRoute(location.hash).page);
const leftShop = new Promise((resolve) => window.addEventListener('hashchange', (event) => isShop() || resolve(event)));
const loaded = new Promise((resolve) => window.addEventListener('load', resolve, { once: true }));

/**
 * Resolves with whether the ring, the lessons and the other languages are loaded. They come last, so that the shop opens sooner, and
 * without being asked for, so that they are there if the server goes away.
 */
const rest = (isShop() ? Promise.race([isOpen.then(() => after(calm)), after(latest), leftShop]) : loaded)
  .then(() =>
    Promise.all([
      import('./inspector/ring-route.ts'),
      import('./learn/learn.ts'),
      import('./optional-parts.ts'),
      import('./locales/de.ts'),
    ]),
  )
  .then(
    () => true,
    () => false,
  );

function show(): void {
  const route = parseRoute(location.hash);
  const shown = document.body.querySelector('tb-app, tb-gallery');
  if (route.page === 'states') {
    if (shown?.localName === 'tb-gallery') return;
    void import('./fixtures/gallery.ts');
    replace(shown, document.createElement('tb-gallery'));
  } else if (shown?.localName !== 'tb-app') {
    const app: App = document.createElement('tb-app');
    app.open = open;
    app.rest = rest;
    replace(shown, app);
  }
}

function replace(old: Element | null, element: Element): void {
  old?.remove();
  document.querySelector('.not-started')?.remove();
  document.body.append(element);
}

window.addEventListener('hashchange', show);
void showLanguage(wantedLanguage()).then(show);
