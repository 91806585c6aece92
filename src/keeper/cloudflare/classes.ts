/** The two Durable Object classes of a Worker with a keeper. They pass the runtime's events on. */

import type { HibernatingSocket } from '../../server/cloudflare/platform.ts';
import { SignalingObject } from '../../server/cloudflare/signaling-object.ts';
import { isUpgrade } from '../../server/cloudflare/upgrade.ts';
import { AccountPlaces } from './account-places.ts';
import { runAlarm } from './alarm.ts';
import { writeProbe } from './health.ts';
import { LabelKeeper } from './label-keeper.ts';
import { Ledger } from './ledger.ts';
import { ObjectSqlite } from './object-sqlite.ts';
import { answerCall, Objects } from './objects.ts';
import type { BinarySocket, KeeperEnvironment, KeeperState } from './platform.ts';
import { RoomObject } from './room-object.ts';

/** The Durable Object class to bind as `SIGNALING`, with SQLite storage. Only the runtime calls its methods. */
export class SignalingRooms {
  readonly #object: SignalingObject<LabelKeeper>;

  constructor(state: KeeperState, environment: KeeperEnvironment) {
    const objects = new Objects(environment);
    this.#object = new SignalingObject(
      state,
      objects.settings,
      (signaling) => new LabelKeeper(state, objects, signaling),
    );
  }

  async fetch(request: Request): Promise<Response> {
    if (isUpgrade(request)) return this.#object.fetch(request);
    const keeper = this.#object.keeperForCall();
    return answerCall(request, { label: () => keeper });
  }

  webSocketMessage(socket: HibernatingSocket, data: string | ArrayBuffer): void {
    this.#object.webSocketMessage(socket, data);
  }

  webSocketClose(socket: HibernatingSocket): void {
    this.#object.webSocketClose(socket);
  }

  webSocketError(socket: HibernatingSocket): void {
    this.#object.webSocketError(socket);
  }
}

/** The Durable Object class to bind as `KEEPER`, with SQLite storage. Only the runtime calls its methods. */
export class KeptRooms {
  readonly #state: KeeperState;
  readonly #environment: KeeperEnvironment;
  #knownObjects: Objects | undefined;
  #roomObject: RoomObject | undefined;

  constructor(state: KeeperState, environment: KeeperEnvironment) {
    this.#state = state;
    this.#environment = environment;
  }

  /** The ledger and the accounts are objects of this class too, so that a Worker needs no further binding. */
  fetch(request: Request): Promise<Response> {
    if (isUpgrade(request)) return this.#room.upgrade(request);
    const sqlite = new ObjectSqlite(this.#state.storage);
    return answerCall(request, {
      room: () => this.#room,
      ledger: () => new Ledger(sqlite, this.#objects),
      health: () => ({ write: async () => writeProbe(sqlite) }),
      account: () => new AccountPlaces(sqlite, this.#objects),
    });
  }

  alarm(): Promise<void> {
    return runAlarm(this.#state.storage, () => this.#room.alarm());
  }

  webSocketMessage(socket: BinarySocket, data: string | ArrayBuffer): void {
    this.#room.links.linkOf(socket)?.receive(data);
  }

  webSocketClose(socket: BinarySocket): void {
    const isWaking = this.#roomObject === undefined;
    this.#room.links.socketEnded(socket, isWaking);
  }

  webSocketError(socket: BinarySocket): void {
    this.webSocketClose(socket);
  }

  /** It throws for a wrong setting. In the constructor, that would end the alarms. */
  get #objects(): Objects {
    this.#knownObjects ??= new Objects(this.#environment);
    return this.#knownObjects;
  }

  get #room(): RoomObject {
    this.#roomObject ??= new RoomObject(this.#state, this.#objects);
    return this.#roomObject;
  }
}
