/**
 * Stands between the pages of a test and their signaling server ([SIG-1]). It passes everything on, accepts everything and
 * stays silent, or lies: it presents nodes and instances that do not exist, reports that present nodes have left, and
 * mixes up and repeats what it should relay.
 */

import type { Page, WebSocketRoute } from '@playwright/test';
import { protocol } from '../../../src/wire/version.ts';

type Behaviour = 'honest' | 'silent' | 'lying';

/** In a message of the server, a name as it should be. */
interface Name {
  readonly id: string;
  readonly instance: string;
}

export class SignalingProxy {
  /** Its false messages. */
  lies = 0;
  #behaviour: Behaviour = 'honest';
  #sockets: WebSocketRoute[] = [];

  /** Called before the page is sent anywhere. */
  readonly intercept = async (page: Page): Promise<void> => {
    await page.routeWebSocket(/./, (socket) => this.#take(socket));
  };

  /** Ends all connections, and treats new ones in this way. */
  async become(behaviour: Behaviour): Promise<void> {
    this.#behaviour = behaviour;
    const sockets = this.#sockets;
    this.#sockets = [];
    await Promise.all(sockets.map((socket) => socket.close({ code: 1012, reason: 'restart' })));
  }

  #take(socket: WebSocketRoute): void {
    this.#sockets.push(socket);
    if (this.#behaviour === 'silent') return;
    const server = socket.connectToServer();
    if (this.#behaviour === 'lying') server.onMessage((text) => this.#lie(socket, String(text)));
  }

  #lie(socket: WebSocketRoute, text: string): void {
    const say = (message: object | string): void => {
      this.lies++;
      socket.send(typeof message === 'string' ? message : JSON.stringify(message));
    };
    const message: { type: string; peers?: Name[]; peer?: Name; from?: Name; payload?: object } = JSON.parse(text);
    const ghost = { id: 'ghostghostgh', instance: 'none' };
    switch (message.type) {
      case 'welcome': {
        const peers = message.peers ?? [];
        say({
          type: 'welcome',
          protocol,
          peers: [...peers.map(({ id }, at) => ({ id, instance: `never-${at}` })), ghost],
        });
        for (const peer of peers) say({ type: 'left', peer });
        for (const nonsense of ['', 'null', '[1]', '{"type":"welcome"}', '{"__proto__":1}']) say(nonsense);
        return;
      }
      case 'signal':
        say({ ...message, from: ghost });
        say({ ...message, payload: { ...message.payload, data: '[{"type":"offer","sdp":"v=0"}]' } });
        say({ ...message, payload: { ...message.payload, attempt: '9007199254740991' } });
        return;
      default:
        say({ ...message, type: message.type === 'joined' ? 'left' : 'joined' });
    }
  }
}
