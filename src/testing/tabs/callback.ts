/** `ring.heal([ada, ben])` and `Promise.all(openings).then(heal)` pass the same arguments. Only their callers differ. */

/** Whether a promise or an emitter of Node.js has called this running function, and no line of the test. */
export function isCallback(running: (...given: never[]) => unknown): boolean {
  const { prepareStackTrace } = Error;
  try {
    Error.prepareStackTrace = (_, callers) => callers;
    const trace: { stack?: readonly NodeJS.CallSite[] } = {};
    Error.captureStackTrace(trace, running);
    const [caller] = trace.stack ?? [];
    // An async frame only awaits the result.
    return !caller || caller.isAsync() || (caller.getFileName() ?? 'node:').startsWith('node:');
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}
