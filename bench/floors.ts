/**
 * Floors that no store can beat, measured in the same pages as the store: requests over bare data channels to two other
 * tabs, and strict commits of one put per IndexedDB transaction.
 */
import type { Page } from '@playwright/test';
import '../e2e/support/tab.ts';

/** A question to another tab: it returns the same bytes, or commits them first. */
type Question = 'echo' | 'commit';

declare global {
  /** The globals that `connect` makes in each page. */
  var floor: {
    readonly links: { readonly connection: RTCPeerConnection; readonly channel: Promise<RTCDataChannel> }[];
    /** The callback for the first answer with this number. */
    readonly asked: Map<number, () => void>;
    commit(value: Uint8Array<ArrayBuffer>): Promise<void>;
    /** Sends the value to this many other tabs, and resolves with the first answer. */
    ask(question: Question, value: Uint8Array<ArrayBuffer>, others: number): Promise<void>;
  };
}

/** Connects a page with others by separate data channels, over which either side may ask. */
export async function connect(near: Page, others: readonly Page[]): Promise<void> {
  await Promise.all([near, ...others].map((page) => page.evaluate(prepare)));
  for (const far of others) {
    const offer = await near.evaluate(describe, undefined);
    const answer = await far.evaluate(describe, offer);
    await near.evaluate((answer) => floor.links.at(-1)?.connection.setRemoteDescription(answer), answer);
    await Promise.all([near, far].map((page) => page.evaluate(async () => void (await floor.links.at(-1)?.channel))));
  }
}

/** Runs in a page. The first byte of a message is its question, or 0 in an answer. The next four are its number. */
async function prepare(): Promise<void> {
  if ('floor' in globalThis) return;
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open(`floor-${tabring.view().self.id}`, 1);
    opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('values'));
    opening.addEventListener('success', () => resolve(opening.result));
    opening.addEventListener('error', () => reject(opening.error));
  });
  let last = 0;
  globalThis.floor = {
    links: [],
    asked: new Map(),
    commit: (value) =>
      new Promise((resolve, reject) => {
        const transaction = database.transaction('values', 'readwrite', { durability: 'strict' });
        transaction.addEventListener('complete', () => resolve());
        transaction.addEventListener('abort', () => reject(transaction.error));
        transaction.objectStore('values').put(value, `${Math.random()}`);
        transaction.commit();
      }),
    async ask(question, value, others) {
      const id = ++last;
      new DataView(value.buffer).setUint32(1, id);
      value[0] = question === 'echo' ? 1 : 2;
      const channels = await Promise.all(floor.links.slice(0, others).map(({ channel }) => channel));
      await new Promise<void>((resolve) => {
        floor.asked.set(id, resolve);
        for (const channel of channels) channel.send(value);
      });
    },
  };
}

/** In a page: opens a connection, or answers one, and waits until all its candidates are in the description. */
async function describe(offer: RTCSessionDescriptionInit | undefined): Promise<RTCSessionDescriptionInit> {
  const connection = new RTCPeerConnection({ iceServers: [] });
  const answer = async (channel: RTCDataChannel, value: Uint8Array<ArrayBuffer>): Promise<void> => {
    const head = value.slice(0, 5);
    if (value[0] === 0) {
      const id = new DataView(value.buffer).getUint32(1);
      floor.asked.get(id)?.();
      floor.asked.delete(id);
      return;
    }
    if (value[0] === 2) await floor.commit(value);
    value.set([0, ...head.slice(1)]);
    // After a commit, the head is enough of an answer.
    channel.send(head[0] === 2 ? value.slice(0, 5) : value);
  };
  const listen = (channel: RTCDataChannel): RTCDataChannel => {
    channel.binaryType = 'arraybuffer';
    channel.addEventListener(
      'message',
      ({ data }: MessageEvent<ArrayBuffer>) => void answer(channel, new Uint8Array(data)),
    );
    return channel;
  };
  const channel = new Promise<RTCDataChannel>((resolve) => {
    if (offer === undefined) {
      const mine = listen(connection.createDataChannel('floor'));
      mine.addEventListener('open', () => resolve(mine));
    } else {
      connection.addEventListener('datachannel', ({ channel: theirs }) => resolve(listen(theirs)));
    }
  });
  floor.links.push({ connection, channel });
  if (offer !== undefined) await connection.setRemoteDescription(offer);
  const gathered = new Promise<void>((resolve) => {
    connection.addEventListener('icecandidate', ({ candidate }) => candidate ?? resolve());
  });
  await connection.setLocalDescription();
  await gathered;
  const { type, sdp } = connection.localDescription ?? { type: 'rollback', sdp: '' };
  return { type, sdp };
}

/**
 * Milliseconds of this many requests, one after the other. `round trip` asks one other tab. `get` takes the faster
 * answer of two. `put` commits in this tab and in both others, and waits for its own commit and the first answer.
 */
export function bare(
  page: Page,
  request: 'round trip' | 'get' | 'put',
  count: number,
  bytes: number,
): Promise<number[]> {
  return page.evaluate(
    async ([request, count, bytes]) => {
      const times: number[] = [];
      while (times.length < count) {
        const value = crypto.getRandomValues(new Uint8Array(bytes));
        const start = performance.now();
        if (request === 'put') await Promise.all([floor.ask('commit', value, 2), floor.commit(value)]);
        else await floor.ask('echo', value, request === 'get' ? 2 : 1);
        times.push(performance.now() - start);
      }
      return times;
    },
    [request, count, bytes] as const,
  );
}
