/**
 * The node of one kept room, on any host. It opens the node, and says when the room is quiet ([KEEP-10], [SLEEP-1]).
 * The invariant: while no node is open, no timer is set.
 */

import type { Store } from '../api/api.ts';
import type { TransportPort } from '../api/ports.ts';
import { onAbort } from '../async/on-abort.ts';
import { keeperZone } from '../core/dynamo/ring/kept.ts';
import { transportOf } from '../network/room-transport.ts';
import type { KeyPair } from '../room/secret/noise.ts';
import type { KeeperServer } from '../server/keeper-port.ts';
import type { SqlStorage } from '../sqlite/storage.ts';
import { openStore } from '../store/open-store.ts';
import { keeperNatives } from './natives.ts';
import type { RoomRecord } from './record.ts';
import { type LinkEvents, RoomLinks } from './room-links.ts';

/** A node needs an address of its signaling server. Its sockets ignore it. */
const signaling = 'ws://keeper.invalid/';

/** All in ms. */
const times = {
  look: 500,
  /** Without a frame on any link. */
  silence: 1500,
  /** After the last change of a key or a link. By then, the links rest ([NET-19]). */
  stay: 6500,
  /** The same after the last tab. */
  idle: 400,
  /** A wake costs more with each key that it loads, and with each tab beyond the second. So such a room stays open for longer. */
  perKey: 0.5,
  perTab: 2000,
  /** A sleep that ends sooner was not worth its wake. The next node then stays open for `restless`. */
  nap: 5000,
  restless: 30_000,
  /** For the link of a tab that is in the room. A tab that runs joins again within this time. */
  arrival: 75_000,
};

export interface NodeHost {
  readonly createKeyPair: () => KeyPair;
  server(): KeeperServer;
  /** How long the node stays open without tabs, in ms; undefined to go by the room's size. */
  readonly idleMs?: number | undefined;
}

interface NodeEvents extends LinkEvents {
  /** The node should sleep now: `links.suspend`, and then the opening's signal. */
  quiet(): void;
}

interface Opening {
  readonly record: Pick<RoomRecord, 'app' | 'room' | 'secret'>;
  readonly storage: SqlStorage;
  /** The node's own, for the server ([SIG-4]). */
  readonly token: string;
  /** Closes the node. */
  readonly signal: AbortSignal;
  /** The room's secret was replaced. */
  onSecret(successor: string): void;
  /** The server has welcomed or refused the node, so links may be handed to it. */
  joined(): void;
}

export class RoomNode {
  readonly links: RoomLinks;
  readonly #host: NodeHost;
  readonly #events: NodeEvents;
  /** Undefined unless the node is open. */
  #transport: TransportPort | undefined;
  /** These three go by `performance.now()`. */
  #calledAt = performance.now();
  #changedAt = 0;
  #closedAt = Number.NEGATIVE_INFINITY;

  constructor(host: NodeHost, events: NodeEvents) {
    this.#events = events;
    this.#host = host;
    this.links = new RoomLinks(host.createKeyPair, events);
  }

  /** A tab has joined the room or has asked for it, and its link may follow. */
  called(): void {
    this.#calledAt = performance.now();
  }

  /** For how many ms no tab has used the node. Undefined if it is not open, or if a sleep would now cost a tab its link. */
  get silentMs(): number | undefined {
    const { live, isShakingHands, changedAt } = this.links;
    const [transport, now] = [this.#transport, performance.now()];
    if (transport === undefined || isShakingHands || !live.every(({ maySleep }) => maySleep)) return undefined;
    if (transport.unlinked?.().length && now - this.#calledAt < times.arrival) return undefined;
    return now - Math.max(this.#calledAt, changedAt, ...live.map(({ usedAt }) => usedAt));
  }

  /** The earlier node must have closed. Rejects as `openStore` does. */
  async open({ record, storage, token, signal, onSecret, joined }: Opening): Promise<Store<Uint8Array>> {
    const isRestless = this.links.hasParked && performance.now() - this.#closedAt < times.nap;
    const { app, room, secret } = record;
    const place = { app, room, signaling };
    const natives = keeperNatives(this.#host.server(), joined, this.links);
    const transport = transportOf(
      { ...place, ...(secret !== undefined && { secret, onSecret }), natives },
      () => token,
    );
    try {
      const store = await openStore({ ...place, zone: keeperZone, join: 'now', ports: { transport, storage }, signal });
      if (!store.closed.aborted) this.#watch(store, transport, storage, isRestless ? times.restless : times.stay);
      return store;
    } catch (error) {
      transport.stop();
      throw error;
    }
  }

  #watch(store: Store<Uint8Array>, transport: TransportPort, storage: SqlStorage, stayMs: number): void {
    this.#transport = transport;
    this.#changedAt = performance.now();
    store.addEventListener('change', () => {
      this.#changedAt = performance.now();
    });
    const timer = setInterval(() => {
      // The node would ping such a tab without end. The tab calls again when it wakes ([NET-20]).
      for (const { isFrozen, socket } of this.links.live) if (isFrozen) socket.close();
      if (this.#isQuiet(storage.loadedKeys, stayMs)) this.#events.quiet();
    }, times.look);
    onAbort([store.closed], () => {
      clearInterval(timer);
      this.#transport = undefined;
      this.#closedAt = performance.now();
    });
  }

  #isQuiet(loadedKeys: number, stayMs: number): boolean {
    const { silentMs } = this;
    if (silentMs === undefined) return false;
    const tabs = this.links.live.length;
    const calmMs = performance.now() - Math.max(this.#changedAt, this.links.changedAt, this.#calledAt);
    const isCalmFor = (ms: number): boolean => calmMs >= Math.max(ms, loadedKeys * times.perKey);
    if (tabs > 0) return silentMs >= times.silence && isCalmFor(stayMs + Math.max(0, tabs - 2) * times.perTab);
    const { idleMs } = this.#host;
    return idleMs === undefined ? isCalmFor(times.idle) : calmMs >= Math.max(times.idle, idleMs);
  }
}
