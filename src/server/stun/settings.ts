/** Whether this server answers STUN, and which STUN servers it names to its tabs ([SIG-14]). It names no third party by default. */
import { parseIceUrl } from '../../wire/signaling/ice-url.ts';
import { isLoopback } from '../loopback.ts';
import { listOf } from '../origins.ts';

export interface StunOptions {
  /** STUN servers that are named instead of this one, such as `stun:stun.shop.example:3478`. */
  readonly urls?: readonly string[];
  /**
   * The UDP port on which this server answers; 0 takes a free one, and `false` none. By default, it answers on the number
   * of its HTTP port if it listens on more than loopback and there are no `urls`.
   */
  readonly port?: number | false;
  /** The address or name on which it answers, if that is not where HTTP listens. */
  readonly host?: string;
}

export interface StunPlace {
  readonly addresses: readonly [string, ...string[]];
  readonly port: number;
}

const off = /^(off|none|no|false)$/i;

/** Reads `TABRING_STUN` (a list, or `off`), `TABRING_STUN_PORT` and `TABRING_UDP_HOST`. Throws a RangeError if one of them is wrong. */
export function stunFromEnvironment(environment: Readonly<Record<string, string | undefined>>): StunOptions {
  const listed = listOf(environment.TABRING_STUN);
  const port = environment.TABRING_STUN_PORT?.trim() ?? '';
  const urls = listed.filter((text) => !off.test(text)).map(readUrl);
  const isOff = off.test(port) || (port === '' && urls.length < listed.length);
  const host = environment.TABRING_UDP_HOST?.trim().replace(/^\[(.*)\]$/, '$1');
  const named = { urls, ...(host && { host }) };
  if (isOff) return { urls, port: false };
  if (port === '') return named;
  if (/^\d+$/.test(port) && Number(port) <= 65_535) return { ...named, port: Number(port) };
  throw new RangeError(`TABRING_STUN_PORT must be a port such as 3478, or "off", not "${port}"`);
}

/** Takes `host:port` and `stun://host:port` too, as lists of servers often write them. */
function readUrl(text: string): string {
  if (/^turns?:/i.test(text)) throw new RangeError(`TABRING_STUN: "${text}" is a TURN server: name it in TABRING_TURN`);
  const url = text.toLowerCase().replace(/^(?:(stuns?):(?:\/\/)?)?/, (_, scheme = 'stun') => `${scheme}:`);
  // A single word or number is more likely meant as a switch or a port than as the name of a host.
  if (parseIceUrl(url) !== undefined && /[.:]/.test(text)) return url;
  throw new RangeError(
    `TABRING_STUN: "${text}" is not an address such as stun:stun.shop.example:3478. To let this server answer STUN, set TABRING_STUN_PORT=3478`,
  );
}

/** Where the server answers STUN if its HTTP side listens at this host and port; undefined if it does not answer. */
export function stunPlace(options: StunOptions, host: string, httpPort: number): StunPlace | undefined {
  const { urls = [], port } = options;
  const isLocal = isLoopback(host);
  if (port === false || (port === undefined && (isLocal || urls.length > 0))) return undefined;
  if (options.host !== undefined) return { addresses: [options.host], port: port ?? httpPort };
  // A server on loopback is behind a proxy, which passes on no UDP. So STUN listens where the proxy does: everywhere.
  const isEverywhere = isLocal || host === '::';
  return { addresses: isEverywhere ? ['0.0.0.0', '::'] : [host], port: port ?? httpPort };
}

/** The address of this server's STUN for a tab that has reached it by this `Host` header; undefined for a malformed one. */
export function ownStunUrl(hostHeader: string | undefined, port: number): string | undefined {
  const address = `http://${hostHeader}`;
  if (hostHeader === undefined || !URL.canParse(address)) return undefined;
  const url = `stun:${new URL(address).hostname}:${port}`;
  return parseIceUrl(url) === undefined ? undefined : url;
}
