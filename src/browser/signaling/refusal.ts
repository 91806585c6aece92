/**
 * Explains why a signaling server that can be reached refuses this tab ([SIG-9]). A page learns little of that:
 * the code with which a socket was closed, and, if none was opened, whether a server answers there at all.
 */
import { SignalingError } from '../../api/errors.ts';
import { NoSignalingServer } from '../../api/no-signaling-server.ts';
import { closeCodes } from '../../signaling/protocol.ts';
import { originOf } from './content-security-policy.ts';
import { lacksLocalNetworkAccess } from './local-network.ts';

/** The end of one attempt to be welcomed. */
export type Failure =
  /** No socket was opened, or it broke: there may be no server. */
  | { readonly kind: 'unopened' }
  | { readonly kind: 'closed'; readonly code: number; readonly text: string }
  | { readonly kind: 'silent' }
  /** The page's own Content-Security-Policy forbids it. */
  | { readonly kind: 'policy'; readonly directive: string }
  /** The browser itself refuses to make this socket. */
  | { readonly kind: 'forbidden'; readonly text: string };

/** A server that stops, or starts again, refuses nothing. */
const passing: ReadonlySet<number> = new Set([1001, 1012]);
/** The connection has ended without a reason. */
const wordless: ReadonlySet<number> = new Set([1000, 1005, 1006]);
const answerMs = 3000;

/** Undefined if the signaling server has refused nothing, and is away. */
export async function refusalOf(failure: Failure, url: URL): Promise<SignalingError | undefined> {
  const refusal = (reason: SignalingError['reason'], why: string): SignalingError =>
    new SignalingError(reason, `the signaling server at ${url.host} ${why}`);
  if (failure.kind === 'unopened') {
    const answer = await answerOf(url);
    if (answer === undefined) return undefined;
    if (isOfOtherServer(answer))
      return new NoSignalingServer(url.host, 'a web server answers there, but takes no WebSocket');
    return refusal('refused', notOpened(url));
  }
  if (failure.kind === 'policy') return refusal('refused', notAllowed(failure.directive, url));
  if (failure.kind === 'forbidden') return refusal('refused', forbidden(failure.text, url));
  if (failure.kind === 'silent' || wordless.has(failure.code)) return refusal('silent', silent);
  if (failure.code === closeCodes.taken || failure.code === closeCodes.replaced) return refusal('taken', taken);
  if (failure.code === closeCodes.busy) return refusal('full', full);
  if (passing.has(failure.code)) return undefined;
  return refusal('refused', `refuses this tab (${failure.code} ${failure.text}): ${otherVersion}`);
}

/** Answers of a proxy that asks for a login, or is busy: a signaling server may be behind it. */
const undecided: ReadonlySet<number> = new Set([401, 407, 408, 429]);

/** Tabring's servers give each answer to HEAD this header. A page can read it only at its own origin. */
const isOfOtherServer = ({ type, status, headers }: Response): boolean =>
  type !== 'opaque' && !undecided.has(status) && headers.get('Cross-Origin-Resource-Policy') !== 'cross-origin';

/**
 * For a signaling server that seems to be away: whether the browser itself may be the reason ([SIG-17]). That is no refusal,
 * since the server may really be away, so the tab goes on without it.
 */
export async function blockedByBrowser(url: URL): Promise<SignalingError | undefined> {
  if (!(await lacksLocalNetworkAccess(url))) return undefined;
  return new SignalingError(
    'refused',
    `this browser most likely keeps the page from the signaling server at ${url.host}, which is in a private network: allow ` +
      "Local Network Access in the site's settings, which needs https, or give the signaling server a public address",
  );
}

const otherVersion = 'reload the page, its server may be of another version';

const silent = 'takes connections, and does not welcome this tab: restart it, and see whether it is a signaling server';

const full = 'has no place: the room is full, or the server is. Close other tabs of the room, or try again later';

const taken =
  'has another page as this same node, as of a copy of this browser profile: close that one. This tab is let in once it has gone';

const notAllowed = (directive: string, url: URL): string =>
  `cannot be reached from this page, whose Content-Security-Policy forbids it: add ${originOf(url)} to its ${directive}`;

function forbidden(text: string, url: URL): string {
  const isMixed = globalThis.location?.protocol === 'https:' && url.protocol === 'ws:';
  const cure = isMixed
    ? `this page came by https, so the address must begin with wss://, as wss://${url.host}`
    : 'check the address';
  return `gets no socket of this browser (${text}): ${cure}`;
}

const untrusted =
  'answers, but this browser opens no socket to it. Most likely it does not trust the certificate of the server: iPhones show ' +
  'such a page, and never join. Set TABRING_CERT there to a certificate that this device trusts, such as one from mkcert';

/** Names by which the server always knows its own pages ([SIG-10]). */
const alwaysKnown = /^(localhost|[\d.]+|\[.*\])$/;

function notOpened({ protocol, host, hostname }: URL): string {
  const page: Partial<Location> = globalThis.location ?? {};
  const isSecure = protocol === 'wss:';
  if (isSecure && page.host === host && alwaysKnown.test(hostname)) return untrusted;
  // Browsers send this for a file from the disk, whatever they call it in the page.
  const origin = page.protocol === 'file:' ? 'null' : (page.origin ?? 'this one');
  return (
    `answers, but takes no socket of this page. Either it does not know pages from ${origin} (its TABRING_HOSTS and ` +
    'TABRING_ORIGINS say which it takes), or it has as many connections as it takes, ' +
    `${isSecure ? 'or this browser does not trust its certificate, ' : ''}or it is no signaling server: check the address`
  );
}

/** Undefined if no server is there. A page of another origin cannot read the answer, but learns that there is one. */
async function answerOf(url: URL): Promise<Response | undefined> {
  const address = new URL(url);
  address.protocol = url.protocol === 'wss:' ? 'https:' : 'http:';
  address.hash = '';
  try {
    const asking = { method: 'HEAD', mode: 'no-cors', cache: 'no-store', credentials: 'omit' } as const;
    const answer = await fetch(address, { ...asking, signal: AbortSignal.timeout(answerMs) });
    return answer.type === 'opaque' || answer.status < 500 ? answer : undefined;
  } catch {
    return undefined;
  }
}
