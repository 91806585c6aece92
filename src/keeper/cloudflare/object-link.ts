/**
 * The socket of one link in a room's object. The invariant: its attachment has a session only while no node uses that, so no
 * eviction can make a node repeat a nonce ([EDGE-8]). After a deployment, the link waits without a socket until its tab resumes it ([EDGE-26]).
 */

import type { Stamp } from '../../server/cloudflare/deployment.ts';
import { endSocket } from '../../server/cloudflare/upgrade.ts';
import type { IncomingLink, LinkBell } from '../../server/keeper-port.ts';
import { LinkInbox, linkMessageBytes } from '../../server/link-inbox.ts';
import type { SocketListener } from '../../wire/signaling/link-request.ts';
import type { BinarySocket } from './platform.ts';

/** A Worker cannot pause a socket. A tab sends fewer frames than this before it waits for an answer. */
const heldMax = 512;

/** It outlasts a deployment. A socket that has ended has none. */
export interface LinkAttachment extends Stamp {
  readonly protocol: string;
  readonly address: string;
  readonly owner: string | undefined;
  /** When the object itself last got a message of the client, in ms since 1970. */
  heardAt: number;
  /** The tab's node, with the hash of its token. Undefined until it has proved the secret. */
  claim?: { readonly id: string; readonly proof: string | undefined };
  /** Set while the link is parked. */
  session?: string | undefined;
}

interface Handlers extends Pick<IncomingLink, 'claim'> {
  ended(socket: BinarySocket | undefined): void;
}

export class ObjectLink implements IncomingLink {
  attachment: LinkAttachment;
  readonly protocol: string;
  readonly first: Promise<Uint8Array | undefined>;
  readonly claim: IncomingLink['claim'];
  #socket: BinarySocket | undefined;
  /** The frames that wait for a socket. The node's send window bounds them. */
  readonly #unsent: (Uint8Array | string)[] = [];
  readonly #handlers: Handlers;
  readonly #inbox = new LinkInbox();
  #isOpen = true;

  constructor(socket: BinarySocket | undefined, attachment: LinkAttachment, helloMs: number, handlers: Handlers) {
    this.attachment = attachment;
    this.protocol = attachment.protocol;
    this.claim = handlers.claim;
    this.#socket = socket;
    this.#handlers = handlers;
    this.first =
      attachment.session === undefined ? this.#inbox.first(helloMs, () => this.close()) : Promise.resolve(undefined);
  }

  listen(listener: SocketListener): void {
    this.#attach(undefined);
    this.#inbox.listen(listener);
  }

  park(session: string, bell: LinkBell): void {
    this.#inbox.park(bell);
    this.#attach(session);
  }

  /** `admission`: the fields of the attachment that the Worker has decided anew. */
  resume(socket: BinarySocket, admission: Omit<LinkAttachment, 'claim' | 'session'>): void {
    this.#socket = socket;
    this.attachment = { ...this.attachment, ...admission };
    this.#attach(this.attachment.session);
    for (const data of this.#unsent.splice(0)) this.send(data);
  }

  receive(data: string | ArrayBuffer): void {
    if (typeof data === 'string' || data.byteLength > linkMessageBytes || this.#inbox.size >= heldMax)
      return this.close();
    this.attachment.heardAt = Date.now();
    // An eviction would lose a waiting message, so the link must not outlast one.
    if (this.attachment.session !== undefined) this.#attach(undefined);
    this.#inbox.receive(new Uint8Array(data));
  }

  send(data: Uint8Array | string): void {
    try {
      if (!this.#isOpen) return;
      if (this.#socket === undefined) this.#unsent.push(data);
      else this.#socket.send(data);
    } catch {
      // The socket has broken, and the runtime is about to report that.
    }
  }

  refuse(): void {
    this.close();
  }

  close(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    if (this.#socket !== undefined) endSocket(this.#socket);
    this.#handlers.ended(this.#socket);
    // Later, since the caller may be the listener.
    queueMicrotask(() => this.#inbox.end());
  }

  #attach(session: string | undefined): void {
    this.attachment.session = session;
    if (this.#isOpen) this.#socket?.serializeAttachment(this.attachment);
  }
}
