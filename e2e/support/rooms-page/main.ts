/** A React page with a list, the badge and the menu. It opens the room of `pageInvitation`, until `roomsPage.show` names another. */
import { createElement, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { type UsedCollection, useCollection, useStore, useSync } from '../../../src/bindings/react.ts';
import { eraseRoom, type Invitation, pageInvitation, type Store, type SyncState } from '../../../src/index.ts';
import '../../../web/elements/index.ts';

/** How the page comes to its room. */
export interface Way {
  /** The hooks get `store`, and not the result of `useStore`. */
  readonly passesStore?: boolean;
  /** The page lacks this part until its fetch has an answer. */
  readonly fetches?: 'options' | 'secret';
  /** The page keeps these three rooms open, and picks one of them. */
  readonly among?: readonly Invitation[];
}

declare global {
  /** As of the last render. */
  var roomsPage: {
    readonly store: Store<unknown> | undefined;
    readonly list: UsedCollection<object>;
    readonly sync: SyncState;
    show(room: Invitation, way?: Way): void;
    erase(): Promise<void>;
  };
}

const root = createRoot(document.body.appendChild(document.createElement('main')));

const optionsOf = (room: Invitation | undefined) => room && { ...room, keep: true };

function useOpening(room: Invitation, { fetches, among = [] }: Way) {
  const missing: object = { secret: undefined };
  const known = { options: undefined, secret: { ...room, ...missing }, all: room };
  const single = useStore(optionsOf(among.length === 0 ? known[fetches ?? 'all'] : undefined));
  const several = [useStore(optionsOf(among[0])), useStore(optionsOf(among[1])), useStore(optionsOf(among[2]))];
  return several[among.findIndex(({ secret }) => secret === room.secret)] ?? single;
}

function App({ room, way }: { room: Invitation; way: Way }) {
  const options = { ...room, keep: true };
  const opening = useOpening(room, way);
  const { store } = opening;
  const source = way.passesStore ? store : opening;
  const list = useCollection<object>(source, 'item/');
  globalThis.roomsPage = { store, list, sync: useSync(source), show, erase: () => eraseRoom(options) };
  return createElement(
    'div',
    null,
    createElement('tabring-badge', { store }),
    createElement('tabring-room-menu', { store, options, name: 'list' }),
    createElement('input', { 'aria-label': 'Draft' }),
    createElement('a', { href: '#help' }, 'Help'),
  );
}

function render(room: Invitation, way: Way = {}): void {
  flushSync(() => root.render(createElement(StrictMode, null, createElement(App, { room, way }))));
}

function show(room: Invitation, way?: Way): void {
  sessionStorage.setItem('shown', JSON.stringify(room));
  render(room, way);
}

render(JSON.parse(sessionStorage.getItem('shown') ?? 'null') ?? pageInvitation('list'));
