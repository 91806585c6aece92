/** The default of the option `signaling`. `tabring check` follows the same rule. */

export const signalingMeta = 'tabring-signaling';

/** The server that a page names, relative to its own address. Else the root, whatever page is open: stored data belongs to the address. */
export function serverNamed(named: string | null | undefined, origin: string, base: string): string {
  try {
    return (named ? new URL(named, base).href : `${origin}/`).replace(/^http/, 'ws');
  } catch {
    throw new TypeError(`<meta name="${signalingMeta}"> must have an address as its content, such as "./" or "/"`);
  }
}

export function serverOfPage(): string {
  const page: Partial<Document> = globalThis.document ?? {};
  const named = page.querySelector?.(`meta[name="${signalingMeta}"]`)?.getAttribute('content');
  return serverNamed(named, globalThis.location?.origin ?? '', page.baseURI ?? '');
}
