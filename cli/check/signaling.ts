/** Joins an unused room as a tab of the page would, and learns the ICE servers that the signaling server names. */
import { randomUUID } from 'node:crypto';
import { WebSocket } from 'ws';
import { isIceServers } from '../../src/api/ice-servers.ts';
import { nodeIdOf } from '../../src/runtime/random-id.ts';
import { type ClientMessage, parseServerMessage } from '../../src/signaling/protocol.ts';
import { answerTimeoutMs, explainConnectionError, type Finding } from './finding.ts';

type Outcome =
  | { readonly kind: 'welcome'; readonly iceServers: unknown }
  /** The server has answered the upgrade with this HTTP status. */
  | { readonly kind: 'refused'; readonly status: number }
  /** The socket has opened, and no welcome has come. */
  | { readonly kind: 'silent' }
  | { readonly kind: 'unreachable'; readonly error: unknown };

export interface SignalingResult {
  readonly findings: readonly Finding[];
  /** Undefined if the server has not let the check in. */
  readonly iceServers?: readonly RTCIceServer[];
}

export async function checkSignaling(server: URL, page: URL): Promise<SignalingResult> {
  const outcome = await join(server, page.origin);
  const reached: Finding = { verdict: 'ok', subject: 'WebSocket', text: `${server.href} is reached` };
  if (outcome.kind === 'welcome') {
    const allowed: Finding = { verdict: 'ok', subject: 'origin', text: `pages of ${page.origin} may connect` };
    return { findings: [reached, allowed], iceServers: isIceServers(outcome.iceServers) ? outcome.iceServers : [] };
  }
  if (outcome.kind === 'refused' && outcome.status === 403) {
    const fix =
      server.host === page.host
        ? `set TABRING_HOSTS=${page.hostname}, and let a proxy pass on the Host header`
        : `set TABRING_ORIGINS=${page.origin}`;
    return {
      findings: [reached, { verdict: 'FAIL', subject: 'origin', text: `pages of ${page.origin} are refused: ${fix}` }],
    };
  }
  return { findings: [{ verdict: 'FAIL', subject: 'WebSocket', text: `${server.href} ${explain(outcome)}` }] };
}

function explain(outcome: Exclude<Outcome, { kind: 'welcome' }>): string {
  if (outcome.kind === 'unreachable') return explainConnectionError(outcome.error);
  if (outcome.kind === 'silent')
    return 'opens, but lets no tab in: check that this is the address of "tabring serve", and that the server is not full';
  const { status } = outcome;
  if (status === 429 || status === 503)
    return `answers ${status}: the server is full or stopped. Behind a proxy, set TABRING_PROXIES, or all clients share one limit`;
  if (status === 500)
    return 'answers 500: the server has failed. If it is a Worker, its /healthz names the wrong setting';
  if (status > 500)
    return `answers ${status}: the proxy does not reach the server. Start it, and compare the ports of both`;
  return `answers ${status} and opens no WebSocket: let the proxy pass on the Upgrade header, or name the signaling server with --signaling URL`;
}

async function join(server: URL, origin: string): Promise<Outcome> {
  const socket = new WebSocket(server, { origin, handshakeTimeout: answerTimeoutMs });
  let timer: NodeJS.Timeout | undefined;
  try {
    return await new Promise<Outcome>((resolve) => {
      socket.on('error', (error) => resolve({ kind: 'unreachable', error }));
      socket.on('unexpected-response', (_, { statusCode = 0 }) => resolve({ kind: 'refused', status: statusCode }));
      socket.on('close', () => resolve({ kind: 'silent' }));
      socket.on('open', () => {
        const name = randomUUID();
        const message: ClientMessage = { type: 'join', room: `check-${name}`, id: nodeIdOf(name), instance: 'check' };
        socket.send(JSON.stringify(message));
        timer = setTimeout(() => resolve({ kind: 'silent' }), answerTimeoutMs);
      });
      socket.on('message', (data) => {
        const message = parseServerMessage(data.toString());
        if (message?.type === 'welcome') resolve({ kind: 'welcome', iceServers: message.iceServers });
      });
    });
  } finally {
    clearTimeout(timer);
    socket.terminate();
  }
}
