import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { Board } from './board.tsx';

const room = location.hash.replace(/^#(\/r\/)?/, '') || 'board';
const signaling = import.meta.env.VITE_SIGNALING || location.origin.replace('http', 'ws');
addEventListener('hashchange', () => location.reload());

createRoot(document.querySelector('main') ?? document.body).render(
  <StrictMode>
    <Board room={room} signaling={signaling !== 'false' && signaling} />
  </StrictMode>,
);

if (import.meta.env.PROD) {
  const files = [location.href, ...[...document.styleSheets].flatMap(({ href }) => href ?? []), import.meta.url];
  navigator.serviceWorker?.register('offline.js').catch(console.warn);
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage(files));
}
