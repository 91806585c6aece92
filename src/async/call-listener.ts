/** Calls a listener of the application. If it throws, the error is reported as an uncaught one. */
export function callListener<T>(listener: ((news: T) => void) | undefined, news: T): void {
  try {
    listener?.(news);
  } catch (error) {
    (globalThis.reportError ?? console.error)(error);
  }
}
