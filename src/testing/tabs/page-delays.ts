/**
 * Holds back the messages of a page's stores, between each store and its transport. The invariant: the messages of one peer
 * and direction keep their order, whatever their delays. Playwright sends the source of the function, so it uses no import.
 */
import type { NodeId } from '../../api/api.ts';
import type { FaultPort } from '../../api/fault-port.ts';
import type { TransportHandlers, TransportPort } from '../../api/ports.ts';

export type Way = 'send' | 'receive';

export interface Delays {
  /** The stores whose transport is wrapped. One that has opened before this script is not. */
  readonly ports: WeakSet<FaultPort>;
  /** In ms. The present delay of a message. */
  msOf(self: NodeId, peer: NodeId, way: Way): number;
  /** Whether a cut has begun that drops a message which has waited. */
  isCut(self: NodeId, peer: NodeId): boolean;
  /** Lets the messages pass that are due. Call it when the delays have changed. */
  release(): void;
}

/** An expression for the document's one `Delays`. */
export const delaysScript = `(${delaysOf})()`;

function delaysOf(): Delays {
  const key = Symbol.for('tabring.delays');
  const installed: Delays | undefined = Reflect.get(globalThis, key);
  if (installed) return installed;

  interface Queue {
    readonly ms: () => number;
    readonly waiting: { readonly since: number; readonly pass: () => unknown }[];
    timer?: ReturnType<typeof setTimeout>;
  }

  /** Only queues with a waiting message are here, by node, peer and direction. */
  const queues = new Map<string, Queue>();
  const delays: Delays = {
    ports: new WeakSet(),
    msOf: () => 0,
    isCut: () => false,
    release() {
      for (const [name, queue] of queues) release(name, queue);
    },
  };

  function release(name: string, queue: Queue): void {
    clearTimeout(queue.timer);
    const ms = queue.ms();
    for (let next = queue.waiting[0]; next; next = queue.waiting[0]) {
      const restMs = next.since + ms - performance.now();
      if (restMs > 0) {
        queue.timer = setTimeout(() => release(name, queue), restMs);
        return;
      }
      queue.waiting.shift();
      next.pass();
    }
    if (queues.get(name) === queue) queues.delete(name);
  }

  function wrap(transport: TransportPort, closed: AbortSignal | undefined): void {
    let self: NodeId = '';
    const nameOf = (peer: NodeId, way: Way): string => `${self} ${peer} ${way}`;
    const isSlow = (peer: NodeId, way: Way): boolean =>
      queues.has(nameOf(peer, way)) || delays.msOf(self, peer, way) > 0;

    function hold(peer: NodeId, way: Way, pass: () => unknown): void {
      const name = nameOf(peer, way);
      const message = { since: performance.now(), pass: () => closed?.aborted || pass() };
      if (queues.get(name)?.waiting.push(message)) return;
      const queue = { ms: () => delays.msOf(self, peer, way), waiting: [message] };
      queues.set(name, queue);
      release(name, queue);
    }

    /** The bytes are copied, since their owner may use the buffer again. */
    function sending<Rest extends unknown[]>(send: (peer: NodeId, bytes: Uint8Array, ...rest: Rest) => void) {
      return (peer: NodeId, bytes: Uint8Array, ...rest: Rest): void => {
        if (!isSlow(peer, 'send')) return send(peer, bytes, ...rest);
        const copy = Uint8Array.from(bytes);
        hold(peer, 'send', () => send(peer, copy, ...rest));
      };
    }

    function receiving(receive: TransportHandlers['message']): TransportHandlers['message'] {
      return (peer, bytes) => {
        if (!isSlow(peer, 'receive')) return receive(peer, bytes);
        const copy = Uint8Array.from(bytes);
        hold(peer, 'receive', () => delays.isCut(self, peer) || receive(peer, copy));
        return true;
      };
    }

    const slowed = (handlers: TransportHandlers): TransportHandlers => ({
      ...handlers,
      message: receiving(handlers.message),
      payload: receiving((peer, bytes) => handlers.payload?.(peer, bytes) ?? true),
      asleep(peer, isAsleep) {
        const tell = () => handlers.asleep?.(peer, isAsleep);
        if (isSlow(peer, 'receive')) hold(peer, 'receive', tell);
        else tell();
      },
      // A message must not outlive its link: the next link may lead to another instance of the peer.
      down(peer, saidGoodbye) {
        for (const name of [nameOf(peer, 'send'), nameOf(peer, 'receive')]) {
          queues.get(name)?.waiting.splice(0);
          queues.delete(name);
        }
        handlers.down(peer, saidGoodbye);
      },
    });

    const start = transport.start.bind(transport);
    transport.start = (node, handlers) => {
      self = node;
      start(node, slowed(handlers));
    };
    transport.send = sending(transport.send.bind(transport));
    if (transport.sendPayload) transport.sendPayload = sending(transport.sendPayload.bind(transport));
  }

  addEventListener('tabring-fault-port', (event) => {
    const port = (event as CustomEvent<FaultPort>).detail;
    if (Object.isFrozen(port.transport)) return;
    wrap(port.transport, port.closed);
    delays.ports.add(port);
  });
  Reflect.set(globalThis, key, delays);
  return delays;
}
