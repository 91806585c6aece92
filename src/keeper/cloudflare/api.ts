/** The public types of the keeper on Cloudflare. */
import type { Admitted, KeptRoom } from '../../server/admit.ts';

/** The options of `createWorker`. */
export interface WorkerOptions<Bindings> {
  /**
   * Admits or refuses each socket of a tab.
   * `invitationId` names the only room that the socket can enter: see `invitationIdOf`. A client without one can enter any room.
   * Default: all pages of allowed origins are admitted, and rooms have no owner.
   */
  readonly admit?:
    | ((request: Request, environment: Bindings, invitationId?: string) => Admitted | Promise<Admitted>)
    | undefined;
}

/** A Worker with routes of its own calls `fetch` for all other requests. */
export interface KeeperWorker<Bindings> {
  /** Takes the WebSockets of tabs at any path, answers `/healthz`, and serves the page. */
  fetch(request: Request, environment: Bindings): Promise<Response>;
}

/** The operator's commands. If one rejects, call it again. */
export interface WorkerKeeper {
  /** Lists all kept rooms. */
  rooms(): AsyncIterable<KeptRoom>;
  /** Lists the rooms of one account. Throws a TypeError unless `owner` is a string. */
  rooms(owner: string): AsyncIterable<KeptRoom>;
  /** Deletes a room's data and secret. If the room has an owner, no device can bring it back. Resolves with false if no room has this id. */
  forget(id: string): Promise<boolean>;
  /** Closes all sockets that were admitted with this owner. Their tabs call again, and the hook decides anew. The rooms stay. */
  disconnect(owner: string): Promise<void>;
}
