/** Builds the page with a store and nothing else (alone.ts). */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { simplePeerPlugin } from '../scripts/simple-peer/build.mjs';

export async function buildAlone(outDir: string): Promise<void> {
  const root = fileURLToPath(new URL('.', import.meta.url));
  const input = join(root, 'alone.html');
  const options = { outDir, emptyOutDir: true, rolldownOptions: { input } };
  await build({ configFile: false, root, base: './', logLevel: 'warn', plugins: [simplePeerPlugin()], build: options });
}
