/**
 * The injected cuts of one node. The invariant: no data passes between this node and a peer that it has cut off.
 * This class decides who is cut off, and each path has one place that enforces it:
 *
 *   links, also to the keeper             the transport, which `update` keeps in step
 *   relays                                the driver, by `drops`
 *   the other databases of this profile   uncut-orphans.ts, by `hidesDatabase`
 *
 * Files and presence have no paths of their own.
 */
import type { CutRule } from '../api/fault-port.ts';
import type { KnownLink, TransportPort } from '../api/ports.ts';
import { isKeptZone, keeperZone } from '../core/dynamo/ring/kept.ts';
import type { NodeId } from '../core/ids.ts';
import type { CutNotices } from './host.ts';

type Direction = NonNullable<KnownLink['cut']>;
type Members = ReadonlyMap<NodeId, { readonly zone: string }>;

type Way = 'send' | 'receive';

const covers = (cut: Direction | undefined, way: Way): boolean => cut === 'both' || cut === way;

function directionOf(isCut: (way: Way) => boolean): Direction | undefined {
  const ways = (['send', 'receive'] as const).filter(isCut);
  return ways.length === 2 ? 'both' : ways[0];
}

export class Cuts {
  /** Gets each call of `heal`. */
  onHeal: ((peers: readonly NodeId[] | undefined) => void) | undefined;
  readonly #transport: TransportPort;
  readonly #members: () => Members | undefined;
  readonly #notices: CutNotices | undefined;
  readonly #rules = new Set<CutRule>();
  /** The cuts of `faults.cut`. */
  readonly #named = new Map<NodeId, Direction>();
  /** The cuts of links that are due to a rule. */
  readonly #ruled = new Map<NodeId, Direction>();
  /** Undefined until the transport starts. */
  #self: NodeId | undefined;
  #isChanging = false;

  constructor(transport: TransportPort, members: () => Members | undefined, notices?: CutNotices) {
    this.#transport = transport;
    this.#members = members;
    this.#notices = notices;
  }

  start(self: NodeId): void {
    this.#self = self;
  }

  cut(peers: readonly NodeId[], direction: Direction): void {
    for (const peer of peers) this.#named.set(peer, direction);
    const unruled = peers.filter((peer) => !this.#ruled.has(peer));
    this.#change(() => {
      this.#transport.cut(unruled, direction);
      for (const peer of peers) if (this.#ruled.has(peer)) this.#tellTransport(peer);
    });
  }

  heal(peers?: readonly NodeId[]): void {
    this.onHeal?.(peers);
    for (const peer of peers ?? [...this.#named.keys(), ...this.#ruled.keys()]) this.#healed(peer);
    this.#change(() => this.#transport.heal(peers));
    this.update();
  }

  follow(rule: CutRule): void {
    this.#rules.add(rule);
    this.update();
  }

  unfollow(rule: CutRule): void {
    this.#change(() => this.#rules.delete(rule));
    this.update();
  }

  /** Runs when a link or the ring has changed, and before the first message on a link. */
  update(): void {
    if (this.#rules.size + this.#ruled.size + this.#named.size === 0 || this.#isChanging) return;
    this.#change(() => {
      const links = new Map(this.#transport.links().map((link) => [link.peer, link]));
      for (const { peer, state } of links.values()) if (state !== 'cut') this.#healed(peer);
      const met = [...links.values()].filter(({ state }) => state === 'open' || state === 'cut');
      const peers = new Set([
        ...met.map(({ peer }) => peer),
        ...(this.#members()?.keys() ?? []),
        ...this.#ruled.keys(),
      ]);
      for (const peer of peers)
        this.#enforce(
          peer,
          directionOf((way) => this.#isRuledOut(peer, way, links.get(peer))),
        );
    });
  }

  drops(peer: NodeId | undefined, way: Way): boolean {
    return peer !== undefined && (covers(this.#named.get(peer), way) || this.#isRuledOut(peer, way));
  }

  hidesDatabase(peer: NodeId): boolean {
    return covers(this.#named.get(peer), 'receive') || this.#isRuledOut(peer, 'receive', { isLocal: true });
  }

  /** The transport reports each link that changes, while the others have yet to change. */
  #change(change: () => unknown): void {
    this.#isChanging = true;
    try {
      change();
    } finally {
      this.#isChanging = false;
    }
    const isIsolated = [...this.#rules].some((rule) => rule.isolates?.());
    this.#notices?.post(
      isIsolated ? 'all' : [...this.#named.keys()].filter((peer) => covers(this.#named.get(peer), 'send')),
    );
  }

  #healed(peer: NodeId): void {
    this.#named.delete(peer);
    if (this.#ruled.delete(peer)) for (const rule of this.#rules) rule.healed?.(peer);
  }

  #enforce(peer: NodeId, ruled: Direction | undefined): void {
    if (ruled === this.#ruled.get(peer)) return;
    if (ruled) this.#ruled.set(peer, ruled);
    else this.#ruled.delete(peer);
    this.#tellTransport(peer);
  }

  #tellTransport(peer: NodeId): void {
    const direction = directionOf((way) => covers(this.#ruled.get(peer), way) || covers(this.#named.get(peer), way));
    if (direction) this.#transport.cut([peer], direction);
    // The other end follows its own rules. If it heard of this late, it might end a newer cut.
    else this.#transport.heal([peer], { onlyHere: true });
  }

  #isRuledOut(
    id: NodeId,
    way: Way,
    { isKeeper = false, isLocal = false }: { isKeeper?: boolean; isLocal?: boolean } = {},
  ): boolean {
    const self = this.#self;
    if (this.#rules.size === 0 || self === undefined || id === self) return false;
    const zone = this.#members()?.get(id)?.zone ?? '';
    const kept = isKeeper || zone === keeperZone ? 'keeper' : isKeptZone(zone) ? 'node' : undefined;
    return [...this.#rules].some((rule) => rule.cuts(self, { id, kept, isLocal, way }));
  }
}
