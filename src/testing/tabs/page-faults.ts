/** The part of the fixture that runs in a page, before the page's own scripts. Playwright sends its source, so it uses no import. */
import type { NodeId, Store } from '../../api/api.ts';
import type { CutPeer, CutRule } from '../../api/fault-port.ts';
import type { WithInternals } from '../../store/internals.ts';
import type { PagePort, Reporter } from './page-reports.ts';

/** The groups of one call of `cut`. One of them has the id `keeper`. */
type Cut = readonly (readonly NodeId[])[];

export interface PageFaults {
  readonly cuts: readonly Cut[];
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
export function applyFaults(reporter: Reporter, given: PageFaults & { readonly version: number }): true {
  const key = Symbol.for('tabring.apply-faults');
  const installed: typeof apply | undefined = Reflect.get(globalThis, key);
  if (installed) return installed(given);

  let faults: typeof given = { ...given, isOffline: false };
  /** Ends the reports of each port. */
  const stops = new WeakMap<PagePort, (() => void) | undefined>();
  const sockets = new Set<WebSocket>();
  /** The peers for which a page has called `store.faults.heal`. */
  const healed = new Set<NodeId>();

  function separates(cut: Cut, self: NodeId, { id, kept }: CutPeer): boolean {
    const groupsOf = (...nodes: NodeId[]) => cut.filter((group) => nodes.some((node) => group.includes(node)));
    const far = groupsOf(kept && !cut.flat().includes(id) ? 'keeper' : id);
    const isApart = (near: Cut): boolean => near.some((group) => far.some((other) => other !== group));
    if (faults.nodes.includes(self)) return isApart(groupsOf(self));
    // A new node waits for its side, which comes with those of all earlier nodes. So one end of each link knows both sides.
    return far.length === 0 || isApart(groupsOf(...faults.nodes));
  }

  const rule: CutRule = {
    cuts(self, peer) {
      if (faults.cutCount === 0 && !faults.lacksServer) return false;
      if (!faults.nodes.includes(self)) reporter.opened(self);
      if (peer.kept) reporter.report({ kind: 'kept', node: peer.id });
      if (faults.isOffline && !peer.isLocal && !faults.nodes.includes(peer.id)) return true;
      if (faults.lacksServer && peer.kept === 'keeper') return true;
      return !healed.has(peer.id) && faults.cuts.some((cut) => separates(cut, self, peer));
    },
    healed: (peer) => void healed.add(peer),
  };

  function follow(port: PagePort): void {
    reporter.ports.add(port);
    if (faults.cutCount === 0) {
      stops.get(port)?.();
      stops.delete(port);
    } else if (!stops.has(port)) {
      const stop = port.observe?.((event) => reporter.report({ ...event, node: port.self?.() ?? '' }));
      stops.set(port, stop);
    }
    port.follow(rule);
  }

  /** The store may have opened before this script, or be of a version that follows no rule. */
  function cutExposedStore(): void {
    const store: Partial<Store<unknown>> & WithInternals = Object(Reflect.get(globalThis, 'tabring'));
    const port = store['~internals']?.faults?.();
    if (port) return port.closed?.aborted ? undefined : follow(port);
    if (!store.view || faults.cuts.length === 0) return;
    const { self, members } = store.view();
    // These cuts cannot be taken back, so they wait until the node has its side.
    if (!faults.nodes.includes(self.id)) return;
    const kept = members.filter(({ zone }) => zone.startsWith('tabring-kept:')).map(({ id }) => id);
    const peers = [...faults.cuts.flat(2).filter((id) => id !== 'keeper' && id !== self.id), ...kept];
    store.faults?.cut(peers.filter((id) => rule.cuts(self.id, { id, kept: kept.includes(id) ? 'node' : undefined })));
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
    if (next.lacksServer) for (const socket of sockets) socket.close();
    if (next.isOffline !== before.isOffline) setOnline(!next.isOffline);
    return true;
  }

  addEventListener('tabring-fault-port', (event) => follow((event as CustomEvent<PagePort>).detail));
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
