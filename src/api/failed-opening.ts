/** The error of the page's last opening, for a badge that loads after the event. The elements have their own copy of this module. */

const key = Symbol.for('tabring.failed-opening');
const page: typeof globalThis & { [key]?: unknown } = globalThis;

export function noteFailure(error: unknown): void {
  page[key] = error;
}

export function announceFailure(error: unknown): void {
  noteFailure(error);
  globalThis.dispatchEvent?.(new CustomEvent('tabring-open-failed', { detail: error }));
}

/** Returns the error only once, so that the badge of a later room does not show it. */
export function takeFailure(): unknown {
  const error = page[key];
  delete page[key];
  return error;
}
