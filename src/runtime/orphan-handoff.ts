/**
 * Hands off the data of *orphans*: nodes of this browser profile whose tabs were closed ([ID-2]). If no tab opens such a node in
 * time, an open tab, its *heir*, runs it just long enough to leave the ring. If the heir ends halfway, another heir goes on.
 * If this page has closed the node itself, no reload is about to open it, so the heir takes it at once.
 *
 *   free ──(heirAfterMs)──► locked by one heir ──► has left, and has handed off its data ──► its database is deleted
 *
 * The invariant: a tab that is opened again in time gets its node back.
 */
import { reachesRoom } from '../api/ports.ts';
import type { NodeId } from '../core/ids.ts';
import type { Deadlines } from './deadlines.ts';
import type { Orphans, StoreHost } from './host.ts';

/** How often an heir looks for free nodes, and takes over the next one; ms. */
const scanEvery = 2000;

/** How many nodes an heir hands over at a time. Nodes that were closed together wait for each other before they can leave. */
const atOnce = 8;

export interface OrphanHandoffHost {
  readonly deadlines: Deadlines;
  /** Aborts with the store: unfinished work is left for another heir. */
  readonly closed: AbortSignal;
  readonly orphans: Orphans;
  /** How long a node must have been free; 0: no tab is an heir. */
  after(): number;
  /** Whether other nodes can be met now. */
  isConnected(): boolean;
  /** Resolves when the node has left, and its database is gone. Rejects, with all closed, when the signal aborts. */
  retire(host: StoreHost, signal: AbortSignal): Promise<void>;
  changed(): void;
}

export class OrphanHandoff {
  readonly #host: OrphanHandoffHost;
  /** Since when each node has been seen free. */
  #freeSince = new Map<NodeId, number>();
  readonly #retiring = new Set<NodeId>();

  constructor(host: OrphanHandoffHost) {
    this.#host = host;
    this.#scheduleScan();
  }

  /** The nodes that a tab of this profile will hand over, and in how many ms; 0: now. */
  list(after: number): { node: NodeId; inMs: number }[] {
    const { deadlines } = this.#host;
    if (after === 0) return [];
    const due = (since: number): number => Math.max(0, since + after - deadlines.now());
    return [...this.#freeSince].map(([node, since]) => ({ node, inMs: due(since) }));
  }

  #scheduleScan(): void {
    const { deadlines } = this.#host;
    deadlines.set('heirs', deadlines.now() + scanEvery, () => void this.#scan().finally(() => this.#scheduleScan()));
  }

  async #scan(): Promise<void> {
    const { deadlines, orphans } = this.#host;
    const after = this.#host.after();
    const free = after > 0 ? await orphans.free().catch(() => []) : [];
    const now = deadlines.now();
    const before = this.#freeSince;
    this.#freeSince = new Map(
      [...this.#retiring, ...free].map((node) => [
        node,
        before.get(node) ?? (orphans.isClosedHere(node) ? now - after : now),
      ]),
    );
    if (this.#freeSince.size > 0 || before.size > 0) this.#host.changed();
    const [due] = [...this.#freeSince].find(([node, since]) => now - since >= after && !this.#retiring.has(node)) ?? [];
    const { closed } = this.#host;
    if (due === undefined || this.#retiring.size >= atOnce || closed.aborted || !this.#host.isConnected()) return;
    this.#retiring.add(due);
    void this.#takeOver(due).finally(() => {
      this.#retiring.delete(due);
      // If the node is still there, its time begins again: the obstacle may be gone by then.
      this.#freeSince.delete(due);
      this.#host.changed();
    });
  }

  async #takeOver(node: NodeId): Promise<void> {
    try {
      const orphan = await this.#host.orphans.inherit(node);
      if (orphan !== undefined) await this.#host.retire(orphan, this.#host.closed);
    } catch (error) {
      if (!this.#host.closed.aborted) console.warn('The data of a closed tab could not be handed over yet.', error);
    }
  }
}

/** The heirs of a host that knows of closed tabs; undefined for any other host. */
export const orphanHandoffOf = (
  { orphans, ports }: StoreHost,
  rest: Omit<OrphanHandoffHost, 'orphans' | 'isConnected'>,
): OrphanHandoff | undefined =>
  orphans && new OrphanHandoff({ ...rest, orphans, isConnected: () => reachesRoom(ports.transport) });
