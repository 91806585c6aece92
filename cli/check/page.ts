/** Checks that the page is served. */
import { isLoopback } from '../../src/server/loopback.ts';
import { answerTimeoutMs, explainConnectionError, type Finding } from './finding.ts';

/** `page` is the address after all redirects, which is the origin that a browser would name. */
export async function checkPage(address: URL): Promise<{ finding: Finding; page: URL; html: string }> {
  let html = '';
  const found = (verdict: Finding['verdict'], text: string, page = address) => ({
    finding: { verdict, subject: 'page', text: `${page.href} ${text}` } as const,
    page,
    html,
  });
  let response: Response;
  try {
    response = await fetch(address, { headers: { accept: 'text/html' }, signal: AbortSignal.timeout(answerTimeoutMs) });
    if (isHtml(response)) html = await response.text();
    else await response.body?.cancel();
  } catch (error) {
    return found('FAIL', explainConnectionError(error));
  }
  const page = new URL(response.url);
  if (!response.ok) return found('FAIL', `answers ${response.status}: ${fixFor(response.status)}`, page);
  if (!isHtml(response)) return found('FAIL', 'is not a web page: give the address that your users open', page);
  if (page.protocol === 'http:' && !isLoopback(page.hostname))
    return found(
      'note',
      'is served over plain http, so others on the network can read and change it: serve it over https',
      page,
    );
  return found('ok', 'is served', page);
}

const isHtml = ({ headers }: Response): boolean => headers.get('content-type')?.includes('text/html') === true;

function fixFor(status: number): string {
  if (status === 404)
    return 'serve the page with "tabring serve --static DIR", or check the address of your page with --signaling URL';
  if (status >= 502 && status <= 504)
    return 'the proxy cannot reach the server. Start the server, and check that the proxy uses its port';
  return 'see the log of the server or its proxy';
}
