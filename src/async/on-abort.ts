/**
 * Calls back when a signal aborts. The invariant: each signal has at most one listener of this
 * package, and none if nothing waits for it, since one signal may serve thousands of requests. Any
 * AbortSignal will do, even one of another window or of jsdom, which `AbortSignal.any` refuses.
 */
interface Waiting {
  readonly calls: Set<() => void>;
  readonly listener: () => void;
}

const waiting = new WeakMap<AbortSignal, Waiting>();

/** Checks its members, since a signal of another window, or of jsdom, is no instance of this window's class. */
export function isSignal(given: unknown): given is AbortSignal {
  if (typeof given !== 'object' || given === null) return false;
  const signal: Partial<Record<keyof AbortSignal, unknown>> = given;
  const canListen = typeof signal.addEventListener === 'function' && typeof signal.removeEventListener === 'function';
  return typeof signal.aborted === 'boolean' && canListen;
}

/** Calls once, with the reason, when one of the signals aborts: at once if one has. Returns a function that ends the wait. */
export function onAbort(signals: readonly (AbortSignal | undefined)[], call: (reason: unknown) => void): () => void {
  const awaited = signals.filter((signal) => signal !== undefined);
  const abort = (): void => {
    stop();
    call(reasonOf(awaited.find(({ aborted }) => aborted)));
  };
  const stop = (): void => {
    for (const signal of awaited) remove(signal, abort);
  };
  if (awaited.some(({ aborted }) => aborted)) abort();
  else for (const signal of awaited) add(signal, abort);
  return stop;
}

/** Throws the reason of a signal that has aborted. */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw reasonOf(signal);
}

/** Older signals have no reason. */
const reasonOf = (signal: AbortSignal | undefined): unknown =>
  signal?.reason === undefined ? new DOMException('This operation was aborted', 'AbortError') : signal.reason;

function add(signal: AbortSignal, call: () => void): void {
  const known = waiting.get(signal);
  if (known !== undefined) return void known.calls.add(call);
  const calls = new Set([call]);
  const listener = (): void => {
    for (const each of calls) each();
  };
  waiting.set(signal, { calls, listener });
  signal.addEventListener('abort', listener, { once: true });
}

function remove(signal: AbortSignal, call: () => void): void {
  const known = waiting.get(signal);
  if (!known?.calls.delete(call) || known.calls.size > 0) return;
  waiting.delete(signal);
  signal.removeEventListener('abort', known.listener);
}
