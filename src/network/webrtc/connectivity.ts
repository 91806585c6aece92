/**
 * Gives connections the ICE servers of the page, or else the signaling server's. Raises the
 * alarm if the signaling server lists other tabs, and no link to any of them opens.
 */

import type { StoreOptions } from '../../api/api.ts';
import { iceServersIn, isIceServers } from '../../api/ice-servers.ts';
import { candidateTypesIn, type Diagnosis, diagnose, diagnoseRefusal } from './diagnosis.ts';
import { FetchedServers } from './fetched-servers.ts';

export type IceOptions = Pick<StoreOptions<unknown>, 'iceServers' | 'iceTransportPolicy'>;

/** In ms. A longer time without a link is more than a slow start. */
const patienceMs = 10_000;

export class Connectivity {
  readonly #options: IceOptions;
  readonly #changed: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #present = 0;
  #isRaised = false;
  /** Undefined unless the page gives its servers by a function. */
  readonly #fetched: FetchedServers | undefined;
  /** The configuration of the last attempt. */
  #config: RTCConfiguration = {};
  /** The types of the candidates that were exchanged since this tab is alone. */
  readonly #candidates = { own: new Set<string>(), peers: new Set<string>() };
  /** The signaling server's servers, for a page that names none. */
  #fromSignaling: RTCIceServer[] = [];
  /** Whether any peer in the room has said something since this tab is alone. */
  #hasHeard = false;
  /** Why the browser has not created the connection of the last attempt; undefined if it has. */
  #refusal: string | undefined;

  constructor(options: IceOptions, changed: () => void) {
    this.#options = options;
    this.#changed = changed;
    if (typeof options.iceServers === 'function') this.#fetched = new FetchedServers(options.iceServers);
  }

  /** Takes the signaling server's servers. The last sound list counts, since its credentials are the newest. */
  takeServers(servers: unknown): void {
    if (isIceServers(servers)) this.#fromSignaling = servers;
  }

  /** The configuration for one attempt. */
  async ice(): Promise<RTCConfiguration> {
    const { iceServers: given, iceTransportPolicy = 'all' } = this.#options;
    const iceServers = this.#fetched
      ? await this.#fetched.servers(() => this.#fromSignaling)
      : (iceServersIn(given) ?? this.#fromSignaling);
    this.#config = { iceServers: [...iceServers], iceTransportPolicy };
    return this.#config;
  }

  /** Takes the outcome of each attempt to create a connection. */
  readonly created = (refusal: string | undefined): void => {
    if (refusal === this.#refusal) return;
    this.#refusal = refusal;
    // Other links may be open, and then no alarm shows the failure.
    if (refusal !== undefined) console.warn(`tabring: a WebRTC connection cannot be created (${refusal}).`);
    if (this.#isRaised) this.#changed();
  };

  /** `present`: how many peers the signaling server lists that are not cut off on purpose. `open`: how many links are open. */
  update(present: number, open: number): void {
    this.#present = present;
    if (present === 0 || open > 0) return this.stop();
    this.#timer ??= setTimeout(() => {
      this.#isRaised = true;
      this.#changed();
    }, patienceMs);
  }

  /** This node sends a signal with this data. */
  sent(data: string): void {
    for (const type of candidateTypesIn(data)) this.#candidates.own.add(type);
  }

  /** A signal with this data has come: a peer in the room is awake, and can be reached through the signaling server. */
  heard(data: string): void {
    this.#hasHeard = true;
    for (const type of candidateTypesIn(data)) this.#candidates.peers.add(type);
  }

  stop(): void {
    this.#hasHeard = false;
    this.#candidates.own.clear();
    this.#candidates.peers.clear();
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isRaised = false;
  }

  /** The message while the alarm is raised. */
  get alarm(): string | undefined {
    if (!this.#isRaised) return undefined;
    const tabs = this.#present === 1 ? 'Another tab is' : `${this.#present} other tabs are`;
    const { cause, fix } = this.#diagnosis();
    return `${cause}. ${tabs} in this room, but no connection could be made: your writes stay here. ${fix}.`;
  }

  #diagnosis(): Diagnosis {
    if (this.#refusal !== undefined) return diagnoseRefusal(this.#refusal);
    const trouble = this.#fetched?.trouble;
    if (trouble !== undefined)
      return {
        cause: `iceServers() failed (${trouble})`,
        fix: 'Correct the function that returns the servers',
      };
    if (!this.#hasHeard)
      return {
        cause: 'No other tab answers: its browser may have put it to sleep',
        fix: 'Bring one of those tabs to the front',
      };
    return diagnose({ config: this.#config, ...this.#candidates });
  }
}
