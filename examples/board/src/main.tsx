import './errors.js';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { Store } from 'tabring';
import { openFiles } from 'tabring/files';
import { Board } from './board.tsx';
import { followRoom, roomOptions } from './room.js';

const signaling: string = import.meta.env.VITE_SIGNALING || location.origin.replace('http', 'ws');
const options = roomOptions('board', { signaling: signaling !== 'false' && signaling });

async function onOpen(store: Store<Uint8Array>) {
  followRoom(store);
  openFiles(store).holdAll().catch(console.warn); // each device stores each photo, and passes it on
  Object.assign(globalThis, { tabring: store }); // for the browser's console, and for the tests
  if (import.meta.env.DEV) {
    const { mountInspector } = await import('tabring/inspector');
    mountInspector(store);
  }
}

createRoot(document.querySelector('main') ?? document.body).render(
  <StrictMode>
    <Board options={options} onOpen={onOpen} />
  </StrictMode>,
);

if (import.meta.env.PROD) {
  // Without the invitation, which would stay in the cache.
  const page = location.pathname + location.search;
  const files = [page, ...[...document.styleSheets].flatMap(({ href }) => href ?? []), import.meta.url];
  navigator.serviceWorker?.register('offline.js').catch(console.warn);
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage(files));
}
