/** A real server with the transports of a keeper's node and of tabs, all in this process, without stores and without WebRTC. */
import type { ClientRequest } from 'node:http';
import { WebSocket } from 'ws';
import { startServer } from '../../signaling-server/server.ts';
import { keeperNatives } from '../../src/keeper/natives.ts';
import { RoomLinks } from '../../src/keeper/room-links.ts';
import { addressOf } from '../../src/network/namespace.ts';
import { LinkTransport } from '../../src/network/transport.ts';
import { type Connections, type Natives, webRtcConnections } from '../../src/network/webrtc/connection.ts';
import { gateOf } from '../../src/room/secret/gate.fixture.ts';
import { createKeyPair } from '../../src/room/secret/key-pair.ts';
import { createSecret, keysOf, type RoomKeys } from '../../src/room/secret/keys.ts';
import type { KeeperPort } from '../../src/server/keeper-port.ts';
import type { Limits } from '../../src/server/limits.ts';
import { invitationIdFor } from '../../src/wire/signaling/invitation-id.ts';

export const keeperId = 'kkkkkkkkkkkk';
export const tabId = 'tttttttttttt';

const connections: Connections = (_, gate) => webRtcConnections(() => Promise.reject(new Error('no WebRTC')), gate);

/** A tab's socket, whose binary messages a test can watch, change and drop. */
class TappedSocket extends WebSocket {
  readonly sent: Buffer[] = [];
  /** Returns what the server gets in place of a message. */
  change = (bytes: Buffer): Buffer[] => [bytes];

  override send(data: string | Uint8Array): void {
    if (typeof data === 'string') return super.send(data);
    this.sent.push(Buffer.from(data));
    for (const bytes of this.change(Buffer.from(data))) super.send(bytes);
  }

  /** Nothing passes from now on, and neither end is told. */
  die(): void {
    this.change = () => [];
    this.close = () => undefined;
    this.pause();
  }
}

interface NodeOptions {
  readonly id?: string;
  readonly keys?: RoomKeys | undefined;
  readonly token?: string;
}

function startNode(
  signaling: string,
  natives: Natives,
  { id = tabId, keys, token = `the token of ${id}` }: NodeOptions,
) {
  const transport = new LinkTransport({
    signaling,
    room: 'room',
    natives,
    token: () => token,
    gateOf: (self) => gateOf(self, keys),
  });
  /** Its events, and its messages: short ones as text, long ones by their length. */
  const log: string[] = [];
  transport.start(id, {
    up: () => log.push('up'),
    down: () => log.push('down'),
    message: (_, bytes) => log.push(bytes.length > 100 ? `${bytes.length} bytes` : Buffer.from(bytes).toString()) > 0,
    greeting: () => Buffer.from('greeting'),
    changed: () => undefined,
  });
  const say = (text: string): void => transport.send(id === keeperId ? tabId : keeperId, Buffer.from(text), 'control');
  return { transport, log, say };
}

export async function startRoom({
  limits = {} as Partial<Limits>,
  hasSecret = true,
  hasKeeper = true,
  dropsSubprotocols = false,
} = {}) {
  const keys = hasSecret ? keysOf(createSecret(), '', 'room') : undefined;
  const nodes: ReturnType<typeof startNode>[] = [];
  const allSockets: TappedSocket[] = [];
  const port: KeeperPort = {
    attach(server) {
      const natives = keeperNatives(server, () => undefined, new RoomLinks(createKeyPair));
      nodes.push(startNode('ws://keeper.invalid/', natives, { id: keeperId, keys }));
    },
    wake: () => undefined,
    has: () => true,
    nameWith: (invitationId) => (invitationId === invitationIdFor('room') ? 'room' : undefined),
    isReplaced: () => false,
    welcome: () => ({ isKept: true, hasRoom: true }),
    keep: () => ({}),
    ask: () => ({}),
    metrics: () => '',
  };
  const server = await startServer({ limits, keeper: hasKeeper ? port : undefined });
  const address = server.url.replace('http', 'ws');

  /** The socket still expects a subprotocol in the answer, and fails without one, as a browser's does. */
  function finishRequest(request: ClientRequest): void {
    if (dropsSubprotocols) request.removeHeader('Sec-WebSocket-Protocol');
    request.end();
  }

  function openTab(options: NodeOptions = {}) {
    const sockets: TappedSocket[] = [];
    class Socket extends TappedSocket {
      constructor(url: URL, protocols?: string[]) {
        super(url, protocols, { origin: server.url, finishRequest });
        this.on('error', () => undefined);
        for (const list of [sockets, allSockets]) list.push(this);
      }
    }
    const node = startNode(
      address,
      { WebSocket: Socket as unknown as Natives['WebSocket'], connections },
      { keys, ...options },
    );
    nodes.push(node);
    return { ...node, sockets, first: sockets[0] as TappedSocket };
  }

  return {
    keeper: nodes[0] as ReturnType<typeof startNode>,
    openTab,
    address: addressOf({ signaling: address, room: 'room' }),
    openSocket: (protocols: string[], url: string | URL = address) =>
      new WebSocket(url, protocols, { origin: server.url }),
    metrics: async () => (await fetch(`${server.url}/metrics`)).text(),
    async [Symbol.asyncDispose]() {
      for (const { transport } of nodes) transport.stop();
      for (const socket of allSockets) socket.terminate();
      await server.close();
    },
  };
}
