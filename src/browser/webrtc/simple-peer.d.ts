/** The parts of simple-peer 9 that the transport uses, with the classes that scripts/simple-peer puts below it. */
declare module 'simple-peer' {
  export interface PeerOptions {
    readonly initiator: boolean;
    readonly trickle: boolean;
    readonly config?: RTCConfiguration;
    /** Has the classes of WebRTC. */
    readonly wrtc: object;
    readonly channelConfig?: RTCDataChannelInit;
  }

  interface PeerEvents {
    signal: (signal: unknown) => void;
    connect: () => void;
    /** Text comes as text. */
    data: (data: Uint8Array | string) => void;
    close: () => void;
    error: (error: Error) => void;
  }

  export default class Peer {
    constructor(options: PeerOptions);
    on<K extends keyof PeerEvents>(event: K, listener: PeerEvents[K]): this;
    /** Throws on `null` and after destruction. */
    signal(signal: object): void;
    /** Throws when the channel is not open, and when 16 MiB are queued. */
    send(data: Uint8Array): void;
    destroy(): void;
    emit(event: 'connect'): void;
    /** Called when the channel has opened, and when ICE has connected. */
    _maybeReady(): void;
    readonly destroyed: boolean;
    /** The channel, once there is one: the only way to learn that its buffer has drained. */
    readonly _channel: RTCDataChannel | null;
    /** The connection, until it is destroyed: the only way to its descriptions. */
    readonly _pc: RTCPeerConnection | null;
  }
}
