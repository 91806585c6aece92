/** Builds the page with a store and nothing else (alone.ts). */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { aliases } from '../scripts/simple-peer/aliases.mjs';

export async function buildAlone(outDir: string): Promise<void> {
  const root = fileURLToPath(new URL('.', import.meta.url));
  const { alias, input } = { alias: aliases, input: join(root, 'alone.html') };
  const options = { outDir, emptyOutDir: true, rolldownOptions: { input } };
  await build({ configFile: false, root, base: './', logLevel: 'warn', resolve: { alias }, build: options });
}
