/** Builds a page that has only the WebRTC transport, without a store. Tests drive it through `harness`. */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { simplePeerPlugin } from '../../../scripts/simple-peer/build.mjs';
import type { Harness } from './transport.ts';

declare global {
  var harness: Harness;
}

/** Returns the folder of the page, which the caller deletes. */
export async function buildTransportPage(): Promise<string> {
  const outDir = await mkdtemp(join(tmpdir(), 'tabring-transport-'));
  await build({
    root: fileURLToPath(new URL('.', import.meta.url)),
    configFile: false,
    logLevel: 'warn',
    plugins: [simplePeerPlugin()],
    build: { outDir, emptyOutDir: true },
  });
  return outDir;
}
