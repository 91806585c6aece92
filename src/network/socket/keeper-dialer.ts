/**
 * A tab's end of its socket links ([LINK-1]): it calls the keeper's node, and hands each proven socket to that node's PeerLink.
 *
 * The first call leaves before the tab knows its own node, or whether the room is kept. A browser connects only one WebSocket to a
 * server at a time, so that call rides on the first socket of signaling (`callOnSignaling`). If the keeper takes the socket, signaling makes
 * another one. If not, the call has cost nothing.
 */
import type { NodeId } from '../../core/ids.ts';
import { createKeyPair } from '../../room/secret/key-pair.ts';
import type { KeyPair } from '../../room/secret/noise.ts';
import type { Gate } from '../../room/secret/open-gate.ts';
import { fromBase64Url } from '../../wire/base64-url.ts';
import type { LinkSocket } from '../../wire/signaling/link-request.ts';
import type { LinkTable } from '../links/link-table.ts';
import type { RendezvousOptions } from '../rendezvous.ts';
import type { OtherUse } from '../signaling/client.ts';
import type { ServerAddress } from '../signaling/server-address.ts';
import { HelloExchange } from './hello.ts';
import { KeeperCall, type Server } from './keeper-call.ts';
import { SocketConnection } from './socket-connection.ts';

/** The tab's node. */
interface Caller {
  readonly gate: Gate;
  readonly expectsKeeper: boolean;
  token(): string;
  /** A link has opened. `isAlone`: the keeper says that no other node is in the room. */
  linked(isAlone: boolean): void;
  rejected(reason: string): void;
}

export class KeeperDialer {
  readonly #options: RendezvousOptions;
  readonly #links: LinkTable;
  readonly #address: () => ServerAddress | undefined;
  /** The calls under way, by the node that they are for. That of `callOnSignaling` is for any node. */
  readonly #calls = new Map<NodeId | undefined, KeeperCall>();
  /** Undefined before `start`. */
  #caller: Caller | undefined;
  /** For the first handshake. It is made while the call is in transit. */
  #spareKeyPair: KeyPair | undefined;
  /** Finishes a call that was answered before `start`. */
  #finishEarlyCall: ((caller: Caller) => void) | undefined;

  constructor(options: RendezvousOptions, links: LinkTable, address: () => ServerAddress | undefined) {
    this.#address = address;
    this.#options = options;
    this.#links = links;
  }

  start(caller: Caller): void {
    this.#caller = caller;
    if (caller.expectsKeeper) this.#spareKeyPair = createKeyPair();
    // Later, so that no link opens within the transport's `start`.
    queueMicrotask(() => this.#finishEarlyCall?.(caller));
  }

  /** Undefined if the tab has a socket link, is making one, or needs none. */
  callOnSignaling(): OtherUse | undefined {
    const keepers = this.#links.all.filter((link) => link.isKeeper);
    if (this.#calls.size > 0 || keepers.some((link) => link.isOpen || link.isHungUp)) return undefined;
    const call = this.#newCall(undefined);
    return {
      protocols: call.protocols,
      takes: (socket) => {
        if (!call.isAccepted(socket)) return false;
        this.#calls.set(undefined, call);
        call.waitOn(socket, this.#server);
        return true;
      },
    };
  }

  /** Ends with `callEnded` of the node's link, after `adopt` if it has succeeded. */
  call(node: NodeId): void {
    const server = this.#server;
    if (this.#calls.has(node) || server === undefined) return;
    const call = this.#newCall(node);
    this.#calls.set(node, call);
    call.dial(server);
  }

  get #server(): Server | undefined {
    const address = this.#address();
    return address && { address, natives: this.#options.natives ?? globalThis };
  }

  /** The network has changed, so calls on the old one would only wait for their timeout. */
  redial(): void {
    const nodes = [...this.#calls.keys()];
    this.cancel();
    for (const node of nodes) if (node !== undefined) this.call(node);
  }

  cancel(): void {
    for (const call of this.#calls.values()) call.cancel();
    this.#calls.clear();
  }

  #newCall(node: NodeId | undefined): KeeperCall {
    const end = (): void => {
      this.#calls.delete(node);
      if (node !== undefined) this.#links.get(node)?.callEnded();
    };
    const call: KeeperCall = new KeeperCall(this.#options.room, node, {
      answered: (socket, hello) => {
        const finish = (caller: Caller): void => {
          if (this.#calls.get(node) !== call) return;
          if (!this.#open(socket, hello, caller)) socket.close();
          end();
        };
        if (this.#caller === undefined) this.#finishEarlyCall = finish;
        else finish(this.#caller);
      },
      failed: end,
    });
    return call;
  }

  /** Returns whether the socket has become a link. */
  #open(socket: LinkSocket, hello: Uint8Array, { gate, token, linked, rejected }: Caller): boolean {
    const exchange = new HelloExchange('tab', socket, gate, this.#spareKeyPair ?? createKeyPair());
    this.#spareKeyPair = undefined;
    const keeper = exchange.read(hello);
    if (keeper === undefined) {
      rejected('proof');
      return false;
    }
    const link = this.#links.linkTo(keeper.id);
    // The old socket may have answered meanwhile.
    if (link === undefined || link.hasWorkingSocket) return false;
    exchange.send({ token: token() });
    link.isKeeper = true;
    const greeting = keeper.greeting === undefined ? undefined : fromBase64Url(keeper.greeting);
    link.adopt(keeper.instance, (events) => new SocketConnection('tab', exchange.finish(keeper), events), greeting);
    linked(keeper.isAlone === true);
    return true;
  }
}
