/** Gives a built page a service worker that stores all its files ([APP-1]). */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const workerName = 'offline.js';
/** Each device would download a larger file at its first visit, before the page works offline. */
const mostBytes = 10_000_000;
/** Hidden files, source maps, and the files that static hosts read and do not serve. One file that fails would keep the worker from installing. */
const notOfPage = /(^|\/)\.|\.(map|gz|br)$|^(_headers|_redirects|_routes\.json|_worker\.js|CNAME|404\.html)$/;

/** The plugin, with the hook that Vite calls. */
export interface PrecachePlugin {
  readonly name: 'tabring-precache';
  readonly apply: 'build';
  readonly writeBundle: {
    readonly order: 'post';
    handler(output: { readonly dir?: string | undefined }): void;
  };
}

/** Makes a plugin for `plugins` in vite.config, which calls `writeServiceWorker` after each build. */
export function precache(): PrecachePlugin {
  return {
    name: 'tabring-precache',
    apply: 'build',
    writeBundle: { order: 'post', handler: ({ dir = 'dist' }) => writeServiceWorker(dir) },
  };
}

/**
 * Writes `offline.js` into the folder of a built page. Once the page has registered that service worker, it opens without asking the
 * network. This function needs no Vite. It throws if the folder has no index.html.
 */
export function writeServiceWorker(folder: string): void {
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`${folder} has no index.html, so there is no page to precache: name the folder of a built page`);
  // The package's build puts it beside this module.
  const worker = readFileSync(new URL('application-worker.js', import.meta.url), 'utf8');
  writeFileSync(join(folder, workerName), `const builtFiles = ${JSON.stringify(filesOfPage(folder))};\n${worker}`);
}

/** Workbox's list of files. It is sorted, so an equal build is no new version. */
export function filesOfPage(folder: string): { url: string; revision: string }[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'));
  return names.sort().flatMap((name) => {
    const path = join(folder, name);
    if (name === workerName || notOfPage.test(name) || !statSync(path).isFile()) return [];
    if (statSync(path).size > mostBytes) {
      console.warn(`[tabring] ${name} has more than ${mostBytes / 1e6} MB, so the page has it only while online.`);
      return [];
    }
    const revision = createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 16);
    // The browser encodes all other characters, as it does in the page's own requests.
    return { url: `./${name.replace(/[%#?]/g, encodeURIComponent)}`, revision };
  });
}
