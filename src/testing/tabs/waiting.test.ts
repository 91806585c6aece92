import { expect, test } from 'vitest';
import { openStore } from '../../store/open-store.ts';
import { MemoryStorage } from '../memory-storage.ts';
import { MemoryHub } from '../memory-transport.ts';
import type { NamedTab } from './tab.ts';
import { untilAgreed, untilConverged, untilSynced } from './waiting.ts';

/** A store of this process in the place of a page's. It is alone, has an unsynced key, and shows these alarms. */
async function lonelyTab(name: string, alarms: readonly object[]) {
  const ports = { transport: new MemoryHub().transport(), storage: new MemoryStorage() };
  const store = await openStore({ room: 'r', signaling: '', ports });
  await store.put(name, new Uint8Array(1));
  const shown = { ...store, view: () => ({ ...store.view(), alarms }) };
  const handle = {
    evaluate: async (ask: (...given: unknown[]) => unknown, argument: unknown) => ask(shown, argument),
    evaluateHandle: async () => ({ getProperties: async () => new Map(), dispose: async () => undefined }),
  };
  return { name, store: handle as unknown as NamedTab['store'], [Symbol.asyncDispose]: store.close };
}

test('each wait that fails quotes the alarms of its tabs, and an equal one once', async () => {
  const shared = { code: 'signaling', message: 'the server is away' };
  await using ada = await lonelyTab('ada', [shared, { code: 'storage-full', message: 'the disk is full' }]);
  await using ben = await lonelyTab('ben', [shared]);
  const both = () => [ada, ben];
  for (const wait of [
    () => untilAgreed(both, 1),
    () => untilConverged(both, 1),
    () => untilSynced(ada, () => [ben], 1),
  ])
    await expect(wait).rejects.toThrow(
      /\nTheir alarms:\n {2}ada, ben: the server is away \(signaling\)\n {2}ada: the disk is full \(storage-full\)$/,
    );
});

test('a tab that does not answer costs no other tab its alarms', async () => {
  await using ada = await lonelyTab('ada', [{ code: 'signaling', message: 'the server is away' }]);
  const fail = () => Promise.reject(new Error('the page is gone'));
  const gone = { name: 'ben', store: { evaluate: fail, evaluateHandle: fail } as unknown as NamedTab['store'] };
  await expect(untilAgreed(() => [ada, gone], 1)).rejects.toThrow(/the page is gone.*ada: the server is away/s);
});
