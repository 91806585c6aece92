/** The code that `tabring serve` and `npm start` share: it reads the environment and `--https`, and serves. */

import { optionsFromEnvironment } from '../src/server/service.ts';
import { certificateIfAsked } from './certificate.ts';
import { certificateNote, filesNote, portNote, stunNote } from './notes.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';

const standardPort = 7420;
const portsTried = 20;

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
  const server = await listen(environment.PORT, {
    host: environment.HOST || '127.0.0.1',
    ...options,
    certificate,
    keeper: command.keeper,
    dist,
    // Without a page, all answers have the strict headers of the demo.
    isDemo: dist === undefined || isDemo,
  });
  const notes = [
    environment.PORT ? undefined : portNote(standardPort, server.url),
    certificate && !environment.TABRING_CERT ? certificateNote : undefined,
    filesNote(server.connections, options.limits.connections),
    stunNote(server.stun, Boolean(environment.TABRING_PROXIES) && !namesIceServers(environment)),
  ];
  return { server, notes: notes.filter((note) => note !== undefined) };
}

const namesIceServers = ({ TABRING_STUN, TABRING_STUN_PORT, TABRING_TURN }: Command['environment']): boolean =>
  Boolean(TABRING_STUN || TABRING_STUN_PORT || TABRING_TURN);

/** Listens on the port that the user asked for, or else on the first free one from the standard port. */
async function listen(asked: string | undefined, options: ServerOptions): Promise<RunningServer> {
  if (asked) {
    const port = Number(asked);
    if (!/^\d+$/.test(asked) || port > 65_535)
      throw new RangeError(`the port (PORT or --port) must be a number from 0 to 65535, and is "${asked}"`);
    const server = await unlessTaken({ ...options, port });
    if (server === undefined)
      throw new Error(`port ${port} is taken: stop what runs there, or choose another with --port`);
    return server;
  }
  for (let port = standardPort; port < standardPort + portsTried; port += 1) {
    const server = await unlessTaken({ ...options, port });
    if (server !== undefined) return server;
  }
  throw new Error(`no free port from ${standardPort} to ${standardPort + portsTried - 1}: choose one with --port`);
}

async function unlessTaken(options: ServerOptions): Promise<RunningServer | undefined> {
  try {
    return await startServer(options);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'EADDRINUSE') return undefined;
    if (code === 'EACCES')
      throw new Error(`you may not use port ${options.port}: choose one from 1024 on with --port`, { cause: error });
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
