/**
 * Explains why a signaling server that can be reached refuses this tab ([SIG-3]). A page learns little of that:
 * the code with which a socket was closed, and, if none was opened, how its host answers by HTTP.
 */
import { SignalingError } from '../../api/errors.ts';
import { NoSignalingServer } from '../../api/no-signaling-server.ts';
import type { ServerTrouble } from '../../api/server-trouble.ts';
import { type OtherVersion, serverVersionOf } from '../../wire/signaling/other-version.ts';
import { closeCodes } from '../../wire/signaling/protocol.ts';
import { originOf } from './content-security-policy.ts';
import { askHost, findNewSite, showsApplication } from './host-answer.ts';
import { lacksLocalNetworkAccess } from './local-network.ts';
import type { ServerAddress } from './server-address.ts';

/** The end of one attempt to be welcomed. */
export type Failure =
  /** No socket was opened, or it broke: there may be no server. */
  | { readonly kind: 'unopened' }
  | { readonly kind: 'closed'; readonly code: number; readonly text: string }
  | { readonly kind: 'silent' }
  | { readonly kind: 'version'; readonly server: OtherVersion }
  /** The page's own Content-Security-Policy forbids it. */
  | { readonly kind: 'policy'; readonly directive: string }
  /** The browser itself refuses to make this socket. */
  | { readonly kind: 'forbidden'; readonly text: string };

export function failureOfClose(code: number, text: string): Failure {
  const server = serverVersionOf(code);
  return server ? { kind: 'version', server } : { kind: 'closed', code, text };
}

/** A server that stops, or starts again, refuses nothing. */
const passing: ReadonlySet<number> = new Set([1001, 1012]);
/** The connection has ended without a reason. */
const wordless: ReadonlySet<number> = new Set([1000, 1005, 1006]);

/** All fields are undefined if no host answers. */
export interface Diagnosis {
  /** For the alarm. */
  readonly trouble?: SignalingError | undefined;
  /** Whether the trouble counts against a new node's opening. Otherwise the node goes on without the server. */
  readonly isRefusal?: boolean;
  readonly server?: ServerTrouble | undefined;
}

const refusing = (trouble?: SignalingError): Diagnosis =>
  trouble ? { trouble, isRefusal: true, server: trouble.server } : {};

/** Also tells `address` whether its site has moved, and whether the hook refuses the tab. */
export async function diagnose(failure: Failure, address: ServerAddress): Promise<Diagnosis> {
  const { given } = address;
  if (given === undefined) return { trouble: address.failure, server: await troubleOfPage() };
  if (failure.kind !== 'unopened') return refusing(refusalOf(failure, address.newSite ?? given));
  const answer = await askHost(given, address.isRefusedByHook);
  address.isRefusedByHook = answer === 'hook';
  if (answer === 'none') return { trouble: await blockedByBrowser(given) };
  if (answer === 'redirect') return ofRedirect(given, address);
  address.newSite = undefined;
  address.hasPageMoved = false;
  if (answer === 'down') return { server: 'down' };
  if (answer === 'login' || answer === 'hook')
    return { ...refusing(address.failure ?? loginAt(given)), server: 'login' };
  if (answer === 'server') return refusing(address.failure ?? errorAt(given, notOpened(given)));
  if (answer === 'busy') return refusing(errorAt(given, notOpened(given), 'down'));
  const server = answer === 'page' ? await troubleBehindPage(given) : 'refused';
  // If the page has just come from that host, no login keeps it from opening.
  const ofOpening = globalThis.navigator?.serviceWorker?.controller ? server : 'refused';
  const why = 'a web server answers there, but does not accept WebSockets';
  return { ...refusing(new NoSignalingServer(given.host, why, ofOpening)), server };
}

/** A proxy may serve the application itself, and pass only the sockets of that path on. */
const troubleBehindPage = async (url: URL): Promise<ServerTrouble> =>
  (await showsApplication(url)) ? 'down' : 'login';

async function ofRedirect(given: URL, address: ServerAddress): Promise<Diagnosis> {
  const tried = address.newSite;
  const site = await findNewSite(given);
  if (site === undefined) return tried ? { server: 'down' } : refusing(loginAt(given));
  // A program keeps its data when it gets another address.
  if (globalThis.location === undefined) return refusing(errorAt(given, `has moved to ${site}: use that address`));
  address.hasPageMoved ||=
    location.pathname.startsWith(given.pathname) || (await askHost(new URL(location.href))) === 'redirect';
  address.newSite = site;
  if (tried?.href !== site.href) return {};
  const why = `has moved to ${site}, which refuses connections from this page: add ${location.origin} to its TABRING_ORIGINS`;
  return { trouble: errorAt(given, why), server: 'refused' };
}

/** The function for `signaling` has given no address. Most likely it asks the page's own host. */
async function troubleOfPage(): Promise<ServerTrouble | undefined> {
  if (!globalThis.location?.protocol.startsWith('http')) return undefined;
  const answer = await askHost(new URL(location.href));
  if (answer === 'none') return undefined;
  if (answer === 'login' || answer === 'redirect') return 'login';
  return answer === 'down' || answer === 'busy' ? 'down' : 'refused';
}

const errorAt = ({ host }: URL, why: string, server?: ServerTrouble, reason: SignalingError['reason'] = 'refused') =>
  new SignalingError(reason, `the signaling server at ${host} ${why}`, server);

const loginAt = (url: URL): SignalingError =>
  errorAt(url, 'is behind a login or a redirect: log in again, renew the token, or check the address', 'login');

/** Undefined if the signaling server has refused nothing, and is away. */
function refusalOf(failure: Exclude<Failure, { kind: 'unopened' }>, url: URL): SignalingError | undefined {
  const refusal = (reason: SignalingError['reason'], why: string): SignalingError =>
    errorAt(url, why, reason === 'silent' || reason === 'full' ? 'down' : 'refused', reason);
  if (failure.kind === 'version') return errorAt(url, otherVersion(failure.server), failure.server);
  if (failure.kind === 'policy') return refusal('refused', notAllowed(failure.directive, url));
  if (failure.kind === 'forbidden') return refusal('refused', forbidden(failure.text, url));
  if (failure.kind === 'silent' || wordless.has(failure.code)) return refusal('silent', silent);
  if (failure.code === closeCodes.taken || failure.code === closeCodes.replaced) return refusal('taken', taken);
  if (failure.code === closeCodes.busy) return refusal('full', full);
  if (passing.has(failure.code)) return undefined;
  return refusal('refused', `refuses this tab (${failure.code} ${failure.text}): reload the page`);
}

/**
 * For a signaling server that seems to be away: whether the browser itself may be the reason. That is no refusal,
 * since the server may really be away, so the tab goes on without it.
 */
export async function blockedByBrowser(url: URL): Promise<SignalingError | undefined> {
  if (!(await lacksLocalNetworkAccess(url))) return undefined;
  return new SignalingError(
    'refused',
    `this browser most likely blocks the page from reaching the signaling server at ${url.host}, which is in a private network: allow ` +
      "Local Network Access in the site's settings, which needs https, or give the signaling server a public address",
  );
}

function otherVersion(server: OtherVersion): string {
  const [client, update] = globalThis.location ? ['page', 'reload the page'] : ['program', 'update Tabring here'];
  const cure = server === 'newer' ? update : 'update Tabring on the server';
  return `has ${server === 'newer' ? 'a newer' : 'an older'} version of Tabring than this ${client}: ${cure}. Until then, changes stay on this device`;
}

const silent =
  'accepts connections, but does not respond to this tab: check that it is a signaling server, and restart it';

const full =
  'cannot admit this tab: the room is full, or the server is. Close other tabs of the room, or try again later';

const taken =
  'already has a connection from this node, probably from a copied browser profile or folder: close that copy, or reload this page, which then continues as a new device with its data';

const notAllowed = (directive: string, url: URL): string =>
  `cannot be reached from this page, whose Content-Security-Policy forbids it: add ${originOf(url)} to its ${directive}`;

function forbidden(text: string, url: URL): string {
  const isMixed = globalThis.location?.protocol === 'https:' && url.protocol === 'ws:';
  const cure = isMixed
    ? `this page was loaded over https, so the address must begin with wss://, as in wss://${url.host}`
    : 'check the address';
  return `cannot be reached, because this browser refuses to open the socket (${text}): ${cure}`;
}

const untrusted =
  "answers, but this browser cannot open a socket to it. Most likely it does not trust the server's certificate: iPhones load " +
  'such a page, but never join. Set TABRING_CERT on the server to a certificate that this device trusts, such as one from mkcert';

/** Names by which the server always knows its own pages ([SIG-10]). */
const alwaysKnown = /^(localhost|[\d.]+|\[.*\])$/;

function notOpened({ protocol, host, hostname }: URL): string {
  const page: Partial<Location> = globalThis.location ?? {};
  const isSecure = protocol === 'wss:';
  if (isSecure && page.host === host && alwaysKnown.test(hostname)) return untrusted;
  // Browsers send this for a file from the disk, whatever they call it in the page.
  const origin = page.protocol === 'file:' ? 'null' : (page.origin ?? 'this one');
  return (
    `answers, but refuses this page's WebSocket. Either it does not allow pages from ${origin} (see its TABRING_HOSTS and ` +
    'TABRING_ORIGINS), or it has reached its connection limit, or a proxy or firewall blocks WebSockets, ' +
    `${isSecure ? 'or this browser does not trust its certificate, ' : ''}or it is not a signaling server: check the address`
  );
}
