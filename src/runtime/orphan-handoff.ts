/**
 * Decides when an open tab, the *heir*, takes over *orphans*: nodes of this browser profile whose tabs were closed ([ID-2]). If the
 * heir ends halfway, another heir begins again. If this page has closed the node itself, no reload is about to open it, so the
 * heir takes it at once.
 *
 *   free ──(heirAfterMs)──► locked by one heir ──► merged into the heir's node (inherit.ts) ──► its database is deleted
 *
 * The invariant: a tab that is closed beside its heir, and opened again in time, gets its node back.
 */
import type { NodeId } from '../core/ids.ts';
import type { Deadlines } from './deadlines.ts';
import type { Orphan, Orphans } from './host.ts';

/** When an heir first looks for free nodes, and how often after that; ms. Tabs that the browser restores together get their nodes first. */
const scan = { first: 1000, every: 2000 };

export interface OrphanHandoffHost {
  readonly deadlines: Deadlines;
  /** Aborts with the store: unfinished work is left for another heir. */
  readonly closed: AbortSignal;
  readonly orphans: Pick<Orphans, 'free' | 'isClosedHere' | 'silentFor' | 'onHurry' | 'lock'>;
  /** How long a node must have been free; 0: no tab is an heir. */
  after(): number;
  /** Resolves when the heir has the node's data, and the node's database is gone. */
  inherit(node: NodeId, orphan: Orphan): Promise<void>;
  changed(): void;
  /** A scan has ended. */
  scanned?(): void;
}

export class OrphanHandoff {
  /** The nodes whose data this tab has committed, and whose databases are gone. */
  readonly inherited = new Set<NodeId>();
  readonly #host: OrphanHandoffHost;
  /** Since when each node has been free; undefined before the first scan. */
  #freeSince: Map<NodeId, number> | undefined;
  /** Scans run one after the other. */
  #lastScan = Promise.resolve();

  constructor(host: OrphanHandoffHost) {
    this.#host = host;
    this.#scanIn(scan.first);
    host.orphans.onHurry?.(() => void this.takeOverAll());
  }

  /** The nodes that a tab of this profile will take over, and in how many ms; 0: now. */
  list(after: number): { node: NodeId; inMs: number }[] {
    const { deadlines } = this.#host;
    if (after === 0) return [];
    const due = (since: number): number => Math.max(0, since + after - deadlines.now());
    return [...(this.#freeSince ?? [])].map(([node, since]) => ({ node, inMs: due(since) }));
  }

  /** Takes over all free nodes, however recently they were closed. Never rejects. */
  takeOverAll(): Promise<void> {
    return this.#queueScan(0);
  }

  #scanIn(ms: number): void {
    const { deadlines } = this.#host;
    const run = (): void => void this.#queueScan(this.#host.after()).then(() => this.#scanIn(scan.every));
    deadlines.set('heirs', deadlines.now() + ms, run);
  }

  #queueScan(patience: number): Promise<void> {
    this.#lastScan = this.#lastScan.then(() => this.#scan(patience));
    return this.#lastScan;
  }

  /** Takes over the nodes that have been free for `patience` ms. */
  async #scan(patience: number): Promise<void> {
    const { deadlines, orphans, closed } = this.#host;
    const free = this.#host.after() > 0 ? await orphans.free().catch(() => []) : [];
    const freeSince = new Map<NodeId, number>();
    for (const node of free) freeSince.set(node, this.#freeSince?.get(node) ?? (await this.#closedAt(node)));
    const hadAny = (this.#freeSince?.size ?? 0) > 0;
    this.#freeSince = freeSince;
    if (hadAny || freeSince.size > 0) this.#host.changed();
    for (const [node, since] of freeSince) {
      if (closed.aborted || deadlines.now() - since < patience) continue;
      await this.#takeOver(node);
      // If the node is still there, its time begins again: the obstacle may be gone by then.
      freeSince.delete(node);
      this.#host.changed();
    }
    this.#host.scanned?.();
  }

  /** For a node that was free when this tab opened, the time before this visit counts ([ID-8]). */
  async #closedAt(node: NodeId): Promise<number> {
    const { deadlines, orphans } = this.#host;
    if (orphans.isClosedHere(node)) return Number.NEGATIVE_INFINITY;
    const silentMs = this.#freeSince === undefined ? await orphans.silentFor(node) : 0;
    return deadlines.now() - silentMs;
  }

  async #takeOver(node: NodeId): Promise<void> {
    try {
      const orphan = await this.#host.orphans.lock(node);
      if (orphan === undefined) return;
      await this.#host.inherit(node, orphan);
      this.inherited.add(node);
    } catch (error) {
      if (!this.#host.closed.aborted) console.warn('The data of a closed tab could not be handed over yet.', error);
    }
  }
}
