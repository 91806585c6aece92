/**
 * How a tab asks the server for a socket link to its keeper ([LINK-1]). It names two subprotocols in the WebSocket's upgrade, and
 * the server's choice says what the socket is for. That header costs no round trip, and proxies neither log it nor route by it.
 *
 *   tabring                  signaling. It comes first, since a server that makes no link chooses the first one
 *   tabring-link-N.REQUEST   a link. REQUEST is JSON in base64url. N is the protocol, so a server of another one chooses signaling ([SIG-47])
 *   tabring-resume           in addition to both: the socket is to continue the link that has made this request ([EDGE-26])
 */
import { jsonBytes } from '../../core/basics/utf8.ts';
import { fromBase64Url, toBase64Url } from '../base64-url.ts';
import { parseJson } from '../validation/parse.ts';
import * as v from '../validation/valibot.ts';
import { protocol as protocolNumber } from '../version.ts';
import { id, signalingProtocol } from './protocol.ts';

const prefix = `tabring-link-${protocolNumber}.`;

export const resumeProtocol = 'tabring-resume';

const linkRequest = v.object({
  /** The room's name at the server. */
  room: v.pipe(v.string(), v.minLength(1), v.maxLength(128)),
  /** Random. The handshake covers the request, so no earlier answer fits it. */
  nonce: v.pipe(v.string(), v.maxLength(64)),
  /** The keeper's node, if the tab knows it. */
  node: v.optional(id),
});

export type LinkRequest = v.InferOutput<typeof linkRequest>;

export const protocolsOf = (request: LinkRequest): [signaling: string, link: string] => [
  signalingProtocol,
  prefix + toBase64Url(jsonBytes(request)),
];

interface AskedLink extends LinkRequest {
  /** The subprotocol that accepts the request. */
  readonly protocol: string;
  readonly resumes: boolean;
}

/** The request in the header `Sec-WebSocket-Protocol`. */
export function linkRequestIn(header = ''): AskedLink | undefined {
  const protocols = header.split(',').map((each) => each.trim());
  const protocol = protocols.find((each) => each.startsWith(prefix));
  if (protocol === undefined) return undefined;
  const request = parseJson(linkRequest, new TextDecoder().decode(fromBase64Url(protocol.slice(prefix.length))));
  return request && { ...request, protocol, resumes: protocols.includes(resumeProtocol) };
}

/** The WebSocket of a link, at either end. No method throws if it has closed. */
export interface LinkSocket {
  /** The subprotocol that the server has chosen. */
  readonly protocol: string;
  /** Replaces the earlier listener. */
  listen(listener: SocketListener): void;
  send(bytes: Uint8Array): void;
  /** At a tab: sends the heartbeat of protocol.ts, which the server answers without the room's node ([SLEEP-3]). */
  readonly ping?: () => void;
  close(): void;
}

export interface SocketListener {
  message(bytes: Uint8Array): void;
  pong?(): void;
  closed(): void;
}
