/**
 * Asks the application's hook about each socket, and knows the sockets of each owner.
 * The invariant: a socket that an owner has or waits for at `disconnect` does not stay.
 */

import type { IncomingMessage } from 'node:http';
import { performance } from 'node:perf_hooks';
import type { Duplex } from 'node:stream';
import { invitationIdIn, withoutInvitationId } from '../wire/signaling/invitation-id.ts';
import { type AddressBounds, AddressLimiter } from './address-limiter.ts';
import { type Admitted, askHook, type SocketAccount } from './admit.ts';
import type { Proxies } from './proxies.ts';

export type NodeAdmit = (
  request: Request,
  incoming: IncomingMessage,
  invitationId?: string,
) => Admitted | Promise<Admitted>;

/** In HTTP. */
export type RefusalStatus = 400 | 403 | 429 | 503;

/** A tab has a socket for signaling, and one for its link. */
const socketsPerTab = 2;

export class Accounts {
  readonly #admit: NodeAdmit;
  readonly #proxies: Proxies;
  /** Limits the calls of the hook, which may cost the application a query each. */
  readonly #calls: AddressLimiter;
  readonly #sockets = new Map<Duplex, SocketAccount>();
  /** For each running call of the hook, the owners that were disconnected since it began. */
  readonly #running = new Set<Set<string>>();

  constructor(admit: NodeAdmit, bounds: AddressBounds, proxies: Proxies) {
    this.#admit = admit;
    this.#proxies = proxies;
    this.#calls = new AddressLimiter({
      connectionsPerAddress: socketsPerTab * bounds.connectionsPerAddress,
      joinsPerSecond: socketsPerTab * bounds.joinsPerSecond,
      joinBurst: socketsPerTab * bounds.joinBurst,
    });
  }

  /** Resolves with undefined if the request is admitted. `socket`: that of an upgrade, which then belongs to the account. */
  async refusalOf(incoming: IncomingMessage, socket?: Duplex): Promise<RefusalStatus | undefined> {
    const request = this.#requestOf(incoming);
    if (request === undefined) return 400;
    const address = this.#proxies.clientOf(incoming);
    if (this.#calls.admit(address, performance.now()) !== undefined) return 429;
    const disconnected = new Set<string>();
    this.#running.add(disconnected);
    const invitationId = invitationIdIn(incoming.url ?? '');
    const answer = await askHook(() => this.#admit(request, incoming, invitationId), invitationId);
    this.#running.delete(disconnected);
    this.#calls.release(address);
    if (typeof answer === 'number') return answer;
    // The hook may have read the account before it ended. The tab tries again.
    if (disconnected.has(answer.owner)) return 503;
    if (socket?.destroyed === false) {
      this.#sockets.set(socket, answer);
      socket.once('close', () => this.#sockets.delete(socket));
    }
    return undefined;
  }

  of(socket: Duplex): SocketAccount | undefined {
    return this.#sockets.get(socket);
  }

  disconnect(owner: string): void {
    for (const disconnected of this.#running) disconnected.add(owner);
    for (const [socket, account] of this.#sockets) if (account.owner === owner) socket.destroy();
  }

  /** Undefined if the client has sent a host, a method or a header that Fetch does not allow. */
  #requestOf({ method = 'GET', url, headers, socket }: IncomingMessage): Request | undefined {
    const isForwarded = this.#proxies.includes(socket.remoteAddress ?? '');
    const isSecure = 'encrypted' in socket || (isForwarded && headers['x-forwarded-proto'] === 'https');
    try {
      const { origin } = new URL(`${isSecure ? 'https' : 'http'}://${headers.host ?? headers[':authority'] ?? ''}`);
      const fields = Object.entries(headers).filter(([name]) => !name.startsWith(':'));
      return new Request(withoutInvitationId(origin + url), {
        method,
        headers: fields.map(([name, value]): [string, string] => [name, String(value)]),
      });
    } catch {
      return undefined;
    }
  }
}
