/**
 * Finds the signaling server of a page. A link does not say where its application begins: the server of /shop/lists/42
 * may be at /shop/lists/, at /shop/ or at /. The one nearest to the page counts.
 */
import { onAbort } from '../../async/on-abort.ts';
import { type Outcome, type ProbeOptions, probeServer } from './probe-server.ts';
import { serverOf } from './server-address.ts';

/** In ms. Once a server has answered, a nearer one has this long. Hosts such as Vite never answer a socket at a wrong path. */
const graceMs = 1000;
/** Of the folders above the page's own, counted from the root. */
const foldersMax = 5;

const isFound = ({ kind }: Outcome): boolean => kind === 'welcome' || kind === 'version';

/** Nearest first. */
function candidatesFor(page: URL): URL[] {
  const nearest = serverOf(page);
  const depth = nearest.pathname.split('/').length - 2;
  const above = Array.from({ length: depth }, (_, steps) => new URL('../'.repeat(steps + 1), nearest));
  return [nearest, ...above.slice(-foldersMax)];
}

/** Undefined if no server answers. For a page in the root, there is only one place, and nothing is asked. */
export async function findServer(page: URL, options: ProbeOptions): Promise<URL | undefined> {
  const candidates = candidatesFor(page);
  if (candidates.length === 1) return candidates[0];
  const ending = new AbortController();
  const stopFollowing = onAbort([options.signal], () => ending.abort());
  let grace: NodeJS.Timeout | undefined;
  const probes = candidates.map(async (server) => {
    const outcome = await probeServer(server, { ...options, signal: ending.signal });
    if (isFound(outcome)) grace ??= setTimeout(() => ending.abort(), graceMs);
    return { server, outcome };
  });
  try {
    /** If no server welcomes this origin, the caller should report the one that refuses it. */
    let refusing: URL | undefined;
    for await (const { server, outcome } of probes) {
      if (isFound(outcome)) return server;
      if (outcome.kind === 'refused' && outcome.status === 403) refusing ??= server;
    }
    return refusing;
  } finally {
    clearTimeout(grace);
    stopFollowing();
    ending.abort();
  }
}

export interface FollowedServer {
  readonly server: URL;
  /** Gives the address of a new socket the path at which the server was last found. */
  redirect(address: URL): URL;
}

/** A node may start while its server is away. So each new socket starts another search, until the nearest place has answered. */
export async function followServer(page: URL, options: ProbeOptions): Promise<FollowedServer> {
  const nearest = serverOf(page);
  let found = await findServer(page, options);
  let isSearching = false;

  async function searchAgain(): Promise<void> {
    isSearching = true;
    found = (await findServer(page, options)) ?? found;
    isSearching = false;
  }

  return {
    server: found ?? nearest,
    redirect(address) {
      if (!isSearching && found?.href !== nearest.href) void searchAgain();
      return new URL(address.search, found ?? nearest);
    },
  };
}
