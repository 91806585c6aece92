import { onAbort } from './on-abort.ts';

/** The promise, or the reason of the first signal that aborts before it ends. The promise's own work goes on. */
export function abortable<T>(promise: Promise<T>, ...signals: readonly (AbortSignal | undefined)[]): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = onAbort(signals, reject);
    promise.then(resolve, reject).finally(stop);
  });
}
