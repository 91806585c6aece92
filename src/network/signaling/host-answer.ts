/** Asks by HTTP who answers at an address, since a socket that does not open tells a page nothing. */
import { probeType } from '../../wire/signaling/probe.ts';

export type HostAnswer =
  /** No network, or no host. */
  | 'none'
  /** A server of Tabring, or a host of another origin that names no trouble. */
  | 'server'
  | 'redirect'
  | 'login'
  /** As 'login', by the hook of a server of Tabring. */
  | 'hook'
  | 'busy'
  | 'down'
  /** Another web server, with a page or without. */
  | 'page'
  | 'no-page';

const answerMs = 3000;

/** Each request calls the server's hook. So if that has refused the tab before, one request finds out whether it still does ([RETRY-4]). */
export async function askHost(url: URL, wasRefusedByHook = false): Promise<HostAnswer> {
  const address = httpAddressOf(url);
  if (wasRefusedByHook && kindOf(await ask(address, { redirect: 'manual', credentials: 'include' })) === 'hook')
    return 'hook';
  const page = globalThis.location;
  if (page !== undefined && page.origin !== address.origin) return askOtherOrigin(address);
  const response = await ask(address, { redirect: 'manual' });
  const answer = kindOf(response);
  // With credentials, the browser would ask its user for the password at each try.
  const wouldPrompt = /basic|digest|ntlm|negotiate/i.test(response?.headers?.get('WWW-Authenticate') ?? '');
  if (page === undefined || wouldPrompt || answer === 'none' || answer === 'server') return answer;
  // The user may be logged in, and the trouble be behind the proxy.
  return kindOf(await ask(address, { redirect: 'manual', credentials: 'same-origin' }));
}

/** A server with a hook lets the pages of its allowed origins read the status. They send their cookies, as with a socket. */
async function askOtherOrigin(address: URL): Promise<HostAnswer> {
  if (kindOf(await ask(address, { mode: 'no-cors' })) === 'none') return 'none';
  const answer = kindOf(await ask(address, { redirect: 'manual', credentials: 'include' }));
  return ['login', 'hook', 'busy', 'down'].includes(answer) ? answer : 'server';
}

function kindOf(response: Response | undefined): HostAnswer {
  if (response === undefined) return 'none';
  const { type, status, headers } = response;
  if (type === 'opaque') return 'server';
  if (type === 'opaqueredirect' || (status >= 300 && status < 400)) return 'redirect';
  if (status === 403 && headers.get('Content-Type') === probeType) return 'hook';
  if ([401, 403, 407, 511].includes(status)) return 'login';
  if (status === 408 || status === 429) return 'busy';
  if (status >= 500) return 'down';
  // Tabring's servers give each answer to HEAD this header.
  if (headers.get('Cross-Origin-Resource-Policy') === 'cross-origin') return 'server';
  return status < 300 ? 'page' : 'no-page';
}

/** Whether the page at this address is the application, and so no login. The parameter and the stamp are those of web/offline. */
export async function showsApplication(url: URL): Promise<boolean> {
  const address = httpAddressOf(url);
  if (globalThis.location?.origin !== address.origin) return false;
  address.searchParams.set('tabring-login', String(Date.now()));
  const response = await ask(address, { method: 'GET', redirect: 'manual', credentials: 'same-origin' });
  const page = await response?.text().catch(() => undefined);
  return page?.includes('tabring-revision') === true;
}

/** The server of Tabring at another origin to which this address redirects, if there is one. */
export async function findNewSite(url: URL): Promise<URL | undefined> {
  const old = httpAddressOf(url);
  const response = await ask(old, { headers: { Accept: probeType } });
  if (response?.headers.get('Content-Type') !== probeType) return undefined;
  const { origin, pathname, search } = new URL(response.url);
  // Such a server may also serve a login page, which has a name or parameters of its own.
  const isSamePlace = (pathname.endsWith('/') || pathname.endsWith(old.pathname)) && ['', old.search].includes(search);
  return origin !== old.origin && isSamePlace ? new URL(origin + pathname) : undefined;
}

const httpAddressOf = ({ href }: URL): URL => new URL(href.replace(/^ws/, 'http').replace(/#.*/, ''));

async function ask(address: URL, options: RequestInit): Promise<Response | undefined> {
  try {
    const signal = AbortSignal.timeout(answerMs);
    return await fetch(address, { method: 'HEAD', cache: 'no-store', credentials: 'omit', signal, ...options });
  } catch {
    return undefined;
  }
}
