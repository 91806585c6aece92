/**
 * Signaling and the keeper inside the HTTP server of an application, such as that of Express.
 *
 * ```js
 * const keeper = await attachKeeper(app.listen(3000), { folder: 'rooms' });
 * ```
 *
 * @module
 */

import type { IncomingMessage } from 'node:http';
import type { Server } from 'node:net';
import type { Admitted, KeptRoom } from '../../server/admit.ts';
import { optionsFromEnvironment } from '../../server/service.ts';
import { sharePort } from '../../server/shared-port.ts';
import { invitationIdFor } from '../../wire/signaling/invitation-id.ts';
import { ownerIn } from '../owner-filter.ts';
import { derivedOf } from '../same-room.ts';
import { keeperSettings } from '../settings.ts';
import { KeeperFolder } from './folder.ts';
import { forgetRoom } from './forgetting.ts';
import { Standby } from './standby.ts';

export type { Account, Admit, Admitted, KeptRoom, Quota } from '../../server/admit.ts';
// biome-ignore lint/performance/noBarrelFile: this is an entry of the package.
export { invitationIdOf } from '../invitation-id.ts';

/** The options of `attachKeeper`. */
export interface KeeperOptions {
  /** The folder of the rooms, as for `tabring serve --keep`. It has their secrets, so the application must not publish it. */
  readonly folder: string;
  /** The path of the tabs' option `signaling`. Default: `/`. */
  readonly path?: string | undefined;
  /**
   * Admits or refuses each socket of a tab. `incoming` is the same request, for libraries that need Node's own.
   * `invitationId` names the only room that the socket can enter: see `invitationIdOf`. A client without one can enter any room.
   * Default: all pages of allowed origins are admitted, and rooms have no owner.
   */
  readonly admit?:
    | ((request: Request, incoming: IncomingMessage, invitationId?: string) => Admitted | Promise<Admitted>)
    | undefined;
  /** Environment variables of `tabring serve`, such as `TABRING_HOSTS`. They take precedence over those of the process. */
  readonly environment?: Readonly<Record<string, string | undefined>> | undefined;
}

/** The keeper inside an application's server. */
export interface AttachedKeeper {
  /** Lists all kept rooms. */
  rooms(): AsyncIterable<KeptRoom>;
  /** Lists the rooms of one account. Throws a TypeError unless `owner` is a string. */
  rooms(owner: string): AsyncIterable<KeptRoom>;
  /** Deletes a room's data and secret. If the room has an owner, no device can bring it back. Resolves with false if no room has this id. */
  forget(id: string): Promise<boolean>;
  /** Closes all sockets that were admitted with this owner. Their tabs call again, and the hook decides anew. The rooms stay. */
  disconnect(owner: string): void;
  /** Counters for Prometheus, as at `/metrics` of `tabring serve`. */
  metrics(): string;
  /** The faults that keep the keeper from storing, as at `/healthz` of `tabring serve`. */
  problems(): string[];
  /** Ends the sockets of tabs, closes the rooms, and releases the folder. The HTTP server goes on. Closing that server calls this too. */
  close(): Promise<void>;
}

/**
 * Takes the WebSockets of tabs on this server, and keeps their rooms. All other requests and WebSockets stay with the application.
 * If another process has the folder, it resolves at once, and the keeper takes over when that process stops.
 * Rejects with an error that says what to do if a setting is wrong, or the folder cannot be used.
 */
export async function attachKeeper(server: Server, options: KeeperOptions): Promise<AttachedKeeper> {
  checkArguments(server, options);
  const { folder, path = '/', admit } = options;
  const environment = { ...process.env, ...options.environment };
  const settings = keeperSettings(environment);
  // The store is large, and an application may import this entry only for `invitationIdOf`.
  const { Keeper } = await import('./keeper.ts');
  const open = () => Keeper.tryOpen(folder, settings, 0);
  const standby = new Standby({ ...optionsFromEnvironment(environment), admit }, open);
  const stopSharing = sharePort(server, path, () => standby.service);
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    stopFollowing();
    stopSharing();
    closed ??= standby.close();
    return closed;
  };
  const stopFollowing = closeWith(server, close);
  const files = new KeeperFolder(folder);
  async function* roomsOf(asked: string | undefined): AsyncGenerator<KeptRoom> {
    for (const [id, record] of (closed ? undefined : standby.keeper?.records()) ?? files.records()) {
      if (record === undefined || (asked !== undefined && record.owner !== asked)) continue;
      const { app, room, owner, usedAt } = record;
      const invitationId = invitationIdFor(derivedOf(record).name);
      yield { id, invitationId, app, room, owner, bytes: files.bytesOf(id), usedAt };
    }
  }
  return {
    rooms: (...args: unknown[]) => roomsOf(ownerIn(args)),
    forget: (id) => forgetRoom(files, id),
    disconnect(owner) {
      if (typeof owner !== 'string') throw new TypeError('disconnect takes the string that the hook gave as `owner`');
      standby.service.accounts?.disconnect(owner);
    },
    metrics: () => standby.service.metrics(),
    problems: () => standby.problems(),
    close,
  };
}

/**
 * Makes `server.close` close the keeper too, and returns a function that undoes this. The event `close` alone would
 * not do: the server emits it only after the sockets of tabs have ended.
 */
function closeWith(server: Server, closeKeeper: () => Promise<void>): () => void {
  const { close } = server;
  const closeBoth: Server['close'] = (callback) => {
    const closed = closeKeeper();
    // The callback often exits the process.
    return close.call(server, (error) => void closed.finally(() => typeof callback === 'function' && callback(error)));
  };
  server.close = closeBoth;
  server.on('close', closeKeeper);
  return () => {
    server.off('close', closeKeeper);
    if (server.close === closeBoth) server.close = close;
  };
}

const optionNames = ['folder', 'path', 'admit', 'environment'];

/** Bun's HTTP server does not extend `net.Server`. */
const isServer = (server: unknown): boolean =>
  ['address', 'close', 'emit', 'listen'].every((method) => typeof Object(server)[method] === 'function');

function checkArguments(server: unknown, options: Partial<KeeperOptions> = {}): void {
  const { folder, path = '/', admit } = options;
  if (!isServer(server))
    throw new TypeError('attachKeeper needs an HTTP server: pass the result of app.listen() or createServer(app)');
  if (typeof folder !== 'string' || folder.trim() === '')
    throw new TypeError("attachKeeper needs a folder for the rooms, as in { folder: 'rooms' }");
  if (typeof path !== 'string' || !/^\/[^?#]*$/.test(path))
    throw new TypeError("`path` must begin with a slash and have no query, as in '/sync/'");
  // A hook under a wrong name would admit everybody.
  const unknown = Object.keys(options).find((name) => !optionNames.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`attachKeeper has no option "${unknown}": use ${optionNames.join(', ')}`);
  if (admit !== undefined && typeof admit !== 'function')
    throw new TypeError('`admit` must be a function that returns { owner }, or false to refuse');
}
