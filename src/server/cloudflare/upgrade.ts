/** The upgrade of a tab, on its way from the Worker to an object. The invariant: only the Worker can name its account. */
import { heartbeat } from '../../wire/signaling/protocol.ts';
import type { SocketAccount } from '../admit.ts';
import { blockOf } from '../proxies.ts';
import type { HibernatingSocket, ObjectState } from './platform.ts';

declare const WebSocketPair: new <Socket>() => { readonly 0: object; readonly 1: Socket };
declare const WebSocketRequestResponsePair: new (request: string, response: string) => object;

const header = 'Tabring-Caller';

export interface Vouched {
  /** The name of the Worker that has admitted the socket. */
  readonly worker?: string | undefined;
  readonly account?: SocketAccount | undefined;
  /** Of a link: the room's name at the server, and the version of the record by which the Worker has found the object. */
  readonly name?: string | undefined;
  readonly version?: number | undefined;
}

export interface Caller extends Vouched {
  /** As the limits count it. */
  readonly address: string;
}

export const isUpgrade = ({ headers }: Request): boolean => headers.get('Upgrade')?.toLowerCase() === 'websocket';

export function forObject(request: Request, vouched: Vouched): Request {
  const copy = new Request(request);
  copy.headers.set(header, encodeURIComponent(JSON.stringify(vouched)));
  return copy;
}

export function callerOf({ headers }: Request): Caller {
  const vouched: Vouched = JSON.parse(decodeURIComponent(headers.get(header) ?? '{}'));
  // Cloudflare sets this header, whatever the client has sent.
  return { ...vouched, address: blockOf(headers.get('CF-Connecting-IP') ?? '') };
}

/** The runtime lists a socket until the client answers the close, which a dead one never does. So it loses its attachment. */
export function endSocket(socket: HibernatingSocket, code = 1000, text = ''): void {
  socket.serializeAttachment(null);
  try {
    socket.close(code, text);
  } catch {
    // It has closed or broken already.
  }
}

/** The runtime answers the socket's heartbeats by itself. */
export function accept<Socket extends HibernatingSocket>(
  state: ObjectState,
  protocol: string | undefined,
): [Socket, Response] {
  const { 0: webSocket, 1: socket } = new WebSocketPair<Socket>();
  state.setWebSocketAutoResponse(new WebSocketRequestResponsePair(heartbeat.ping, heartbeat.pong));
  state.acceptWebSocket(socket);
  const upgrade = { status: 101, webSocket, headers: protocol ? { 'Sec-WebSocket-Protocol': protocol } : {} };
  return [socket, new Response(null, upgrade)];
}
