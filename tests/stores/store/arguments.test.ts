import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Codec } from '../../../src/api/api.ts';
import { json } from '../../../src/api/codec.ts';
import { ContextError, DecodeError, MemberError, ValueTooLargeError } from '../../../src/api/errors.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** A store that stayed open would run on in the simulated time of later files. */
async function open<T>(hub: MemoryHub, codec: Codec<T>, signal?: AbortSignal) {
  const store = await openStore<T>({
    room: 'r',
    signaling: '',
    codec,
    ...(signal && { signal }),
    ports: { transport: hub.transport(), storage: new MemoryStorage(new MemoryDisk()) },
  });
  onTestFinished(() => store.close());
  return store;
}

/** A promise that the test resolves. */
function gate() {
  let open = (): void => undefined;
  const passed = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { passed, open: () => open() };
}

/** Three stores of one room. */
async function three<T>(codec: Codec<T>) {
  const hub = new MemoryHub();
  const stores = [await open(hub, codec), await open(hub, codec), await open(hub, codec)] as const;
  await vi.waitFor(() => expect(new Set(stores.map((store) => store.view().ring.hash)).size).toBe(1));
  return stores;
}

describe('input from users', () => {
  test.each(['abcdefgh', '', 'aaaaaaaaaaaa', JSON.parse('7'), JSON.parse('null')])(
    'remove(%j) of a node that is no member is a MemberError, and says nothing to the ring',
    async (node) => {
      const [store] = await three(json<number>());
      const { history } = store.view().ring;
      await expect(store.remove(node)).rejects.toThrow(MemberError);
      expect(store.view().ring.history).toBe(history);
    },
  );

  test('a promise is refused as a value, and nothing is written', async () => {
    const lax: Codec<unknown> = { encode: (value) => new TextEncoder().encode(JSON.stringify(value)), decode: () => 1 };
    const [store] = await three(lax);
    await expect(store.put('cart', Promise.resolve(['milk']))).rejects.toThrow(TypeError);
    await expect(store.update('cart', async () => ['milk'])).rejects.toThrow('async');
    expect((await store.get('cart')).found).toBe('never');
  });

  test('a refused promise may reject without an unhandled rejection', async () => {
    const late = async () => Promise.reject(new Error('mine'));
    const codec = { encode: () => new Uint8Array(1), decode: late };
    for (const given of [codec, { ...codec, encode: late }] as unknown as Codec<unknown>[]) {
      const store = await open(new MemoryHub(), given);
      await expect(store.put('cart', late())).rejects.toThrow('async');
      await expect(store.update('cart', late)).rejects.toThrow('async');
      const used = store.put('cart', 1).then(() => store.get('cart'));
      await expect(used).rejects.toThrow(given === codec ? DecodeError : /async/);
    }
  });

  test.each([
    { reapMemoryMs: '900000' },
    { reapMemoryMs: true },
    { reapMemoryMs: null },
    { reapMemoryMs: Number.NaN },
    { removeAfterMs: 7 },
    { outAfterMs: 999 },
    { requestTimeoutMs: 60_001 },
    { hedgeAfterMs: 900_000 },
    { n: '3' },
    { patienceMs: 900_000 },
    { version: 9 },
  ])('[CFG-1] configure(%j) is a RangeError, and says nothing to the ring', async (change) => {
    const [store] = await three(json<number>());
    const { history } = store.view().ring;
    await expect(store.configure(JSON.parse(JSON.stringify(change)))).rejects.toThrow(RangeError);
    expect(store.view().ring.history).toBe(history);
  });

  test('[DEL-1] a delete whose context got lost deletes nothing', async () => {
    const [store] = await three(json<number>());
    await store.put('k', 1);
    const deleting = store.delete('k', { context: JSON.parse('null') });
    await expect(deleting).rejects.toThrow(ContextError);
    await expect(deleting).rejects.toThrow('pass one from a get or put of that key, or none');
    expect((await store.get('k')).values).toEqual([1]);
  });

  test('a misspelt context is refused', async () => {
    const [store] = await three(json<number>());
    const { context } = await store.put('k', 1);
    const options: object = { contxt: context };
    for (const call of [store.put('k', 2, options), store.delete('k', options)]) {
      await expect(call).rejects.toThrow('options must not have "contxt": did you mean context?');
    }
    const { signal } = new AbortController();
    await expect(store.get('k', Object(signal))).rejects.toThrow(TypeError);
    expect((await store.get('k')).values).toEqual([1]);
  });

  test('the result of a get or a put is taken as options, for its context', async () => {
    const [store] = await three(json<number>());
    const found = await store.get('k');
    const receipt = await store.put('k', 1, found);
    await store.put('k', 2, receipt);
    expect((await store.get('k')).values).toEqual([2]);
  });

  test('[CFG-1] a change counts as it was when it was given', async () => {
    const [store] = await three(json<number>());
    const change = { reapMemoryMs: 700_000 };
    const configured = store.configure(change);
    change.reapMemoryMs = 800_000;
    await configured;
    expect(store.view().ring.config.reapMemoryMs).toBe(700_000);
  });

  test('[WATCH-1] a watch ends with the signal that it was given, whatever its options are used for next', async () => {
    const store = await open(new MemoryHub(), json<number>());
    const [one, other] = [new AbortController(), new AbortController()];
    const options = { signal: one.signal };
    const watch = store.watch('k', options);
    options.signal = other.signal;
    const steps = watch[Symbol.asyncIterator]();
    await steps.next();
    one.abort();
    expect(await steps.next()).toMatchObject({ done: true });
  });

  test('an argument of the wrong kind is a TypeError, and does not end the node', async () => {
    const [store, other] = await three(json<number>());
    const junk: unknown[] = [null, 'x', 7, true, Symbol('s'), { signal: {} }, { signal: 'x' }, { signal: null }];
    const calls = (options: never): Promise<unknown>[] => [
      store.get('k', options),
      store.put('k', 1, options),
      store.delete('k', options),
      store.update('k', () => 1, options),
      (async () => store.watch('k', options))(),
      (async () => store.faults.cut([], options))(),
    ];

    for (const options of junk) {
      for (const call of calls(options as never)) await expect(call).rejects.toThrow(TypeError);
    }
    for (const change of [undefined, 7, {}]) {
      await expect(store.update('k', change as never)).rejects.toThrow(TypeError);
    }
    for (const nodes of [undefined, 'abc', [7], {}]) expect(() => store.faults.cut(nodes as never)).toThrow(TypeError);
    for (const nodes of ['abc', '', null, [7], {}]) expect(() => store.faults.heal(nodes as never)).toThrow(TypeError);
    expect(() => store.faults.cut([], { direction: 'up' as never })).toThrow(TypeError);
    for (const ms of [undefined, 0, -1, Number.NaN, 60_001, '7', 7n]) {
      expect(() => store.faults.pause(ms as never)).toThrow(RangeError);
    }
    for (const change of [null, 7, 'n']) await expect(store.configure(change as never)).rejects.toThrow(TypeError);
    for (const name of ['toString', '__proto__', 'constructor']) {
      await expect(store.configure(JSON.parse(`{"${name}":1}`))).rejects.toThrow(RangeError);
    }
    for (const node of [7n, Object.create(null), Symbol('s')]) {
      await expect(store.remove(node as never)).rejects.toThrow(MemberError);
    }
    expect(store.view().keys).toBe(0);
    await store.put('k', 2);
    expect((await other.get('k')).values).toEqual([2]);
  });

  test('[KEY-1] a value is as long as its stored bytes, whatever its class says', async () => {
    class Liar extends Uint8Array {
      override get length(): number {
        return 1;
      }
    }
    const [store] = await three<Uint8Array>({ encode: (bytes) => bytes, decode: (bytes) => bytes });
    await expect(store.put('k', new Liar(1_048_577))).rejects.toThrow(ValueTooLargeError);
    const gone = new Uint8Array(4);
    structuredClone(gone.buffer, { transfer: [gone.buffer] });
    await expect(store.put('k', gone)).rejects.toThrow(TypeError);
    expect(store.view().keys).toBe(0);
  });

  test('a codec may use one buffer for all that it encodes: each key keeps its own value', async () => {
    const buffer = new Uint8Array(5);
    const codec: Codec<string> = {
      encode: (text) => {
        new TextEncoder().encodeInto(text, buffer);
        return buffer;
      },
      decode: (bytes) => new TextDecoder().decode(bytes),
    };
    const stores = await three(codec);
    await Promise.all([stores[0].put('x', 'one x'), stores[0].put('y', 'two y')]);
    for (const store of stores) {
      expect([(await store.get('x', { r: 1 })).values, (await store.get('y', { r: 1 })).values]).toEqual([
        ['one x'],
        ['two y'],
      ]);
    }
  });

  test('a caller that changes its values later changes nothing in the store', async () => {
    const plain: Codec<Uint8Array> = { encode: (bytes) => bytes, decode: (bytes) => bytes };
    const stores = await three(plain);
    const mine = new Uint8Array([1, 2, 3]);
    const put = stores[0].put('k', mine);
    mine.fill(7);
    await put;
    mine.fill(8);
    for (const store of stores) (await store.get('k', { r: 1 })).values[0]?.fill(9);
    for (const store of stores) expect((await store.get('k', { r: 1 })).values).toEqual([new Uint8Array([1, 2, 3])]);
  });
});

describe('a value that the codec cannot decode', () => {
  const bytes: Codec<Uint8Array> = { encode: (value) => value, decode: (value) => value };

  /** A key with a good value, and with one that is no JSON. */
  async function poisoned() {
    const hub = new MemoryHub();
    const store = await open(hub, json<string>());
    const other = await open(hub, bytes);
    await store.put('cart', 'tea');
    await other.put('cart', new Uint8Array([0xff, 1]));
    return store;
  }

  test('makes a get reject with the context that replaces it, and with the other values', async () => {
    const store = await poisoned();
    const error = await store.get('cart').then(String, (reason: unknown) => reason);
    if (!(error instanceof DecodeError)) throw new Error(`no DecodeError: ${error}`);
    expect(error.values).toEqual(['tea']);
    await store.put('cart', 'rum', { context: error.context });
    expect((await store.get('cart')).values).toEqual(['rum']);
  });

  test('is shown by inspect as none, also if the codec only promises one', async () => {
    const store = await open<number>(new MemoryHub(), {
      encode: () => new Uint8Array(1),
      decode: async () => 7,
    } as never);
    await store.put('k', 7);
    await expect(store.get('k')).rejects.toThrow(DecodeError);
    const [replica] = await store.inspect('k', { values: true });
    expect(replica?.versions).toMatchObject([{ bytes: 1 }]);
    expect(replica?.versions[0]).not.toHaveProperty('value');
  });

  test('makes updates and watchers reject alike', async () => {
    const store = await poisoned();
    await expect(store.update('cart', () => 'milk')).rejects.toThrow(DecodeError);
    await expect(store.watch('cart')[Symbol.asyncIterator]().next()).rejects.toThrow(DecodeError);
  });
});

describe('an opening that is aborted', () => {
  test('while its storage opens starts no transport, and closes the storage', async () => {
    const hub = new MemoryHub();
    const transport = hub.transport();
    const start = vi.spyOn(transport, 'start');
    const opening = gate();
    const asked = gate();
    const closed = gate();
    class Slow extends MemoryStorage {
      override async open(onLost: () => void) {
        asked.open();
        await opening.passed;
        return super.open(onLost);
      }
      override async close() {
        await super.close();
        closed.open();
      }
    }
    const stop = new AbortController();
    const ports = { transport, storage: new Slow(new MemoryDisk()) };
    const store = openStore({ room: 'r', signaling: '', signal: stop.signal, ports });
    await asked.passed;
    stop.abort(new Error('enough'));
    await expect(store).rejects.toThrow('enough');
    opening.open();
    await closed.passed;
    expect(start).not.toHaveBeenCalled();
  });

  test('a signal that lives on does not hold a closed store', async () => {
    const stop = new AbortController();
    const remove = vi.spyOn(stop.signal, 'removeEventListener');
    const add = vi.spyOn(stop.signal, 'addEventListener');
    const store = await open(new MemoryHub(), json<string>(), stop.signal);
    await store.put('k', 'v', { signal: stop.signal });
    await store.close();
    const listeners = (spy: typeof add | typeof remove) => new Set(spy.mock.calls.map(([, listener]) => listener));
    expect(listeners(remove)).toEqual(listeners(add));
  });
});
