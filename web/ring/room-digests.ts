/**
 * Asks each node within reach for its digest, every 2 s while its host shows digests. Invariant:
 * there is no digest of a node that cannot be reached, or has not answered for a while. Commits stay known, with their times on
 * this tab's clock.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { NodeDigest, NodeId } from '../../src/index.ts';
import { relayOf } from '../state/reachability.ts';
import { keeperAmong } from '../state/room-tabs.ts';
import type { Inspected } from './inspected.ts';

/** Just under two sessions. */
const everyMs = 1900;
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

export class RoomDigests implements ReactiveController {
  readonly latest = new Map<NodeId, NodeDigest>();
  /** The oldest first. */
  commits: readonly Commit[] = [];
  readonly #host: ReactiveControllerHost;
  readonly #session: () => Inspected | undefined;
  readonly #showsLinks: () => boolean;
  #askedAt = -everyMs;
  #frame = 0;

  /** `session` returns undefined while the host shows no digests. */
  constructor(host: ReactiveControllerHost, session: () => Inspected | undefined, showsLinks: () => boolean) {
    this.#host = host;
    this.#showsLinks = showsLinks;
    this.#session = session;
    host.addController(this);
  }

  hostDisconnected(): void {
    cancelAnimationFrame(this.#frame);
  }

  /** The host gets a session each second while it is shown, so this needs no timer. */
  hostUpdate(): void {
    const session = this.#session();
    const reached = session ? linkedIn(session) : [];
    const now = performance.now();
    for (const [node, { at }] of this.latest)
      if (!reached.includes(node) || now - at > forgottenMs) this.latest.delete(node);
    if (!session || document.hidden || (this.latest.size > 0 && now - this.#askedAt < everyMs)) return;
    this.#askedAt = now;
    this.#ask(session, this.#showsLinks() ? reached : reached.filter((node) => !isLeftAlone(node, session)));
  }

  #ask(session: Inspected, nodes: readonly NodeId[]): void {
    for (const node of nodes) {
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
  }

  #heard({ node, at, actor, commits }: NodeDigest, { view, eventLog }: Inspected): void {
    if (actor) eventLog.writers.set(actor, node);
    const { rttMs = 0 } = view.members.find(({ id }) => id === node) ?? {};
    const isKnown = (key: string, dots: readonly string[]) =>
      this.commits.some((known) => known.node === node && known.key === key && String(known.dots) === String(dots));
    const news = commits.filter(({ key = '', dots }) => !isKnown(key, dots));
    const placed = news.map(({ key = '', dots, msAgo }) => ({ node, key, dots, at: at - rttMs / 2 - msAgo }));
    this.commits = [...this.commits, ...placed].slice(-commitsMost);
  }
}

/** In a kept room, questions keep a link open that the tabs would close. So a tab is asked only until its actor is known. */
function isLeftAlone(node: NodeId, { model, eventLog }: Inspected): boolean {
  const keeper = keeperAmong(model.tabs);
  if (!keeper || node === keeper.id || node === model.you.id) return false;
  return [...eventLog.writers.values()].includes(node);
}

/** This tab, and the members that it can ask: only a linked node answers. */
const linkedIn = ({ model, view }: Inspected): NodeId[] =>
  model.reached.tabs.filter(({ id, isYou, member }) => isYou || (member && !relayOf(id, view))).map(({ id }) => id);
