/**
 * Asks each node within reach for its digest ([MON-3]), every 2 s while its host is on the page and the page is shown. Invariant:
 * there is no digest of a node that cannot be reached, or has not answered for a while. Commits stay known, with their times on
 * this tab's clock.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { NodeDigest, NodeId } from '../../src/index.ts';
import { relayOf, those } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';

const everyMs = 2000;
/** An older digest is dropped: the links of its node may have changed since. */
const forgottenMs = 10_000;
const commitsMost = 200;

/** Versions that another node has committed, as it reports. */
export interface Commit {
  readonly node: NodeId;
  readonly key: string;
  readonly dots: readonly string[];
  /** On this tab's clock of `performance.now()`, less half of the measured round trip. */
  readonly at: number;
}

interface Host extends ReactiveControllerHost {
  readonly session: OpenSession | undefined;
}

export class RoomDigests implements ReactiveController {
  readonly latest = new Map<NodeId, NodeDigest>();
  /** The oldest first. */
  commits: readonly Commit[] = [];
  readonly #host: Host;
  #timer: ReturnType<typeof setInterval> | undefined;
  #frame = 0;

  constructor(host: Host) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#timer = setInterval(() => this.#ask(), everyMs);
    document.addEventListener('visibilitychange', this.#ask);
  }

  hostDisconnected(): void {
    clearInterval(this.#timer);
    cancelAnimationFrame(this.#frame);
    document.removeEventListener('visibilitychange', this.#ask);
  }

  /** Asks at once when the host gets its session, not only after the first interval. */
  hostUpdate(): void {
    const reached = this.#reached();
    for (const [node, { at }] of this.latest)
      if (!reached.includes(node) || performance.now() - at > forgottenMs) this.latest.delete(node);
    if (this.latest.size === 0) this.#ask();
  }

  readonly #ask = (): void => {
    const { session } = this.#host;
    if (!session || document.hidden) return;
    for (const node of this.#reached()) {
      session.store.ask(node).then(
        (digest) => {
          if (this.latest.get(node) === digest) return;
          this.latest.set(node, digest);
          if (node !== session.view.self.id) this.#heard(digest, session);
          // The answers of one frame are drawn together.
          cancelAnimationFrame(this.#frame);
          this.#frame = requestAnimationFrame(() => this.#host.requestUpdate());
        },
        // Its digest stays unknown.
        () => undefined,
      );
    }
  };

  #heard({ node, at, actor, commits }: NodeDigest, { view, eventLog }: OpenSession): void {
    if (actor) eventLog.writers.set(actor, node);
    const { rttMs = 0 } = view.members.find(({ id }) => id === node) ?? {};
    const isKnown = (key: string, dots: readonly string[]) =>
      this.commits.some((known) => known.node === node && known.key === key && String(known.dots) === String(dots));
    const news = commits.filter(({ key = '', dots }) => !isKnown(key, dots));
    const placed = news.map(({ key = '', dots, msAgo }) => ({ node, key, dots, at: at - rttMs / 2 - msAgo }));
    this.commits = [...this.commits, ...placed].slice(-commitsMost);
  }

  #reached(): NodeId[] {
    const { session } = this.#host;
    if (!session) return [];
    const { view, cuts } = session;
    // Only a linked node can be asked.
    return [view.self.id, ...those('reached', view, cuts).filter((node) => relayOf(node, view) === undefined)];
  }
}
