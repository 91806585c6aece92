/** Builds the pages with a store and no interface, such as alone.ts. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { simplePeerPlugin } from '../scripts/simple-peer/build.mjs';

/** `checkout`: another checkout of Tabring, whose store the page gets. */
export const buildAlone = (outDir: string, checkout?: string): Promise<void> =>
  buildPage('alone.html', outDir, checkout);

export async function buildPage(page: string, outDir: string, checkout?: string): Promise<void> {
  const root = fileURLToPath(new URL('.', import.meta.url));
  const input = join(root, page);
  const options = { outDir, emptyOutDir: true, rolldownOptions: { input } };
  const plugins = [simplePeerPlugin(), ...(checkout === undefined ? [] : [storeOf(checkout)])];
  await build({ configFile: false, root, base: './', logLevel: 'warn', plugins, build: options });
}

const storeOf = (checkout: string): Plugin => ({
  name: 'store-of-checkout',
  enforce: 'pre',
  resolveId: (id) => (id === '../src/index.ts' ? join(checkout, 'src/index.ts') : undefined),
});
