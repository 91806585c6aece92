/** A React page with a list, the badge and the menu. It opens the room of `pageInvitation`, until `roomsPage.show` names another. */
import { createElement, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { type FullUsedCollection, useCollection, useStore, useSync } from '../../../src/bindings/react.ts';
import { eraseRoom, type Invitation, pageInvitation, type Store, type SyncState } from '../../../src/index.ts';
import '../../../web/elements/index.ts';

declare global {
  /** As of the last render. */
  var roomsPage: {
    readonly store: Store<unknown> | undefined;
    readonly list: FullUsedCollection<object>;
    readonly sync: SyncState;
    show(room: Invitation): void;
    erase(): Promise<void>;
  };
}

const root = createRoot(document.body.appendChild(document.createElement('main')));

function App({ room }: { room: Invitation }) {
  const options = { ...room, keep: true };
  const { store } = useStore(options);
  const list = useCollection<object>(store, 'item/');
  globalThis.roomsPage = { store, list, sync: useSync(store), show, erase: () => eraseRoom(options) };
  return createElement(
    'div',
    null,
    createElement('tabring-badge', { store }),
    createElement('tabring-room-menu', { store, options, name: 'list' }),
    createElement('input', { 'aria-label': 'Draft' }),
    createElement('a', { href: '#help' }, 'Help'),
  );
}

function render(room: Invitation): void {
  flushSync(() => root.render(createElement(StrictMode, null, createElement(App, { room }))));
}

function show(room: Invitation): void {
  sessionStorage.setItem('shown', JSON.stringify(room));
  render(room);
}

render(JSON.parse(sessionStorage.getItem('shown') ?? 'null') ?? pageInvitation('list'));
