/** The links of the floor: each tab calls out twice a second, and a tab with a smaller id and no link to it makes an offer. */

interface Step {
  readonly from: string;
  readonly to?: string;
  readonly description?: RTCSessionDescriptionInit | null;
  readonly candidate?: RTCIceCandidateInit;
}

const againMs = 500;

/** Returns a function that gives the open channels. */
export function meshOf(topic: string, signaling: string, opened: (channel: RTCDataChannel) => void) {
  const self = crypto.randomUUID();
  const links = new Map<string, { connection: RTCPeerConnection; channel: RTCDataChannel; since: number }>();
  let socket: WebSocket;
  const post = (step: Omit<Step, 'from'>): void => {
    if (socket.readyState === WebSocket.OPEN)
      socket.send(JSON.stringify({ type: 'publish', topic, from: self, ...step }));
  };
  const connect = async (to: string, offer?: RTCSessionDescriptionInit): Promise<void> => {
    links.get(to)?.connection.close();
    const connection = new RTCPeerConnection({ iceServers: [] });
    const channel = connection.createDataChannel('floor', { negotiated: true, id: 0 });
    links.set(to, { connection, channel, since: performance.now() });
    channel.addEventListener('open', () => opened(channel));
    connection.addEventListener('icecandidate', ({ candidate }) => candidate && post({ to, candidate }));
    if (offer) await connection.setRemoteDescription(offer);
    await connection.setLocalDescription();
    post({ to, description: connection.localDescription });
  };
  const hear = async ({ from, to, description, candidate }: Step): Promise<void> => {
    if (from === self || (to !== undefined && to !== self)) return;
    const link = links.get(from);
    if (description?.type === 'offer') return connect(from, description);
    if (description) return link?.connection.setRemoteDescription(description);
    if (candidate) return link?.connection.addIceCandidate(candidate);
    if (link && (link.channel.readyState === 'open' || performance.now() - link.since < 2 * againMs)) return;
    if (self < from) return connect(from);
    post({ to: from });
  };
  const call = (): void => {
    socket = new WebSocket(signaling);
    socket.addEventListener('open', () => {
      socket.send(JSON.stringify({ type: 'subscribe', topics: [topic] }));
      post({});
    });
    // A step of an earlier connection may not fit the present one.
    socket.addEventListener('message', ({ data }) => hear(JSON.parse(data)).catch(() => undefined));
  };
  call();
  setInterval(() => (socket.readyState === WebSocket.CLOSED ? call() : post({})), againMs);
  return () => [...links.values()].map(({ channel }) => channel).filter(({ readyState }) => readyState === 'open');
}
