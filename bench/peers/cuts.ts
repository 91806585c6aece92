/** Cuts the links between two sides of a room, in the same way for each store. */

declare global {
  /** Of `watchLinks`. */
  var wires: {
    /** The number of connections that work. */
    count(): number;
    /** The bytes that the page has sent and received on its data channels. */
    bytes(): Promise<number>;
    /** Closes the connections to the other side. New ones get no candidates, until `heal`. */
    cut(): void;
    heal(): void;
  };
}

/** In each page, before anything else. A description names the side of its tab, as the name of its session. */
export function watchLinks(side: number): void {
  const all = new Set<Connection>();
  let isCut = false;
  class Connection extends RTCPeerConnection {
    isAcross = false;

    constructor(config?: RTCConfiguration) {
      super(config);
      all.add(this);
    }

    override get localDescription(): RTCSessionDescription | null {
      const { type, sdp = '' } = super.localDescription ?? {};
      return type ? new RTCSessionDescription({ type, sdp: sdp.replace(/^s=.*/m, `s=side ${side}`) }) : null;
    }

    override setRemoteDescription({ type, sdp = '' }: RTCSessionDescriptionInit): Promise<void> {
      this.isAcross = !sdp.includes(`s=side ${side}`);
      const heard = isCut && this.isAcross ? sdp.replace(/^a=candidate:.*\r\n/gm, '') : sdp;
      return super.setRemoteDescription({ type, sdp: heard });
    }

    override async addIceCandidate(candidate?: RTCIceCandidateInit | null): Promise<void> {
      if (!(isCut && this.isAcross)) await super.addIceCandidate(candidate);
    }
  }
  globalThis.RTCPeerConnection = Connection;
  globalThis.wires = {
    count: () => [...all].filter(({ connectionState }) => connectionState === 'connected').length,
    async bytes() {
      let bytes = 0;
      for (const connection of all) {
        (await connection.getStats()).forEach(({ type, bytesSent, bytesReceived }) => {
          if (type === 'data-channel') bytes += bytesSent + bytesReceived;
        });
      }
      return bytes;
    },
    cut() {
      isCut = true;
      for (const connection of all) if (connection.isAcross) connection.close();
    },
    heal() {
      isCut = false;
    },
  };
}
