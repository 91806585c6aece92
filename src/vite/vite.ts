/**
 * A plugin for Vite that introduces tabs to each other on Vite's own port, in development and in preview. `openStore` finds it there without
 * an address. If Vite is middleware, it uses the port of the application's server. It leaves all other WebSockets alone, such as Vite's own.
 * A second plugin, `precache`, lets the built page open offline.
 *
 * @module
 */
import { checkNames } from '../api/options.ts';
import { type PrecacheOptions, type PrecachePlugin, precache, writeServiceWorker } from './precache.ts';
import { hidingFolder, keeperFolder, keptSignaling } from './vite-keeper.ts';
import { signalingPlugin } from './vite-signaling.ts';
import type { TabringPlugin } from './vite-types.ts';

export { type PrecacheOptions, type PrecachePlugin, precache, type TabringPlugin, writeServiceWorker };

/** The options of the plugin. */
export interface TabringOptions {
  /**
   * Runs the keeper, as `tabring serve --keep` does. With `true`, its rooms are in Vite's `cacheDir`. A string names another folder,
   * relative to Vite's root. With `TABRING_KEEPER=off`, the server runs without it. Default: false.
   */
  readonly keep?: boolean | string | undefined;
}

/** Makes the plugin for `plugins` in vite.config. It reads the same environment variables as `tabring serve`. */
export function tabring(options: TabringOptions = {}): TabringPlugin {
  checkNames('[tabring] options', options, ['keep']);
  const { keep = false } = options;
  if (typeof keep !== 'boolean' && (typeof keep !== 'string' || keep.trim() === ''))
    throw new TypeError('[tabring] `keep` must be true, false, or the name of a folder');
  if (keep === false) return signalingPlugin();
  const plugin = signalingPlugin((config) => {
    const folder = keeperFolder(keep, config);
    return folder === undefined ? undefined : (ofServer) => keptSignaling(ofServer, folder, config);
  });
  return { ...plugin, config: (config) => hidingFolder(keep, config) };
}
