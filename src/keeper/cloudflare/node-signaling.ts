/** The signaling server of the node in a room's object. Tabs meet in another object, so this one only welcomes the node and brings it links. */

import type { IncomingLink, KeeperServer, LocalEvents, LocalSocket } from '../../server/keeper-port.ts';
import { parseClientMessage } from '../../wire/signaling/client-messages.ts';
import { heartbeat, type PeerName, type ServerMessage } from '../../wire/signaling/protocol.ts';
import { protocol } from '../../wire/version.ts';

export class NodeSignaling implements KeeperServer {
  /** The id with which the node has last joined. */
  node: string | undefined;
  /** The tabs that are about to link. A new node waits for them, and so joins their ring. */
  expected: readonly PeerName[] = [];
  readonly #isCrowd: () => boolean;
  /** By room. The node is in two while its secret is replaced. */
  readonly #connections = new Map<string, LocalEvents>();
  #lastWelcome = '';

  constructor(isCrowd: () => boolean) {
    this.#isCrowd = isCrowd;
  }

  connect(events: LocalEvents): LocalSocket {
    return {
      send: (text) => {
        const message = parseClientMessage(text);
        if (message?.type === 'ping') events.message(heartbeat.pong);
        if (message?.type !== 'join') return;
        this.node = message.id;
        this.#connections.set(message.room, events);
        this.#lastWelcome = this.#welcome();
        events.message(this.#lastWelcome);
      },
      close: () => {
        for (const [room, connection] of this.#connections) if (connection === events) this.#connections.delete(room);
      },
    };
  }

  /** Tells the node if the room has become a crowd, or if other tabs are expected. */
  update(): void {
    const welcome = this.#welcome();
    if (welcome !== this.#lastWelcome) for (const connection of this.#connections.values()) connection.message(welcome);
    this.#lastWelcome = welcome;
  }

  hasNode(room: string): boolean {
    return this.#connections.has(room);
  }

  link(room: string, socket: IncomingLink): void {
    this.#connections.get(room)?.link(room, socket);
  }

  hasClients(): boolean {
    return false;
  }

  disconnect(): void {
    // There are no clients.
  }

  #welcome(): string {
    return JSON.stringify({
      type: 'welcome',
      protocol,
      peers: [...this.expected],
      isPart: this.#isCrowd(),
    } satisfies ServerMessage);
  }
}
