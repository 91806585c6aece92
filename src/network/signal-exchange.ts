/** The signals between the two ends of each link: sealed and routed on their way out, opened and given to the link on their way in. */
import type { NodeId } from '../core/ids.ts';
import type { Gate } from '../room/secret/open-gate.ts';
import type { PeerName, Signal } from '../wire/signaling/protocol.ts';
import type { DirectPath, LinkHost, Path } from './links/link-state.ts';
import type { LinkTable } from './links/link-table.ts';
import type { PeerLink } from './links/peer-link.ts';
import type { Roster } from './links/roster.ts';
import type { Rendezvous } from './rendezvous.ts';
import { SignalRouter, type SignalRouterHost } from './signaling/signal-router.ts';
import type { Connectivity } from './webrtc/connectivity.ts';

interface SignalExchangeHost
  extends Required<Pick<SignalRouterHost, 'replaced' | 'revoked' | 'lineage' | 'other'>>,
    Pick<LinkHost, 'rejected'> {
  readonly gate: Gate;
  readonly links: LinkTable;
  readonly roster: Roster;
  readonly rendezvous: Rendezvous;
  readonly connectivity: Connectivity;
}

export class SignalExchange {
  readonly router: SignalRouter;
  readonly #host: SignalExchangeHost;

  constructor(host: SignalExchangeHost) {
    this.#host = host;
    this.router = new SignalRouter({
      neighbours: () => host.links.neighbours(),
      relays: () => this.#relays(),
      routeTo: (peer) => host.links.routes.get(peer),
      direct: (peer) => this.directPaths(peer),
      send: (path, to, signal) => host.rendezvous.send(path, to, signal),
      receive: (from, signal, path) => this.receive(from, signal, path),
      replaced: host.replaced,
      revoked: host.revoked,
      lineage: host.lineage,
      other: host.other,
    });
  }

  post(to: NodeId, signal: Signal, paths: readonly Path[]): void {
    const { connectivity, gate } = this.#host;
    connectivity.sent(signal.data);
    this.router.post(to, gate.seal(to, signal), paths);
  }

  receive(from: PeerName, sealed: Signal, path: Path): void {
    const { rendezvous, gate, connectivity, links, rejected } = this.#host;
    if (!rendezvous.isInRoom) return;
    const signals = gate.open(from, sealed);
    if (signals === undefined) return rejected('signal');
    for (const signal of signals) {
      connectivity.heard(signal.data);
      links.linkTo(from.id)?.receive(from, signal, path);
    }
  }

  /**
   * The paths on which to try the peer next. If the signaling server lists all peers, and not this one, one try through relays is enough
   * ([NET-21]): the peer is closed, or it lacks the signaling server and dials by itself.
   */
  paths(peer: NodeId, failures: number): readonly Path[] {
    const { routes, isSparse } = this.#host.links;
    const route = isSparse ? undefined : routes.get(peer);
    // The hub is lost, so the server is probably gone, even if its socket looks open ([GROUP-7]).
    if (route !== undefined && failures % 3 !== 2) return [...this.directPaths(peer), route];
    const isAbsent = this.#host.rendezvous.state === 'open' && this.directPaths(peer).length === 0;
    return isAbsent && failures > 0 ? [] : this.router.paths(peer, failures);
  }

  /** The quickest first. In a crowd, the signaling server also passes signals to peers that it has not listed. */
  directPaths(peer: NodeId): readonly DirectPath[] {
    const { roster, links, rendezvous } = this.#host;
    const paths = roster.pathsTo(peer);
    const mayBeUnlisted = roster.isSample && links.get(peer)?.isWanted && rendezvous.state === 'open';
    if (mayBeUnlisted && !paths.includes('room')) paths.push('room');
    return paths;
  }

  /** The neighbours that can best relay a signal. In a crowd, these are the members: visitors have few links. */
  #relays(): readonly PeerLink[] {
    const { roster, links, rendezvous } = this.#host;
    // A socket link leads to the signaling server too, and a signal on it would wake the keeper.
    const neighbours = links.neighbours().filter((link) => !link.hasWorkingSocket || rendezvous.state !== 'open');
    const dialled = neighbours.filter(({ peer }) => links.dialled.has(peer));
    return roster.isCrowd && dialled.length > 0 ? dialled : neighbours;
  }
}
