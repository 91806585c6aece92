/** Addresses of STUN and TURN servers, as RFC 7064 and RFC 7065 write them. */

export interface IceUrl {
  readonly kind: 'stun' | 'turn';
  /** A name, or an IP address without brackets. */
  readonly host: string;
  readonly port: number;
  /** How a client reaches the server. */
  readonly transport: 'udp' | 'tcp' | 'tls';
}

const pattern = /^(stun|turn)(s?):(?:\[([\da-f:.]+)\]|([\w.-]+))(?::(\d+))?(?:\?transport=(udp|tcp))?$/;

/** Undefined if browsers would refuse the text. */
export function parseIceUrl(text: string): IceUrl | undefined {
  const [, kind, secure, ipv6, name, port, transport] = pattern.exec(text.toLowerCase()) ?? [];
  const host = ipv6 ?? name;
  if (host === undefined || (kind !== 'stun' && kind !== 'turn')) return undefined;
  if (kind === 'stun' && transport !== undefined) return undefined;
  const standardPort = secure ? 5349 : 3478;
  const number = port === undefined ? standardPort : Number(port);
  if (number < 1 || number > 65_535) return undefined;
  const plainTransport = transport === 'tcp' ? 'tcp' : 'udp';
  return { kind, host, port: number, transport: secure ? 'tls' : plainTransport };
}
