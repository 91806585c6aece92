/** The peers to which the driver has a link. The detector cannot tell, since it also counts relayed links. */
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';

/** The first protocol that has relayed links. */
const FIRST_PROTOCOL = 5;
/** The first protocol that has presence. */
const FIRST_WITH_PRESENCE = 6;
/** The first protocol in which a new owner pulls its partitions. */
const PULL_PROTOCOL = 6;
/** The first protocol that has pages of gets and puts. */
const FIRST_WITH_REQUEST_PAGES = 7;

interface DirectLink {
  readonly openedAt: number;
  readonly isOlder: boolean;
  readonly hasPresence: boolean;
  readonly knowsPages: boolean;
  readonly knowsRequestPages: boolean;
}

export class DirectLinks {
  readonly #env: Environment;
  readonly #links = new Map<NodeId, DirectLink>();

  constructor(env: Environment) {
    this.#env = env;
  }

  /** `protocol`: the peer's, if it is older than this node's. */
  up(peer: NodeId, protocol: number | undefined): void {
    const isOlder = protocol !== undefined && protocol < FIRST_PROTOCOL;
    const hasPresence = protocol === undefined || protocol >= FIRST_WITH_PRESENCE;
    const knowsPages = protocol === undefined || protocol >= PULL_PROTOCOL;
    const knowsRequestPages = protocol === undefined || protocol >= FIRST_WITH_REQUEST_PAGES;
    this.#links.set(peer, { openedAt: this.#env.now, isOlder, hasPresence, knowsPages, knowsRequestPages });
  }

  down(peer: NodeId): void {
    this.#links.delete(peer);
  }

  has(peer: NodeId): boolean {
    return this.#links.has(peer);
  }

  /** For how many ms the link has been open; 0 if there is none. */
  age(peer: NodeId): number {
    const { now } = this.#env;
    return now - (this.#links.get(peer)?.openedAt ?? now);
  }

  /** Whether the peer is linked, and knows relayed links. An older build would count their messages as malformed ([RELAY-6]). */
  knowsRelays(peer: NodeId): boolean {
    return this.#links.get(peer)?.isOlder === false;
  }

  /** Whether the peer is linked, and knows the messages of presence ([PRES-8]). */
  knowsPresence(peer: NodeId): boolean {
    return this.#links.get(peer)?.hasPresence === true;
  }

  /** Whether the peer is linked, and knows the messages of a pull ([AE-10]). */
  knowsPages(peer: NodeId): boolean {
    return this.#links.get(peer)?.knowsPages === true;
  }

  /** Whether the peer is linked, and knows pages of gets and puts ([PAGE-4]). */
  knowsRequestPages(peer: NodeId): boolean {
    return this.#links.get(peer)?.knowsRequestPages === true;
  }
}
