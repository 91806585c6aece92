/** `tabring serve`: the signaling server, which can serve a page, too. */
import { serve } from '../signaling-server/command.ts';
import { readArguments } from './arguments.ts';
import { builtPage } from './built-page.ts';
import { onShutdown } from './shutdown.ts';

export const help = `Usage: tabring serve [OPTIONS]

Introduces the tabs of a page to each other. It never sees their data.

  --static DIR     also serves the built page in this folder, from the same port
  --port PORT      default: 7420, or the next that is free. 0 takes any free port
  --host ADDRESS   default: 127.0.0.1, for this machine alone. 0.0.0.0 lets other devices connect
  --origin ORIGIN  also lets pages of this origin use the server, for example
                   http://localhost:5173; can be repeated
  --https          serves by https, with a certificate that it makes itself

The environment variables PORT, HOST and TABRING_ORIGINS do the same as these options. TABRING_CERT and
TABRING_KEY name the files of a certificate, TABRING_HOSTS the names of this server, TABRING_PROXIES the
addresses of proxies in front of it, TABRING_TURN and TABRING_TURN_SECRET a TURN server for the tabs.
TABRING_ALLOW_NO_ORIGIN=1 admits clients that are no web pages.

If it listens on more than loopback, it answers STUN on the UDP port of the same number, so that tabs in
different homes can link. Behind a proxy, TABRING_STUN_PORT=3478 switches that on. TABRING_STUN names other
STUN servers, or is "off". "tabring check URL" tests the result from outside.`;

const options = {
  static: { type: 'string' },
  port: { type: 'string', short: 'p' },
  host: { type: 'string' },
  origin: { type: 'string', multiple: true },
  https: { type: 'boolean' },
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
  const { server, notes } = await serve({
    environment,
    args: values.https ? ['--https'] : [],
    dist: page ?? demo,
    isDemo: page === undefined,
  });
  const isAlone = (page ?? demo) === undefined;
  const sockets = server.url.replace('http', 'ws');
  const lines = isAlone
    ? [`Tabring introduces tabs at ${sockets}`, ...(environment.TABRING_ORIGINS.trim() ? [] : [originNote])]
    : [`Tabring is at ${server.url}`];
  console.log([...lines, ...notes].join('\n'));
  onShutdown(() => server.close());
}

const originNote = 'Pages of other origins cannot use it yet: allow them, as in --origin http://localhost:5173.';
