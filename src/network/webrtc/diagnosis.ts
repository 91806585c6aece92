/**
 * Why no link opens, judged by the ICE servers and by the kinds of candidates that both ends have gathered:
 * `host` needs nothing, `srflx` needs an answer of a STUN server by UDP, and `relay` needs a TURN server.
 */
import { parseIceUrl } from '../../wire/signaling/ice-url.ts';

export interface Evidence {
  readonly config: RTCConfiguration;
  /** The types of the candidates of this node, and of its peers. */
  readonly own: ReadonlySet<string>;
  readonly peers: ReadonlySet<string>;
}

/** Two sentences without their final stops. */
export interface Diagnosis {
  readonly cause: string;
  readonly fix: string;
}

/** The types of the candidates in the data of a signal. Descriptions and single candidates write them alike (RFC 8839). */
export const candidateTypesIn = (data: string): string[] =>
  [...data.matchAll(/ typ (host|srflx|relay)\b/g)].map(([, type = '']) => type);

/** `refusal`: the words in which the browser has refused to create a connection. */
export function diagnoseRefusal(refusal: string): Diagnosis {
  const isAtLimit = /so many PeerConnections/.test(refusal);
  return {
    cause: `This tab cannot create a WebRTC connection (${refusal})`,
    fix: isAtLimit
      ? 'Reload the page. Chromium allows 500 connections, and counts closed ones until it has collected them'
      : 'The tab keeps trying. If the problem persists, fix its cause and reload the page',
  };
}

const turnOverTcp = 'a TURN server over TCP or TLS (TABRING_TURN)';

export function diagnose({ config, own, peers }: Evidence): Diagnosis {
  const urls = (config.iceServers ?? []).flatMap((server) =>
    [server.urls].flat().flatMap((url) => parseIceUrl(url) ?? []),
  );
  const relays = urls.filter(({ kind }) => kind === 'turn');
  const isRelayOnly = config.iceTransportPolicy === 'relay';

  if (isRelayOnly && relays.length === 0) {
    return {
      cause: "iceTransportPolicy is 'relay', and no TURN server is configured",
      fix: 'Set one in TABRING_TURN or iceServers',
    };
  }
  if (!isRelayOnly && own.size === 0) {
    return {
      cause: 'This browser offers no address for WebRTC',
      fix: 'Allow WebRTC in its settings, extensions or VPN, or use a TURN server (TABRING_TURN)',
    };
  }
  if (own.has('relay')) {
    return {
      cause: 'The TURN server gives this tab a relay, but forwards no traffic',
      fix: 'Open its UDP ports 49152 to 65535, and set external-ip if it is behind a NAT',
    };
  }
  if (relays.length > 0) {
    const mayLackUdp = !isRelayOnly && !own.has('srflx') && relays.every(({ transport }) => transport === 'udp');
    if (mayLackUdp)
      return {
        cause: 'UDP seems to be blocked, and the TURN server is configured only for UDP',
        fix: `Configure ${turnOverTcp}`,
      };
    return {
      cause: 'The TURN server is unreachable, or rejects the credentials',
      fix: 'Run "tabring check URL", which tests both',
    };
  }
  if (urls.length === 0) {
    return {
      cause: 'No STUN server is configured, so only tabs on the same network can connect',
      fix: 'Start the signaling server with TABRING_STUN_PORT=3478, or set a STUN server in TABRING_STUN or iceServers',
    };
  }
  if (!own.has('srflx') && !peers.has('srflx')) {
    return {
      cause: 'UDP seems to be blocked: the STUN server answers none of these tabs',
      fix: `Open its UDP port, and test it with "tabring check URL". If the tabs' networks block UDP, they need ${turnOverTcp}`,
    };
  }
  if (!own.has('srflx') || !peers.has('srflx')) {
    const whose = own.has('srflx') ? "the other tabs' network" : "this tab's network";
    return { cause: `UDP seems to be blocked in ${whose}`, fix: `Use another network, or ${turnOverTcp}` };
  }
  return {
    cause: 'These networks need a relay: they have symmetric NATs, or Wi-Fi client isolation',
    fix: 'Run "tabring keep" on a machine with a public address, or use a TURN server (TABRING_TURN)',
  };
}
