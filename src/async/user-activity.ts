/** A login needs a click or a key in this page, or a return from another one. */
const types = ['pointerdown', 'keydown', 'focus', 'visibilitychange'];

/** Calls the listener whenever the user acts in the page, until `signal` aborts. A host without a page has no user. */
export function onUserActivity(signal: AbortSignal, listener: () => void): void {
  if (globalThis.document === undefined) return;
  for (const type of types) globalThis.addEventListener?.(type, listener, { signal, capture: true, passive: true });
}
