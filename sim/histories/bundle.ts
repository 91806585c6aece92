/** Bundles the worker with the product. */
import { readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { buildSimplePeer } from '../../scripts/simple-peer/build.mjs';

/** Changes a source file as it is loaded, to plant a bug. */
export type Transform = (text: string, path: string) => string;

const root = join(import.meta.dirname, '../..');

const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const libraries = Object.keys({ ...dependencies, ...devDependencies });

/** The core and the codec keep only caches in their modules, and no tab runs the code of the server. */
const mayHaveState = /^src\/(?!core\/|wire\/|server\/|keeper\/node\/|node\/commands\/output)/;

/** A line such as `const openings = new KeyedQueue();`, at the top level of a module. */
const singleton = /^((?:export )?const \w+(?:: [^=\n]+)? = )(new (?!Weak|RegExp|Text|\w+Array).*\));$/gm;

/** Loading all modules anew for each tab would cost more than its visit. So tabs share them, but for their singletons. */
function withOwnSingletons(text: string, file: string): string {
  if (!mayHaveState.test(file)) return text;
  const program = JSON.stringify(join(import.meta.dirname, 'platform/program.ts'));
  return `import { perProgram } from ${program};${text.replace(singleton, '$1perProgram(() => $2);')}`;
}

/** The search for a secret with the room's label would take a sixth of a history. With 16 labels, it still takes several turns. */
function withFewLabels(text: string, file: string): string {
  if (file !== 'src/room/revocation/successor.ts') return text;
  return text.replace('.slice(0, 3)', '[0].repeat(3)').replace('triesAtOnce = 128', 'triesAtOnce = 2');
}

const transforming = (transform: Transform, checkout: string): Plugin => ({
  name: 'transform',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /\.\.\/src\/.*\.ts$/ }, ({ path, resolveDir }) => ({
      path: join(checkout, relative(root, resolve(resolveDir, path))),
    }));
    onLoad({ filter: /\.ts$/ }, ({ path }) => {
      const file = relative(checkout, path).replaceAll(sep, '/');
      const text = transform(readFileSync(path, 'utf8'), path);
      return { contents: withOwnSingletons(withFewLabels(text, file), file), loader: 'ts' };
    });
  },
});

interface Parts {
  readonly entry?: string;
  /** The folder whose `src` is the product. */
  readonly checkout?: string;
}

/** Resolves with the path of the bundle. */
export async function bundle(
  folder: string,
  transform: Transform = (text) => text,
  { entry = join(import.meta.dirname, 'worker.ts'), checkout = root }: Parts = {},
): Promise<string> {
  const [outfile, simplePeer] = [join(folder, 'worker.mjs'), join(folder, 'simple-peer.mjs')];
  buildSimplePeer(simplePeer);
  await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    // package.json says that no module has side effects, but those of the platform do.
    ignoreAnnotations: true,
    // The product of another checkout uses this one's libraries, some of which the platform changes.
    absWorkingDir: root,
    alias: {
      ...Object.fromEntries(libraries.map((name) => [name, name])),
      'simple-peer': simplePeer,
    },
    tsconfig: join(root, 'tsconfig.json'),
    // The bundle does not find it, so the keeper links only by sockets, and opens no real port.
    external: ['node-datachannel'],
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
    plugins: [transforming(transform, checkout)],
  });
  return outfile;
}
