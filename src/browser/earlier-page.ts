/**
 * The service worker of the template `board` of 1.1.0 takes the page from the network, and shows an earlier copy while offline. That copy
 * cannot open a database that this build has upgraded. So the present page replaces it before a database opens ([APP-1]).
 */

const cacheName = 'board';
const anyVariant = { ignoreSearch: true, ignoreVary: true };
/** In ms. The store then opens all the same. */
const patienceMs = 10_000;

/** Never rejects. */
export async function replaceEarlierPage(): Promise<void> {
  try {
    if (!globalThis.document || !navigator.serviceWorker?.controller) return;
    await Promise.race([replace(), new Promise((resolve) => setTimeout(resolve, patienceMs))]);
  } catch {
    // The next visit tries again.
  }
}

async function replace(): Promise<void> {
  const earlier = await (await caches.match(location.href, { cacheName, ...anyVariant }))?.text();
  if (earlier === undefined) return;
  const tags = document.querySelectorAll('script[src], link[rel=stylesheet], link[rel=modulepreload]');
  const files = Array.from(tags, (tag) => tag.getAttribute('src') ?? tag.getAttribute('href') ?? '');
  const missing = files.filter((file) => !file.includes('//') && !earlier.includes(file));
  if (missing.length === 0) return;
  // The browser has just loaded these, so the network may be gone by now.
  const loaded = (url: string) => new Request(url, { cache: 'force-cache' });
  const cache = await caches.open(cacheName);
  await cache.addAll(missing.map(loaded));
  const page = await fetch(loaded(location.href));
  if (page.ok) for (const key of await cache.keys(location.href, anyVariant)) await cache.put(key, page.clone());
}
