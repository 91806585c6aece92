/**
 * Which pages may open a socket ([SIG-10]). Browsers always send `Origin`. It must match the requested host, or be on
 * the list. A client without an origin is no page, and is refused unless `allowNoOrigin` is set.
 *
 * By DNS rebinding, the host name of a foreign page can lead to this server, so that host and origin match. So the host
 * must be a name of this server, unless the origin is on the list. An IP address needs no such check: nobody can make a
 * browser take one address for another.
 */
import { isIpAddress } from './ip-address.ts';

export interface OriginRule {
  /** Further origins, e.g. `https://shop.example`. `moz-extension://` stands for all pages of that scheme. */
  readonly origins: readonly string[];
  /** Names of this server, e.g. `shop.example`. The Node server adds those of its machine. */
  readonly hosts: readonly string[];
  readonly allowNoOrigin: boolean;
  /** Admits further names of this server, for a host program that has rules of its own. */
  readonly isAllowedHost?: (name: string) => boolean;
}

/**
 * Origins of installed apps. No website can have them, and an app can send any `Origin` by itself, so a refusal would
 * protect nobody. Extensions and `http://localhost` are different, and have to be listed.
 */
const installedAppOrigins: readonly string[] = ['capacitor://localhost', 'ionic://localhost', 'tauri://localhost'];

interface PageRequest {
  readonly headers: { readonly host?: string | undefined; readonly origin?: string | undefined };
}

/** Lets an allowed page of another origin send its cookies, and read the status. Other pages must not learn who is logged in. */
export function corsHeaders(request: PageRequest, rule: OriginRule): Record<string, string> {
  const { origin } = request.headers;
  if (origin === undefined || checkOrigin(request, rule) !== undefined) return {};
  return { 'Access-Control-Allow-Origin': origin, 'Access-Control-Allow-Credentials': 'true' };
}

/** The reason to refuse the request; undefined if there is none. */
export function checkOrigin({ headers }: PageRequest, rule: OriginRule): 'host' | 'origin' | undefined {
  const host = headers.host?.toLowerCase();
  // Browsers write the names of some extensions in capital letters.
  const origin = headers.origin?.toLowerCase();
  if (origin === undefined) return rule.allowNoOrigin ? undefined : 'origin';
  if (installedAppOrigins.includes(origin) || rule.origins.some((known) => covers(known, origin))) return undefined;
  if (host === undefined || (origin !== `http://${host}` && origin !== `https://${host}`)) return 'origin';
  return isOwnHost(host, rule) ? undefined : 'host';
}

function isOwnHost(host: string, rule: OriginRule): boolean {
  const name = nameOf(host);
  if (name === undefined) return false;
  const isAddress = isIpAddress(name.replace(/^\[(.*)\]$/, '$1'));
  const isLoopback = name === 'localhost' || name.endsWith('.localhost');
  const isListed = rule.hosts.includes(name) || rule.isAllowedHost?.(name) === true;
  return isAddress || isLoopback || isListed;
}

/** Without the port, in small letters. */
const nameOf = (host: string): string | undefined =>
  URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : undefined;

const covers = (known: string, origin: string): boolean =>
  known.endsWith('://') ? origin.startsWith(known) : origin === known;

/** The origin as browsers write it, or a scheme such as `moz-extension://`. Throws a RangeError for any other text. */
export function readOrigin(text: string): string {
  const refuse = (advice: string): never => {
    throw new RangeError(`TABRING_ORIGINS: "${text}" is not an origin${advice}`);
  };
  const lower = text.toLowerCase();
  if (lower === 'null') return lower;
  const [, scheme] = /^([a-z][a-z\d+.-]*:\/\/)\*?$/.exec(lower) ?? [];
  const isWeb = /^(https?|wss?):/.test(lower);
  if (scheme !== undefined && !isWeb) return scheme;
  if (scheme !== undefined || lower.includes('*')) return refuse(': list each website separately');
  if (!lower.includes('://') || !URL.canParse(lower)) return refuse(' such as https://shop.example');
  const { protocol, host, pathname, search, hash, username } = new URL(lower);
  const origin = `${protocol.replace('ws', 'http')}//${host}`;
  const isWhole = /^\/?$/.test(pathname) && search + hash + username === '' && !protocol.startsWith('ws');
  return isWhole ? origin : refuse(`: write ${origin}`);
}

/** The name as `nameOf` returns it. Throws a RangeError if the text has more than a name. */
function readHost(text: string): string {
  const name = nameOf(text);
  if (name !== undefined && /^(\[.*\]|[^/:?#@\\]+)$/.test(text)) return name;
  throw new RangeError(`TABRING_HOSTS: "${text}" is not a name such as shop.example`);
}

/**
 * Reads `TABRING_ORIGINS` and `TABRING_HOSTS` (lists) and `TABRING_ALLOW_NO_ORIGIN` (`1`). Throws a RangeError if an
 * entry is no origin, or no name.
 */
export function originsFromEnvironment(environment: Readonly<Record<string, string | undefined>>): OriginRule {
  const origins = listOf(environment.TABRING_ORIGINS).map(readOrigin);
  const hosts = listOf(environment.TABRING_HOSTS).map(readHost);
  return { origins, hosts, allowNoOrigin: environment.TABRING_ALLOW_NO_ORIGIN === '1' };
}

/** The entries of a list that commas, semicolons or spaces separate. */
export const listOf = (text = ''): string[] => text.split(/[\s,;]+/).filter(Boolean);
