/** The function that an application may give as `signaling`. */
import { SignalingError } from './errors.ts';

/** Returns the address of the signaling server, with a valid token. It must always name the same server. */
export type SignalingFunction = () => string | URL | Promise<string | URL>;

/** Rejects with a SignalingError, which does not quote the address: that may have a token. */
export async function addressFrom(signaling: SignalingFunction): Promise<URL> {
  try {
    const given = await signaling();
    // A result without a slash is most likely the token alone.
    const address = /[/:]/.test(String(given)) && socketAddressOf(given);
    if (address) return address;
    throw new TypeError('it must return a URL, such as wss://shop.example/?token=… or /sync/?token=…');
  } catch (cause) {
    throw Object.assign(failed(cause instanceof Error ? cause.message : String(cause)), { cause });
  }
}

export function throwUnanswered(): never {
  throw failed('it has not answered');
}

const failed = (why: string): SignalingError =>
  new SignalingError('refused', `signaling() failed (${why}): check the network, the login, and that function`);

/** A host without a scheme, such as `shop.example`, would be taken for a file of the page's folder. */
const bareHost = /^[\w-]+(\.[\w-]+)+(:\d+)?([/?#]|$)/;

/** The ws: or wss: form of a URL that may be relative to the page or worker. Undefined if it names no server. */
export function socketAddressOf(given: unknown): URL | undefined {
  const text = String(given).trim();
  const isRelative = typeof given === 'string' && text !== '' && !bareHost.test(text);
  // The URL of a worker from a blob contains that of its origin.
  const base = globalThis.document?.baseURI ?? globalThis.location?.href?.replace(/^blob:(?=http)/, '');
  try {
    const address = new URL((isRelative && base ? new URL(text, base) : new URL(text)).href.replace(/^http/, 'ws'));
    address.hash = '';
    return ['ws:', 'wss:'].includes(address.protocol) ? address : undefined;
  } catch {
    return undefined;
  }
}
