/**
 * The address of a client ([SIG-12]). Behind proxies, it is the one that the last trusted proxy names: a client can
 * forge the earlier entries of `X-Forwarded-For`. An IPv6 /64 counts as one address, since a customer has at least one.
 */
import type { IncomingMessage } from 'node:http';
import ipaddr from 'ipaddr.js';
import { isIpAddress } from './ip-address.ts';

/** An address and the length of its prefix. IPv4 is mapped into IPv6, so one comparison serves both families. */
type Subnet = [ipaddr.IPv6, number];

/** The length of `::ffff:`, which precedes an IPv4 address in IPv6. */
const mappedPrefixBits = 96;

/** The trusted proxies between this server and its clients. */
export class Proxies {
  readonly #trusted: readonly Subnet[];

  /** Takes addresses, or subnets such as `10.0.0.0/8`. Throws a RangeError for any other text. */
  constructor(proxies: readonly string[]) {
    this.#trusted = proxies.map(parseSubnet);
  }

  includes(text: string): boolean {
    const address = parseAddress(text);
    return address !== undefined && this.#trusted.some((subnet) => address.match(subnet));
  }

  /** The client's address as it is counted: see `blockOf`. */
  clientOf({ socket, headers }: Pick<IncomingMessage, 'socket' | 'headers'>): string {
    const forwarded = String(headers['x-forwarded-for'] ?? '').split(',');
    let address = socket.remoteAddress ?? '';
    while (this.includes(address)) {
      const previous = withoutPort(forwarded.pop()?.trim() ?? '');
      if (parseAddress(previous) === undefined) break;
      address = previous;
    }
    return blockOf(address);
  }
}

/** An IPv4 address as it is, an IPv6 address as its /64. */
export function blockOf(text: string): string {
  const address = parseAddress(text);
  if (address === undefined) return text;
  if (address.isIPv4MappedAddress()) return address.toIPv4Address().toString();
  const network = address.parts.slice(0, 4).map((part) => part.toString(16));
  return `${network.join(':')}::/64`;
}

function parseAddress(text: string): ipaddr.IPv6 | undefined {
  // The zone, as in `fe80::1%eth0`, names an interface of this machine and is no part of the address.
  const [bare = ''] = text.split('%');
  if (!isIpAddress(bare)) return undefined;
  const address = ipaddr.parse(bare);
  return address instanceof ipaddr.IPv4 ? address.toIPv4MappedAddress() : address;
}

function parseSubnet(text: string): Subnet {
  const [first = ''] = text.split('/');
  const address = parseAddress(first);
  if (address !== undefined && first === text) return [address, 128];
  if (address === undefined || !ipaddr.isValidCIDR(text)) {
    throw new RangeError(`TABRING_PROXIES: "${text}" is neither an IP address nor a subnet such as 10.0.0.0/8`);
  }
  const [network, bits] = ipaddr.parseCIDR(text);
  return [address, network.kind() === 'ipv4' ? mappedPrefixBits + bits : bits];
}

/** Some proxies name the port as well: `192.0.2.7:50600` or `[2001:db8::7]:50600`. */
const withoutPort = (text: string): string =>
  text.replace(/^\[(.*)\](:\d+)?$/, '$1').replace(/^(\d+(?:\.\d+){3}):\d+$/, '$1');
