/**
 * One WebSocket between a tab and its keeper, after the handshake: each frame is one encrypted message ([LINK-2]). It is open from
 * the start. The invariant: `closed` is reported at most once, and nothing after it or after `close()` was called.
 */
import type { KnownLink, Lane } from '../../api/ports.ts';
import type { CloseReason, Connection, ConnectionEvents } from '../links/connection.ts';
import { FrameStream } from '../links/frame-stream.ts';
import { goodbye, isPayload, sleeping } from '../links/link-payloads.ts';
import { paceOfKeeper, paceOfTcp } from '../links/send-window.ts';
import type { ProvenSocket } from './hello.ts';
import { SilenceTimer } from './silence-timer.ts';

/** In ms. How long the answer to a check may take beyond a round trip. The link stays until a new socket is there, so a wrong guess costs little. */
const patienceMs = { afterWaking: 200, afterSilence: 2000 };

export class SocketConnection implements Connection {
  readonly #proven: ProvenSocket;
  readonly #events: ConnectionEvents;
  readonly #stream: FrameStream;
  /** Undefined at the keeper's end: the server finds its dead sockets. */
  readonly #silence: SilenceTimer | undefined;
  #hasHeard = false;
  /** At the tab's end: whether the keeper's node sleeps. Each frame would wake it. */
  #isAsleep = false;
  #isClosed = false;

  constructor(end: 'keeper' | 'tab', proven: ProvenSocket, events: ConnectionEvents) {
    const { socket, ciphers } = proven;
    this.#proven = proven;
    this.#events = events;
    const send = (frame: Uint8Array): void => socket.send(ciphers.sending.encrypt(frame));
    const payload = (bytes: Uint8Array): boolean => {
      if (end === 'keeper' || !isPayload(sleeping, bytes)) return events.payload(bytes);
      this.#setAsleep(true);
      return true;
    };
    const pace = end === 'keeper' ? paceOfKeeper : paceOfTcp;
    this.#stream = new FrameStream({ pace, send, failed: (why) => this.#fail(why) }, { ...events, payload });
    this.#stream.start();
    if (end === 'tab') this.#silence = new SilenceTimer(() => this.check(patienceMs.afterSilence));
    socket.listen({
      message: (bytes) => this.#receive(bytes),
      pong: () => this.#ponged(),
      closed: () => this.#fail(this.#hasHeard ? 'ended' : 'refused'),
    });
  }

  /** Whether no message has been sent or received only in part. */
  get isEmpty(): boolean {
    return this.#stream.isEmpty;
  }

  signal(): void {
    // A socket needs no signals.
  }

  send(message: Uint8Array, lane: Lane): void {
    this.#silence?.sent();
    this.#stream.send(message, lane);
  }

  sendPayload(payload: Uint8Array): void {
    // The end of the socket says enough.
    if (!(this.#isAsleep && isPayload(goodbye, payload))) this.#stream.sendPayload(payload);
  }

  #receive(ciphertext: Uint8Array): void {
    if (this.#isClosed) return;
    const frame = this.#proven.ciphers.receiving.decrypt(ciphertext);
    if (frame === undefined) {
      this.#events.rejected('proof');
      return this.#fail('malformed');
    }
    this.#hasHeard = true;
    this.#silence?.heard();
    if (this.#isAsleep) this.#setAsleep(false);
    this.#stream.receive(frame);
  }

  #setAsleep(isAsleep: boolean): void {
    this.#isAsleep = isAsleep;
    this.#events.asleep?.(isAsleep);
  }

  #ponged(): void {
    if (this.#isClosed) return;
    this.#silence?.heard();
    this.#stream.endCheck();
    if (this.#isAsleep) this.#events.asleep?.(true);
  }

  check(ms = patienceMs.afterWaking): void {
    this.#stream.check(ms, this.#proven.socket.ping);
  }

  cut(direction: KnownLink['cut']): void {
    this.#stream.cut(direction);
    // A sleeping keeper counts as reachable without a ping, so the node would not notice the cut.
    if (direction !== undefined && this.#isAsleep) this.#setAsleep(false);
  }

  close(): void {
    this.#stream.flush();
    this.#isClosed = true;
    this.#stream.close();
    this.#silence?.stop();
    this.#proven.socket.close();
  }

  #fail(why: CloseReason): void {
    if (this.#isClosed) return;
    this.close();
    this.#events.closed(why);
  }
}
