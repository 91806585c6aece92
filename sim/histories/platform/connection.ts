/** A machine's connection to the internet. Its pipes share two rates in turns, and lose no packet while it is up. */
import { clock } from './clock.ts';

export interface Speed {
  /** In Mbit/s. */
  readonly up: number;
  readonly down: number;
  /** The connection's share of a round trip. */
  readonly roundTripMs: number;
}

/** `silent`: no packet passes, and no program is told. `offline`: the machine knows it, and its pipes are gone. */
export type ConnectionState = 'up' | 'silent' | 'offline';

const bytesPerMbitAndMs = 125;
const turnBytes = 6000;
const packet = { bytes: 1280, headerBytes: 85 };

interface Frame {
  bytesLeft: number;
  carried(): void;
}

/** One direction of a connection. */
class Wire {
  /** All that it has carried, with headers. */
  bytes = 0;
  readonly #mbit: number;
  /** In the order of their turns. */
  readonly #queues = new Map<Pipe, Frame[]>();
  #isBusy = false;
  #isPaused = false;

  constructor(mbit: number) {
    this.#mbit = mbit;
  }

  carry(pipe: Pipe, bytes: number, carried: () => void): void {
    const queue = this.#queues.get(pipe) ?? [];
    queue.push({ bytesLeft: bytes, carried });
    this.#queues.set(pipe, queue);
    this.#turn();
  }

  pause(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#turn();
  }

  #turn(): void {
    if (this.#isBusy || this.#isPaused) return;
    for (const [pipe, queue] of this.#queues) {
      if (queue[0] && !pipe.isBroken) return this.#transmit(pipe, queue, queue[0]);
      this.#queues.delete(pipe);
    }
  }

  #transmit(pipe: Pipe, queue: Frame[], frame: Frame): void {
    const bytes = Math.min(frame.bytesLeft, turnBytes);
    this.bytes += bytes;
    frame.bytesLeft -= bytes;
    this.#isBusy = true;
    clock.after(bytes / (bytesPerMbitAndMs * this.#mbit), () => {
      this.#queues.delete(pipe);
      this.#queues.set(pipe, queue);
      if (frame.bytesLeft === 0) queue.shift()?.carried();
      this.#isBusy = false;
      this.#turn();
    });
  }
}

export class Connection {
  readonly up: Wire;
  readonly down: Wire;
  readonly roundTripMs: number;
  /** Called after each change of the state. */
  readonly listeners = new Set<(before: ConnectionState) => void>();
  /** How often it has gone offline. */
  outages = 0;
  /** Without UDP, WebRTC reaches no other machine. */
  hasUdp = true;
  /** During a network partition, WebRTC reaches only the connections with the same island. */
  island: object | undefined;
  #state: ConnectionState = 'up';

  constructor({ up, down, roundTripMs }: Speed) {
    this.up = new Wire(up);
    this.down = new Wire(down);
    this.roundTripMs = roundTripMs;
  }

  reaches(other: Connection): boolean {
    return this.island === other.island;
  }

  get state(): ConnectionState {
    return this.#state;
  }

  set state(state: ConnectionState) {
    const before = this.#state;
    if (state === before) return;
    this.#state = state;
    if (state === 'offline') this.outages++;
    for (const wire of [this.up, this.down]) wire.pause(state !== 'up');
    for (const listener of [...this.listeners]) listener(before);
  }
}

/** One direction of a socket or a data channel. Its frames arrive in order. */
export class Pipe {
  readonly delayMs: number;
  readonly #from: Connection;
  readonly #to: Connection;
  readonly #outages: number;
  #isCut: boolean;

  constructor(from: Connection, to: Connection) {
    this.#from = from;
    this.#to = to;
    this.#outages = from.outages + to.outages;
    this.#isCut = from.state === 'offline' || to.state === 'offline';
    this.delayMs = from === to ? 1 : (from.roundTripMs + to.roundTripMs) / 2;
  }

  get isBroken(): boolean {
    return this.#isCut || this.#from.outages + this.#to.outages > this.#outages;
  }

  get isPassable(): boolean {
    return !this.isBroken && (this.#from === this.#to || (this.#from.state === 'up' && this.#to.state === 'up'));
  }

  cut(): void {
    this.#isCut = true;
  }

  send(length: number, arrive: () => void): void {
    if (this.isBroken) return;
    if (this.#from === this.#to) return clock.after(this.delayMs, arrive);
    const bytes = length + packet.headerBytes * Math.ceil(length / packet.bytes);
    this.#from.up.carry(this, bytes, () => clock.after(this.delayMs, () => this.#to.down.carry(this, bytes, arrive)));
  }
}
