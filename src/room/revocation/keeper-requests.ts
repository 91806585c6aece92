/** A tab's requests to the keeper of its signaling server ([KEEP-4]). The invariant: each request ends, at the latest with the socket after its own. */
import type { KeeperState } from '../../api/ports.ts';
import { withTimeout } from '../../async/timeout.ts';
import type { ClientMessage, KeeperQuestion, KeepRequest } from '../../wire/signaling/client-messages.ts';
import type { KeepAnswer, KeeperWelcome } from '../../wire/signaling/protocol.ts';
import { createKeyPair } from '../secret/key-pair.ts';
import { fromTold, handleOf, type Lineage } from './lineage.ts';
import { DevicesEnd, type Outcome, type Succession } from './succession.ts';

/** In ms, for each step of a succession. */
const stepMs = 10_000;

export class KeeperRequests {
  /** As the last welcome or answer has said. */
  state: KeeperState = 'unknown';
  /** Whether the keeper has the room under this secret, even if its node does not open. Undefined unless the last welcome was a keeper's. */
  hasRoom: boolean | undefined;
  /** Whether the keeper has said that the room's secret was replaced ([KEEP-20]). */
  isReplaced = false;
  /** Whether the keeper could not store the latest succession on this socket. The old secret is then still valid ([RETRY-8]). */
  hasRefusedSecret = false;
  keepsSnapshots = false;
  /** Whether the server has said that only another account may replace the secret. */
  isGuest = false;
  /** The room's lineage at the keeper. It is another object after each welcome, and when the keeper has taken the room. */
  lineage: Lineage = {};
  readonly #send: (message: ClientMessage) => void;
  readonly #waiting = new Map<number, (answer: KeepAnswer | undefined) => void>();
  #lastId = 0;
  /** Whether there is a socket, and its server has a keeper. */
  #mayAsk = false;
  /** Set from the loss of a socket until the next one is welcomed, or has failed. It has the questions that wait for that. */
  #rejoining: (() => void)[] | undefined;

  constructor(send: (message: ClientMessage) => void) {
    this.#send = send;
  }

  /** `keeper`: that field of a welcome. */
  welcomed(keeper: KeeperWelcome | undefined): void {
    this.isReplaced = keeper?.isReplaced === true;
    this.hasRoom = keeper?.hasRoom;
    this.keepsSnapshots = keeper?.keepsDays === true;
    this.isGuest = keeper?.isGuest === true;
    this.lineage = fromTold(keeper ?? {});
    this.#mayAsk = keeper !== undefined;
    if (keeper === undefined) this.state = 'none';
    else this.state = keeper.isKept ? 'kept' : 'offered';
    this.#endRejoining();
  }

  /** The keeper's node is in the room. */
  kept(): void {
    this.state = 'kept';
    if (this.hasRoom !== false) return;
    this.hasRoom = true;
    this.lineage = {};
  }

  /** Asks the keeper to keep the room. The request has the secret, so it goes to no keeper that is known to have that ([SEC-24]). */
  async ask(request: KeepRequest): Promise<KeepAnswer | undefined> {
    const answer = await (this.hasRoom
      ? this.#askAboutRoom()
      : this.#request((id) => ({ type: 'keep', id, ...request })));
    if (answer?.refusal === 'unkept') {
      this.welcomed({ isKept: false, hasRoom: false, keepsDays: this.keepsSnapshots, isGuest: this.isGuest });
      return undefined;
    }
    if (answer !== undefined && answer.refusal === undefined) this.kept();
    return answer;
  }

  /** A server may close the socket instead of answering, as after a deployment ([EDGE-23]). The question changes nothing, so the next socket repeats it. */
  async #askAboutRoom(): Promise<KeepAnswer | undefined> {
    const ask = () => this.#request((id) => ({ type: 'ask-keeper', id }));
    const answer = await ask();
    if (answer !== undefined) return answer;
    const rejoining = this.#rejoining;
    if (rejoining) await new Promise<void>((resolve) => rejoining.push(resolve));
    return this.hasRoom ? ask() : undefined;
  }

  /**
   * Tells a succession to a keeper that has one of the secrets with these lineage keys. `compose` runs only when the keeper has proved that.
   * Resolves with undefined if the server has not answered.
   */
  async tell(keys: readonly string[], compose: () => Promise<Succession>): Promise<Outcome | 'unkept' | undefined> {
    this.hasRefusedSecret = false;
    const handles = keys.map(handleOf);
    const hello = await this.#step({ handles });
    if (hello === undefined) return undefined;
    const key = keys[handles.indexOf(hello.handle ?? '')];
    if (key === undefined) return 'unkept';
    const session = new DevicesEnd(key, createKeyPair());
    if (!session.accepts(hello.sealed ?? '')) return 'failed';
    const { sealed } = (await this.#step({ sealed: session.seal(await compose()) })) ?? {};
    if (sealed === undefined) return undefined;
    const outcome = session.outcomeIn(sealed);
    this.hasRefusedSecret = outcome === 'failed' && this.#mayAsk;
    return outcome ?? 'failed';
  }

  #step(question: KeeperQuestion): Promise<KeepAnswer | undefined> {
    const answer = this.#request((id) => ({ type: 'ask-keeper', id, ...question }));
    return withTimeout(stepMs, answer, () => undefined);
  }

  /** A server without a keeper would close the socket. */
  async #request(messageOf: (id: number) => ClientMessage): Promise<KeepAnswer | undefined> {
    if (!this.#mayAsk) return undefined;
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      this.#waiting.set(id, resolve);
      this.#send(messageOf(id));
    });
  }

  answered(id: number, answer: KeepAnswer): void {
    this.isReplaced ||= answer.refusal === 'replaced';
    this.#waiting.get(id)?.(answer);
    this.#waiting.delete(id);
  }

  /** The socket has ended, or was replaced. A room that was kept most likely still is. `isRejoining`: the next socket is expected at once. */
  lost(isRejoining = false): void {
    if (isRejoining) this.#rejoining ??= [];
    else this.#endRejoining();
    this.#mayAsk = false;
    this.hasRefusedSecret = false;
    if (this.state !== 'kept') this.state = 'unknown';
    for (const resolve of this.#waiting.values()) resolve(undefined);
    this.#waiting.clear();
  }

  #endRejoining(): void {
    for (const resolve of this.#rejoining ?? []) resolve();
    this.#rejoining = undefined;
  }
}
