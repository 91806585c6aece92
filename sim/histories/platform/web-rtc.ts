/** As much of WebRTC as simple-peer uses, on modelled connections. A description includes its candidates. */
import { randomBytes } from 'node:crypto';
import { Pipe } from './connection.ts';
import { callingProgram, emit } from './program.ts';

/** In ms without a packet of the peer, as in Chromium. */
const silence = { disconnected: 5000, failed: 15_000 };
const checkMs = 1000;

/** By the text of their own description. */
const connections = new Map<string, PeerConnection>();

const fingerprint = (): string => randomBytes(32).toString('hex').replace(/..\B/g, '$&:');

export class Description {
  readonly type: string;
  readonly sdp: string;

  constructor({ type, sdp }: Description) {
    this.type = type;
    this.sdp = sdp;
  }
}

class DataChannel extends EventTarget {
  /** The machine's connection has the queue. */
  readonly bufferedAmount = 0;
  readyState = 'connecting';
  readonly send: (bytes: Uint8Array) => void;

  constructor(send: DataChannel['send']) {
    super();
    this.send = send;
  }

  close(): void {
    this.readyState = 'closed';
  }
}

export class PeerConnection extends EventTarget {
  localDescription: Description | undefined;
  remoteDescription: Description | undefined;
  iceConnectionState = 'new';
  readonly #program = callingProgram();
  readonly #sdp = `v=0\r\na=fingerprint:sha-256 ${fingerprint()}\r\ns=`.padEnd(700, '-');
  readonly #channel = new DataChannel((bytes) => {
    const data = new Uint8Array(bytes).buffer;
    this.#toPeer(bytes.length, (peer) => emit(peer.#channel, 'message', { data }));
  });
  #peer: PeerConnection | undefined;
  #pipe: Pipe | undefined;
  #silentMs = 0;

  constructor() {
    super();
    connections.set(this.#sdp, this);
    // The peer of a killed tab hears nothing.
    this.#program.atEnd(() => connections.delete(this.#sdp) && this.#pipe?.cut());
  }

  get #isAlive(): boolean {
    return connections.has(this.#sdp);
  }

  createDataChannel(): DataChannel {
    return this.#channel;
  }

  async createOffer(): Promise<Description> {
    return { type: 'offer', sdp: this.#sdp };
  }

  async createAnswer(): Promise<Description> {
    return { type: 'answer', sdp: this.#sdp };
  }

  async setLocalDescription(description: Description): Promise<void> {
    this.localDescription = description;
  }

  async setRemoteDescription(description: Description): Promise<void> {
    this.remoteDescription = description;
    this.#program.after(checkMs, () => this.#check());
    this.#peer = connections.get(description.sdp);
    if (this.#peer === undefined) return;
    const [from, to] = [this.#program.machine.connection, this.#peer.#program.machine.connection];
    if (from === to || (from.hasUdp && to.hasUdp)) this.#pipe = new Pipe(from, to);
    // ICE, DTLS and SCTP take a round trip each.
    if (description.type === 'answer' && this.#peer.#peer === this) this.#shakeHands(6);
  }

  #shakeHands(flightsLeft: number): void {
    if (flightsLeft > 0) this.#toPeer(400, (peer) => peer.#shakeHands(flightsLeft - 1));
    if (flightsLeft > 1) return;
    this.#channel.readyState = 'open';
    emit(this, 'datachannel', { channel: this.#channel });
    this.#report('connected');
    emit(this.#channel, 'open');
  }

  #toPeer(length: number, task: (peer: PeerConnection) => void): void {
    const peer = this.#peer;
    if (peer && !this.#program.machine.connection.reaches(peer.#program.machine.connection)) this.#cutWith(peer);
    if (peer) this.#pipe?.send(length, () => peer.#program.step(() => peer.#isAlive && task(peer)));
  }

  #cutWith(peer: PeerConnection): void {
    for (const end of [this, peer]) end.#pipe?.cut();
  }

  #check(): void {
    if (!this.#isAlive) return;
    const isHeard = this.#pipe?.isPassable && connections.has(this.remoteDescription?.sdp ?? '');
    this.#silentMs = isHeard ? 0 : this.#silentMs + checkMs;
    if (this.#silentMs >= silence.failed) return this.#report('failed');
    if (this.#channel.readyState === 'open')
      this.#report(this.#silentMs >= silence.disconnected ? 'disconnected' : 'connected');
    this.#program.after(checkMs, () => this.#check());
  }

  #report(state: string): void {
    if (state === this.iceConnectionState) return;
    this.iceConnectionState = state;
    emit(this, 'iceconnectionstatechange');
  }

  close(): void {
    if (connections.delete(this.#sdp)) this.#toPeer(2, (peer) => emit(peer.#channel, 'close'));
  }
}
