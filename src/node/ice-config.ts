/** The configuration of a connection, as libdatachannel can use it ([HOST-20]). */
import { isIPv6 } from 'node:net';
import { parseIceUrl } from '../signaling/ice-url.ts';

/** The UDP ports of a node's links, both ends included. */
export interface PortRange {
  readonly first: number;
  readonly last: number;
}

export interface NodeIceConfig extends RTCConfiguration {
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

/** `leftOut` is called for each address that the library cannot use, with the reason. */
export function nodeIceConfig(
  config: RTCConfiguration,
  ports: PortRange | undefined,
  leftOut: (url: string, reason: string) => void,
): NodeIceConfig {
  // With one port, all links share one socket. With a range, each link takes a port of it.
  const sharesSocket = ports !== undefined && ports.first === ports.last;
  const iceServers: RTCIceServer[] = [];
  for (const server of config.iceServers ?? []) {
    for (const url of [server.urls].flat()) {
      const reason = whyUnusable(url, sharesSocket);
      if (reason === undefined) iceServers.push(withEscapedCredentials({ ...server, urls: url }));
      else leftOut(url, reason);
    }
  }
  if (ports === undefined) return { ...config, iceServers };
  return {
    ...config,
    iceServers,
    portRangeBegin: ports.first,
    portRangeEnd: ports.last,
    enableIceUdpMux: sharesSocket,
  };
}

function whyUnusable(text: string, sharesSocket: boolean): string | undefined {
  const url = parseIceUrl(text);
  if (url === undefined) return 'it is no address of a STUN or TURN server';
  if (url.transport !== 'udp') return 'a node outside of a browser reaches STUN and TURN servers only by UDP';
  if (isIPv6(url.host)) return 'a node outside of a browser needs a name in place of an IPv6 address';
  if (url.kind === 'turn' && sharesSocket) return 'TURN needs a range of UDP ports, and this node has a single port';
  return undefined;
}

/** The library puts name and password into the address of the server, as they are. */
const withEscapedCredentials = ({ urls, username, credential }: RTCIceServer): RTCIceServer =>
  username === undefined || credential === undefined
    ? { urls }
    : { urls, username: encodeURIComponent(username), credential: encodeURIComponent(credential) };
