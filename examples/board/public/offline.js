// A service worker, so that the page loads without a network. The page tells it which files it has loaded.
addEventListener('message', (event) => event.waitUntil(caches.open('board').then((cache) => cache.addAll(event.data))));
addEventListener('fetch', (event) => {
  const cached = async () => (await caches.match(event.request, { ignoreVary: true })) ?? Response.error();
  event.respondWith(fetch(event.request).catch(cached));
});
