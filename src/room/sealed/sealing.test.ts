import { hkdfSync } from 'node:crypto';
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { describe, expect, test, vi } from 'vitest';
import { limits } from '../../core/limits.ts';
import {
  createSealedSecret,
  DecodeError,
  exportRoom,
  type ImportOptions,
  importRoom,
  keeperSecretOf,
  openCollection,
  openPresence,
  type Store,
  ValueTooLargeError,
} from '../../index.ts';
import { type CartItems, idOf, newDisk, open, optionsOn, ring, until, within } from '../../store/store.fixture.ts';
import { type MemoryDisk, MemoryHub } from '../../testing/index.ts';
import { withNextEpoch } from '../secret/sealed-secret.ts';
import { sealingOf } from './sealing.ts';

const secret = createSealedSecret();
const text = 'a surprise party';
const storedName = (key: string): string => sealingOf({ secret, room: 'test' }).names.stored(key);
const bytesOf = (value: string): Uint8Array => new TextEncoder().encode(value);
const valuesOn = (disk: MemoryDisk, key: string): Buffer[] =>
  Array.from(disk.keys.get(key)?.values.values() ?? [], (value) => Buffer.from(value));

async function all<T>(source: AsyncIterable<T>): Promise<T[]> {
  const items: T[] = [];
  for await (const item of source) items.push(item);
  return items;
}

const fileOf = async (store: Store<CartItems>): Promise<string> => (await within(all(exportRoom(store)))).join('');

async function effectsOf(store: Store<CartItems>, file: string, options: ImportOptions = {}): Promise<unknown[]> {
  const outcomes = await within(all(importRoom(store, file, options)));
  return outcomes.map((outcome) => (outcome.status === 'fulfilled' ? outcome.effect : outcome.reason));
}

/** Two tabs and a node that cannot read. `sent` has all that the first tab sends. */
async function keptRoom(whole: string | undefined = secret) {
  const [hub, disk, sent] = [new MemoryHub(), newDisk(), [] as Buffer[]];
  const transport = hub.transport();
  const { send } = transport;
  transport.send = (peer, message, lane) => {
    sent.push(Buffer.from(message));
    send(peer, message, lane);
  };
  const a = await open(hub, undefined, {
    ...(whole && { secret: whole }),
    ports: { ...optionsOn(hub).ports, transport },
  });
  const b = await open(hub, undefined, whole ? { secret: whole } : {});
  const keeper = await open(hub, disk, whole ? { secret: keeperSecretOf(whole) } : {});
  await until(() => new Set([a, b, keeper].map((store) => store.view().ring.hash)).size === 1);
  return { hub, a, b, keeper, disk, sent };
}

describe('[SEAL-2] a sealed room', () => {
  test('has values as a nonce and XChaCha20-Poly1305, with a key by HKDF and the name of the key as associated data', () => {
    const { values } = sealingOf({ secret, app: 'shop', room: 'kitchen' });
    const info = JSON.stringify(['sealed values', 'shop', 'kitchen']);
    const key = new Uint8Array(hkdfSync('sha256', secret.slice(-43), 'tabring/1', info, 32));
    const sealed = values.seal('cart', bytesOf(text));
    const opened = xchacha20poly1305(key, sealed.slice(0, 24), bytesOf('cart')).decrypt(sealed.slice(24));
    expect(opened).toEqual(bytesOf(text));
    expect(values.seal('cart', bytesOf(text))).not.toEqual(sealed);
    expect(() => values.open('other', sealed)).toThrow(/damaged/);
  });

  test.each([
    ['sends and stores no text of a value, an item or a presence', secret, false],
    ['differs in that from an ordinary room', '', true],
  ])('%s', async (_, whole, isPlain) => {
    const { a, b, disk, sent } = await keptRoom(whole);
    await within(a.put('cart', [`${text} put`], { w: 3 }));
    await within(all(a.putMany([1, 2].map((at) => [`many/${at}`, [`${text} many`]] as const))));
    const [mine, theirs] = await within(Promise.all([openCollection(a, 'todo/'), openCollection(b, 'todo/')]));
    await within(mine.set('one', { title: `${text} item` }));
    openPresence(a).set({ name: `${text} presence` });
    const presence = openPresence(b);
    await until(() => theirs.get('one') !== undefined && presence.snapshot().has(idOf(a)));

    expect(theirs.get('one')).toEqual({ title: `${text} item` });
    expect(presence.snapshot().get(idOf(a))).toEqual({ name: `${text} presence` });
    expect((await within(b.get('many/1'))).values).toEqual([[`${text} many`]]);
    expect((await within(b.watch('cart')[Symbol.asyncIterator]().next())).value.values).toEqual([[`${text} put`]]);
    const replicas = await within(b.inspect('cart', { values: true }));
    const shown = { value: [`${text} put`], bytes: `["${text} put"]`.length };
    expect(replicas.map(({ versions }) => versions)).toMatchObject([[shown], [shown], [shown]]);
    for (const kind of ['put', 'many', 'item', 'presence'])
      expect(Buffer.concat(sent).includes(`${text} ${kind}`), kind).toBe(isPlain);
    expect(valuesOn(disk, isPlain ? 'cart' : storedName('cart')).map((value) => value.includes(text))).toEqual([
      isPlain,
    ]);
  });

  test('takes an empty value, a full MiB and a full presence, and no more', async () => {
    const { a, b } = await keptRoom();
    for (const length of [0, limits.valueBytes]) {
      const value = Buffer.alloc(length, 7);
      await within(a.bytes.put(`of ${length}`, value, { w: 3 }));
      const { values } = await within(b.bytes.get(`of ${length}`, { r: 3 }));
      expect(values.map((read) => value.equals(read))).toEqual([true]);
    }
    await expect(a.bytes.put('long', new Uint8Array(limits.valueBytes + 1))).rejects.toThrow(ValueTooLargeError);
    const state = { name: 'x'.repeat(limits.presenceBytes - '[["",{"name":""}]]'.length) };
    openPresence(a).set(state);
    const presence = openPresence(b);
    await until(() => presence.snapshot().has(idOf(a)));
    expect(presence.snapshot().get(idOf(a))).toEqual(state);
  });

  test('takes the file of an ordinary room and gives it back, and a second import changes nothing', async () => {
    const [ordinary, sealed] = [await ring(1), await ring(2, { secret })];
    await within(ordinary.a.put('cart', [text]));
    await within(ordinary.a.put('cart', ['a sibling']));
    const file = await fileOf(ordinary.a);
    expect(await effectsOf(sealed.a, file)).toEqual(['added']);
    const stored = () => sealed.disks.map((disk) => valuesOn(disk, storedName('cart')));
    const before = stored();
    expect(before.flat()).toHaveLength(4);
    expect(await effectsOf(sealed.b, file)).toEqual(['same']);
    expect(stored()).toEqual(before);
    expect(Buffer.concat(before.flat()).includes(text)).toBe(false);
    const roomId = /"id":"[^"]+"/;
    expect((await fileOf(sealed.b)).replace(roomId, '')).toBe(file.replace(roomId, ''));
  });
});

test("[SEAL-1] a store with a keeper's secret lists keys, and says why it cannot read or write", async () => {
  const { a, keeper } = await keptRoom();
  await within(a.put('cart', [text]));
  expect(await within(all(keeper.keys()))).toEqual([storedName('cart')]);
  await expect(within(keeper.get(storedName('cart')))).rejects.toThrow(/cannot be decrypted.*keeper's secret/);
  await expect(keeper.put('cart', [])).rejects.toThrow(/keeper's secret/);
  expect(() => openPresence(keeper).set({})).toThrow(/keeper's secret/);
});

test('[SEAL-4] a later secret reads what an earlier one has written offline', async () => {
  const { a, disks } = await ring(1, { secret });
  await within(a.put('cart', [text]));
  await a.close();
  const later = await open(new MemoryHub(), disks[0], { secret: withNextEpoch(withNextEpoch(secret)) });
  expect((await within(later.get('cart'))).values).toEqual([[text]]);
});

describe('a value that does not decrypt', () => {
  /** The stranger has no secret, so it writes plaintext, as a faulty keeper might. */
  async function withBadItem() {
    const { hub, a } = await ring(1, { secret });
    const stranger = await open(hub);
    await within(a.bytes.put('todo/good', bytesOf('{"title":"tea"}')));
    await within(stranger.bytes.put(storedName('todo/bad'), bytesOf('{"title":"forged"}')));
    return { a, stranger };
  }

  test('is a DecodeError, whose context replaces it', async () => {
    const { a } = await withBadItem();
    const error = await within(a.get('todo/bad')).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(DecodeError);
    expect(error.message).toMatch(/^1 of 1 values of "todo\/bad" cannot be decrypted/);
    await within(a.put('todo/bad', ['mended'], { context: error.context }));
    expect((await within(a.get('todo/bad'))).values).toEqual([['mended']]);
  });

  test('is left out of a list and reported, and can be set or deleted', async () => {
    const { a, stranger } = await withBadItem();
    const onError = vi.fn();
    const todos = await within(openCollection(a, 'todo/', { onError }));
    await until(() => todos.snapshot().status === 'live');
    expect([...todos.snapshot().items.keys()]).toEqual(['good']);
    expect([...todos.invalid().keys()]).toEqual(['bad']);
    expect(onError.mock.calls).toEqual([
      [expect.objectContaining({ message: expect.stringMatching(/decrypt/) }), 'bad'],
    ]);

    await within(stranger.bytes.put(storedName('todo/good'), bytesOf('{"title":"forged"}')));
    await until(() => onError.mock.calls.length === 2);
    expect(onError).toHaveBeenLastCalledWith(expect.any(DecodeError), 'good');
    expect(todos.get('good')).toEqual({ title: 'tea' });

    await within(todos.patch('good', { done: true }));
    expect((await within(a.bytes.get('todo/good'))).values).toHaveLength(1);
    await within(todos.delete('bad'));
    expect(todos.invalid().size).toBe(0);
  });

  test('has a line with its error in an export, and an import can restore its key', async () => {
    const { a } = await withBadItem();
    expect((await fileOf(a)).split('\n')).toEqual([
      expect.stringMatching(/"todo\/bad","error":.*cannot be decrypted/),
      expect.stringContaining('tea'),
      '',
    ]);
    expect(await effectsOf(a, '{"key":"todo/bad","value":["mended"]}\n', { restore: true })).toEqual(['replaced']);
    expect((await within(a.get('todo/bad'))).values).toEqual([['mended']]);
  });

  test('leaves a tab out of presence', async () => {
    const { hub, a, b } = await ring(2, { secret });
    openPresence(await open(hub)).set({ name: 'forged' });
    openPresence(b).set({ name: 'Ada' });
    const presence = openPresence(a);
    await vi.advanceTimersByTimeAsync(2000);
    expect([...presence.snapshot().values()]).toEqual([{ name: 'Ada' }]);
  });
});
