/** One process: the page, the signaling server that introduces its tabs, and STUN ([SIG-1], [SIG-2], [SIG-14]). */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { isIPv6, type ListenOptions } from 'node:net';
import { Service, type ServiceOptions } from '../src/server/service.ts';
import { stunPlace } from '../src/server/stun/settings.ts';
import { StunServer } from '../src/server/stun/stun-server.ts';
import { onWebSocket } from '../src/server/upgrades.ts';
import type { Certificate } from './certificate.ts';
import { HttpLimiter } from './http-limiter.ts';
import { pageHandler } from './page.ts';
import { StaticFiles } from './static-files.ts';

/** How late the server may notice that a connection has exceeded its time. */
const timeoutCheckMs = 500;

/** Connections that the system queues while the server is busy. Node's 511 are fewer than a class opens at once. */
const connectionBacklog = 4096;

export interface ServerOptions extends ServiceOptions {
  /** 0, the default, takes a free port. */
  readonly port?: number;
  /** Loopback by default. */
  readonly host?: string;
  /** With a certificate, the server speaks only https and wss. */
  readonly certificate?: Certificate | undefined;
  /**
   * Folder of the built page, which is copied at the start. Without it, the server only introduces tabs. Several servers can share
   * files that their caller opens and closes.
   */
  readonly dist?: string | StaticFiles | undefined;
  /** Whether the page is the demo, which may load less than another page may need. True by default. */
  readonly isDemo?: boolean;
}

/** Whether the server answers STUN. If its UDP port cannot be opened, the server runs without it. */
export type StunStatus =
  | { readonly state: 'off' }
  | { readonly state: 'on'; readonly port: number }
  | { readonly state: 'failed'; readonly port: number; readonly error: unknown };

export interface RunningServer {
  /** `http://host:port`, or `https:`; the signaling address is the same with `ws:` or `wss:`, at any path. */
  readonly url: string;
  readonly port: number;
  /** The most tabs at a time: what the limits allow, or the files that the system lets the process open. */
  readonly connections: number;
  readonly stun: StunStatus;
  /** Ends every socket, then frees the port. */
  close(): Promise<void>;
}

/**
 * Rejects with the system's error (EADDRINUSE, …) if it cannot listen, and with a RangeError for a wrong limit, origin
 * or proxy.
 */
export async function startServer(options: ServerOptions = {}): Promise<RunningServer> {
  const { host = '127.0.0.1', port = 0, certificate, dist } = options;
  const service = new Service(options);
  const { limits, proxies, signaling } = service;
  // STUN starts last, since it takes the number of the HTTP port.
  let stunServer: StunServer | undefined;
  const httpLimiter = new HttpLimiter(limits, proxies, (reason) => signaling.refused(reason));
  const timeouts = {
    headersTimeout: limits.headersTimeoutMs,
    requestTimeout: limits.requestTimeoutMs,
    keepAliveTimeout: limits.keepAliveMs,
    // Node looks for late connections only every 30 s by default.
    connectionsCheckingInterval: Math.min(timeoutCheckMs, limits.headersTimeoutMs),
  };
  const server = certificate
    ? createSecureServer({ ...timeouts, handshakeTimeout: limits.headersTimeoutMs, ...certificate })
    : createServer(timeouts);
  server.timeout = limits.idleTimeoutMs;
  const files = typeof dist === 'string' ? await StaticFiles.open(dist) : dist;
  const ownFiles = files === dist ? undefined : files;
  const metrics = () => service.metrics(httpLimiter.waiting) + (stunServer?.metrics() ?? '');
  const problems = () => service.problems();
  server.on('request', pageHandler(files, options.isDemo ?? true, metrics, problems));
  httpLimiter.attach(server, limits.connections);
  onWebSocket(server, (request, socket, head) => {
    httpLimiter.release(request.socket);
    // The tab will ask STUN at the address that it has reached.
    stunServer?.sockets.cover(request.socket.localAddress);
    signaling.upgrade(request, socket, head);
  });
  try {
    await listen(server, { port, host, backlog: connectionBacklog });
  } catch (error) {
    ownFiles?.close();
    throw error;
  }
  const address = server.address();
  const boundPort = address !== null && typeof address === 'object' ? address.port : port;
  const place = stunPlace(options.stun ?? {}, host, boundPort);
  let stun: StunStatus = { state: 'off' };
  if (place !== undefined) {
    try {
      stunServer = await StunServer.start(place.addresses, place.port, limits);
      service.stunPort = stunServer.port;
      stun = { state: 'on', port: stunServer.port };
    } catch (error) {
      stun = { state: 'failed', port: place.port, error };
    }
  }
  return {
    url: `${certificate ? 'https' : 'http'}://${isIPv6(host) ? `[${host}]` : host}:${boundPort}`,
    port: boundPort,
    connections: limits.connections,
    stun,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      signaling.close();
      server.closeAllConnections();
      await Promise.all([closed, stunServer?.close()]);
      ownFiles?.close();
    },
  };
}

async function listen(server: Pick<Server, 'listen'>, options: ListenOptions): Promise<void> {
  await once(server.listen(options), 'listening');
}
