/** A tab's requests to the keeper of its signaling server ([KEEP-4]). The invariant: each request ends, at the latest with its socket. */
import type { KeeperAnswer, KeeperState } from '../../api/ports.ts';
import type { ClientMessage, KeepRequest } from '../../signaling/client-messages.ts';
import type { KeepAnswer, KeeperWelcome } from '../../signaling/protocol.ts';

export class KeeperRequests {
  /** As the last welcome or answer has said. */
  state: KeeperState = 'unknown';
  /** Whether the keeper has said that the room's secret was replaced ([KEEP-20]). */
  isReplaced = false;
  /** The room's earlier secrets, by their `lineage`, as the last welcome has listed them. */
  lineage: readonly string[] = [];
  readonly #send: (message: ClientMessage) => void;
  readonly #waiting = new Map<number, (answer: KeeperAnswer | undefined) => void>();
  #lastId = 0;
  /** Whether there is a socket, and its server has a keeper. */
  #mayAsk = false;

  constructor(send: (message: ClientMessage) => void) {
    this.#send = send;
  }

  /** `keeper`: that field of a welcome. */
  welcomed(keeper: KeeperWelcome | undefined): void {
    this.isReplaced = keeper?.isReplaced === true;
    this.lineage = keeper?.lineage ?? [];
    this.#mayAsk = keeper !== undefined;
    if (keeper === undefined) this.state = 'none';
    else this.state = keeper.isKept ? 'kept' : 'offered';
  }

  /** The request has the room's secret, so it goes only to a server that offers a keeper. Any other would also close the socket. */
  async ask(request: KeepRequest): Promise<KeeperAnswer | undefined> {
    if (!this.#mayAsk) return undefined;
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      this.#send({ type: 'keep', id, ...request });
    });
  }

  answered(id: number, answer: KeepAnswer): void {
    if (answer.refusal === undefined) this.state = 'kept';
    this.isReplaced ||= answer.refusal === 'replaced';
    this.#waiting.get(id)?.(answer);
    this.#waiting.delete(id);
  }

  /** The socket has ended, or was replaced. A room that was kept most likely still is. */
  lost(): void {
    this.#mayAsk = false;
    if (this.state !== 'kept') this.state = 'unknown';
    for (const resolve of this.#waiting.values()) resolve(undefined);
    this.#waiting.clear();
  }
}
