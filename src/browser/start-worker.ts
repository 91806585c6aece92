/** Starts the worker of the clock. The build as one file has another module in this place (scripts/build-one-file.mjs). */

/** The file's name in the package; Vite finds the source by the same name. Bundlers look for exactly this expression. */
export const startWorker = (): Worker => new Worker(new URL('./clock-worker.js', import.meta.url), { type: 'module' });
