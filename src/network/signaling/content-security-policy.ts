/**
 * Sockets that the page's Content-Security-Policy forbids ([SIG-3]). Such a socket looks as if
 * no server were there, and Chromium does not even close it. Only an event names the cause.
 */

/** Calls with the directive whenever the policy has forbidden a socket to this server, until the signal aborts. */
export function onForbidden(
  server: () => URL | undefined,
  signal: AbortSignal,
  call: (directive: string) => void,
): void {
  const heard = ({ blockedURI, disposition, effectiveDirective }: SecurityPolicyViolationEvent): void => {
    const url = server();
    if (url === undefined) return;
    const address = originOf(url);
    const isOfServer = blockedURI === address || blockedURI.startsWith(`${address}/`);
    if (isOfServer && disposition === 'enforce') call(effectiveDirective);
  };
  globalThis.addEventListener?.('securitypolicyviolation', heard, { signal });
}

/** The origin, as a policy lists it. */
export const originOf = ({ protocol, host }: URL): string => `${protocol}//${host}`;
