/** Gives a built page a service worker that stores all its files. */

import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { checkNames } from '../api/options.ts';
import { revise } from './built-file.ts';

const workerName = 'offline.js';
/** Each device would download a larger file at its first visit, before the page works offline. */
const mostBytes = 10_000_000;
/** One file that the host does not serve as it is would keep the worker from installing. */
const notOfPage = [
  // Hidden files, source maps, compressed copies, and programs of the server.
  /(^|\/)\.|\.(map|gz|br|zst|php)$/,
  // Static hosts read these.
  /^(_headers|_redirects|_routes\.json|_worker\.js|CNAME|404\.html|web\.config|netlify\.toml)$/,
  /^(vercel|firebase|staticwebapp\.config)\.json$/,
  // These are for search engines, and some hosts add to them.
  /^(robots\.txt|sitemap.*\.xml|google[\da-f]+\.html)$/,
];

/** The usual names of a file that a container writes at its start. */
const ofSettings = /^(assets\/)?[\w.-]*(config|env|settings)\.js(on)?$/i;

/** The options of `precache` and `writeServiceWorker`. */
export interface PrecacheOptions {
  /**
   * Matches the paths in the build, such as `assets/main.js`, of more files that your deployment changes after the build. Files from
   * `public/`, and those with a name like `config.js`, may always change.
   */
  readonly editable?: RegExp | undefined;
}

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
export function precache(options: PrecacheOptions = {}): PrecachePlugin {
  checkNames('precache: options', options, ['editable']);
  return {
    name: 'tabring-precache',
    apply: 'build',
    writeBundle: { order: 'post', handler: ({ dir = 'dist' }) => writeServiceWorker(dir, options) },
  };
}

/**
 * Writes `offline.js` into the folder of a built page. Once the page has registered that service worker, it opens without asking the
 * network. The worker refuses files that have changed since, unless they are `editable`, so call this function last. It adds a `<meta>` to
 * each page, needs no Vite, and throws if the folder has no index.html.
 */
export function writeServiceWorker(folder: string, options: PrecacheOptions = {}): void {
  checkNames('writeServiceWorker: options', options, ['editable']);
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`${folder} has no index.html, so there is no page to precache: name the folder of a built page`);
  // The package's build puts it beside this module.
  const worker = readFileSync(new URL('service-worker.js', import.meta.url), 'utf8');
  const files = filesOfPage(folder, options);
  writeFileSync(join(folder, workerName), `const builtFiles = ${JSON.stringify(files)};\n${worker}`);
}

/** Stamps the pages, and returns Workbox's list of files. It is sorted, so an equal build is no new version. */
export function filesOfPage(
  folder: string,
  options?: PrecacheOptions,
): { url: string; revision: string; editable?: boolean }[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'));
  return names.sort().flatMap((name) => {
    const path = join(folder, name);
    if (name === workerName || notOfPage.some((rule) => rule.test(name)) || !statSync(path).isFile()) return [];
    if (statSync(path).size > mostBytes) {
      console.warn(`[tabring] ${name} is larger than ${mostBytes / 1e6} MB, so it is available only online.`);
      return [];
    }
    const { revision, stamped } = revise(name, readFileSync(path));
    if (stamped) writeFileSync(path, stamped);
    // The browser encodes all other characters, as it does in the page's own requests.
    const url = `./${name.replace(/[%#?]/g, encodeURIComponent)}`;
    return { url, revision, ...(isEditable(folder, name, options) && { editable: true }) };
  });
}

function isEditable(folder: string, name: string, { editable }: PrecacheOptions = {}): boolean {
  const original = resolve(folder, '../public', name);
  const isCopied = original !== resolve(folder, name) && existsSync(original);
  return isCopied || ofSettings.test(name) || (editable !== undefined && name.search(editable) >= 0);
}
