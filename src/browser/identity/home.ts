/**
 * Finds the server after which a room's databases are named, if `signaling` is a function. The invariant: a function finds the
 * same data as the address that it returns, also while it fails for want of a network.
 */
import type { StoreOptions } from '../../api/api.ts';
import { addressFrom, throwUnanswered } from '../../api/signaling-function.ts';
import { withTimeout } from '../../async/timeout.ts';
import { type Housed, namespaceOf, serverNameOf } from '../../network/namespace.ts';
import { browserApis } from './identity.ts';

/** In ms. How long the function may take if the room can do without its answer, and if it cannot. */
const wait = { least: 500, most: 15_000 };

/** Rejects with a SignalingError if only the function could tell, and fails. */
export async function withHome(options: StoreOptions<unknown>): Promise<StoreOptions<unknown> & Housed> {
  const { signaling, secret } = options;
  if (typeof signaling !== 'function') return options;
  const asking = addressFrom(signaling).then(serverNameOf);
  const home = await withTimeout(wait.least, asking, throwUnanswered).catch(() => undefined);
  // The server makes no difference to a room with a secret ([ID-20]).
  if (home !== undefined || secret !== undefined) return { ...options, home };
  const finding = onlyServerOf(options).then((stored) => stored ?? asking);
  return { ...options, home: await withTimeout(wait.most, finding, throwUnanswered) };
}

/** Undefined unless this device has the room at exactly one server. */
async function onlyServerOf(options: StoreOptions<unknown>): Promise<string | undefined> {
  const [app, , room] = namespaceOf(options).prefix.split('/');
  const names = await browserApis.databaseNames().catch(() => []);
  const ofRoom = names.map((name) => name.split('/')).filter((parts) => parts[0] === app && parts[2] === room);
  const [server, other] = new Set(ofRoom.flatMap((parts) => parts[1] || []));
  return server === undefined || other !== undefined ? undefined : decodeURIComponent(server);
}
