// A service worker that serves each file from the network, or else as it was served last.
async function answer(request) {
  const cache = await caches.open('page');
  try {
    const response = await fetch(request);
    if (request.method === 'GET') await cache.put(request, response.clone());
    return response;
  } catch {
    return (await cache.match(request, { ignoreVary: true })) ?? Response.error();
  }
}

addEventListener('fetch', (event) => event.respondWith(answer(event.request)));
