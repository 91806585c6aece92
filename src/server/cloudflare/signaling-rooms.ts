/** The Durable Object class of a Worker without a keeper. It passes the runtime's events on. */
import type { Environment, HibernatingSocket, ObjectState } from './platform.ts';
import { readSettings } from './settings.ts';
import { SignalingObject } from './signaling-object.ts';

/** The Durable Object class to bind as `SIGNALING`, with SQLite storage. Only the runtime calls its methods. */
export class SignalingRooms {
  readonly #object: SignalingObject<undefined>;

  constructor(state: ObjectState, environment: Environment) {
    this.#object = new SignalingObject(state, readSettings(environment), () => undefined);
  }

  /** Takes an upgrade whose origin the Worker has checked. */
  fetch(request: Request): Response {
    return this.#object.fetch(request);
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
