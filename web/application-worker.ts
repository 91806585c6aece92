/** The service worker that `precache` of `tabring/vite` gives to applications: the demo's, which also replaces that of an earlier template. */
import './service-worker.ts';

declare const registration: { readonly scope: string };
declare function skipWaiting(): Promise<void>;
declare function addEventListener(type: string, listener: (event: { waitUntil(work: unknown): void }) => void): void;

/** The worker of the template `board` of 1.1.0 has the page in this cache. It asks the network first, so no tab depends on its files. */
const cacheName = 'board';
const earlierPage = () => caches.match(registration.scope, { cacheName, ignoreSearch: true, ignoreVary: true });

addEventListener('install', (event) => event.waitUntil(earlierPage().then((page) => page && skipWaiting())));
addEventListener('activate', (event) =>
  event.waitUntil(earlierPage().then((page) => page && caches.delete(cacheName))),
);
