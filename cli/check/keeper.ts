/** Opens a socket link to the server's keeper as a tab does, in a room without a node, and has one message returned. */
import { randomBytes, randomUUID } from 'node:crypto';
import { newTrialRoom, trialEvents } from '../../src/keeper/trial.ts';
import { HelloExchange } from '../../src/network/socket/hello.ts';
import { KeeperCall } from '../../src/network/socket/keeper-call.ts';
import { SocketConnection } from '../../src/network/socket/socket-connection.ts';
import { socketsOf } from '../../src/node/webrtc/natives.ts';
import { createKeyPair } from '../../src/room/secret/key-pair.ts';
import { openGate } from '../../src/room/secret/open-gate.ts';
import { nodeIdOf } from '../../src/runtime/random-id.ts';
import { type LinkSocket, withLinkRequest } from '../../src/wire/signaling/link-request.ts';
import { heartbeat } from '../../src/wire/signaling/protocol.ts';
import { answerTimeoutMs, type Finding } from './finding.ts';

/** More than the longest frame of a link. */
const trialBytes = 16_384;

/** `declined`: the server has taken the socket for signaling. `broken`: it has taken it for a link, which has not worked. */
type Outcome = 'unopened' | 'declined' | 'broken' | 'returned';

const findings: Readonly<Record<Outcome, Omit<Finding, 'subject'>>> = {
  returned: { verdict: 'ok', text: 'accepts WebSocket connections, so tabs need no UDP' },
  declined: {
    verdict: 'FAIL',
    text: "declined the WebSocket connection: try again in a minute. If that fails too, make the proxy forward the URL's query unchanged",
  },
  unopened: { verdict: 'FAIL', text: 'is not reachable by WebSocket: see the logs of the server and of its proxy' },
  broken: {
    verdict: 'FAIL',
    text: 'opens a WebSocket, but no data arrives: make the proxy forward binary messages of 17 kB unchanged',
  },
};

export async function checkKeeper(server: URL, page: URL): Promise<Finding> {
  let reached: Outcome = 'unopened';
  let connection: SocketConnection | undefined;
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  const end = (): void => resolve();

  function answered(socket: LinkSocket, hello: Uint8Array): void {
    const exchange = new HelloExchange('tab', socket, openGate(nodeIdOf(randomUUID())), createKeyPair());
    const keeper = exchange.read(hello);
    if (keeper === undefined) return end();
    exchange.send({});
    const returned = (): void => {
      reached = 'returned';
      end();
    };
    connection = new SocketConnection('tab', exchange.finish(keeper), trialEvents(returned, end));
    connection.send(randomBytes(trialBytes), 'control');
  }

  const call = new KeeperCall(newTrialRoom(), undefined, { answered, failed: end });
  const socket = new (socketsOf(page))(withLinkRequest(server, call.request));
  socket.addEventListener('open', () => {
    reached = 'broken';
  });
  socket.addEventListener('message', ({ data }) => {
    if (data === heartbeat.pong && connection === undefined) reached = 'declined';
  });
  call.waitOnOwn(socket);
  const timer = setTimeout(end, 2 * answerTimeoutMs);
  await ended;
  clearTimeout(timer);
  connection?.close();
  call.cancel();
  return { ...findings[reached], subject: 'keeper' };
}
