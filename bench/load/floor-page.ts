/**
 * A bare tab that does what the platform must for N = 3 and R = W = 2: messages as long as Tabring's, and a strict commit with a record
 * for each replica. It works in rounds, like a busy node. It has no versions, parses no values, and handles no failure.
 */
import { linkTabs } from './floor-links.ts';
import { offerLoad } from './open-loop.ts';

const types = { store: 0, stored: 1, fetch: 2, fetched: 3 };
/** The bytes of a message, by its type. It begins with its type and its request's id. */
const lengths = [450, 25, 35, 400];
const lengthOf = (type: number): number => lengths[type] ?? 1;
const [n, quorum] = [3, 2];
/** The pause of a busy node of Tabring. */
const pauseMs = 60;
const frameMessages = 500;

interface Tab {
  /** Undefined for this tab. */
  readonly channel?: RTCDataChannel;
  readonly queue: (readonly [type: number, id: number])[];
}

const self: Tab = { queue: [] };
const tabs = [self];
const calls = new Map<number, { missing: number; readonly resolve: () => void }>();
const uncommitted: (readonly [from: Tab, id: number])[] = [];
const frame = new DataView(new ArrayBuffer(frameMessages * Math.max(...lengths)));
let lastId = 0;
let isWorking = false;

const opening = indexedDB.open(crypto.randomUUID());
opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('entries'));
await new Promise((resolve) => opening.addEventListener('success', resolve));

function commit(records: number): Promise<unknown> {
  const transaction = opening.result.transaction('entries', 'readwrite', { durability: 'strict' });
  const entries = transaction.objectStore('entries');
  for (let at = 0; at < records; at++) entries.put(new Uint8Array(lengthOf(types.store)), crypto.randomUUID());
  transaction.commit();
  return new Promise((resolve) => transaction.addEventListener('complete', resolve));
}

function send(to: Tab, type: number, id: number): void {
  if (to === self) take(self, type, id);
  else to.queue.push([type, id]);
}

function take(from: Tab, type: number, id: number): void {
  if (type === types.store) uncommitted.push([from, id]);
  else if (type === types.fetch) send(from, types.fetched, id);
  else {
    const call = calls.get(id);
    if (call === undefined || --call.missing > 0) return;
    calls.delete(id);
    call.resolve();
  }
}

function flush({ channel, queue }: Tab): void {
  while (queue.length > 0) {
    let at = 0;
    for (const [type, id] of queue.splice(0, frameMessages)) {
      frame.setUint8(at, type);
      frame.setUint32(at + 1, id);
      at += lengthOf(type);
    }
    channel?.send(new Uint8Array(frame.buffer, 0, at));
  }
}

/** Each round commits, sends a frame to each peer, and pauses. */
async function work(): Promise<void> {
  if (isWorking) return;
  isWorking = true;
  while (uncommitted.length > 0 || tabs.some(({ queue }) => queue.length > 0)) {
    const writes = uncommitted.splice(0);
    if (writes.length > 0) await commit(writes.length);
    for (const [from, id] of writes) send(from, types.stored, id);
    for (const tab of tabs) flush(tab);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  isWorking = false;
}

/** Asks so many of N random owners. If this tab is one, it comes first. */
function ask(type: number, count: number): Promise<void> {
  const first = Math.floor(Math.random() * tabs.length);
  const owners = [...tabs, ...tabs].slice(first, first + n).sort((a, b) => Number(b === self) - Number(a === self));
  return new Promise((resolve) => {
    calls.set(++lastId, { missing: quorum, resolve });
    for (const owner of owners.slice(0, count)) send(owner, type, lastId);
    void work();
  });
}

linkTabs((channel) => {
  const peer: Tab = { channel, queue: [] };
  tabs.push(peer);
  channel.addEventListener('message', ({ data }: MessageEvent<ArrayBuffer>) => {
    const bytes = new DataView(data);
    for (let at = 0; at < data.byteLength; at += lengthOf(bytes.getUint8(at)))
      take(peer, bytes.getUint8(at), bytes.getUint32(at + 1));
    void work();
  });
});

offerLoad({ tabs: () => tabs.length, get: () => ask(types.fetch, quorum), put: () => ask(types.store, n) });
