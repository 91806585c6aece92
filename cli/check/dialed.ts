/** The signaling server that a page dials unless its code names one. */
import { findServer } from '../../src/node/signaling/server-search.ts';
import { serverNamed, signalingMeta } from '../../src/store/server-of-page.ts';
import { answerTimeoutMs, type Finding } from './finding.ts';

/** The attributes of each tag with this name. */
function tagsOf(html: string, name: string): Record<string, string | undefined>[] {
  const tags = html.replace(/<!--.*?-->/gs, '').match(new RegExp(`<${name}\\s[^>]*`, 'gi')) ?? [];
  return tags.map((tag) => {
    const attributes = [...tag.matchAll(/\s([\w-]+)\s*=\s*("[^"]*"|'[^']*'|\S+)/g)];
    const plain = (value: string) => value.replace(/^["']|["']$/g, '').replaceAll('&amp;', '&');
    return Object.fromEntries(attributes.map(([, key = '', value = '']) => [key.toLowerCase(), plain(value)]));
  });
}

export function baseOf(page: URL, html: string): URL {
  const href = tagsOf(html, 'base')[0]?.href ?? '';
  return URL.canParse(href, page) ? new URL(href, page) : page;
}

export function dialedBy(page: URL, html: string): URL {
  const named = tagsOf(html, 'meta').find(({ name }) => name === signalingMeta)?.content;
  return new URL(serverNamed(named, page.origin, baseOf(page, html).href));
}

/** Looks for the server as commands and scripts do, and reports it if the page dials another path. */
export async function checkOtherPaths(page: URL, dialed: URL, isReached: boolean): Promise<Finding[]> {
  // For a page in the root, the search asks no server.
  if (dialed.host !== page.host || new URL('.', page).pathname === '/') return [];
  const found = await findServer(page, { origin: page.origin, timeoutMs: answerTimeoutMs });
  if (found === undefined || found.pathname === dialed.pathname) return [];
  const fix = `put <meta name="${signalingMeta}" content="${found.pathname}"> in the page`;
  const text = isReached
    ? `${found.href} answers too, and commands use it. If that is another server, ${fix}`
    : `the server is at ${found.href}, but the page connects to ${dialed.href}: ${fix}. If its code names the server, pass --signaling URL`;
  return [{ verdict: isReached ? 'note' : 'FAIL', subject: 'WebSocket', text }];
}
