/**
 * Carries signals between nodes that have no link yet ([SIG-1], [SIG-7], [SIG-8]): straight, through the signaling server or this browser, or one
 * hop through a peer that has links to both. The invariant: a relay sets `from`, never the sender. Only the standby links of a
 * group carry a signal further, for a bounded number of hops ([GROUP-7]).
 * A link with a tab of another protocol stays open for its greetings, so payloads of unknown types are ignored ([NET-5]).
 *
 *     A ──{to: C, payload}──► B ──{from: A, payload}──► C
 */

import { jsonBytes } from '../../core/basics/utf8.ts';
import type { NodeId } from '../../core/ids.ts';
import { newSecretIn } from '../../room/revocation/rotation.ts';
import type { ClientMessage } from '../../wire/signaling/client-messages.ts';
import {
  type PassedSignal,
  type PeerName,
  parseAddressedSignal,
  parseLineage,
  parseServerMessage,
  parseVoucher,
  type ServerMessage,
  type Signal,
  type ToldLineage,
  typeOf,
} from '../../wire/signaling/protocol.ts';
import { TokenBucket } from '../../wire/signaling/token-bucket.ts';
import { pong } from '../links/link-payloads.ts';
import { type DirectPath, isDirect, type Neighbour, type Path } from '../links/link-state.ts';

export interface SignalRouterHost {
  /** Peers to which there is an open link that is not cut. */
  neighbours(): readonly Neighbour[];
  /** Those of them that are likely to have a link to any other peer. */
  relays(): readonly Neighbour[];
  /** The next neighbour on the standby links to this peer. */
  routeTo?(peer: NodeId): NodeId | undefined;
  /** The paths that reach this peer right now without a link, the best first. */
  direct(peer: NodeId): readonly DirectPath[];
  send(path: DirectPath, to: NodeId, signal: Signal): void;
  receive(from: PeerName, signal: Signal, path: Path): void;
  /** A member says that this secret replaces the room's own ([SEC-3]). */
  replaced(successor: string): void;
  /** A member says that it has revoked the room's secret ([SEC-21]). */
  revoked?(voucher: string | undefined): void;
  /** A member lists the earlier secrets of the room ([SEC-20]). */
  lineage(heard: ToldLineage): void;
  /** A payload for the node above. Returns false if it is not valid. */
  other(from: NodeId, payload: Uint8Array): boolean;
}

const relaysAtOnce = 3;
/** How many signals one neighbour may have relayed: at once, and per second. */
const relayed = { burst: 60, perSecond: 20 };
/** A standby link carries the signals of many tabs, so each counts only as a part of one. */
const standby = { cost: 1 / 16, hops: 32 };
const payloadBytes = 65_536;
const decoder = new TextDecoder('utf-8', { fatal: true });

export class SignalRouter {
  readonly #host: SignalRouterHost;
  readonly #buckets = new WeakMap<Neighbour, TokenBucket>();

  constructor(host: SignalRouterHost) {
    this.#host = host;
  }

  /** The best direct path. If there is none, and at every third try, all direct paths and a few relays, chosen at random. */
  paths(peer: NodeId, failures: number): readonly Path[] {
    const direct = this.#host.direct(peer);
    if (direct.length > 0 && failures % 3 !== 2) return direct.slice(0, 1);
    const relays = this.#host
      .relays()
      .filter((neighbour) => neighbour.peer !== peer)
      .map(({ peer: relay }) => ({ relay, order: Math.random() }))
      .sort((a, b) => a.order - b.order)
      .slice(0, relaysAtOnce)
      .map(({ relay }) => relay);
    return [...direct, ...relays];
  }

  post(to: NodeId, signal: Signal, paths: readonly Path[]): void {
    for (const path of paths) {
      if (isDirect(path)) this.#host.send(path, to, signal);
      else this.#neighbour(path)?.sendPayload(encode({ type: 'signal', to, payload: signal }));
    }
  }

  /** Takes a link-level payload of a neighbour. Returns false if it is not valid. */
  payload(from: Neighbour, bytes: Uint8Array): boolean {
    const text = decode(bytes);
    if (text === undefined) return false;
    const type = typeOf(text);
    if (type === 'bye') from.end();
    if (type === 'hang-up') from.hangUp();
    if (type === 'heal') from.cut(undefined);
    if (type === 'ping') from.sendPayload(pong);
    if (type === 'revoked') this.#host.revoked?.(parseVoucher(text));
    if (type === 'secret') return this.#receiveSecret(text);
    if (type === 'lineage') return this.#receiveLineage(text);
    if (['ask', 'digest', 'ask-days', 'days'].includes(type ?? '')) return this.#host.other(from.peer, bytes);
    if (type !== 'signal') return type !== undefined;
    const toRelay = parseAddressedSignal(text);
    if (toRelay) return this.#relay(from, toRelay);
    const relayedHere = parseServerMessage(text);
    if (relayedHere?.type !== 'signal') return false;
    this.#host.receive(relayedHere.from, relayedHere.payload, from.peer);
    return true;
  }

  #receiveSecret(payload: string): boolean {
    const successor = newSecretIn(payload);
    if (successor !== undefined) this.#host.replaced(successor);
    return successor !== undefined;
  }

  #receiveLineage(payload: string): boolean {
    const heard = parseLineage(payload);
    if (heard !== undefined) this.#host.lineage(heard);
    return heard !== undefined;
  }

  #relay(from: Neighbour, { to, payload, origin, hops = 0 }: PassedSignal): boolean {
    const bucket = this.#buckets.get(from) ?? new TokenBucket(relayed.perSecond, relayed.burst, performance.now());
    this.#buckets.set(from, bucket);
    if (to === from.peer) return false;
    // Signals above the limit are dropped. They may come from a crowd that is back, so they are no offence.
    const isOfGroup = this.#host.routeTo?.(from.peer) !== undefined;
    if (!bucket.take(performance.now(), isOfGroup ? standby.cost : 1)) return true;
    const name = (isOfGroup && origin) || { id: from.peer, instance: from.instance };
    const receiver = this.#neighbour(to);
    const next = this.#host.routeTo?.(to);
    if (receiver) receiver.sendPayload(encode({ type: 'signal', from: name, payload }));
    else if (next !== undefined && next !== from.peer && hops < standby.hops)
      this.#neighbour(next)?.sendPayload(encode({ type: 'signal', to, payload, origin: name, hops: hops + 1 }));
    return true;
  }

  #neighbour(peer: NodeId): Neighbour | undefined {
    return this.#host.neighbours().find((neighbour) => neighbour.peer === peer);
  }
}

const encode: (message: ClientMessage | ServerMessage | PassedSignal) => Uint8Array = jsonBytes;

function decode(bytes: Uint8Array): string | undefined {
  if (bytes.length > payloadBytes) return undefined;
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}
