/**
 * Stores the page in the browser, which then opens it without the server ([HOST-2]). Invariant: all tabs use the files of one
 * build; a newer build waits until a tab asks for it.
 */
import { addPlugins, precacheAndRoute } from 'workbox-precaching';

interface FetchEvent {
  readonly request: Request;
  respondWith(response: Response): void;
}

/** The page's build fills it in. `revision`: null if the file's name contains it. */
declare const builtFiles: { readonly url: string; readonly revision: string | null }[];
declare const registration: { readonly scope: string };
declare function skipWaiting(): Promise<void>;
declare function addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
declare function addEventListener(type: 'message', listener: (event: MessageEvent) => void): void;

// If the `#` of a link was encoded on its way, the link asks for a page that does not exist.
addEventListener('fetch', (event) => {
  const { mode, url } = event.request;
  const [, own] = /^%(?:25)*23(.*)$/i.exec(url.replace(registration.scope, '')) ?? [];
  if (mode === 'navigate' && own !== undefined) event.respondWith(Response.redirect(`${registration.scope}#${own}`));
});

// Workbox would download each file that the page has just loaded a second time. The server only has to confirm the browser's copy.
addPlugins([
  {
    requestWillFetch: async ({ request }) =>
      request.cache === 'reload' ? new Request(request, { cache: 'no-cache' }) : request,
  },
]);

// No file depends on parameters, and programs that pass on a link add some.
precacheAndRoute(builtFiles, { ignoreURLParametersMatching: [/^/] });

addEventListener('message', ({ data }) => {
  // The demo of 1.1.0 says 'replace'.
  if (data?.type === 'SKIP_WAITING' || data === 'replace') void skipWaiting();
});
