/**
 * Which nodes link because they are in the room, though neither dials the other: a model of the signaling server and the
 * browser's transport ([SIG-13], [NET-12]). In a small room all do. In a crowd, members do, and a newcomer with a few named nodes.
 */
import type { NodeId } from '../../src/core/ids.ts';
import type { Host } from './host.ts';
import type { Network } from './network.ts';

/** As in src/server/rooms.ts. */
const namedAtOnce = 2;
/** A node without any link asks for other names after so many ms, as in src/network/rendezvous.ts. */
const askAgainMs = 8000;
const rejoinMs = 30_000;

interface Hall {
  readonly network: Pick<Network, 'meet' | 'linksOf'>;
  readonly plan: { readonly node: { readonly limits: { readonly crowdAbove: number } } };
  readonly mesh: { readonly kept: ReadonlySet<NodeId> };
  readonly signalingServer: { readonly answers: boolean };
  live(): readonly Host[];
  after(delay: number, run: () => void): void;
}

export class Discovery {
  /** Whether the room has ever been a crowd: then visitors may not know each other. */
  hasBeenCrowd = false;
  readonly #hall: Hall;
  /** The nodes in the room. The one that was named longest ago comes first. */
  readonly #present = new Set<Host>();
  /** The nodes that have heard that the room is a crowd. */
  readonly #announced = new Set<Host>();
  readonly #named = new Map<Host, readonly Host[]>();
  /** The peers with which each node has hung up. */
  readonly #apart = new Map<NodeId, Set<NodeId>>();
  /** The process of each node that looks whether it is alone. */
  readonly #asking = new Map<Host, number>();

  constructor(hall: Hall) {
    this.#hall = hall;
  }

  get #isCrowd(): boolean {
    return this.#present.size > this.#hall.plan.node.limits.crowdAbove;
  }

  enter(host: Host): void {
    this.#present.add(host);
    this.#apart.delete(host.id);
    this.#name(host);
    if (!this.#isCrowd) return;
    this.hasBeenCrowd = true;
    for (const other of [...this.#present]) this.#announce(other, other !== host);
    this.#askAgain(host, host.incarnation);
  }

  leave(host: Host): void {
    this.#present.delete(host);
    this.#named.delete(host);
    this.#announced.delete(host);
    if (this.#announced.size === 0 || this.#isCrowd) return;
    // Clients hear that a crowd is over when they join again.
    this.#hall.after(rejoinMs, () => {
      for (const other of this.#isCrowd ? [] : this.#announced) other.feed({ type: 'crowd', isCrowd: false });
      if (!this.#isCrowd) this.#announced.clear();
    });
  }

  #announce(host: Host, namesAgain: boolean): void {
    if (this.#announced.has(host) || !this.#hall.signalingServer.answers) return;
    this.#announced.add(host);
    if (namesAgain) this.#name(host);
    host.feed({ type: 'crowd', isCrowd: true });
    this.#askAgain(host, host.incarnation);
  }

  /** The nodes whose names this one has got. */
  namedTo(host: Host): readonly Host[] {
    const others = this.#hall.live().filter((other) => other !== host);
    if (!this.#isCrowd) return others;
    return others.filter((other) => (host.isMember && other.isMember) || this.#named.get(host)?.includes(other));
  }

  /** The node has become a member: it meets all that it hears of. */
  turned(host: Host): void {
    if (!this.#isCrowd && !this.#apart.has(host.id)) return;
    this.#apart.delete(host.id);
    for (const other of this.namedTo(host)) this.#hall.network.meet(host.id, other.id);
  }

  hungUp(host: Host, b: NodeId): void {
    const a = host.id;
    this.#apart.set(a, (this.#apart.get(a) ?? new Set<NodeId>()).add(b));
    this.#apart.set(b, (this.#apart.get(b) ?? new Set<NodeId>()).add(a));
    this.#askAgain(host, host.incarnation);
  }

  /** Whether the first node wants a link to the second. */
  seeks(host: Host, other: Host): boolean {
    if (host.isSparse && host.zone !== other.zone) return false;
    const isAlone = (): boolean => this.#hall.network.linksOf(host.id).length === 0;
    if (!this.#isCrowd) return !this.#apart.get(host.id)?.has(other.id) || isAlone();
    if (host.isMember && other.isMember) return true;
    return this.#named.get(host)?.includes(other) === true && (host.dial.size === 0 || isAlone());
  }

  #name(host: Host): void {
    const others = [...this.#present].filter((other) => other !== host);
    const members = others.filter(({ isMember }) => isMember);
    const kept = members.filter(({ id }) => this.#hall.mesh.kept.has(id)).slice(0, 1);
    const named = [...new Set([...kept, ...(members.length > 0 ? members : others)])].slice(0, namedAtOnce);
    for (const other of named) if (this.#present.delete(other)) this.#present.add(other);
    this.#named.set(host, named);
    for (const other of this.namedTo(host)) this.#hall.network.meet(host.id, other.id);
  }

  #askAgain(host: Host, incarnation: number): void {
    if (this.#asking.get(host) === incarnation) return;
    this.#asking.set(host, incarnation);
    const again = (): void => {
      if (host.incarnation !== incarnation) return;
      if (this.#hall.network.linksOf(host.id).length === 0) this.#name(host);
      this.#hall.after(askAgainMs, again);
    };
    this.#hall.after(askAgainMs, again);
  }
}
