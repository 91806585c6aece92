/** Answers the requests of a tab from the build of that tab. */
import { type FetchEvent, scope } from './globals.ts';
import { ownKeyFor } from './own-build.ts';
import { login } from './pages.ts';
import { fileOf, keyIn, stored } from './stored-builds.ts';
import { assign, buildOfTab, knownBuildOf } from './tabs.ts';

export function answerRequest(event: FetchEvent): void {
  const { request, clientId, resultingClientId } = event;
  // A stream that never ends would keep the next worker from taking over.
  const isStream = request.headers.get('Accept') === 'text/event-stream';
  if (request.method !== 'GET' || !request.url.startsWith(scope) || isStream) return;
  // The store asks whether the host shows a login in place of the page.
  if (new URL(request.url).searchParams.has(login)) return;
  const ownKey = ownKeyFor(event);
  const url = ownKey === undefined ? request.url.replace(/[?#].*/, '') : fileOf(ownKey).url;
  // A worker must decide at once whether it answers. Just after its start, it cannot rule out a file of an earlier build.
  const known = knownBuildOf(clientId);
  if (ownKey !== undefined || known === undefined || keyIn(known, url) !== undefined) event.respondWith(answer());

  async function answer(): Promise<Response> {
    const build = await buildOfTab(clientId);
    event.waitUntil(assign(resultingClientId, build));
    const withoutNetwork = async () => (await stored(ownKey)) ?? Response.error();
    return (await stored(keyIn(build, url))) ?? fetch(request).catch(withoutNetwork);
  }
}
