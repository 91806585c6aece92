/**
 * Answers what clients ask a keeper over signaling, on any host: whether a room is kept, and under which secret ([KEEP-4], [KEEP-20]).
 * It needs only the records of rooms. The host answers for their nodes.
 */

import { handleOf, toTold } from '../room/revocation/lineage.ts';
import { isSecret } from '../room/secret/keys.ts';
import type { Account } from '../server/admit.ts';
import type { KeeperQuestion, KeepRequest } from '../wire/signaling/client-messages.ts';
import type { KeepAnswer, KeeperWelcome } from '../wire/signaling/protocol.ts';
import { isGuest, mayChangeSecrets } from './ownership.ts';
import type { ListedRoom } from './record.ts';
import type { RoomIndex } from './room-index.ts';
import { keyOf, lineageIn, nameAtServer } from './same-room.ts';
import { type SuccessionHost, Successions } from './successions.ts';

interface Host<Room> extends SuccessionHost<Room> {
  /** Whether tabs can expect a link to the room's node. */
  isServed(room: Room): boolean;
  keepsSnapshots(): boolean;
}

export class Directory<Room extends ListedRoom> {
  readonly #index: RoomIndex<Room>;
  readonly #host: Host<Room>;
  readonly #successions: Successions<Room>;

  constructor(index: RoomIndex<Room>, host: Host<Room>) {
    this.#index = index;
    this.#host = host;
    this.#successions = new Successions(index, host);
  }

  welcome(name: string, handle?: string, account?: Account): KeeperWelcome {
    const keepsDays = this.#host.keepsSnapshots() || this.#index.named(name).some(({ offersDays }) => offersDays);
    return {
      ...this.#welcome(name, handle),
      ...(keepsDays && { keepsDays }),
      ...(isGuest(account) && { isGuest: true }),
    };
  }

  #welcome(name: string, handle?: string): KeeperWelcome {
    if (this.#index.isReplaced(name, handle)) return { isKept: false, hasRoom: false, isReplaced: true };
    const [room] = this.#index.named(name);
    // A room without a secret may have the name of the client's room.
    if (room === undefined || (handle && !room.record.secret)) return { isKept: false, hasRoom: false };
    return {
      isKept: this.#host.isServed(room),
      hasRoom: true,
      ...(room.record.former && toTold(lineageIn(room.record))),
    };
  }

  /** `keep` answers a request that may have its room kept. It gets undefined if the room is new. */
  keep<Answer>(name: string, request: KeepRequest, keep: (known: Room | undefined) => Answer): KeepAnswer | Answer {
    // A client speaks only for the room that it is in. The name of a room with a secret is derived from that secret.
    const isSound = request.secret === undefined || isSecret(request.secret);
    if (!isSound || nameAtServer(request) !== name) return { refusal: 'other-room' };
    const key = keyOf(request);
    if (this.#index.isReplaced(name, key && handleOf(key))) return { refusal: 'replaced' };
    return keep(this.#index.named(name).find(({ record }) => record.secret === request.secret));
  }

  /** `client` is the same object for all questions of one socket. */
  ask<Answer>(
    name: string,
    { handles, sealed }: KeeperQuestion,
    client: object,
    stateOf: (room: Room) => Answer,
    account?: Account,
  ): KeepAnswer | Answer {
    if (handles !== undefined) return this.#successions.begin(client, handles);
    if (sealed !== undefined)
      return this.#successions.finish(client, sealed, (room, secret) => mayChangeSecrets(account, name, room, secret));
    const [room] = this.#index.named(name);
    return room === undefined ? { refusal: this.#index.isReplaced(name) ? 'replaced' : 'unkept' } : stateOf(room);
  }
}
