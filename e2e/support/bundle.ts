/** A script of this repository as a page's files, for pages that need no interface. */
import { build } from 'vite';
import { simplePeerPlugin } from '../../scripts/simple-peer/build.mjs';

/** The files by their paths. The script is `/main.js`. `alias`: the files that stand in for packages. */
export async function bundleOf(script: string, alias: Record<string, string> = {}): Promise<Map<string, Uint8Array>> {
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    plugins: [simplePeerPlugin()],
    resolve: { alias },
    worker: { format: 'es' },
    build: {
      write: false,
      assetsInlineLimit: 0,
      rolldownOptions: { input: script, output: { entryFileNames: 'main.js' } },
    },
  });
  const files = [built].flat().flatMap((each) => ('output' in each ? each.output : []));
  return new Map(files.map((file) => [`/${file.fileName}`, Buffer.from('code' in file ? file.code : file.source)]));
}
