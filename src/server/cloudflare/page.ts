/** The HTTP side of the Worker. It serves Cloudflare's static assets as `tabring serve --static` serves a folder ([EDGE-1]). */
import { probeHeaders, probeType } from '../../wire/signaling/probe.ts';
import { decodeFragment } from '../encoded-fragment.ts';
import type { Fetcher } from './platform.ts';

export async function servePage(request: Request, assets: Fetcher | undefined): Promise<Response> {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    return answer(request, 405, 'Method not allowed', { Allow: 'GET, HEAD' });
  }
  if (request.method === 'HEAD' && request.headers.get('Accept') === probeType)
    return answer(request, 200, '', probeHeaders);
  if (assets === undefined) return answer(request, 404, 'Not found');
  const url = new URL(request.url);
  const page = decodeFragment(url.pathname + url.search);
  if (page !== undefined) return answer(request, 302, 'The page is at another address', { Location: page });

  const file = await assets.fetch(request);
  // A page with its own router has addresses that are no files.
  const isRoute = file.status === 404 && request.headers.get('Accept')?.includes('text/html');
  return withHeaders(request, isRoute ? await assets.fetch(new Request(new URL('/', url), request)) : file);
}

export function answer(request: Request, status: number, line: string, more: Record<string, string> = {}): Response {
  const headers = { 'Content-Type': 'text/plain; charset=utf-8', 'Cache-Control': 'no-store', ...more };
  return withHeaders(request, new Response(`${line}\n`, { status, headers }));
}

function withHeaders(request: Request, original: Response): Response {
  // The headers of a fetched response cannot be changed.
  const response = new Response(original.body, original);
  response.headers.set('X-Content-Type-Options', 'nosniff');
  // A page that was refused a socket asks for this ([SIG-3]).
  if (request.method === 'HEAD') response.headers.set('Cross-Origin-Resource-Policy', 'cross-origin');
  return response;
}
