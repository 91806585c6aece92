/** Signaling on Vite's own port. It does not load the keeper: the demo's configuration imports this file, and Vite bundles that at each start. */
import { EventEmitter } from 'node:events';
import { type IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { optionsFromEnvironment, Service, type ServiceOptions } from '../server/service.ts';
import { answerWithoutUpgrade } from '../server/upgrades.ts';
import type { AllowedHosts, KeeperConfig, TabringPlugin, ViteServer } from './vite-types.ts';

type StartSignaling = (options: ServiceOptions) => Pick<Service['signaling'], 'upgrade' | 'close'>;

/** `withKeeper` says how to start signaling with a keeper, if the server is to have one. */
export function signalingPlugin(withKeeper?: (config: KeeperConfig) => StartSignaling | undefined): TabringPlugin {
  /** The application's servers on which this plugin introduces tabs, and how to stop that. */
  const borrowed = new Map<EventEmitter, () => void>();
  return {
    name: 'tabring',
    apply: 'serve',
    enforce: 'post',
    configureServer(vite) {
      const startKept = withKeeper?.(vite.config);
      markAnswers(vite);
      if (vite.httpServer === null) introduceAsMiddleware(vite, borrowed, startKept);
      else introduce(vite.httpServer, vite, vite.config.server?.allowedHosts, startKept);
    },
    configurePreviewServer(vite) {
      markAnswers(vite);
      if (vite.httpServer !== null)
        introduce(vite.httpServer, vite, vite.config.preview?.allowedHosts, withKeeper?.(vite.config));
    },
    // Vite calls this when it closes or restarts. The application's server lives on.
    closeBundle() {
      for (const stop of borrowed.values()) stop();
      borrowed.clear();
    },
    transform: (code, id, { ssr = false } = {}) =>
      ssr || id.includes('/node_modules/') || !opensStores.test(code) ? undefined : { code: once + code, map: null },
  };
}

/** By this header, a tab that gets no socket tells a signaling server from a plain file server. */
function markAnswers(vite: ViteServer): void {
  vite.middlewares?.use((request, response, next) => {
    if (memberOf(request, 'method') === 'HEAD' && response instanceof ServerResponse)
      response.setHeader('Cross-Origin-Resource-Policy', 'cross-origin');
    next();
  });
}

/** Vite has no server of its own. The configuration may name the application's; else the request for the page shows it. */
function introduceAsMiddleware(
  vite: ViteServer,
  borrowed: Map<EventEmitter, () => void>,
  startKept: StartSignaling | undefined,
): void {
  const options = vite.config.server;
  const borrow = (server: unknown): void => {
    if (!(server instanceof EventEmitter) || borrowed.has(server)) return;
    borrowed.set(server, introduce(server, vite, options?.allowedHosts, startKept));
  };
  borrow(memberOf(options?.middlewareMode, 'server'));
  borrow(memberOf(options?.hmr, 'server'));
  vite.middlewares?.use((request, _response, next) => {
    const server = memberOf(memberOf(request, 'socket'), 'server');
    if (server === undefined) vite.config.logger?.warnOnce(`[tabring] Vite runs without an HTTP server. ${advice}`);
    borrow(server);
    next();
  });
}

const memberOf = (value: unknown, name: string): unknown => Reflect.get(Object(value), name);

const advice =
  'Tabs in other browsers cannot connect: run "npx tabring serve --origin ORIGIN", and pass its address as `signaling`.';

/** Takes the WebSockets of tabs on this server. Returns a function that stops it. */
function introduce(
  server: EventEmitter,
  vite: ViteServer,
  allowedHosts: AllowedHosts,
  startKept: StartSignaling | undefined,
): () => void {
  const isAllowedHost = (name: string): boolean => allows(allowedHosts, name);
  const options = { ...optionsFromEnvironment(process.env), isAllowedHost };
  const signaling = startKept?.(options) ?? new Service(options).signaling;
  const warnOfTaken = (): void =>
    vite.config.logger?.warnOnce(`[tabring] The application handles all WebSockets on its server. ${advice}`);
  // Nuxt passes each WebSocket on to its own server, except those at Vite's base.
  const moveToBase = (request: IncomingMessage): void => {
    if (isFromTab(request, vite)) request.url = vite.config.base + request.url?.replace(/^[^?]*/, '');
  };
  const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    // An earlier listener has answered, or reads from the socket.
    const isTaken = !socket.writable || socket.listenerCount('data') > 0;
    if (isFromTab(request, vite)) {
      // A proxy answers later, by piping its server's bytes into the socket.
      socket.once('pipe', warnOfTaken);
      if (isTaken) warnOfTaken();
      else signaling.upgrade(request, socket, head);
    } else if (server.listenerCount('upgrade') === 1) {
      // Without this listener, Node would have treated the request as an ordinary one.
      answerWithoutUpgrade(server, request);
    } else if (vite.httpServer !== null && !isWebSocket(request)) {
      // Vite's own listener ignores other upgrades, and the client would wait for ever.
      answerWithoutUpgrade(server, request);
    }
  };
  const stop = (): void => {
    server.off('upgrade', moveToBase);
    server.off('upgrade', onUpgrade);
    server.off('close', stop);
    signaling.close();
  };
  if (vite.config.plugins?.some(({ name }) => name.startsWith('nuxt:'))) server.prependListener('upgrade', moveToBase);
  server.on('upgrade', onUpgrade);
  server.on('close', stop);
  return stop;
}

const isWebSocket = ({ headers }: IncomingMessage): boolean => headers.upgrade?.toLowerCase() === 'websocket';

function isFromTab(request: IncomingMessage, { httpServer, config }: ViteServer): boolean {
  if (!isWebSocket(request) || request.headers['sec-websocket-protocol']?.startsWith('vite-')) return false;
  const [path = '/', query] = request.url?.split('?') ?? [];
  if (path !== '/' && path !== config.base) return false;
  // The application may have WebSockets of its own at the root of its server. A tab always names its room ([SIG-6]).
  return httpServer !== null || new URLSearchParams(query).has('room');
}

/** The rule by which Vite serves the page itself. */
function allows(allowedHosts: AllowedHosts, name: string): boolean {
  if (allowedHosts === true) return true;
  return (allowedHosts ?? []).some((host) => (host.startsWith('.') ? `.${name}`.endsWith(host) : name === host));
}

const opensStores = /\bimport\s*\{[^}]*\bopenStore\b[^}]*\}\s*from\s*['"]tabring['"]/;

/**
 * If Vite replaces a module, the page stays, and so does the store that the old module opened. The new module would
 * open a second node in the page. So this code reloads the page, which continues as the same node. In Vitest,
 * `import.meta.hot` has no `data`.
 */
const once =
  'if (import.meta.hot?.data) { if (import.meta.hot.data.opensStores) { location.reload(); await new Promise(() => {}); } ' +
  'import.meta.hot.data.opensStores = true; } ';
