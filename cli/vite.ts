/**
 * A plugin for Vite that introduces tabs to each other on Vite's own port, in development and in preview. `openStore` finds it there without
 * an address. It leaves all other WebSockets alone, such as Vite's own.
 *
 * @module
 */
import type { EventEmitter } from 'node:events';
import { limitsFromEnvironment } from '../signaling-server/limits.ts';
import { listOf, originsFromEnvironment } from '../signaling-server/origins.ts';
import { Proxies } from '../signaling-server/proxies.ts';
import { Signaling } from '../signaling-server/signaling.ts';
import { turnFromEnvironment } from '../signaling-server/turn.ts';
import { onWebSocket } from '../signaling-server/upgrades.ts';

/** The parts of Vite's servers that this plugin uses. Vite's own types differ from version to version. */
interface ViteServer {
  readonly httpServer: EventEmitter | null;
  readonly config: { readonly base: string };
}

/** The plugin, with the hooks that Vite calls. */
export interface TabringPlugin {
  readonly name: 'tabring';
  readonly apply: 'serve';
  readonly enforce: 'post';
  configureServer(server: ViteServer): void;
  configurePreviewServer(server: ViteServer): void;
  transform(code: string, id: string, options?: { ssr?: boolean | undefined }): { code: string; map: null } | undefined;
}

/** Makes the plugin for `plugins` in vite.config. It reads the same environment variables as `tabring serve`. */
export function tabring(): TabringPlugin {
  return {
    name: 'tabring',
    apply: 'serve',
    enforce: 'post',
    configureServer: introduce,
    configurePreviewServer: introduce,
    transform: (code, id, { ssr = false } = {}) =>
      ssr || id.includes('/node_modules/') || !opensStores.test(code) ? undefined : { code: once + code, map: null },
  };
}

function introduce({ httpServer, config }: ViteServer): void {
  if (httpServer === null) return;
  const { env } = process;
  const signaling = new Signaling(
    limitsFromEnvironment(env),
    originsFromEnvironment(env),
    new Proxies(listOf(env.TABRING_PROXIES)),
    turnFromEnvironment(env),
  );
  onWebSocket(httpServer, (request, socket, head) => {
    const [path = '/'] = request.url?.split('?') ?? [];
    const isOfVite = request.headers['sec-websocket-protocol']?.startsWith('vite-');
    if (!isOfVite && (path === '/' || path === config.base)) signaling.upgrade(request, socket, head);
  });
  httpServer.on('close', () => signaling.close());
}

const opensStores = /\bimport\s*\{[^}]*\bopenStore\b[^}]*\}\s*from\s*['"]tabring['"]/;

/**
 * If Vite replaces a module, the page stays, and so does the store that the old module opened. The new module would
 * open a second node in the page. So this code reloads the page, which continues as the same node.
 */
const once =
  'if (import.meta.hot) { if (import.meta.hot.data.opensStores) { location.reload(); await new Promise(() => {}); } ' +
  'import.meta.hot.data.opensStores = true; } ';
