/**
 * The one build of simple-peer that the page, the tests and the package use: its unmodified source as an ES module.
 *
 * simple-peer is CommonJS, and is written against Node's streams, buffers and random bytes. Their usual replacements for
 * browsers are four fifths of its size, and a link needs little of them. So small files beside this one stand in for them.
 */
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

export const simplePeer = 'simple-peer';

/** @param {string} path */
const beside = (path) => fileURLToPath(new URL(path, import.meta.url));

/** @satisfies {import('esbuild').BuildOptions} */
const options = {
  absWorkingDir: beside('../..'),
  entryPoints: [simplePeer],
  bundle: true,
  format: 'esm',
  alias: {
    'readable-stream': beside('stream.cjs'),
    buffer: beside('stream.cjs'),
    randombytes: beside('random.cjs'),
    debug: beside('debug.cjs'),
  },
  define: { global: 'globalThis' },
  legalComments: 'inline',
  logLevel: 'warning',
};

/**
 * Writes the module and its source map, for the package.
 * @param {string} outfile
 */
export function buildSimplePeer(outfile) {
  buildSync({ ...options, outfile, sourcemap: true });
}

/**
 * Makes Vite and Vitest import the same module.
 * @returns {import('vite').Plugin}
 */
export function simplePeerPlugin() {
  const moduleId = `\0${simplePeer}`;
  return {
    name: 'tabring-simple-peer',
    enforce: 'pre',
    resolveId: (id) => (id === simplePeer ? moduleId : undefined),
    load: (id) => (id === moduleId ? buildSync({ ...options, write: false }).outputFiles[0]?.text : undefined),
  };
}
