/** Whether this is Firefox's engine, the only one with `InternalError`. Unlike the user agent, no extension changes that, and workers have it too. */
export const isFirefox = (): boolean => 'InternalError' in globalThis;
