/**
 * Decides when a tab that opens a room counts as introduced ([MEM-8], [SIG-7]): once it has links
 * to all peers there, or has had time for them. A tab that went on sooner could found a ring apart.
 */
import type { SignalingError } from '../../api/errors.ts';
import type { NodeId } from '../../core/ids.ts';

/** The tab's knowledge of its room at a moment. */
export interface Contacts {
  /** Whether the peers in the room are known, as far as they can be now. */
  readonly isKnown: boolean;
  /** How many peers still need a link first. */
  readonly missing: number;
  readonly links: number;
  /** All peers that are there. */
  readonly peers: readonly NodeId[];
}

/** In ms. If the tab has any link, it does not wait longer for links to other peers. */
const introductionMs = 4000;
/**
 * In ms. Without any link, a tab waits for the peers in the room, since it would found a ring apart. This is longer
 * than a living peer takes with three tries, and shorter than a presence may be stale. After that, the tab works alone.
 */
const aloneMs = 15_000;

export class Bootstrap {
  readonly introduced: Promise<readonly NodeId[]>;
  readonly #look: () => Contacts;
  /** So many links are enough, even if other peers in the room have none; fewer as time goes by. */
  #enough = Number.POSITIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #resolve: (peers: readonly NodeId[]) => void = () => {};
  /** Called if the introducer goes on refusing this tab. */
  refuse: (error: SignalingError) => void = () => {};

  constructor(look: () => Contacts) {
    this.#look = look;
    this.introduced = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.refuse = reject;
    });
    // A node that was a member before does not wait for this.
    this.introduced.catch(() => undefined);
  }

  /** The result of `look` has changed. */
  changed(enough = this.#enough): void {
    this.#enough = enough;
    const { isKnown, missing, links, peers } = this.#look();
    if (isKnown)
      this.#timer ??= setTimeout(() => {
        this.changed(1);
        this.#timer = setTimeout(() => this.changed(0), aloneMs - introductionMs);
      }, introductionMs);
    if ((isKnown && missing === 0) || links >= enough) this.#resolve(peers);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}
