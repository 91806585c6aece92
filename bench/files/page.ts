/** The measured page. It sends a file by `tabring/files`, or over a bare data channel with bare commits. */
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { chunkBytes } from '../../src/files/limits.ts';
import { openCollection, openStore } from '../../src/index.ts';
import { meshOf } from '../peers/floor-mesh.ts';

export type Way = 'floor' | 'tabring';

export interface FilePage {
  isLinked(): boolean;
  /** Makes the file that `send` sends. */
  prepare(bytes: number): void;
  /** Resolves with the wall time at which it began. */
  send(way: Way): Promise<number>;
  /** Resolves with the wall time at which this tab has the next file as a Blob, and the longest way of an edit meanwhile, in ms. */
  receive(way: Way, bytes: number): Promise<{ at: number; editMs: number }>;
}

declare global {
  var filePage: FilePage;
}

const messageBytes = 65_536;
const bufferedMost = 1_048_576;
const editEveryMs = 200;

const query = new URLSearchParams(location.hash.slice(1));
const store = await openStore({ room: 'files', signaling: `${query.get('signaling')}`, join: 'now' });
const items = await openCollection<{ photo?: FileReference; at?: number }>(store, 'item/');
const files = openFiles(store);
if (query.has('holdAll')) await files.holdAll();
const channels = meshOf('files', `${query.get('topics')}`, (channel) => {
  channel.binaryType = 'arraybuffer';
  channel.bufferedAmountLowThreshold = bufferedMost / 2;
});
const database = await new Promise<IDBDatabase>((resolve) => {
  const opening = indexedDB.open('floor');
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('chunks', { autoIncrement: true }));
  opening.addEventListener('success', () => resolve(opening.result));
});
let blob = new Blob();

function commit(chunk: ArrayBuffer[]): Promise<unknown> {
  const transaction = database.transaction('chunks', 'readwrite', { durability: 'strict' });
  transaction.objectStore('chunks').put(chunk);
  return new Promise((resolve) => transaction.addEventListener('complete', resolve));
}

async function sendBare(): Promise<void> {
  const [channel] = channels() as [RTCDataChannel];
  const commits: Promise<unknown>[] = [];
  for (let start = 0; start < blob.size; start += chunkBytes) {
    const chunk = await blob.slice(start, start + chunkBytes).arrayBuffer();
    commits.push(commit([chunk]));
    if (channel.bufferedAmount > bufferedMost)
      await new Promise((resolve) => channel.addEventListener('bufferedamountlow', resolve, { once: true }));
    for (let at = 0; at < chunk.byteLength; at += messageBytes) channel.send(chunk.slice(at, at + messageBytes));
  }
  await Promise.all(commits);
}

function receiveBare(bytes: number): Promise<Blob> {
  const [channel] = channels() as [RTCDataChannel];
  const parts: Promise<Blob>[] = [];
  const messages: ArrayBuffer[] = [];
  let received = 0;
  return new Promise((resolve) => {
    channel.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
      messages.push(data);
      received += data.byteLength;
      if (received % chunkBytes !== 0 && received < bytes) return;
      const chunk = messages.splice(0);
      parts.push(commit(chunk).then(() => new Blob(chunk)));
      if (received === bytes) resolve(Promise.all(parts).then((all) => new Blob(all)));
    };
  });
}

async function sendByFiles(): Promise<void> {
  const edits = setInterval(() => void items.set('edit', { at: Date.now() }), editEveryMs);
  const photo = await files.put(blob).finally(() => clearInterval(edits));
  await items.set('card', { photo });
}

async function receiveByFiles(sawEdit: (ms: number) => void): Promise<Blob> {
  const before = items.get('card')?.photo?.id;
  let lastEdit = items.get('edit')?.at;
  let stop = (): void => undefined;
  const photo = await new Promise<FileReference>((resolve) => {
    stop = items.subscribe(() => {
      const { at } = items.get('edit') ?? {};
      if (at !== undefined && at !== lastEdit) sawEdit(Date.now() - at);
      lastEdit = at;
      const { photo } = items.get('card') ?? {};
      if (photo && photo.id !== before) resolve(photo);
    });
  });
  return files.get(photo).finally(stop);
}

globalThis.filePage = {
  isLinked: () => channels().length === 1 && store.view().members.filter(({ status }) => status === 'up').length === 2,
  prepare(bytes) {
    // Random, since IndexedDB compresses values.
    const parts = Array.from({ length: Math.ceil(bytes / 50_000) }, () =>
      crypto.getRandomValues(new Uint8Array(50_000)),
    );
    blob = new Blob(parts).slice(0, bytes);
  },
  async send(way) {
    await blob.slice(-1).arrayBuffer();
    const began = Date.now();
    await (way === 'floor' ? sendBare() : sendByFiles());
    return began;
  },
  async receive(way, bytes) {
    const edits = [0];
    const { size } = await (way === 'floor' ? receiveBare(bytes) : receiveByFiles((ms) => edits.push(ms)));
    if (size !== bytes) throw new Error(`${size} of ${bytes} bytes have arrived`);
    return { at: Date.now(), editMs: Math.max(...edits) };
  },
};
