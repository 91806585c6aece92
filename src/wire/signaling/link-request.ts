/**
 * How a tab asks the server for a socket link to its keeper ([LINK-1]). A request is JSON in base64url, and travels in one of two places.
 *
 * A socket that may also serve signaling names two subprotocols, and the server's choice says what the socket is for. Its URL must be that
 * of the room's other sockets, since a proxy may route by the whole URL.
 *
 *   tabring                  signaling. It comes first, since a server that makes no link chooses the first one
 *   tabring-link-N.REQUEST   a link. N is the protocol, so a server of another one chooses signaling ([SIG-47])
 *   tabring-resume           in addition to both: the socket is to continue the link that has made this request ([EDGE-26])
 *
 * A socket that is only for the link has `tabring-link=REQUEST` in its URL, so it also passes a proxy that drops subprotocols ([LINK-6]).
 * Proxies log URLs, so a tab leaves out its room there, and the server finds that by the URL's invitation id.
 */
import { jsonBytes } from '../../core/basics/utf8.ts';
import { fromBase64Url, toBase64Url } from '../base64-url.ts';
import { parseJson } from '../validation/parse.ts';
import * as v from '../validation/valibot.ts';
import { protocol as protocolNumber } from '../version.ts';
import { invitationIdFor, invitationIdIn, linkParameter } from './invitation-id.ts';
import { id, signalingProtocol } from './protocol.ts';

const prefix = `tabring-link-${protocolNumber}.`;

export const resumeProtocol = 'tabring-resume';

const linkRequest = v.object({
  /** The room's name at the server. */
  room: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(128))),
  /** Random. The handshake covers the request, so no earlier answer fits it. */
  nonce: v.pipe(v.string(), v.maxLength(64)),
  /** The keeper's node, if the tab knows it. */
  node: v.optional(id),
});

type SentRequest = v.InferOutput<typeof linkRequest>;

export type LinkRequest = SentRequest & { readonly room: string };

const textOf = ({ room, nonce, node }: SentRequest): string => toBase64Url(jsonBytes({ room, nonce, node }));

/** The handshake covers this text, wherever the request has travelled. So a client must know the room's name. */
export const linkProtocolOf = (request: LinkRequest): string => prefix + textOf(request);

export const protocolsOf = (request: LinkRequest): [signaling: string, link: string] => [
  signalingProtocol,
  linkProtocolOf(request),
];

/** The label stays the last parameter ([SIG-6]). */
export function withLinkRequest(address: URL, request: SentRequest): URL {
  const url = new URL(address);
  url.search = url.search.replace(/[^?&]*$/, (label) => `tabring-link=${textOf(request)}&${label}`);
  return url;
}

export interface AskedLink extends SentRequest {
  readonly invitationId: string;
  /** The subprotocol that accepts the request; undefined if that was in the URL. */
  readonly subprotocol: string | undefined;
  readonly resumes: boolean;
}

/** The request of an upgrade. `header`: its `Sec-WebSocket-Protocol`. */
export function linkRequestIn(url: string, header: string | null | undefined): AskedLink | undefined {
  const protocols = header?.split(',').map((each) => each.trim()) ?? [];
  const subprotocol = protocols.find((each) => each.startsWith(prefix));
  const text = subprotocol?.slice(prefix.length) ?? linkParameter.exec(url)?.[2];
  if (text === undefined) return undefined;
  const request = parseJson(linkRequest, new TextDecoder().decode(fromBase64Url(text)));
  const invitationId = request?.room === undefined ? invitationIdIn(url) : invitationIdFor(request.room);
  if (request === undefined || invitationId === undefined) return undefined;
  return { ...request, invitationId, subprotocol, resumes: protocols.includes(resumeProtocol) };
}

/** The WebSocket of a link, at either end. No method throws if it has closed. */
export interface LinkSocket {
  /** `linkProtocolOf` the link's request. */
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
