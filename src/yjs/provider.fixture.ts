/** Documents on the rings of `store.fixture.ts`. Client ids and the names of long updates are counted, so that a failure can be repeated. */
import { afterEach, beforeEach, vi } from 'vitest';
import { Doc } from 'yjs';
import type { ByteStore, Store } from '../index.ts';
import { internalsOf } from '../store/internals.ts';
import { type CartItems, open, within } from '../store/store.fixture.ts';
import type { MemoryDisk } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { type ProviderOptions, TabringProvider } from './index.ts';

let count = 0;

beforeEach(() => {
  count = 0;
  const random = crypto.getRandomValues.bind(crypto);
  vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) => {
    if (!(array instanceof Uint8Array) || array.length !== 12) return random(array);
    new DataView(array.buffer).setUint32(0, ++count);
    return array;
  });
});
afterEach(() => void vi.restoreAllMocks());

export function newDoc(): Doc {
  const doc = new Doc();
  doc.clientID = 3_000_000_000 + ++count;
  return doc;
}

/** `bytes` replaces methods of the store, to watch or break them. */
export async function editorOf(
  store: Store<CartItems>,
  bytes: Partial<ByteStore> = {},
  doc = newDoc(),
  options: ProviderOptions = {},
) {
  const { view, closed } = store;
  const { get, put, watchPrefix, delete: remove } = store.bytes;
  const changed = {
    '~internals': internalsOf(store),
    view,
    closed,
    addEventListener: store.addEventListener.bind(store),
  };
  const given =
    Object.keys(bytes).length === 0
      ? store
      : { ...changed, bytes: { get, put, watchPrefix, delete: remove, ...bytes } };
  const provider = new TabringProvider(given, 'notes', doc, options);
  const errors: Error[] = [];
  provider.on('error', (error) => errors.push(error));
  await within(provider.whenSynced);
  const text = doc.getText();
  /** Each character is an edit with a batch of its own. */
  const type = async (characters: string, at = text.length): Promise<void> => {
    for (const [offset, character] of [...characters].entries()) {
      text.insert(Math.min(at + offset, text.length), character);
      await within(provider.flush());
    }
  };
  return { store, doc, text, provider, errors, type, read: (): string => text.toString() };
}

export type Editor = Awaited<ReturnType<typeof editorOf>>;

/** The text that a tab shows if it opens this disk without a network. No store may have the disk open. */
export async function textOn(disk: MemoryDisk): Promise<string> {
  const store = await open(new MemoryHub(), disk);
  const { read } = await editorOf(store);
  await within(store.close());
  return read();
}

/** The bytes of all values on a disk. */
export const valueBytesOn = ({ keys }: MemoryDisk): number =>
  [...keys.values()].flatMap(({ values }) => [...values.values()]).reduce((sum, { length }) => sum + length, 0);

/** A text of this length in which no part looks like another. */
export const longText = (length: number, mark = 'x'): string =>
  Array.from({ length: length / 10 }, (_, at) => `${mark}${at}`.padEnd(10)).join('');
