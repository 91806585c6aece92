/**
 * A connection between two tabs of one browser over a BroadcastChannel of their own, for a room without a server ([SIG-30]).
 * Unlike WebRTC, it needs no network interface and sends no packet.
 *
 * The initiator makes up the name of the channel, and sends it as its offer. In a room with a secret, offers are encrypted, so
 * only a tab with the secret learns the name ([SEC-1]). The responder pings on the channel, and each end is open once it hears
 * the other.
 *
 * The invariant: `open` and `closed` are each reported at most once, `closed` last, and nothing after `close()` was called.
 */
import type { KnownLink } from '../../api/ports.ts';
import { createSecret } from '../../room/secret/keys.ts';
import type { CloseReason, Connection, ConnectionEvents, MakeConnection } from './connection.ts';
import { healing, isPayload } from './link-payloads.ts';
import type { SignalStep } from './negotiation-steps.ts';

type Parcel = readonly [kind: 'message' | 'payload', bytes: Uint8Array];

/** A list has the messages and payloads of one turn. */
type Post = 'ping' | 'pong' | 'end' | readonly Parcel[];

/** In ms. A channel does not report that its other end has crashed, so each end checks at this interval. */
const checkMs = 2000;
/** The peer is gone after so many checks in a row without a post. Checks count, not time: this tab may have been frozen. */
const silentChecksMax = 5;

export const channelConnections: MakeConnection = (initiator, events) => new ChannelConnection(initiator, events);

class ChannelConnection implements Connection {
  readonly #events: ConnectionEvents;
  /** Undefined at a responder until the offer has come. */
  #channel: BroadcastChannel | undefined;
  #state: 'connecting' | 'open' | 'closed' = 'connecting';
  #outgoing: Parcel[] = [];
  #cut: KnownLink['cut'];
  #checkTimer: ReturnType<typeof setInterval> | undefined;
  #silentChecks = 0;

  constructor(initiator: boolean, events: ConnectionEvents) {
    this.#events = events;
    if (!initiator) return;
    const name = createSecret();
    this.#listen(name);
    // The link takes events only after it has got this connection.
    queueMicrotask(() => {
      if (this.#state !== 'closed') events.signal({ type: 'offer', sdp: name });
    });
  }

  signal(steps: readonly SignalStep[]): void {
    const [step] = steps;
    if (step?.type !== 'offer' || this.#channel !== undefined || this.#state === 'closed') return;
    this.#listen(step.sdp);
    this.#post('ping');
  }

  #listen(name: string): void {
    this.#channel = new BroadcastChannel(`tabring/link/${name}`);
    this.#channel.addEventListener('message', ({ data }) => this.#receive(data));
  }

  #receive(post: unknown): void {
    if (this.#state === 'closed') return;
    if (post === 'end') return this.#fail('ended');
    this.#silentChecks = 0;
    if (post === 'ping') this.#post('pong');
    if (this.#state === 'connecting') this.#opened();
    if (Array.isArray(post)) for (const parcel of post) this.#deliver(parcel);
  }

  #opened(): void {
    this.#state = 'open';
    this.#checkTimer = setInterval(() => this.#check(), checkMs);
    this.#events.open();
  }

  #deliver(parcel: unknown): void {
    if (this.#state !== 'open') return;
    const [kind, bytes]: unknown[] = Array.isArray(parcel) ? parcel : [];
    if (!(bytes instanceof Uint8Array)) return this.#events.rejected('bad-frame');
    if (this.#isCut('receive') && !(kind === 'payload' && isPayload(healing, bytes))) return;
    if (kind === 'message') {
      if (!this.#events.message(bytes)) this.#events.rejected('message');
    } else if (!this.#events.payload(bytes)) this.#events.rejected('payload');
  }

  /** A hidden tab has slow timers, but answers a ping at once. */
  #check(): void {
    this.#silentChecks++;
    if (this.#silentChecks > silentChecksMax) this.#fail('failed');
    else if (this.#silentChecks > 1) this.#post('ping');
  }

  send(message: Uint8Array): void {
    this.#push('message', message);
  }

  sendPayload(payload: Uint8Array): void {
    this.#push('payload', payload);
  }

  #push(kind: Parcel[0], bytes: Uint8Array): void {
    if (this.#state !== 'open' || this.#isCut('send')) return;
    if (this.#outgoing.length === 0) queueMicrotask(() => this.#flush());
    // The browser would clone the whole buffer, of which the bytes may be a small part.
    this.#outgoing.push([kind, bytes.slice()]);
  }

  #flush(): void {
    if (this.#outgoing.length === 0) return;
    this.#post(this.#outgoing);
    this.#outgoing = [];
  }

  #post(post: Post): void {
    this.#channel?.postMessage(post);
  }

  cut(direction: KnownLink['cut']): void {
    this.#cut = direction;
  }

  #isCut(way: 'send' | 'receive'): boolean {
    return this.#cut === 'both' || this.#cut === way;
  }

  close(): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    clearInterval(this.#checkTimer);
    this.#flush();
    this.#post('end');
    this.#channel?.close();
  }

  #fail(why: CloseReason): void {
    this.close();
    this.#events.closed(why);
  }
}
