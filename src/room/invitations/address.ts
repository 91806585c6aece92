/** Changes the query or the hash of this page's address, without a load and without an entry in the history. */
export function replaceAddress(parts: { readonly search?: string; readonly hash: string }): void {
  // A relative URL would be resolved against a `<base>`, and a path that begins with // would name a host.
  // The new URL must have the page's user name and password, which Chromium leaves out of `location`.
  const address = new URL(globalThis.document?.URL ?? location.href);
  history.replaceState(history.state, '', Object.assign(address, parts).href);
}
