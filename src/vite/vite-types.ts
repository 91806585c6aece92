/** The public types of the plugin for Vite. The package has their declarations, so they must import nothing of the server. */
import type { EventEmitter } from 'node:events';

/** The parts of the user's configuration that concern the folder. */
export interface GivenConfig {
  readonly root?: string | undefined;
  readonly server?: { readonly fs?: { readonly deny?: unknown } | undefined; readonly watch?: unknown } | undefined;
}

/** The parts of the resolved configuration that the keeper uses. */
export interface KeeperConfig {
  readonly root?: string;
  readonly cacheDir?: string;
  readonly publicDir?: string;
  readonly build?: { readonly outDir?: string };
  readonly logger?: { warnOnce(message: string): void; info?(message: string): void };
}

/** The parts of Vite's servers that this plugin uses. Vite's own types differ from version to version. */
export interface ViteServer {
  readonly httpServer: EventEmitter | null;
  readonly middlewares?: { use(handler: (request: object, response: unknown, next: () => void) => void): unknown };
  readonly config: KeeperConfig & {
    readonly base: string;
    readonly plugins?: readonly { readonly name: string }[];
    readonly server?: {
      readonly allowedHosts?: AllowedHosts;
      readonly middlewareMode?: unknown;
      readonly hmr?: unknown;
    };
    readonly preview?: { readonly allowedHosts?: AllowedHosts };
  };
}

/** `true` allows all hosts. An entry that begins with a dot also allows all names below it. */
export type AllowedHosts = readonly string[] | true | undefined;

/** The plugin, with the hooks that Vite calls. */
export interface TabringPlugin {
  readonly name: 'tabring';
  readonly apply: 'serve';
  readonly enforce: 'post';
  config?(config: GivenConfig): object | undefined;
  configureServer(server: ViteServer): void;
  configurePreviewServer(server: ViteServer): void;
  closeBundle(): void;
  transform(code: string, id: string, options?: { ssr?: boolean | undefined }): { code: string; map: null } | undefined;
}
