/**
 * How far a data channel's buffer is filled ([NET-15]). Nothing overtakes the bytes in that buffer. If they take seconds to
 * leave, pings wait as long, and peers suspect each other. If they are too few, a fast link stands idle between two fills.
 * So the size follows the speed of the link: it halves if the buffer drains slowly, and doubles if it drains fast.
 */
import { limits } from '../../core/limits.ts';

type Channel = Pick<RTCDataChannel, 'bufferedAmount' | 'bufferedAmountLowThreshold'>;

const leastBytes = limits.frameBytes;
const mostBytes = 262_144;
/** The ms in which half of the buffer drains, if it is too small or too large for the link. */
const fastMs = 50;
const slowMs = 200;

export class SendBuffer {
  readonly #channel: Channel;
  #bytes: number = leastBytes;
  #fullSince: number | undefined;

  constructor(channel: Channel) {
    this.#channel = channel;
    this.#resize(leastBytes);
  }

  /** Whether another frame may be sent. If not, the channel fires `bufferedamountlow` when half of the buffer is free. */
  hasRoom(now: number): boolean {
    if (this.#channel.bufferedAmount < this.#bytes) return true;
    this.#fullSince ??= now;
    return false;
  }

  /** The channel has fired `bufferedamountlow`. */
  drained(now: number): void {
    if (this.#fullSince === undefined) return;
    const ms = now - this.#fullSince;
    this.#fullSince = undefined;
    if (ms < fastMs) this.#resize(Math.min(mostBytes, this.#bytes * 2));
    else if (ms > slowMs) this.#resize(Math.max(leastBytes, this.#bytes / 2));
  }

  #resize(bytes: number): void {
    this.#bytes = bytes;
    this.#channel.bufferedAmountLowThreshold = bytes / 2;
  }
}
