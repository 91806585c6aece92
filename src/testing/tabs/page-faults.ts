/** The part of the fixture that runs in a page, before the page's own scripts. Playwright sends its source, so it uses no import. */
import type { NodeId, Store } from '../../api/api.ts';
import type { CutPeer, CutRule, FaultPort } from '../../api/fault-port.ts';
import type { WithInternals } from '../../store/internals.ts';

/** The groups of one call of `cut`. One of them has the id `keeper`. */
export type Cut = readonly (readonly NodeId[])[];

export interface PageFaults {
  readonly cuts: readonly Cut[];
  /** The node that this tab was last. If it opens as a new node, that one is on the same side. */
  readonly node: NodeId | undefined;
  /** Set while the device is offline: the nodes of its tabs. */
  readonly offline: readonly NodeId[] | undefined;
  readonly lacksServer: boolean;
}

/** A new document runs all earlier calls again, in any order. The highest `version` counts. */
export function applyFaults(given: PageFaults & { readonly version: number }): true {
  const key = Symbol.for('tabring.apply-faults');
  const installed: typeof applyFaults | undefined = Reflect.get(globalThis, key);
  if (installed) return installed(given);

  let faults: typeof given = { ...given, offline: undefined };
  const ports = new Set<FaultPort>();
  const sockets = new Set<WebSocket>();
  /** The peers for which a page has called `store.faults.heal`. */
  const healed = new Set<NodeId>();

  function separates(cut: Cut, self: NodeId, { id, kept }: CutPeer): boolean {
    const groupsOf = (node = '') => cut.filter((group) => group.includes(node));
    const near = groupsOf(cut.flat().includes(self) ? self : faults.node);
    const far = groupsOf(kept && !cut.flat().includes(id) ? 'keeper' : id);
    return near.some((group) => far.some((other) => other !== group));
  }

  const rule: CutRule = {
    cuts(self, peer) {
      if (faults.offline && !peer.isLocal && !faults.offline.includes(peer.id)) return true;
      if (faults.lacksServer && peer.kept === 'keeper') return true;
      return !healed.has(peer.id) && faults.cuts.some((cut) => separates(cut, self, peer));
    },
    healed: (peer) => void healed.add(peer),
  };

  function follow(port: FaultPort): void {
    ports.add(port);
    port.follow(rule);
  }

  /** The store may have opened before this script, or be of a version that follows no rule. */
  function cutExposedStore(): void {
    const store: Partial<Store<unknown>> & WithInternals = Object(Reflect.get(globalThis, 'tabring'));
    const port = store['~internals']?.faults?.();
    if (port) return follow(port);
    if (!store.view || faults.cuts.length === 0) return;
    const { self, members } = store.view();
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
    return faults.offline !== undefined && !isLocal && !navigator.serviceWorker?.controller;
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
    cutExposedStore();
    for (const port of ports) follow(port);
    if (next.lacksServer) for (const socket of sockets) socket.close();
    if (!next.offline !== !before.offline) setOnline(!next.offline);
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
