/** Opens a socket link to the server's keeper as a tab does, in a room without a node, and has one message returned ([SIG-16]). */
import { randomBytes, randomUUID } from 'node:crypto';
import { newTrialRoom, trialBytes } from '../../src/keeper/node/trials/trial-link.ts';
import { trialEvents } from '../../src/keeper/trial.ts';
import { HelloExchange } from '../../src/network/socket/hello.ts';
import { KeeperCall } from '../../src/network/socket/keeper-call.ts';
import { SocketConnection } from '../../src/network/socket/socket-connection.ts';
import { socketsOf } from '../../src/node/webrtc/natives.ts';
import { createKeyPair } from '../../src/room/secret/key-pair.ts';
import { openGate } from '../../src/room/secret/open-gate.ts';
import { nodeIdOf } from '../../src/runtime/random-id.ts';
import type { LinkSocket } from '../../src/wire/signaling/link-request.ts';
import { answerTimeoutMs } from './finding.ts';

/** `declined`: the server has taken the socket for signaling. `broken`: it has taken it for a link, which has not worked. */
export type SocketTrial = 'unopened' | 'declined' | 'broken' | 'returned';

export async function trySocketLink(server: URL, page: URL): Promise<SocketTrial> {
  let reached: SocketTrial = 'unopened';
  let connection: SocketConnection | undefined;
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });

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
  const socket = new (socketsOf(page))(server, call.protocols);
  socket.addEventListener('open', () => {
    reached = call.isAccepted(socket) ? 'broken' : 'declined';
  });
  call.waitOn(socket);
  const timer = setTimeout(end, 2 * answerTimeoutMs);
  await ended;
  clearTimeout(timer);
  connection?.close();
  call.cancel();
  return reached;
}
