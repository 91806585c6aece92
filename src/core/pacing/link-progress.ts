/**
 * Tells a slow link from a dead one, by tracking which long messages are still in transit on one link ([NET-14]). A link has two queues: the
 * *control lane* for short messages, and the *bulk lane* for long ones. Long messages travel in groups, called *convoys*. A convoy ends with
 * a *marker*: a ping in the bulk lane. An *announcement* overtakes it in the control lane, and tells the peer that its answers may be slow.
 *
 *   control   announcement ──────────►           ◄── the marker's pong
 *   bulk      message  message  marker ──────►
 *
 * The invariant: a lane keeps its order. So when a marker has its pong, each earlier message has arrived or is lost for good.
 */
import { SLOWEST } from '../limits.ts';
import type { Message, MessageOf } from '../message.ts';
import { idsOf } from '../message-contents.ts';

/**
 * Longer messages may take the control lane too, within a token bucket: up to `bytes` at once, refilled at `perMs`. Even the slowest link carries
 * that rate beside its pings.
 */
const OVERTAKING = { bytes: 49_152, perMs: SLOWEST / 2 };

/** Messages that have entered the bulk lane together. */
export interface Convoy {
  /** The sequence number of its marker. It grows from one convoy to the next. */
  readonly seq: number;
  readonly sentAt: number;
  /** Infinity until the marker has its pong. */
  arrivedAt: number;
}

export class LinkProgress {
  /** This node's convoys that have not arrived, the oldest first. */
  #outgoing: Convoy[] = [];
  /** The bytes of the last convoy, while it has no marker. */
  #unmarkedBytes = 0;
  #markedAt = 0;
  /** By id, the convoy of the last message with that id. */
  readonly #convoys = new Map<number, Convoy>();
  /** The peer's convoys that have not arrived, the oldest first. */
  #incoming: { readonly seq: number; readonly announcedAt: number }[] = [];
  #lastAnnouncedAt = 0;
  #lastMarker = -1;
  #overtaking = { bytes: OVERTAKING.bytes, at: 0 };

  get isBusy(): boolean {
    return this.#outgoing.length + this.#incoming.length > 0;
  }

  get isSending(): boolean {
    return this.#outgoing.length > 0;
  }

  get unmarkedBytes(): number {
    return this.#unmarkedBytes;
  }

  /** Whether a message of this length may take the control lane. If so, its bytes are taken from the `OVERTAKING` budget. */
  letsOvertake(bytes: number, now: number): boolean {
    const left = Math.min(OVERTAKING.bytes, this.#overtaking.bytes + (now - this.#overtaking.at) * OVERTAKING.perMs);
    if (bytes <= left) this.#overtaking = { bytes: left - bytes, at: now };
    return bytes <= left;
  }

  /** A message enters the bulk lane. It joins the last convoy if that has no marker yet, and otherwise begins a convoy with the number `seq`. */
  addBulk(message: Message, bytes: number, now: number, seq: number): Convoy {
    const open = this.#unmarkedBytes > 0 ? this.#outgoing.at(-1) : undefined;
    const convoy = open ?? { seq, sentAt: now, arrivedAt: Number.POSITIVE_INFINITY };
    if (open === undefined) this.#outgoing.push(convoy);
    this.#unmarkedBytes += bytes;
    for (const id of idsOf(message)) this.#convoys.set(id, convoy);
    return convoy;
  }

  /** The `seq` of the marker to send now, if any. A network outage may have dropped a marker, so the last one is repeated after `repeatMs`. */
  mark(now: number, repeatMs: number): number | undefined {
    if (this.#unmarkedBytes === 0 && now - this.#markedAt < repeatMs) return undefined;
    this.#unmarkedBytes = 0;
    this.#markedAt = now;
    return this.#outgoing.at(-1)?.seq;
  }

  ponged({ seq }: MessageOf<'pong'>, now: number): void {
    const count = this.#outgoing.findIndex((convoy) => convoy.seq === seq) + 1;
    for (const convoy of this.#outgoing.splice(0, count)) convoy.arrivedAt = now;
  }

  pinged({ seq, announces, isMarker }: MessageOf<'ping'>, now: number): void {
    if (isMarker) {
      this.#lastMarker = seq;
      this.#incoming = this.#incoming.filter((convoy) => convoy.seq > seq);
    } else if (announces !== undefined && announces > this.#lastMarker) {
      this.#lastAnnouncedAt = now;
      // Announcements of the same millisecond count as one, which bounds the list.
      if (this.#incoming.at(-1)?.announcedAt === Math.floor(now)) this.#incoming.pop();
      this.#incoming.push({ seq: announces, announcedAt: Math.floor(now) });
    }
  }

  /** How many ms the message with this id has spent in the bulk lane; Infinity while it is there. */
  transitOf(id: number): number {
    const convoy = this.#convoys.get(id);
    return convoy ? convoy.arrivedAt - convoy.sentAt : 0;
  }

  /** Whether messages that the peer had sent by this time are still on their way. */
  isBringing(sentBy: number): boolean {
    return (this.#incoming[0]?.announcedAt ?? Number.POSITIVE_INFINITY) <= sentBy;
  }

  /** Forgets the convoys that arrived before this time, and the announcements that the peer has not repeated since. */
  forgetBefore(time: number): void {
    for (const [id, { arrivedAt }] of this.#convoys) if (arrivedAt < time) this.#convoys.delete(id);
    if (this.#lastAnnouncedAt < time) this.#incoming = [];
  }
}
