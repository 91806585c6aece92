/**
 * A tab is the heir of closed tabs of its profile ([ID-2]). If a node is not opened again in time, the
 * heir hands over all its data, and takes it out of the ring. The invariant: a tab that is opened again in
 * time has its node. If an heir ends halfway, the node has left, and another heir goes on. If this page
 * has closed a node itself, while it has another store of the room open, the heir takes that node at once.
 *
 *   free ──for heirAfterMs──▶ taken, if no other tab is at one ──▶ left, handed over ──▶ its database is deleted
 */
import type { NodeId } from '../core/ids.ts';
import type { Deadlines } from './deadlines.ts';
import type { Orphans, StoreHost } from './host.ts';

/** How often an heir looks for free nodes, and takes over the next one; ms. */
const lookEvery = 2000;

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
  readonly #world: OrphanHandoffHost;
  /** Since when each node has been seen free. */
  #since = new Map<NodeId, number>();
  readonly #retiring = new Set<NodeId>();

  constructor(world: OrphanHandoffHost) {
    this.#world = world;
    this.#lookAgain();
  }

  /** The nodes that a tab of this profile will hand over, and in how many ms; 0: now. */
  list(after: number): { node: NodeId; inMs: number }[] {
    const { deadlines } = this.#world;
    if (after === 0) return [];
    const due = (since: number): number => Math.max(0, since + after - deadlines.now());
    return [...this.#since].map(([node, since]) => ({ node, inMs: due(since) }));
  }

  #lookAgain(): void {
    const { deadlines } = this.#world;
    deadlines.set('heirs', deadlines.now() + lookEvery, () => void this.#look().finally(() => this.#lookAgain()));
  }

  async #look(): Promise<void> {
    const { deadlines, orphans } = this.#world;
    const after = this.#world.after();
    const free = after > 0 ? await orphans.free().catch(() => []) : [];
    const now = deadlines.now();
    const before = this.#since;
    this.#since = new Map(
      [...this.#retiring, ...free].map((node) => [
        node,
        before.get(node) ?? (orphans.isClosedHere(node) ? now - after : now),
      ]),
    );
    if (this.#since.size > 0 || before.size > 0) this.#world.changed();
    const [due] = [...this.#since].find(([node, since]) => now - since >= after && !this.#retiring.has(node)) ?? [];
    const { closed } = this.#world;
    if (due === undefined || this.#retiring.size >= atOnce || closed.aborted || !this.#world.isConnected()) return;
    this.#retiring.add(due);
    void this.#takeOver(due).finally(() => {
      this.#retiring.delete(due);
      // If the node is still there, its time begins again: the obstacle may be gone by then.
      this.#since.delete(due);
      this.#world.changed();
    });
  }

  async #takeOver(node: NodeId): Promise<void> {
    try {
      const host = await this.#world.orphans.inherit(node);
      if (host !== undefined) await this.#world.retire(host, this.#world.closed);
    } catch (error) {
      if (!this.#world.closed.aborted) console.warn('The data of a closed tab could not be handed over yet.', error);
    }
  }
}

/** The heirs of a host that knows of closed tabs; undefined for any other host. */
export const orphanHandoffOf = (
  { orphans, ports }: StoreHost,
  world: Omit<OrphanHandoffHost, 'orphans' | 'isConnected'>,
): OrphanHandoff | undefined =>
  orphans && new OrphanHandoff({ ...world, orphans, isConnected: () => ports.transport.signaling() === 'open' });
