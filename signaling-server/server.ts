/** One process, one port: the page and the signaling server that introduces its tabs ([SIG-1], [SIG-5]). */
import { createServer, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { isIPv6 } from 'node:net';
import type { Certificate } from './certificate.ts';
import { descriptorsOfProcess, withinDescriptors } from './descriptors.ts';
import { HttpLimiter } from './http-limiter.ts';
import { type Limits, limitsWith } from './limits.ts';
import { collectGarbageWhenIdle } from './memory.ts';
import { type OriginRule, readOrigin } from './origins.ts';
import { pageHandler } from './page.ts';
import { Proxies } from './proxies.ts';
import { Signaling } from './signaling.ts';
import { StaticFiles } from './static-files.ts';
import type { TurnOptions } from './turn.ts';
import { onWebSocket } from './upgrades.ts';

/** How late the server may notice that a connection has exceeded its time. */
const timeoutCheckMs = 500;

export interface ServerOptions extends Partial<Omit<OriginRule, 'isAllowedHost'>> {
  /** 0, the default, takes a free port. */
  readonly port?: number;
  /** Loopback by default. */
  readonly host?: string;
  readonly limits?: Partial<Limits>;
  /** With a certificate, the server speaks only https and wss. */
  readonly certificate?: Certificate | undefined;
  /** Addresses and subnets of trusted proxies, whose `X-Forwarded-For` counts. */
  readonly proxies?: readonly string[];
  /** Folder of the built page, which is copied at the start. Without it, the server only introduces tabs. */
  readonly dist?: string | undefined;
  /** Whether the page is the demo, which may load less than another page may need. True by default. */
  readonly isDemo?: boolean;
  /** With a TURN server, each tab gets credentials for it. */
  readonly turn?: TurnOptions | undefined;
}

export interface RunningServer {
  /** `http://host:port`, or `https:`; the signaling address is the same with `ws:` or `wss:`, at any path. */
  readonly url: string;
  readonly port: number;
  /** The most tabs at a time: what the limits allow, or the files that the system lets the process open. */
  readonly connections: number;
  /** Ends every socket, then frees the port. */
  close(): Promise<void>;
}

/**
 * Rejects with the system's error (EADDRINUSE, …) if it cannot listen, and with a RangeError for a wrong limit, origin
 * or proxy.
 */
export async function startServer(options: ServerOptions = {}): Promise<RunningServer> {
  const { host = '127.0.0.1', port = 0, certificate, dist, origins = [], hosts = [], allowNoOrigin = false } = options;
  const limits = withinDescriptors(limitsWith(options.limits ?? {}), descriptorsOfProcess());
  const proxies = new Proxies(options.proxies ?? []);
  const signaling = new Signaling(
    limits,
    { origins: origins.map(readOrigin), hosts, allowNoOrigin },
    proxies,
    options.turn,
  );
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
  const files = dist === undefined ? undefined : await StaticFiles.open(dist);
  const metrics = () => signaling.metrics(httpLimiter.waiting);
  server.on('request', pageHandler(files, options.isDemo ?? true, metrics));
  httpLimiter.attach(server, limits.connections);
  onWebSocket(server, (request, socket, head) => {
    httpLimiter.release(request.socket);
    signaling.upgrade(request, socket, head);
  });
  try {
    await listen(server, port, host);
  } catch (error) {
    files?.close();
    throw error;
  }
  const stopCollecting = collectGarbageWhenIdle(server);
  const address = server.address();
  const boundPort = address !== null && typeof address === 'object' ? address.port : port;
  return {
    url: `${certificate ? 'https' : 'http'}://${isIPv6(host) ? `[${host}]` : host}:${boundPort}`,
    port: boundPort,
    connections: limits.connections,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      stopCollecting();
      signaling.close();
      server.closeAllConnections();
      await closed;
      files?.close();
    },
  };
}

function listen(server: Pick<Server, 'listen' | 'once' | 'off'>, port: number, host: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.off('error', reject);
      resolve();
    });
  });
}
