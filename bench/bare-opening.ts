/**
 * The least that a new tab needs to join others: a database, a link to one of them, and a commit there. Tabs find each
 * other through a BroadcastChannel, which is faster than any signaling server. Each of these pages serves the later ones.
 */

/** The times of a newcomer, in ms since its page was requested. */
export interface Opening {
  /** Its first put was acked. */
  readonly put: number;
  /** It has read a key that was there. */
  readonly first: number;
  /** It has all of them on disk. */
  readonly all: number;
}

export interface Bulk {
  readonly keys: number;
  readonly bytes: number;
}

/** In each page, before anything else. The first byte of a message is its question: 1 commits it, 2 asks for all. */
export function openBare({ keys, bytes }: Bulk): void {
  if (location.pathname !== '/bare.html') return;
  const database = new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open(`bare-${crypto.randomUUID()}`, 1);
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('values'));
    opening.addEventListener('success', () => resolve(opening.result));
    opening.addEventListener('error', () => reject(opening.error));
  });
  const commit = async (values: readonly Uint8Array[]): Promise<void> => {
    const transaction = (await database).transaction('values', 'readwrite', { durability: 'strict' });
    for (const value of values) transaction.objectStore('values').put(value, crypto.randomUUID());
    transaction.commit();
    await new Promise((resolve) => transaction.addEventListener('complete', resolve));
  };
  const others = new BroadcastChannel('bare');
  const connection = new RTCPeerConnection();
  const channel = connection.createDataChannel('bare');
  channel.binaryType = 'arraybuffer';
  const open = new Promise((resolve) => channel.addEventListener('open', resolve));
  const next = (): Promise<ArrayBuffer> =>
    new Promise((resolve) => channel.addEventListener('message', ({ data }) => resolve(data), { once: true }));
  const gathered = (peer: RTCPeerConnection): Promise<void> =>
    new Promise((resolve) => peer.addEventListener('icecandidate', ({ candidate }) => candidate ?? resolve()));

  const serve = async (offer: RTCSessionDescriptionInit): Promise<void> => {
    const peer = new RTCPeerConnection();
    peer.addEventListener('datachannel', ({ channel: asked }) => {
      asked.binaryType = 'arraybuffer';
      asked.addEventListener('message', async ({ data }: MessageEvent<ArrayBuffer>) => {
        const question = new Uint8Array(data);
        if (question[0] === 1) await commit([question]);
        const count = question[0] === 1 ? 1 : keys;
        for (let left = count; left > 0; left -= 50) asked.send(new Uint8Array(Math.min(left, 50) * bytes));
      });
    });
    const complete = gathered(peer);
    await peer.setRemoteDescription(offer);
    await peer.setLocalDescription();
    await complete;
    others.postMessage({ answer: peer.localDescription?.toJSON() });
  };

  const join = async (): Promise<Opening> => {
    const complete = gathered(connection);
    await connection.setLocalDescription();
    await complete;
    const answered = new Promise<RTCSessionDescriptionInit>((resolve) => {
      others.addEventListener('message', ({ data }) => data.answer && resolve(data.answer));
    });
    others.postMessage({ offer: connection.localDescription?.toJSON() });
    await connection.setRemoteDescription(await answered);
    await open;
    const value = new Uint8Array(bytes).fill(1, 0, 1);
    const acked = next();
    channel.send(value);
    await Promise.all([commit([value]), acked]);
    const put = performance.now();
    const came = next();
    channel.send(new Uint8Array([2]));
    const values = [new Uint8Array(await came)];
    const first = performance.now();
    for (let count = 50; count < keys; count += 50) values.push(new Uint8Array(await next()));
    await commit(
      values.flatMap((some) => Array.from({ length: 50 }, (_, at) => some.slice(at * bytes, (at + 1) * bytes))),
    );
    return { put, first, all: performance.now() };
  };
  void join().then((opening) => console.log(JSON.stringify(opening)));
  others.addEventListener('message', ({ data }) => data.offer && void serve(data.offer));
}
