/**
 * Bundles the library of a checkout as one module that a plain page can load. The library is of an earlier build, to be
 * kept as compressed test data (`npx tsx e2e/builds/library.ts <checkout> <file.js.gz>`), or of this build, changed by a
 * plugin.
 */
import { writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { build, type Plugin } from 'vite';
import { simplePeerPlugin } from '../../scripts/simple-peer/build.mjs';

const banner = `/*! Tabring (MIT) with @noble/ciphers and @noble/hashes (MIT), idb (ISC), pure-rand (MIT),
 * simple-peer (MIT) and what that contains, and valibot (MIT); their licenses are in LICENSES.txt. */`;

export async function bundleLibrary(root: string, plugins: Plugin[] = []): Promise<string> {
  const built = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [simplePeerPlugin(), ...plugins],
    build: {
      write: false,
      target: 'es2023',
      lib: { entry: 'src/index.ts', formats: ['es'] },
      rolldownOptions: { output: { codeSplitting: false, minify: true, postBanner: banner } },
    },
  });
  const parts = [built].flat().flatMap((part) => ('output' in part ? part.output : []));
  const [module] = parts.flatMap((part) => (part.type === 'chunk' ? [part.code] : []));
  if (module === undefined) throw new Error(`the build of ${root} gave no module`);
  return module;
}

const [, script, checkout, file] = process.argv;
if (script === import.meta.filename && checkout !== undefined && file !== undefined) {
  await writeFile(file, gzipSync(await bundleLibrary(checkout), { level: 9 }));
}
