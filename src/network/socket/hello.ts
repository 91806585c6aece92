/**
 * The handshake of a socket link ([LINK-2]). It adds no round trip to those of the WebSocket.
 *
 *   tab ── upgrade, with the request ──────────────► keeper     the request is the prologue of noise.ts
 *   tab ◄─ 101, and the keeper's hello ───────────── keeper     the keeper is its initiator
 *   tab ── the tab's hello, and its first frames ──► keeper
 */
import { jsonBytes, utf8Of } from '../../core/basics/utf8.ts';
import { type Ciphers, Handshake, type KeyPair } from '../../room/secret/noise.ts';
import type { Gate } from '../../room/secret/open-gate.ts';
import type { LinkSocket } from '../../wire/signaling/link-request.ts';
import { id, instance } from '../../wire/signaling/protocol.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';

const hello = v.object({
  id,
  instance,
  /** Of a tab: as in its join ([SIG-4]). */
  token: v.optional(v.pipe(v.string(), v.maxLength(64))),
  /** Of a keeper: its first message, in base64url. The tab need not wait a round trip for it. */
  greeting: v.optional(v.string()),
  /** Of a keeper: whether the room has no other node at present. */
  isAlone: v.optional(v.boolean()),
});

export type Hello = v.InferOutput<typeof hello>;

/** A socket whose other end has proved that it has the room's secret. */
export interface ProvenSocket {
  readonly socket: LinkSocket;
  readonly peer: Hello;
  readonly ciphers: Ciphers;
}

/** One end of the handshake. */
export class HelloExchange {
  readonly #socket: LinkSocket;
  readonly #gate: Gate;
  readonly #noise: Handshake;

  constructor(end: 'keeper' | 'tab', socket: LinkSocket, gate: Gate, keyPair: KeyPair) {
    this.#socket = socket;
    this.#gate = gate;
    const role = end === 'keeper' ? 'initiator' : 'responder';
    this.#noise = new Handshake(role, keyPair, gate.socketKey, utf8Of(socket.protocol));
  }

  send(fields: Omit<Hello, 'id' | 'instance'>): void {
    this.#socket.send(this.#noise.write(jsonBytes({ ...this.#gate.self, ...fields })));
  }

  /** Undefined unless the message is a hello for this socket, by another node with the room's secret. */
  read(message: Uint8Array): Hello | undefined {
    const payload = this.#noise.read(message);
    const peer = payload && parseJson(hello, new TextDecoder().decode(payload));
    return peer && peer.id !== this.#gate.self.id && this.#gate.mayBeIn(peer) ? peer : undefined;
  }

  /** After `send` and `read`. */
  finish(peer: Hello): ProvenSocket {
    return { socket: this.#socket, peer, ciphers: this.#noise.split() };
  }
}
