/**
 * Bundles the compiled entry `tabring` into one module without imports, for a `<script type="module">` from any origin. A page may start a worker only from its own origin. So the file contains the worker's code, and starts it
 * from a blob. A page whose security policy forbids blobs names a copy of the worker in a `<meta>`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

/** @satisfies {import('esbuild').BuildOptions} */
const common = {
  bundle: true,
  minify: true,
  target: 'es2023',
  legalComments: 'none',
  logLevel: 'warning',
  write: false,
};

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/**
 * Runs in the root of the repository, after the compiler.
 * @param {string} outfile
 */
export async function buildOneFile(outfile) {
  const { outputFiles, metafile } = await build({
    ...common,
    absWorkingDir: process.cwd(),
    entryPoints: ['lib/src/index.js'],
    format: 'esm',
    metafile: true,
    plugins: [workerFromBlob],
  });
  const { version } = JSON.parse(read('package.json'));
  const title = `/*! Tabring ${version}, MIT License. All licenses are at the end of this file. */\n`;
  writeFileSync(outfile, `${title}${outputFiles[0]?.text}${licensesOf(Object.keys(metafile.inputs))}`);
}

/** @type {import('esbuild').Plugin} */
const workerFromBlob = {
  name: 'worker-from-blob',
  setup({ onLoad, initialOptions }) {
    onLoad({ filter: /[\\/]browser[\\/]start-worker\.js$/ }, async () => {
      const { absWorkingDir = '' } = initialOptions;
      const entryPoints = [join(absWorkingDir, 'lib/src/browser/clock-worker.js')];
      const { outputFiles } = await build({ ...common, entryPoints, format: 'iife' });
      const contents = `
        const code = ${JSON.stringify(outputFiles[0]?.text)};
        let address;
        export function startWorker() {
          address ??= URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
          return new Worker(address);
        }`;
      return { contents };
    });
  },
};

/**
 * A comment with the licenses of Tabring and of each package that these modules are from.
 * @param {string[]} modules
 */
function licensesOf(modules) {
  const folders = new Set(modules.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []));
  const ofPackages = [...folders].sort().map((folder) => {
    const { name, version } = JSON.parse(read(join(folder, 'package.json')));
    const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
    if (file === undefined) throw new Error(`${name} has no license file, so ${folder} cannot be bundled`);
    return `${name} ${version}\n\n${read(join(folder, file))}`;
  });
  const texts = [`Tabring\n\n${read('LICENSE')}`, read('THIRD-PARTY-LICENSES'), ...ofPackages];
  return `/*!\n${texts.map((text) => text.trim().replaceAll('*/', '* /')).join('\n\n----\n\n')}\n*/\n`;
}
