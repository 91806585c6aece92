/**
 * Starts the clock's worker from the file that the page names, else from the one that the bundler has copied. If that fails, it says so
 * once. It tries nothing else: a page cannot read its security policy, so a blob could be reported as a violation.
 */
import { startWorker } from './start-worker.ts';

let hasWarned = false;

function warn(): void {
  if (hasWarned) return;
  hasWarned = true;
  console.warn(
    'Tabring: the timer worker has not started, so this page responds slowly while it is hidden. Copy ' +
      'node_modules/tabring/lib/src/browser/clock-worker.js to the origin of the page, and name it there: ' +
      '<meta name="tabring-clock" content="/clock-worker.js">. A Content-Security-Policy must allow that worker.',
  );
}

/** Throws if the browser refuses the worker at once. */
export function startClockWorker(): Worker {
  try {
    const named = document.querySelector?.<HTMLMetaElement>('meta[name="tabring-clock"]');
    const worker = named ? new Worker(named.content, { type: 'module' }) : startWorker();
    worker.addEventListener('error', warn);
    return worker;
  } catch (error) {
    // The DOM of a test has no workers, and needs none.
    if (globalThis.Worker) warn();
    throw error;
  }
}
