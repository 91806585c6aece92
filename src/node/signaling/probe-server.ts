/** Finds out whether a signaling server is at an address, by joining an unused room as a tab would. */
import { randomUUID } from 'node:crypto';
import { WebSocket } from 'ws';
import { onAbort } from '../../async/on-abort.ts';
import { nodeIdOf } from '../../runtime/random-id.ts';
import type { ClientMessage } from '../../wire/signaling/client-messages.ts';
import { type OtherVersion, otherVersionOf, serverVersionOf } from '../../wire/signaling/other-version.ts';
import { parseServerMessage } from '../../wire/signaling/protocol.ts';
import { protocol } from '../../wire/version.ts';

export type Outcome =
  | { readonly kind: 'welcome'; readonly iceServers: unknown; readonly hasKeeper?: boolean }
  /** The server has answered the upgrade with this HTTP status. */
  | { readonly kind: 'refused'; readonly status: number }
  | { readonly kind: 'version'; readonly server: OtherVersion }
  /** The socket has opened, and no welcome has come. */
  | { readonly kind: 'silent' }
  | { readonly kind: 'unreachable'; readonly error: unknown };

export interface ProbeOptions {
  readonly origin: string;
  /** For the socket to open, and again for the welcome. */
  readonly timeoutMs: number;
  /** Ends the probe, as if the server had closed the socket. */
  readonly signal?: AbortSignal;
}

export const isProbeRoom = (name: string): boolean => /^check-[\da-f-]{36}$/.test(name);

/** On an application's server, Tabring knows the sockets of tabs by their label. */
export function withLabel(server: URL): URL {
  const address = new URL(server);
  if (!address.searchParams.has('room')) address.search += `${address.search ? '&' : '?'}room=000`;
  return address;
}

export async function probeServer(server: URL, { origin, timeoutMs, signal }: ProbeOptions): Promise<Outcome> {
  const socket = new WebSocket(withLabel(server), { origin, handshakeTimeout: timeoutMs });
  const stopFollowing = onAbort([signal], () => socket.terminate());
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Outcome>((resolve) => {
      socket.on('error', (error) => resolve({ kind: 'unreachable', error }));
      socket.on('unexpected-response', (_, { statusCode = 0 }) => resolve({ kind: 'refused', status: statusCode }));
      socket.on('close', (code) => {
        const server = serverVersionOf(code);
        resolve(server ? { kind: 'version', server } : { kind: 'silent' });
      });
      socket.on('open', () => {
        const name = randomUUID();
        const message: ClientMessage = {
          type: 'join',
          protocol,
          room: `check-${name}`,
          id: nodeIdOf(name),
          instance: 'check',
          isMember: true,
        };
        socket.send(JSON.stringify(message));
        timer = setTimeout(() => resolve({ kind: 'silent' }), timeoutMs);
      });
      socket.on('message', (data) => {
        const server = otherVersionOf('welcome', data.toString());
        if (server) return resolve({ kind: 'version', server });
        const message = parseServerMessage(data.toString());
        if (message?.type === 'welcome')
          resolve({ kind: 'welcome', iceServers: message.iceServers, hasKeeper: message.keeper !== undefined });
      });
    });
  } finally {
    stopFollowing();
    clearTimeout(timer);
    socket.terminate();
  }
}
