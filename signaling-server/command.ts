/** The code that `tabring serve` and `npm start` share: it reads the environment and `--https`, and serves. */

import { optionsFromEnvironment } from '../src/server/service.ts';
import { certificateIfAsked } from './certificate.ts';
import { certificateNote, filesNote, type PortObstacle, portNote, stunNote } from './notes.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';

const standardPort = 7420;
const portsTried = 100;
/** Windows reserves ports for Hyper-V, WSL 2 and Docker in blocks of this size, often several in a row. */
const reservedBlock = 100;

export interface Command {
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly args: readonly string[];
  /** Folder of a built page. Without it, the server only introduces tabs. */
  readonly dist?: string | undefined;
  readonly isDemo?: boolean;
  readonly keeper?: ServerOptions['keeper'];
}

/** `notes` tell the user about this start, each in a sentence or more. Rejects with an error that says what to do. */
export async function serve(command: Command): Promise<{ server: RunningServer; notes: readonly string[] }> {
  const { environment, args, dist, isDemo = false } = command;
  const options = optionsFromEnvironment(environment);
  const certificate = await certificateIfAsked(args, environment);
  const { server, obstacle } = await listen(environment.PORT, {
    host: environment.HOST || '127.0.0.1',
    ...options,
    certificate,
    keeper: command.keeper,
    dist,
    // Without a page, all answers have the strict headers of the demo.
    isDemo: dist === undefined || isDemo,
  });
  const notes = [
    obstacle && portNote(standardPort, server.url, obstacle),
    certificate && !environment.TABRING_CERT ? certificateNote : undefined,
    filesNote(server.connections, options.limits.connections),
    stunNote(server.stun, Boolean(environment.TABRING_PROXIES) && !namesIceServers(environment)),
  ];
  return { server, notes: notes.filter((note) => note !== undefined) };
}

const namesIceServers = ({ TABRING_STUN, TABRING_STUN_PORT, TABRING_TURN }: Command['environment']): boolean =>
  Boolean(TABRING_STUN || TABRING_STUN_PORT || TABRING_TURN);

interface Listening {
  readonly server: RunningServer;
  /** Why the server has another port than the standard one, if the user has asked for none. */
  readonly obstacle?: PortObstacle | undefined;
}

/**
 * Listens on the port that the user asked for, or else on a free one from the standard port. Browsers keep their data by port, so the
 * search has a fixed order.
 */
async function listen(asked: string | undefined, options: ServerOptions): Promise<Listening> {
  if (asked) {
    const port = Number(asked);
    if (!/^\d+$/.test(asked) || port > 65_535)
      throw new RangeError(`the port (PORT or --port) must be a number from 0 to 65535, not "${asked}"`);
    const server = await tryPort({ ...options, port });
    if (server === 'taken')
      throw new Error(`port ${port} is taken: stop the program that uses it, or choose another with --port`);
    if (server !== 'reserved') return { server };
    throw new Error(
      port < 1024
        ? `you do not have permission to use port ${port}: choose 1024 or higher with --port`
        : `the system has reserved port ${port}, as Windows does for Hyper-V: choose another with --port`,
    );
  }
  let obstacle: PortObstacle | undefined;
  for (let port = standardPort, tried = 1; ; tried += 1) {
    const server = await tryPort({ ...options, port });
    if (typeof server !== 'string') return { server, obstacle };
    obstacle ??= server;
    if (tried === portsTried)
      throw new Error(`found no free port from ${standardPort} to ${port}: choose one with --port`);
    port += server === 'reserved' ? reservedBlock : 1;
  }
}

async function tryPort(options: ServerOptions): Promise<RunningServer | PortObstacle> {
  try {
    return await startServer(options);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'EADDRINUSE') return 'taken';
    // An unreadable folder has the same code, and a path.
    if (code === 'EACCES' && !('path' in Object(error))) return 'reserved';
    if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND')
      throw new Error(
        `this machine has no address ${options.host}: set HOST or --host to 0.0.0.0 to listen on all its addresses`,
        {
          cause: error,
        },
      );
    throw error;
  }
}
