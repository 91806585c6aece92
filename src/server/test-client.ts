/** A raw client for tests: it can send anything, and waits for messages. */
import type { EventEmitter } from 'node:events';
import { WebSocket } from 'ws';
import type { ClientMessage } from '../wire/signaling/client-messages.ts';
import { parseServerMessage, type ServerMessage } from '../wire/signaling/protocol.ts';
import { protocol } from '../wire/version.ts';
import type { Join } from './dispatcher.ts';

const tokenOf = (id: string): string => `the token of ${id}`;

/** A member's join, unless the fields say otherwise. */
export const joinOf = (fields: Pick<Join, 'room' | 'id' | 'instance'> & Partial<Join>): Join => ({
  type: 'join',
  protocol,
  isMember: true,
  ...fields,
});

export class TestClient {
  readonly socket: WebSocket;
  readonly #heard: ServerMessage[] = [];
  #listener: (() => void) | undefined;

  private constructor(socket: WebSocket) {
    this.socket = socket;
    socket.on('error', () => {});
    socket.on('message', (data) => {
      const message = parseServerMessage(String(data));
      if (message === undefined) throw new Error(`not a message of the server: ${String(data)}`);
      if (message.type === 'ping') return this.say({ type: 'pong' });
      this.#heard.push(message);
      this.#listener?.();
    });
    socket.on('close', () => this.#listener?.());
  }

  /** Resolves when the socket is open, rejects with the status if the upgrade was refused. */
  static async open(
    url: string,
    headers: Record<string, string> = { Origin: new URL(url).origin },
  ): Promise<TestClient> {
    // The tests use self-signed certificates.
    const client = new TestClient(new WebSocket(url.replace('http', 'ws'), { headers, rejectUnauthorized: false }));
    await new Promise<void>((resolve, reject) => {
      client.socket.once('open', resolve);
      client.socket.once('error', reject);
    });
    return client;
  }

  /** Joins as a node with its own token. */
  static async join(url: string, room: string, id: string, instance = 'one', token = tokenOf(id)): Promise<TestClient> {
    const client = await TestClient.open(url);
    client.say(joinOf({ room, id, instance, token }));
    return client;
  }

  say(message: ClientMessage): void {
    this.raw(JSON.stringify(message));
  }

  raw(frame: string | Buffer): void {
    this.socket.send(frame);
  }

  /** The next message; rejects if the socket closes first. */
  async hear(): Promise<ServerMessage> {
    while (this.#heard.length === 0) {
      if (this.socket.readyState === WebSocket.CLOSED) throw new Error('closed while waiting for a message');
      await new Promise<void>((resolve) => {
        this.#listener = resolve;
      });
    }
    const message = this.#heard.shift();
    if (message === undefined) throw new Error('nothing heard');
    return message;
  }

  /** Messages that have arrived, and that no test has heard yet. */
  get unheard(): number {
    return this.#heard.length;
  }

  /** The code with which the socket was closed. */
  closed(): Promise<number> {
    return closed(this.socket);
  }
}

/** The end of a socket, with its code if it has one. If the server cuts it, it may emit an error, at which `once` would reject. */
export const closed = (socket: EventEmitter): Promise<number> =>
  new Promise((resolve) => socket.once('close', resolve));

/** The value of a metric; 0 if the server has not counted it yet. */
export async function metric(url: string, name: string): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  const line = text.split('\n').find((candidate) => candidate.startsWith(`${name} `));
  return line === undefined ? 0 : Number(line.slice(name.length + 1));
}
