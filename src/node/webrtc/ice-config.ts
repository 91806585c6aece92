/** The configuration of a connection, as libdatachannel can use it. */
import { isIPv6 } from 'node:net';
import { parseIceUrl } from '../../wire/signaling/ice-url.ts';

/** The UDP ports of a node's links, both ends included. */
export interface PortRange {
  readonly first: number;
  readonly last: number;
}

/** How a node outside of a browser is connected. */
export interface NodeNetwork {
  /** By default, the system chooses a port for each link. */
  readonly udpPorts?: PortRange | undefined;
  /** The IP address that the sockets are bound to; default: all. */
  readonly udpHost?: string | undefined;
  /** The IP address that leads to this machine through a NAT, with the same ports. */
  readonly publicAddress?: string | undefined;
  /** They replace the servers that the signaling server names. */
  readonly iceServers?: RTCIceServer[] | undefined;
}

export interface NodeIceConfig extends RTCConfiguration {
  /** Each has one address. */
  iceServers: RTCIceServer[];
  bindAddress?: string;
  portRangeBegin?: number;
  portRangeEnd?: number;
  enableIceUdpMux?: boolean;
}

/** Takes `50000` or `50000-50100`. Undefined for any other text. */
export function parsePortRange(text: string): PortRange | undefined {
  const [, from, to = from] = /^\s*(\d+)\s*(?:(?:[-–:]|\.\.)\s*(\d+)\s*)?$/.exec(text) ?? [];
  const first = Number(from);
  const last = Number(to);
  return first >= 1 && first <= last && last <= 65_535 ? { first, last } : undefined;
}

/** With a single port, all links share one socket. With a range, each link takes a port of it. */
export const isSinglePort = (ports: PortRange | undefined): boolean =>
  ports !== undefined && ports.first === ports.last;

/** `warn` is called for each address that the library cannot use as it is, with the rest of a sentence about it. */
export function nodeIceConfig(
  config: RTCConfiguration,
  { udpPorts, udpHost, iceServers: given = config.iceServers ?? [] }: NodeNetwork,
  warn: (url: string, what: string) => void,
): NodeIceConfig {
  const sharesSocket = isSinglePort(udpPorts);
  const iceServers: RTCIceServer[] = [];
  for (const server of given) {
    for (const text of [server.urls].flat()) {
      const url = parseIceUrl(text);
      if (url === undefined) warn(text, 'is ignored: it is not the address of a STUN or TURN server');
      else if (url.transport !== 'udp')
        warn(text, 'is ignored: outside a browser, a node reaches STUN and TURN servers only over UDP');
      else if (isIPv6(url.host))
        warn(text, 'is ignored: outside a browser, a node needs a host name instead of an IPv6 address');
      else if (url.kind === 'turn' && sharesSocket) {
        // Every TURN server answers STUN as well (RFC 8656, section 3).
        warn(text, 'is used only for STUN: a relay needs a range of UDP ports, and this node has a single port');
        iceServers.push({ urls: `stun:${url.host}:${url.port}` });
      } else iceServers.push(url.kind === 'stun' ? { urls: text } : withEscapedCredentials({ ...server, urls: text }));
    }
  }
  return {
    ...config,
    iceServers,
    ...(udpHost !== undefined && { bindAddress: udpHost }),
    ...(udpPorts && { portRangeBegin: udpPorts.first, portRangeEnd: udpPorts.last, enableIceUdpMux: sharesSocket }),
  };
}

/** The usual priority of a server-reflexive candidate (RFC 8445, section 5.1.2). */
const reflexivePriority = 100 * 2 ** 24 + 65_535 * 2 ** 8 + 255;

/** The candidate that a STUN server would give for this host candidate. Undefined for any other candidate. */
export function publicCandidateOf(candidate: string, publicAddress: string | undefined): string | undefined {
  const [, port] = /^candidate:\S+ 1 udp \d+ \S+ (\d+) typ host/i.exec(candidate) ?? [];
  if (publicAddress === undefined || port === undefined) return undefined;
  return `candidate:public 1 UDP ${reflexivePriority} ${publicAddress} ${port} typ srflx raddr 0.0.0.0 rport 0`;
}

/** The library puts name and password into the address of the server, as they are. */
const withEscapedCredentials = ({ urls, username, credential }: RTCIceServer): RTCIceServer =>
  username === undefined || credential === undefined
    ? { urls }
    : { urls, username: encodeURIComponent(username), credential: encodeURIComponent(credential) };
