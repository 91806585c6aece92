/** Connects a node of the keeper to the server of its own host. */

import { type Callee, type Natives, webRtcConnections } from '../network/webrtc/connection.ts';
import type { KeeperServer, LocalSocket } from '../server/keeper-port.ts';
import type { RoomLinks } from './room-links.ts';

/** `answered`: called when the server has welcomed or refused one of the node's sockets. */
export function keeperNatives(server: KeeperServer, answered: () => void, links: RoomLinks): Natives {
  /** By room. A node is in several while its secret is replaced. */
  const callees = new Map<string, Callee>();

  /** As much of a WebSocket as the signaling client uses. It leads to the server of this process, whatever its address. */
  class Socket extends EventTarget {
    readyState = 1;
    readonly #connection: LocalSocket = server.connect({
      message: (data) => {
        this.#emit('message', { data });
        answered();
      },
      closed: (code, reason) => {
        this.readyState = 3;
        this.#emit('close', { code, reason });
        answered();
      },
      link: (room, socket) => {
        const node = callees.get(room);
        if (node === undefined) socket.close();
        else void links.answer(socket, room, node);
      },
    });

    constructor() {
      super();
      this.#emit('open', {});
    }

    send(text: string): void {
      this.#connection.send(text);
    }

    close(): void {
      this.#connection.close();
    }

    #emit(type: string, fields: object): void {
      queueMicrotask(() => this.dispatchEvent(Object.assign(new Event(type), fields)));
    }
  }

  const listen: Natives['listen'] = (room, node) => {
    callees.set(room, node);
    // Later, so that no link opens within the transport's `start`.
    queueMicrotask(() => {
      if (!node.stopped.aborted) links.resume(room, node);
    });
    node.stopped.addEventListener('abort', () => {
      if (callees.get(room) === node) callees.delete(room);
    });
  };
  return {
    // A client that signals to the keeper gets a failed attempt, and makes it contact no address ([KEEP-8]).
    connections: (_, gate) => webRtcConnections(() => Promise.reject(new Error('the keeper has no WebRTC')), gate),
    listen,
    WebSocket: Socket as unknown as Natives['WebSocket'],
  };
}
