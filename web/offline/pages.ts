/** Answers navigations. Invariant: while the build is whole, only a login waits for the network. */

import { stampName } from '../../src/wire/revision.ts';
import { type FetchEvent, scope } from './globals.ts';
import { isOwnBuildWhole, ownBuild, ownKeyFor, storeOwnBuild } from './own-build.ts';
import { stored, sweep } from './stored-builds.ts';
import { assign, ofNetwork } from './tabs.ts';

/** The badge adds this parameter to reach the login of a proxy. */
export const login = 'tabring-login';
/** With this value, the worker leaves the request to the browser. */
const direct = 'direct';
/** Parameters with which a login begins, or returns to the page. */
const ofLogin = /^(code|state)$|login|auth(?!or$)|ticket|token|saml|jwt/i;
/** In ms. If the server takes longer, the stored page is shown. */
const answerMs = 10_000;
/** The same for a start address that only looks like a login. A later answer still sets its cookies. */
const startMs = 1500;

export function answerNavigation(event: FetchEvent): void {
  const { method, url } = event.request;
  // If the `#` of a link was encoded on its way, the link asks for a page that does not exist.
  const [, fragment] = /^%(?:25)*23(.*)$/i.exec(url.replace(scope, '')) ?? [];
  if (fragment !== undefined) return event.respondWith(Response.redirect(`${scope}#${fragment}`));

  const key = ownKeyFor(event);
  if (key === undefined || method !== 'GET' || new URL(url).searchParams.get(login) === direct)
    event.waitUntil(assign(event.resultingClientId, ofNetwork));
  else event.respondWith(pageFor(event, key));
}

async function pageFor(event: FetchEvent, key: string): Promise<Response> {
  const { request, resultingClientId } = event;
  const [page, isWhole] = await Promise.all([stored(key), isOwnBuildWhole()]);
  // The browser, or another application of this origin, has deleted files.
  if (!isWhole) event.waitUntil(storeOwnBuild());
  const answer = page ? ((await inPlaceOfPage(request, isWhole)) ?? page) : await fetch(request);
  event.waitUntil(assign(resultingClientId, answer === page ? ownBuild : ofNetwork).then(() => sweep(ownBuild)));
  return answer;
}

/** The server's answer, if the user should see it and not the stored page. */
async function inPlaceOfPage(request: Request, isWhole: boolean): Promise<Response | undefined> {
  const url = new URL(request.url);
  const isLogin = [...url.searchParams.keys()].some((name) => ofLogin.test(name));
  if (isWhole && !isLogin) return undefined;

  const ask = async (): Promise<Response | undefined> => {
    const answer = await fetch(request);
    if (answer.status >= 500) return undefined;
    if (answer.status === 401 && url.searchParams.has(login)) {
      // Not every browser asks for a password if a worker has made the request.
      url.searchParams.set(login, direct);
      return Response.redirect(url);
    }
    const isApplication = answer.ok && (await answer.clone().text()).includes(stampName);
    return isWhole && isApplication ? undefined : answer;
  };
  const isFromOtherPage = request.referrer.startsWith('http') && new URL(request.referrer).search !== url.search;
  const isStart = isWhole && !url.searchParams.has(login) && !isFromOtherPage;
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, isStart ? startMs : answerMs));
  return Promise.race([ask().catch(() => undefined), late]);
}
