/** `tabring serve`: the signaling server, which can serve a page, too. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { serve } from '../signaling-server/command.ts';
import type { Keeper } from '../src/keeper/node/keeper.ts';
import { openKeeper } from '../src/keeper/node/open-keeper.ts';
import { keepHeapSmall } from '../src/keeper/node/upkeep/heap.ts';
import { counted } from '../src/node/commands/output.ts';
import { UsageError } from '../src/node/commands/usage-error.ts';
import { readArguments } from './arguments.ts';
import { builtPage } from './built-page.ts';
import { onShutdown } from './shutdown.ts';

export const help = `Usage: tabring serve [OPTIONS]

Runs the signaling server, which lets tabs find each other. Without --keep, it never sees their data.

  --static DIR     also serve the built page in DIR, on the same port
  --port PORT      default: 7420, or the next free port. 0 picks any free port
  --host ADDRESS   default: 127.0.0.1 (this machine only). Use 0.0.0.0 to let other devices connect
  --origin ORIGIN  also allow pages from this origin, such as http://localhost:5173. Repeatable
  --https          serve over HTTPS with a self-signed certificate
  --keep DIR       run a keeper, which stores a room in DIR if its page sets the keep option or calls
                   store.keep(). The server can read rooms that are not sealed.
  --keep-days N    with --keep, store daily snapshots for N days, which members can restore.
                   Deleted data stays on disk for that long

Environment variables:
  PORT, HOST, TABRING_ORIGINS      same as --port, --host and --origin
  TABRING_CERT, TABRING_KEY        paths of a TLS certificate and its key
  TABRING_HOSTS                    this server's host names
  TABRING_PROXIES                  IP addresses of the proxies in front of it
  TABRING_ALLOW_NO_ORIGIN=1        allow clients that are not web pages
  TABRING_STUN_PORT                answer STUN on this UDP port. Set it to 3478 behind a proxy
  TABRING_STUN                     other STUN servers to use instead, or "off"
  TABRING_TURN                     a TURN server for the tabs. Also set TABRING_TURN_SECRET, or
                                   TABRING_TURN_USER and TABRING_TURN_PASSWORD
  TABRING_UDP_HOST                 bind STUN to one address

With --keep:
  TABRING_KEEPER_DAYS              same as --keep-days
  TABRING_KEEPER_ROOMS             maximum number of stored rooms
  TABRING_KEEPER_OPEN_ROOMS        maximum number of rooms awake at once
  TABRING_KEEPER_ROOM_BYTES        maximum size of a room
  TABRING_KEEPER_ROOMS_PER_HOUR    maximum new rooms per hour from one IP address
  TABRING_KEEPER_SECRET            require a token signed with this secret for each new room
  TABRING_KEEPER_UNUSED_DAYS       delete rooms that are unused for this many days

Unless it listens only on loopback, the server also answers STUN on the same port number over UDP,
so that tabs on different networks can connect directly.

Test a deployment with "tabring check URL". List its rooms with "tabring status --data DIR".`;

const options = {
  static: { type: 'string' },
  port: { type: 'string', short: 'p' },
  host: { type: 'string' },
  origin: { type: 'string', multiple: true },
  https: { type: 'boolean' },
  keep: { type: 'string' },
  'keep-days': { type: 'string' },
  'udp-port': { type: 'string' },
} as const;

/** Throws a UsageError. `npm start` calls it before it builds the page. */
export const optionsIn = (args: readonly string[]) => readArguments({ args: [...args], options }).values;

/** `demo`: the folder of this repository's page, which is served if the user names no other. */
export async function run(args: readonly string[], demo?: string): Promise<void> {
  const values = optionsIn(args);
  const { PORT, HOST, TABRING_ORIGINS = '' } = process.env;
  const environment = {
    ...process.env,
    PORT: values.port ?? PORT,
    HOST: values.host ?? HOST,
    TABRING_ORIGINS: [TABRING_ORIGINS, ...(values.origin ?? [])].join(' '),
  };
  const page = values.static === undefined ? undefined : await builtPage(values.static);
  const keeper = await keeperIfAsked(values, page ?? demo);
  const { server, notes } = await serve({
    keeper,
    environment,
    args: values.https ? ['--https'] : [],
    dist: page ?? demo,
    isDemo: page === undefined,
  }).catch(async (error: unknown) => {
    await keeper?.close();
    throw error;
  });
  const isAlone = (page ?? demo) === undefined;
  const sockets = server.url.replace('http', 'ws');
  const lines = isAlone
    ? [`Tabring introduces tabs at ${sockets}`, ...(environment.TABRING_ORIGINS.trim() ? [] : [originNote])]
    : [`Tabring is at ${server.url}`];
  const kept = keeper === undefined ? [] : [`It keeps ${counted(keeper.size, 'room')} in ${values.keep}`];
  if (keeper?.days) kept.push(`Members can go back by up to ${counted(keeper.days, 'day')}`);
  const unused = values['udp-port'] === undefined ? [] : [udpPortNote];
  console.log([...lines, ...kept, ...unused, ...notes].join('\n'));
  // The server stops admitting tabs at once, so none arrives in a room whose node has closed.
  onShutdown(() => Promise.all([server.close(), keeper?.close()]));
}

/** Undefined without `--keep`. `page`: the folder that the server publishes. */
async function keeperIfAsked(
  values: ReturnType<typeof optionsIn>,
  page: string | undefined,
): Promise<Keeper | undefined> {
  const { keep: folder, 'keep-days': days } = values;
  if (folder === undefined) {
    if (days !== undefined) throw new UsageError('--keep-days is a setting of the keeper: it needs --keep DIR');
    return undefined;
  }
  if (days?.trim() === '') throw new UsageError('--keep-days needs a number of days, such as 14');
  if (folder.trim() === '') throw new UsageError('--keep needs the name of a folder');
  if (page !== undefined && isWithin(folder, page))
    throw new UsageError(
      "--keep names a folder inside the page's folder, which would publish the secrets: choose another",
    );
  keepHeapSmall();
  return openKeeper(folder, { ...process.env, ...(days && { TABRING_KEEPER_DAYS: days }) });
}

function isWithin(inner: string, outer: string): boolean {
  const path = relative(realPath(resolve(outer)), realPath(resolve(inner)));
  return path.split(sep)[0] !== '..' && !isAbsolute(path);
}

/** Follows symbolic links, also if the end of the path does not exist yet. */
function realPath(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path));
}

const udpPortNote =
  '--udp-port has no effect, since tabs reach the keeper by WebSocket: remove the option, and close that port in the firewall unless STUN uses it.';

const originNote = 'Pages of other origins cannot use it yet: allow them, as in --origin http://localhost:5173.';
