/** Devices with files, in the simulated time of the store's tests. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { afterEach, beforeEach, vi } from 'vitest';
import { allChunks } from '../core/file-keys.ts';
import type { Store, StoreOptions } from '../index.ts';
import { type CartItems, newDisk, open, optionsOn, until, within } from '../store/store.fixture.ts';
import { type MemoryDisk, MemoryHub, MemoryStorage } from '../testing/index.ts';
import type { FileReference, Files } from './api.ts';
import { chunkBytes } from './limits.ts';
import { openFiles } from './open-files.ts';

// The real digest runs on another thread, while simulated time would race ahead.
beforeEach(() => {
  vi.spyOn(crypto.subtle, 'digest').mockImplementation(async (_, bytes) => sha256(bytes as Uint8Array).slice().buffer);
});
afterEach(() => vi.restoreAllMocks());

export interface Device {
  readonly store: Store<CartItems>;
  readonly files: Files;
  readonly disk: MemoryDisk;
}

type Options = Partial<StoreOptions<CartItems>>;

export async function device(hub: MemoryHub, disk = newDisk(), options: Options = {}): Promise<Device> {
  const store = await open(hub, disk, options);
  return { store, files: openFiles(store), disk };
}

export const keeperOn = (hub: MemoryHub, disk = newDisk(), options: Options = {}) =>
  open(hub, disk, { ...options, zone: 'tabring-kept:keeper', join: 'now' });

/** Options for a node whose bulk lanes share an uplink of this speed. If its transport stops, what has not left is lost. */
export function withBandwidth(hub: MemoryHub, disk: MemoryDisk, mbits: number, traffic = { bytes: 0 }): Options {
  const { ports } = optionsOn(hub, disk);
  const transport = hub.transport();
  const send = transport.send.bind(transport);
  let freeAt = 0;
  transport.send = (peer, given, lane) => {
    const [bytes, now] = [given.slice(), performance.now()];
    traffic.bytes += bytes.length;
    if (lane === 'bulk') freeAt = Math.max(freeAt, now) + bytes.length / (125 * mbits);
    setTimeout(() => send(peer, bytes, lane), 30 + (lane === 'bulk' ? freeAt - now : 0));
  };
  return { ports: { ...ports, transport, storage: new MemoryStorage(disk) } };
}

/** Members that have met. */
export async function room(size: number, hub = new MemoryHub()) {
  const devices: Device[] = [];
  for (let count = 0; count < size; count++) devices.push(await device(hub, undefined, { join: 'now' }));
  await until(() => new Set(devices.map(({ store }) => store.view().ring.hash)).size === 1);
  await pass(3000);
  const [a, b = a, c = a] = devices as [Device, ...Device[]];
  return { hub, devices, a, b, c };
}

export const close = (...devices: { store: Store<CartItems> }[]) =>
  within(Promise.all(devices.map(({ store }) => store.close())));

export const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** No two chunks are equal. `chunks` may be a fraction. */
export function photo(chunks = 2.5, seed = 1): File {
  const bytes = new Uint8Array(Math.round(chunks * chunkBytes));
  for (let at = 0; at < bytes.length; at += 997) bytes[at] = (at + seed) % 251;
  return new File([bytes], 'receipt.jpg', { type: 'image/jpeg' });
}

export const digestOf = async (blob: Blob): Promise<string> =>
  bytesToHex(sha256(new Uint8Array(await blob.arrayBuffer())));

export const digestAt = async ({ files }: Device, file: FileReference): Promise<string> =>
  digestOf(await within(files.get(file)));

/** The `reason` of the call's FileError, or whatever else it ends with. */
export const reasonOf = (call: Promise<unknown>): Promise<unknown> =>
  within(call.catch((error) => (error?.name === 'FileError' ? error.reason : error)));

/** The keys of chunks whose bytes are on the disk. */
export const chunksOn = (disk: MemoryDisk): string[] =>
  [...disk.keys].flatMap(([key, { values }]) => (key.startsWith(allChunks) && values.size > 0 ? [key] : []));

/** A file whose chunks from `index` on can be read only after `resume`. */
export function stalling(file: File, index: number): { file: File; resume(): void } {
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => {
    resume = resolve;
  });
  const slice = file.slice.bind(file);
  vi.spyOn(file, 'slice').mockImplementation((start = 0, end) => {
    const part = slice(start, end);
    if (start < index * chunkBytes) return part;
    return { arrayBuffer: () => resumed.then(() => part.arrayBuffer()) } as Blob;
  });
  return { file, resume };
}
