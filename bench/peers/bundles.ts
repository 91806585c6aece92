/** The scripts of the measured pages. Each page is bundled by itself, so that it loads only what it uses. */
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';

const here = fileURLToPath(new URL('.', import.meta.url));
export const thisCheckout = resolve(here, '../..');

export interface Bundled {
  readonly name: string;
  /** The script of each kind of page that the store has, from this folder. */
  readonly scripts: Readonly<Record<string, string>>;
  /** For Tabring: the checkout whose package is built and measured. */
  readonly checkout?: string;
}

/** The files by their paths. A page's script is `/STORE/KIND/main.js`. `isBuilt`: whether the checkouts' packages are built already. */
export async function filesOf(stores: readonly Bundled[], isBuilt: boolean): Promise<Map<string, Uint8Array>> {
  const checkouts = new Set(stores.flatMap(({ checkout }) => checkout ?? []));
  if (!isBuilt) for (const cwd of checkouts) execFileSync(process.execPath, ['scripts/build-lib.mjs'], { cwd });
  return new Map((await Promise.all(stores.map(bundle))).flat());
}

async function bundle({ name, scripts, checkout }: Bundled): Promise<[string, Uint8Array][]> {
  const built = (file: string): string => join(checkout ?? '', 'lib/src', file);
  const library: Plugin = {
    name: 'library',
    setup({ onResolve }) {
      onResolve({ filter: /\/src\/index\.ts$/ }, () => ({ path: built('index.js') }));
      onResolve({ filter: /\/src\/yjs\/index\.ts$/ }, () => ({ path: built('yjs/index.js') }));
    },
  };
  const files: [string, Uint8Array][] = [];
  for (const [page, script] of Object.entries(scripts)) {
    const { outputFiles } = await build({
      entryPoints: { main: join(here, script), ...(checkout && { 'clock-worker': built('browser/clock-worker.js') }) },
      plugins: [library],
      outdir: `/${name}/${page}`,
      write: false,
      bundle: true,
      splitting: true,
      format: 'esm',
      minify: true,
    });
    for (const { path, contents } of outputFiles) files.push([path, contents]);
  }
  return files;
}
