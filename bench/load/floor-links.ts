/** A data channel to each other tab of this profile. They meet through a BroadcastChannel, which costs nothing afterwards. */

interface Signal {
  readonly from: string;
  /** A new tab's first signal has neither field. */
  readonly to?: string;
  readonly description?: RTCSessionDescriptionInit;
}

export function linkTabs(opened: (channel: RTCDataChannel) => void): void {
  const self = crypto.randomUUID();
  const signals = new BroadcastChannel('floor');
  const connections = new Map<string, RTCPeerConnection>();

  function connect(to: string): RTCPeerConnection {
    const connection = new RTCPeerConnection({ iceServers: [] });
    const channel = connection.createDataChannel('floor', { negotiated: true, id: 0 });
    channel.binaryType = 'arraybuffer';
    channel.addEventListener('open', () => opened(channel));
    connection.addEventListener('icecandidate', ({ candidate }) => {
      if (candidate === null)
        signals.postMessage({ from: self, to, description: connection.localDescription?.toJSON() });
    });
    connections.set(to, connection);
    return connection;
  }

  signals.addEventListener('message', async ({ data: { from, to = self, description } }: MessageEvent<Signal>) => {
    if (to !== self) return;
    const connection = connections.get(from) ?? connect(from);
    if (description) await connection.setRemoteDescription(description);
    if (description?.type !== 'answer') await connection.setLocalDescription();
  });
  signals.postMessage({ from: self } satisfies Signal);
}
