/** The function that an application may give as `signaling` ([SIG-43]). */
import { SignalingError } from './errors.ts';

/** Returns the address of the signaling server, with a valid token. It must always name the same server. */
export type SignalingFunction = () => string | URL | Promise<string | URL>;

/** Rejects with a SignalingError, which does not quote the address: that may have a token. */
export async function addressFrom(signaling: SignalingFunction): Promise<URL> {
  try {
    const address = String(await signaling());
    if (isSocketAddress(address)) return new URL(address);
    throw new TypeError('it must return a ws:// or wss:// address');
  } catch (cause) {
    throw Object.assign(failed(cause instanceof Error ? cause.message : String(cause)), { cause });
  }
}

export function throwUnanswered(): never {
  throw failed('it has not answered');
}

const failed = (why: string): SignalingError =>
  new SignalingError('refused', `signaling() has failed (${why}): check the network, the login, and that function`);

export function isSocketAddress(given: unknown): boolean {
  try {
    return ['ws:', 'wss:'].includes(new URL(String(given)).protocol);
  } catch {
    return false;
  }
}
