/**
 * The address for a transport's next socket, which may have a new token or be at a new site.
 * The invariant: a function that fails or hangs only delays a socket, which then takes the last address.
 */
import type { SignalingError } from '../../api/errors.ts';
import { throwUnanswered } from '../../api/signaling-function.ts';
import { abortable } from '../../async/abortable.ts';
import { withTimeout } from '../../async/timeout.ts';

/** In ms. A later answer serves the next socket. */
const functionMs = 4000;

export class ServerAddress {
  /** The application's last address. Undefined until its function has given one. */
  given: URL | undefined;
  /** Set if the last call of the function has failed. */
  failure: SignalingError | undefined;
  /** The server to which the given address redirects. */
  newSite: URL | undefined;
  /** False if only the server has moved. Its new host must then not get the page's invitation. */
  hasPageMoved = false;
  /** Whether the server's hook has refused the last try. */
  isRefusedByHook = false;
  readonly #renew: (() => Promise<URL>) | undefined;

  /** A function rejects only with a SignalingError. */
  constructor(source: URL | (() => Promise<URL>)) {
    if (typeof source === 'function') this.#renew = source;
    else this.given = source;
  }

  /** This page at the new site. */
  get movedTo(): string | undefined {
    const { given, newSite } = this;
    if (given === undefined || newSite === undefined || !this.hasPageMoved) return undefined;
    if (!newSite.pathname.endsWith(given.pathname)) return newSite.href + location.search;
    return newSite.href.slice(0, -given.pathname.length) + location.pathname + location.search;
  }

  /** Calls `dial` unless the signal aborts first. Without a function, it does so at once. */
  next(signal: AbortSignal, dial: (address: URL | undefined) => void): void {
    if (this.#renew === undefined) return dial(this.#present());
    const renewing = this.#renew().then((address) => {
      this.given = address;
      this.failure = undefined;
    });
    const end = (failure?: SignalingError): void => {
      if (signal.aborted) return;
      this.failure = failure;
      dial(this.#present());
    };
    withTimeout(functionMs, abortable(renewing, signal), throwUnanswered).then(() => end(), end);
  }

  #present(): URL | undefined {
    const { given, newSite } = this;
    return given && newSite ? new URL(newSite.href.replace('http', 'ws') + given.search) : given;
  }
}
