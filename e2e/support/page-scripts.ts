/** Scripts that run in a page before its own. Each is sent as text, so it uses nothing from outside itself. */

/** Faults for the frames of a link, in one direction. */
export interface LinkFault {
  /** The share of frames that never leave, and of frames that leave twice. */
  readonly lost?: number;
  readonly repeated?: number;
  /** Each frame waits for up to this many ms. Their order stays. */
  readonly delayMs?: number;
}

declare global {
  /** The interface of `keepLinks`. */
  var links: {
    /** Names this page load to the other ends of its connections. */
    readonly mark: string;
    readonly connections: RTCPeerConnection[];
    readonly channels: RTCDataChannel[];
    /** Frames that a fault has touched. */
    readonly touched: { lost: number; repeated: number; delayed: number };
    /** Sets what happens to frames to the page with this mark, on every connection to it. */
    setFault(mark: string, fault: LinkFault): void;
    /** Ends one open connection. Earlier ones may be attempts that never opened. */
    breakOne(): void;
    /** Ends every connection, as the browser does when it gives one up. */
    breakAll(): void;
  };
}

/**
 * Keeps every connection and data channel, so that a test can break one, send rubbish on it, or lose what its owner
 * sends. Each description has the mark of its page, so that the other side knows whom it talks to.
 */
export function keepLinks(): void {
  const mark = crypto.getRandomValues(new Uint32Array(2)).join('-');
  const connections: RTCPeerConnection[] = [];
  const channels: RTCDataChannel[] = [];
  const touched = { lost: 0, repeated: 0, delayed: 0 };
  const faults = new Map<string, LinkFault>();
  const farEnds = new WeakMap<RTCPeerConnection, string>();
  const ways = new WeakMap<RTCDataChannel, { connection: RTCPeerConnection; waiting: number; last: Promise<void> }>();

  const Native = RTCPeerConnection;
  globalThis.RTCPeerConnection = class extends Native {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      connections.push(this);
      this.addEventListener('datachannel', ({ channel }) => this.keep(channel));
    }
    keep(channel: RTCDataChannel): RTCDataChannel {
      channels.push(channel);
      ways.set(channel, { connection: this, waiting: 0, last: Promise.resolve() });
      return channel;
    }
    override createDataChannel(label: string, options?: RTCDataChannelInit): RTCDataChannel {
      return this.keep(super.createDataChannel(label, options));
    }
    override get localDescription(): RTCSessionDescription | null {
      const own = super.localDescription;
      return own && new RTCSessionDescription({ type: own.type, sdp: `${own.sdp}a=x-page:${mark}\r\n` });
    }
    override setRemoteDescription(description: RTCSessionDescriptionInit): Promise<void> {
      const [, farEnd] = /a=x-page:(\S+)/.exec(description.sdp ?? '') ?? [];
      if (farEnd !== undefined) farEnds.set(this, farEnd);
      return super.setRemoteDescription(description);
    }
  };

  RTCDataChannel.prototype.send = new Proxy(RTCDataChannel.prototype.send, {
    apply(send, channel: RTCDataChannel, data) {
      const way = ways.get(channel);
      const { lost = 0, repeated = 0, delayMs = 0 } = faults.get(way ? (farEnds.get(way.connection) ?? '') : '') ?? {};
      if (Math.random() < lost) {
        touched.lost++;
        return;
      }
      const isTwice = Math.random() < repeated;
      if (isTwice) touched.repeated++;
      const copies = isTwice ? [data, data] : [data];
      // Frames after the delay still arrive after the frames that it held up.
      if (way === undefined || (delayMs === 0 && way.waiting === 0)) {
        for (const copy of copies) Reflect.apply(send, channel, copy);
        return;
      }
      // The browser's `send` copies the bytes at once, and the sender writes its next frame into the same buffer.
      const frame = data[0] instanceof Uint8Array ? Uint8Array.from(data[0]) : data[0];
      touched.delayed++;
      way.waiting++;
      const late = new Promise((resolve) => setTimeout(resolve, Math.random() * delayMs));
      way.last = Promise.all([way.last, late]).then(() => {
        way.waiting--;
        if (channel.readyState === 'open') for (const _ of copies) Reflect.apply(send, channel, [frame]);
      });
    },
  });

  globalThis.links = {
    mark,
    connections,
    channels,
    touched,
    setFault: (to, fault) => faults.set(to, fault),
    breakOne() {
      channels.findLast(({ readyState }) => readyState === 'open')?.close();
    },
    breakAll() {
      for (const channel of channels) channel.close();
    },
  };
}
