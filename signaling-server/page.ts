/**
 * The HTTP side: a built page, `/healthz` and `/metrics`. The demo has strict security headers, and so have all answers
 * of a server without a page. Any other page may load what it needs from anywhere, and have its own router.
 */
import { type IncomingMessage, type RequestListener, type ServerResponse, STATUS_CODES } from 'node:http';
import { decodeFragment } from '../src/server/encoded-fragment.ts';
import { probeHeaders, probeType } from '../src/wire/signaling/probe.ts';
import type { StaticFiles } from './static-files.ts';

/** Nothing leaves the origin, nothing is inline, and no string becomes code. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  // 'self' covers the WebSocket of the same host and port.
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  // `default` lets the page name the scripts of its own origin that workers may run.
  'trusted-types lit-html default',
].join('; ');

const strict = {
  'Content-Security-Policy': contentSecurityPolicy,
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
} as const;

const lenient = { 'X-Content-Type-Options': 'nosniff' };

/** For each connection. The next request may arrive just before the last answer has ended. */
const answersAtOnce = 4;
/**
 * Requests above `answersAtOnce` get no answer: the connection closes, and the client sends them again. Above this
 * number, the server cuts the connection at once.
 */
const requestsAtOnce = 64;

/** Without `files`: signaling only. */
export function pageHandler(
  files: StaticFiles | undefined,
  isDemo: boolean,
  metrics: () => string,
  problems: () => readonly string[],
): RequestListener {
  const headers = isDemo ? strict : lenient;
  const answering = new WeakMap<object, number>();
  return (request, response) => {
    const { socket } = request;
    const underWay = (answering.get(socket) ?? 0) + 1;
    // Each request waits in memory until the client has read the answers before it. A browser sends one at a time.
    if (underWay > requestsAtOnce) {
      socket.destroy();
      return;
    }
    answering.set(socket, underWay);
    response.once('close', () => answering.set(socket, (answering.get(socket) ?? 1) - 1));
    if (underWay > answersAtOnce) return;
    if (underWay === answersAtOnce) response.setHeader('Connection', 'close');
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    // A page that was refused a socket asks for this ([SIG-3]). Without a body, the answer only shows that a server is
    // here.
    if (request.method === 'HEAD') response.setHeader('Cross-Origin-Resource-Policy', 'cross-origin');
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.setHeader('Allow', 'GET, HEAD');
      return answer(response, 405, 'Method not allowed\n');
    }
    if (request.method === 'HEAD' && request.headers.accept === probeType) {
      response.writeHead(200, probeHeaders).end();
      return;
    }
    const path = request.url?.split('?')[0] ?? '/';
    // A problem leaves the status at 200: a host would else stop a server that still signals, and whose rooms can be read.
    if (path === '/healthz') return answer(response, 200, `${problems().join('\n') || 'ok'}\n`);
    if (path === '/metrics') return answer(response, 200, metrics(), 'text/plain; version=0.0.4; charset=utf-8');
    if (files === undefined) return answer(response, 404, 'Not found\n');
    const serve = () => serveFile(files, isDemo, request, response).catch(() => fail(response, 500));
    // A response gets the socket after those before it. Until then it opens no file, which nothing would close if the
    // client left.
    if (response.socket === null) response.once('socket', serve);
    else void serve();
  };
}

async function serveFile(
  files: StaticFiles,
  isDemo: boolean,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = request.url ?? '/';
  const page = decodeFragment(url);
  if (page !== undefined) return redirect(response, 302, page);

  const [path = '/'] = url.split('?');
  let file = await files.find(path);
  // A page with its own router has addresses that are no files.
  if (file === undefined && !isDemo && request.headers.accept?.includes('text/html')) file = await files.find('/');
  if (file === undefined) return fail(response, 404);
  if (file.lacksSlash) {
    // Relative, since a proxy may serve the page from a folder.
    const folder = path.slice(path.lastIndexOf('/') + 1);
    return redirect(response, 301, `./${folder}/${url.slice(path.length)}`);
  }

  const isHashed = isDemo && path.startsWith('/assets/');
  response.setHeader('Cache-Control', isHashed ? 'public, max-age=31536000, immutable' : 'no-cache');
  await files.send(file, request, response, (status) => fail(response, status));
}

function redirect(response: ServerResponse, status: 301 | 302, location: string): void {
  response.setHeader('Location', location);
  answer(response, status, 'The page is at another address\n');
}

/** Answers with an error instead of a file. If the file has begun, only a cut connection tells the client. */
function fail(response: ServerResponse, status: number): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  for (const name of ['Content-Encoding', 'Content-Length', 'ETag']) response.removeHeader(name);
  answer(response, status, status === 404 ? 'Not found\n' : `${STATUS_CODES[status]}\n`);
}

function answer(response: ServerResponse, status: number, text: string, type = 'text/plain; charset=utf-8'): void {
  response.writeHead(status, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(text);
}
