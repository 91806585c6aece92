/**
 * The ICE servers that a function of the page fetches, most often from a hosted TURN service. The invariant: a function
 * that fails or hangs delays an attempt only briefly, and fails none.
 */
import { iceRefusal, iceServersIn, iceServersRule } from '../../api/ice-servers.ts';
import { withTimeout } from '../../async/timeout.ts';

/** In ms from the start of a call: how long attempts wait for it, and how long its answer or its failure holds. */
const timings = { wait: 1500, answer: 60_000, failure: 5000 };

export class FetchedServers {
  /** Why the last call has given no servers; undefined if it has. */
  trouble: string | undefined;
  readonly #fetch: () => unknown;
  /** The last sound answer. */
  #servers: RTCIceServer[] = [];
  /** The last call. Its time is wall time, since credentials also expire while the device sleeps. */
  #call: { readonly at: number; readonly waited: Promise<void> } | undefined;

  constructor(fetch: () => unknown) {
    this.#fetch = fetch;
  }

  /** Never rejects. `others`: the servers to add if the function fails. */
  async servers(others: () => readonly RTCIceServer[]): Promise<RTCIceServer[]> {
    const holdsMs = this.trouble === undefined ? timings.answer : timings.failure;
    if (this.#call === undefined || Math.abs(Date.now() - this.#call.at) >= holdsMs) {
      const late = (): void => {
        this.trouble = 'it has not answered';
      };
      this.#call = { at: Date.now(), waited: withTimeout(timings.wait, this.#ask(), late) };
    }
    await this.#call.waited;
    return this.trouble === undefined ? this.#servers : [...this.#servers, ...others()];
  }

  /** A late answer counts, too. */
  async #ask(): Promise<void> {
    try {
      const servers = iceServersIn(await this.#fetch.call(undefined));
      if (servers === undefined) throw new TypeError(`it must return ${iceServersRule}`);
      const refusal = iceRefusal(servers);
      if (refusal !== undefined) throw new TypeError(refusal);
      this.#servers = [...servers];
      this.trouble = undefined;
    } catch (error) {
      const trouble = error instanceof Error ? error.message : String(error);
      // Links may open all the same, and then no alarm shows the failure.
      if (trouble !== this.trouble)
        console.warn(`tabring: iceServers() failed (${trouble}), so links may lack a relay.`);
      this.trouble = trouble;
    }
  }
}
