/** Whether this is Firefox's engine, the only one whose errors have a `fileName`. Extensions change the user agent, and pages define globals such as `InternalError`. */
export const isFirefox = (): boolean => 'fileName' in new Error();
