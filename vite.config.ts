/** Builds the page into dist/, and serves it with hot reload and signaling on one port (`npm run dev`). */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vite';
import { simplePeerPlugin } from './scripts/simple-peer/build.mjs';
import { certificateIfAsked } from './signaling-server/certificate.ts';
import { certificateNote, portNote } from './signaling-server/notes.ts';
import { lessons } from './sim/lessons/lessons.ts';
import { oldestBrowsers } from './src/api/browsers.ts';
import { filesOfPage } from './src/vite/precache.ts';
import { signalingPlugin } from './src/vite/vite-signaling.ts';

/** Says what people should know of this start. */
const notes = (): Plugin => ({
  name: 'tabring-notes',
  apply: 'serve',
  configureServer({ httpServer, config }) {
    // Vite changes it when that port is taken.
    const wanted = config.server.port;
    httpServer?.once('listening', () => {
      const { port } = Object(httpServer.address());
      const moved = wanted ? portNote(wanted, `${certificate ? 'https' : 'http'}://${host}:${port}`) : undefined;
      for (const note of [moved, madeHere ? certificateNote : undefined]) if (note) config.logger.warn(note);
    });
  },
});

/** The rules with which lessons end, and the tests of these, as texts beside the page. */
const written = (): Plugin => {
  const paths = new Set(['docs/SPEC.md', ...lessons.flatMap(({ rules }) => rules.map(({ test }) => test))]);
  // Browsers know by the first character what letters follow.
  const textOf = async (path: string) => `\uFEFF${await readFile(path, 'utf8')}`;
  return {
    name: 'tabring-written',
    async buildStart() {
      if (this.environment.mode !== 'build') return;
      for (const path of paths)
        this.emitFile({ type: 'asset', fileName: `written/${path}.txt`, source: await textOf(path) });
    },
    configureServer({ middlewares }) {
      middlewares.use('/written', (request, response, next) => {
        const path = [...paths].find((known) => request.url === `/${known}.txt`);
        if (path === undefined) return next();
        textOf(path).then((text) => response.setHeader('Content-Type', 'text/plain').end(text), next);
      });
    },
  };
};

/** Gives the service worker the list of what it keeps. */
const delivery = (): Plugin => ({
  name: 'tabring-delivery',
  apply: 'build',
  async writeBundle({ dir = 'dist' }) {
    const files = filesOfPage(dir).filter(({ url }) => url !== `./${serviceWorker}` && !url.startsWith('./written/'));
    const path = join(dir, serviceWorker);
    const code = await readFile(path, 'utf8');
    if (code.startsWith('import')) this.error(`${serviceWorker} imports a chunk. Add its modules to ofServiceWorker.`);
    await writeFile(
      path,
      code.replaceAll('builtFiles', () => JSON.stringify(files)),
    );
  },
});

const serviceWorker = 'service-worker.js';
/** The service worker is a classic script, so its modules must be in no chunk of the page. */
const ofServiceWorker = /workbox|service-worker|web.offline|wire.revision/;

/** As `chrome123`. */
const targets = Object.entries(oldestBrowsers).map(([name, version]) => name.toLowerCase() + version);

const certificate = await certificateIfAsked(process.argv);
const madeHere = certificate !== undefined && !process.env.TABRING_CERT;
const host = process.env.HOST || '127.0.0.1';

export default defineConfig({
  // Relative addresses: the page also works below a path of a static host.
  base: './',
  publicDir: 'web/public',
  // Not every page below: those of tests/package/ import what is not installed here.
  optimizeDeps: { entries: ['index.html'] },
  server: {
    host,
    port: Number(process.env.PORT || 5173),
    strictPort: Boolean(process.env.PORT),
    ...(certificate && { https: certificate }),
  },
  build: {
    outDir: 'dist',
    sourcemap: true,
    // Nothing inline: the security policy allows files of this origin only.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    target: targets,
    // They know `light-dark()`: what the build would put in its place follows the system alone, and not the theme that is chosen.
    cssTarget: targets,
    rolldownOptions: {
      input: { index: 'index.html', 'service-worker': 'web/offline/service-worker.ts' },
      // On a busy machine the first thing that "npm start" says would be a warning about its own time.
      checks: { bundlerTimings: false },
      output: {
        // Its address is what a browser knows it by.
        entryFileNames: ({ name }) => (name === 'service-worker' ? serviceWorker : 'assets/[name]-[hash].js'),
        // All else that the first script shares with later ones stays in it: in files of its own it would be larger.
        codeSplitting: {
          groups: [
            { name: 'lit', test: /node_modules.@?lit/ },
            { name: 'page', tags: ['$initial'], test: (id) => !ofServiceWorker.test(id) },
          ],
        },
      },
    },
    // All of the page is there from the start, in all languages. The first script has the store and the ring's picture.
    // Someone who runs "npm start" cannot act on a warning about its size. e2e/page/budgets.spec.ts checks that size.
    chunkSizeWarningLimit: 1500,
  },
  worker: { format: 'es' },
  plugins: [simplePeerPlugin(), signalingPlugin(), notes(), written(), delivery()],
});
