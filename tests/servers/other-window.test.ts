/**
 * The package in a window of its own, as Jest runs it, and used from outside. Text encoders, clones and signals come
 * from one window, and classes from the other.
 */
import { createContext, runInContext } from 'node:vm';
import { build } from 'esbuild';
import { beforeAll, expect, test } from 'vitest';
import type * as Entry from '../../src/index.ts';
import type * as Testing from '../../src/testing/index.ts';

const given = [
  'AbortController',
  'AbortSignal',
  'CustomEvent',
  'DOMException',
  'Event',
  'EventTarget',
  'MessageChannel',
  'TextDecoder',
  'TextEncoder',
  'URL',
  'atob',
  'btoa',
  'clearTimeout',
  'console',
  'crypto',
  'performance',
  'process',
  'queueMicrotask',
  'setTimeout',
  'structuredClone',
];
const jest = createContext(Object.fromEntries(given.map((name) => [name, Reflect.get(globalThis, name)])));
Object.assign(jest, { global: jest });
let tabring: typeof Entry & typeof Testing;

beforeAll(async () => {
  const contents = `export * from './index.ts'; export * from './testing/index.ts';`;
  const stdin = { contents, resolveDir: `${import.meta.dirname}/../../src`, loader: 'ts' } as const;
  const { outputFiles } = await build({
    stdin,
    bundle: true,
    write: false,
    format: 'iife',
    globalName: 'tabring',
    define: { 'import.meta.url': '""' },
  });
  tabring = runInContext(`${outputFiles[0]?.text}; tabring`, jest);
}, 60_000);

async function two<T>(codec?: Entry.Codec<T>) {
  const hub = new tabring.MemoryHub();
  const open = () =>
    tabring.openStore<T>({
      room: 'r',
      signaling: new URL('ws://127.0.0.1/'),
      signal: new AbortController().signal,
      ...(codec && { codec }),
      ports: { transport: hub.transport(), storage: new tabring.MemoryStorage() },
    });
  return [await open(), await open()] as const;
}

test('values, bytes and signals of either window are accepted', async () => {
  const [a, b] = await two<unknown>(tabring.json());
  const { signal } = new AbortController();
  for (const value of [{ tea: [2, null] }, runInContext('({ tea: [2, null] })', jest)]) {
    await a.put('cart', value, { signal, context: (await a.get('cart', { signal })).context });
    expect(JSON.stringify((await b.get('cart')).values)).toBe('[{"tea":[2,null]}]');
  }
  for await (const { status } of a.putMany(new Map([['tea', 2]]), { signal })) expect(status).toBe('fulfilled');
  const late = Promise.reject(new Error('nobody hears of it'));
  await expect(a.put('cart', late)).rejects.toMatchObject({ name: 'TypeError' });
  await Promise.all([a.close(), b.close()]);
});

test('without a codec, too', async () => {
  const [a, b] = await two<Uint8Array>();
  for (const bytes of [Uint8Array.of(1, 2), Buffer.from([1, 2]), runInContext('Uint8Array.of(1, 2)', jest)]) {
    await a.put('raw', bytes, { context: (await a.get('raw')).context });
    expect((await b.get('raw')).values.map(String)).toEqual(['1,2']);
  }
  await Promise.all([a.close(), b.close()]);
});
