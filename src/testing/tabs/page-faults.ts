/** The part of the fixture that runs in a page, before the page's own scripts. Playwright sends its source, so it uses no import. */
import type { NodeId } from '../../api/api.ts';
import type { CutPeer, CutRule, FaultPort } from '../../api/fault-port.ts';
import type { WithInternals } from '../../store/internals.ts';
import type { Delays, Way } from './page-delays.ts';
import type { Reporter } from './page-reports.ts';

/** A fault hits the messages between two nodes that share none of its groups. The id `keeper` is in at least one. */
interface Paths {
  readonly groups: readonly (readonly NodeId[])[];
  /** If set, it hits only the messages from the first group to the second. */
  readonly isOneWay: boolean;
}

interface Delay extends Paths {
  /** Names the fault in reports. */
  readonly id: number;
  readonly ms: number;
  /** The nodes that are in no page. The receiver delays a message, but these cannot, so their sender does. */
  readonly outside: readonly NodeId[];
}

export interface PageFaults {
  readonly cuts: readonly Paths[];
  readonly delays: readonly Delay[];
  /** The number of all cuts of the test. While there is one, the page reports its versions. */
  readonly cutCount: number;
  /** The nodes of this device that the fixture knows. */
  readonly nodes: readonly NodeId[];
  readonly isOffline: boolean;
  /** Whether Playwright has switched the browser's network off. */
  readonly isUnplugged: boolean;
  readonly lacksServer: boolean;
}

/** A new document runs all earlier calls again, in any order. The highest `version` counts. */
export function applyFaults(
  reporter: Reporter,
  delays: Delays,
  given: PageFaults & { readonly version: number },
): true {
  const key = Symbol.for('tabring.apply-faults');
  const installed: typeof apply | undefined = Reflect.get(globalThis, key);
  if (installed) return installed(given);

  let faults: typeof given = { ...given, isOffline: false };
  /** Ends the reports of each port. */
  const stops = new WeakMap<FaultPort, (() => void) | undefined>();
  const sockets = new Set<WebSocket>();
  /** The peers for which a page has called `store.faults.heal`. */
  const healed = new Set<NodeId>();
  const keptNodes = new Set<NodeId>();

  const memberOf = ({ groups }: Paths, { id, kept }: CutPeer): NodeId =>
    kept && !groups.flat().includes(id) ? 'keeper' : id;

  function hits(paths: Paths, self: NodeId, peer: CutPeer): boolean {
    const sidesOf = (node: NodeId) => paths.groups.flatMap((group, side) => (group.includes(node) ? side : []));
    const far = sidesOf(memberOf(paths, peer));
    const isHit = (node: NodeId): boolean => {
      const near = sidesOf(node);
      if (near.length === 0 || far.length === 0 || near.some((side) => far.includes(side))) return false;
      return !paths.isOneWay || peer.way === (near.includes(0) ? 'send' : 'receive');
    };
    if (faults.nodes.includes(self)) return isHit(self);
    // A new node waits for its side, which comes with those of all earlier nodes. So one end of each link knows both sides.
    return far.length === 0 || faults.nodes.some(isHit);
  }

  const peerOf = (id: NodeId, way: Way): CutPeer => ({ id, way, kept: keptNodes.has(id) ? 'node' : undefined });

  delays.isCut = (self, peer) => rule.cuts(self, peerOf(peer, 'receive'));
  delays.msOf = (self, id, way) => {
    if (faults.delays.length === 0) return 0;
    if (!faults.nodes.includes(self)) reporter.opened(self);
    const peer = peerOf(id, way);
    const hitting = faults.delays.filter(
      (delay) => hits(delay, self, peer) && (way === 'receive' || delay.outside.includes(memberOf(delay, peer))),
    );
    for (const delay of hitting) reporter.report({ kind: 'delayed', fault: delay.id });
    return Math.max(0, ...hitting.map(({ ms }) => ms));
  };

  const rule: CutRule = {
    cuts(self, peer) {
      if (peer.kept) keptNodes.add(peer.id);
      if (faults.cutCount === 0 && !faults.lacksServer) return false;
      if (!faults.nodes.includes(self)) reporter.opened(self);
      if (peer.kept) reporter.report({ kind: 'kept', node: peer.id });
      if (faults.isOffline && !peer.isLocal && !faults.nodes.includes(peer.id)) return true;
      if (faults.lacksServer && peer.kept === 'keeper') return true;
      return !healed.has(peer.id) && faults.cuts.some((cut) => hits(cut, self, peer));
    },
    healed: (peer) => void healed.add(peer),
  };

  function follow(port: FaultPort): void {
    reporter.ports.add(port);
    if (faults.cutCount === 0) {
      stops.get(port)?.();
      stops.delete(port);
    } else if (!stops.has(port)) {
      const stop = port.observe((event) => reporter.report({ ...event, node: port.self() }));
      stops.set(port, stop);
    }
    port.follow(rule);
  }

  /** The store may have opened before this script. */
  function cutExposedStore(): void {
    const store: Partial<WithInternals> = Object(Reflect.get(globalThis, 'tabring'));
    const port = store['~internals']?.faults();
    if (port && !port.closed.aborted) follow(port);
  }

  /** Tabring's sockets name their room. A development server would reload the page if it lost its own socket. */
  function track(socket: WebSocket): WebSocket {
    if (sockets.has(socket) || !/[?&]room=/.test(socket.url)) return socket;
    sockets.add(socket);
    socket.addEventListener('close', () => sockets.delete(socket));
    if (faults.lacksServer) socket.close();
    return socket;
  }

  function failsToFetch(...[resource, options]: Parameters<typeof fetch>): boolean {
    // The store asks by HEAD why it gets no socket.
    if (faults.lacksServer && options?.method === 'HEAD') return true;
    const isLocal = /^(blob|data):/.test(resource instanceof Request ? resource.url : String(resource));
    return faults.isOffline && !isLocal && !(faults.isUnplugged && navigator.serviceWorker?.controller);
  }

  function setOnline(isOnline: boolean): void {
    if (isOnline) Reflect.deleteProperty(navigator, 'onLine');
    else Object.defineProperty(navigator, 'onLine', { value: false, configurable: true });
    dispatchEvent(new Event(isOnline ? 'online' : 'offline'));
  }

  function apply(next: typeof given): true {
    if (next.version < faults.version) return true;
    const before = faults;
    faults = next;
    if (next.cuts.length !== before.cuts.length) healed.clear();
    // The check of a new cut has none of the earlier reports.
    reporter.sent.clear();
    cutExposedStore();
    for (const port of reporter.ports) follow(port);
    delays.release();
    if (next.lacksServer) for (const socket of sockets) socket.close();
    if (next.isOffline !== before.isOffline) setOnline(!next.isOffline);
    return true;
  }

  addEventListener('tabring-fault-port', (event) => follow((event as CustomEvent<FaultPort>).detail));
  // The sockets of an adopted page are older than this script.
  WebSocket.prototype.send = new Proxy(WebSocket.prototype.send, {
    apply: (send, socket, parameters) => Reflect.apply(send, track(socket), parameters),
  });
  globalThis.WebSocket = new Proxy(WebSocket, { construct: (...call) => track(Reflect.construct(...call)) });
  globalThis.fetch = new Proxy(fetch, {
    apply: (send, _, parameters: Parameters<typeof fetch>) =>
      failsToFetch(...parameters) ? Promise.reject(new TypeError('Failed to fetch')) : send(...parameters),
  });
  Reflect.set(globalThis, key, apply);
  return apply(given);
}
