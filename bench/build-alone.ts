/** Builds the page with a store and no interface, alone.ts. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { simplePeerPlugin } from '../scripts/simple-peer/build.mjs';

export async function buildAlone(outDir: string): Promise<void> {
  const root = fileURLToPath(new URL('.', import.meta.url));
  const options = { outDir, emptyOutDir: true, rolldownOptions: { input: join(root, 'alone.html') } };
  await build({ configFile: false, root, base: './', logLevel: 'warn', plugins: [simplePeerPlugin()], build: options });
}
