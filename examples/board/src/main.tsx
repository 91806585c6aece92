import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { pageInvitation, type Store } from 'tabring';
import { freeUnusedFiles, openTransfers } from 'tabring/files';
import { Board } from './board.tsx';

if (import.meta.env.PROD) navigator.serviceWorker?.register('offline.js').catch(console.warn);
import('tabring/elements').catch(console.warn); // the badge and the menu load while the room opens

const signaling: string | undefined = import.meta.env.VITE_SIGNALING;
const options = {
  ...pageInvitation('board', { sealed: true }),
  keep: 'auto',
  ...(signaling ? { signaling: signaling !== 'false' && signaling } : {}),
};

/** If two users edit one field at once, the badge lets them choose. A position would mean nothing to them. */
const labelField = (field: string) => field !== 'position' && field;

async function onOpen(store: Store<Uint8Array>) {
  const transfers = openTransfers(store);
  // They are in index.html, so they also work if a damaged link keeps React from starting.
  Object.assign(document.querySelector('tabring-badge') ?? {}, { store, options, transfers, labelField });
  Object.assign(document.querySelector('tabring-room-menu') ?? {}, { store, options });
  if (!options.readOnly) freeUnusedFiles(store, ['card/']).catch(console.warn); // photos that no card has named for 30 days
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
