/** The address of a signaling server, as a page finds it, or as a user types it. */
import type { SignalingFunction } from '../../api/signaling-function.ts';

const socketProtocols: Readonly<Record<string, string>> = {
  'http:': 'ws:',
  'https:': 'wss:',
  'ws:': 'ws:',
  'wss:': 'wss:',
};

/** The server in the page's own folder. server-search.ts also looks above it. */
export function serverOf(page: URL): URL {
  if (!/^https?:$/.test(page.protocol))
    throw new TypeError(
      `a page at ${page.protocol}// has no signaling server of its own: specify the one that it uses`,
    );
  return readServer(new URL('.', page));
}

/** The address of a page that this server would serve. */
export function pageOf(server: URL): URL {
  return new URL(server.href.replace(/^ws/, 'http'));
}

/** As `readServer`, also for the results of a function. */
export const readSignaling = (given: unknown): URL | SignalingFunction =>
  typeof given === 'function' ? async () => readServer(await given()) : readServer(given);

/** Takes ws, wss, http and https addresses, and a host alone. Throws a TypeError for anything else. */
export function readServer(given: unknown): URL {
  const text = typeof given === 'string' || given instanceof URL ? String(given).trim() : '';
  // Servers on this machine, or without a name, rarely have a certificate.
  const isNear = /^(localhost|[\d.]+|\[[\da-f:]+\])(:\d+)?([/?#]|$)/i.test(text);
  const whole = text.includes('://') ? text : `${isNear ? 'ws' : 'wss'}://${text}`;
  const server = URL.canParse(whole) ? new URL(whole) : undefined;
  const protocol = socketProtocols[server?.protocol ?? ''];
  if (server === undefined || protocol === undefined)
    throw new TypeError(
      'signaling must be the address of the server that the tabs use, such as https://shop.example or ws://127.0.0.1:7420',
    );
  server.protocol = protocol;
  server.hash = '';
  return server;
}
