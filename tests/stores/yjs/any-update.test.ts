/** A provider stores every valid update, whichever library has made it, and however it has reached the document. */
import { afterEach, expect, test, vi } from 'vitest';
import { applyUpdate, Doc, encodeStateAsUpdate, Text } from 'yjs';
import { Random } from '../../../src/core/step/random.ts';
import { openSync, StorageError } from '../../../src/index.ts';
import { newDisk, nobody, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { clientIds, edgeClients } from '../../../src/yjs/client-ids.fixture.ts';
import { deleteDocument } from '../../../src/yjs/delete-document.ts';
import { limits } from '../../../src/yjs/limits.ts';
import { asRemnant, concatenated, partsOf, remnantsIn } from '../../../src/yjs/long-update.ts';
import { editorOf, newDoc } from '../../../src/yjs/provider.fixture.ts';
import { closeDevices, Device, drawClients, settled } from '../../../src/yjs/restore.fixture.ts';
import { editors, wordOf } from '../../../src/yjs/restores/editors.fixture.ts';
import { restoresOf } from '../../../src/yjs/restores/stamps.ts';
import { jsonOf } from '../../../src/yjs/shown-content.ts';

afterEach(closeDevices);

const docBy = (clientID: number): Doc => Object.assign(new Doc(), { clientID });
/** `restore.fixture.ts` waits for a real task. */
const withRealTimers = (run: () => Promise<void>) => async (): Promise<void> => {
  vi.useRealTimers();
  await run();
};

/** From three new documents of ywasm 0.28.0, with its default ids: formatted text with a deletion, and a map. */
const ofYwasm = [
  'AQemj4ySzvbwCwAEAQAGQWdlbmRhhKaPjJLO9vALBQI6IIGmj4ySzvbwCwcEhKaPjJLO9vALCwXwn421Lkamj4ySzvbwCwAEYm9sZAR0cnVlxqaPjJLO9vALBaaPjJLO9vALBgRib2xkBG51bGwoAQRtZXRhAmJ5AXcHYmFja2VuZAGmj4ySzvbwCwEIBA==',
  'AQeaodas7o+xDwAEAQAGQWdlbmRhhJqh1qzuj7EPBQI6IIGaodas7o+xDwcEhJqh1qzuj7EPCwXwn421Lkaaodas7o+xDwAEYm9sZAR0cnVlxpqh1qzuj7EPBZqh1qzuj7EPBgRib2xkBG51bGwoAQRtZXRhAmJ5AXcHYmFja2VuZAGaodas7o+xDwEIBA==',
  'AQfe+NL/9LagAQAEAQAGQWdlbmRhhN740v/0tqABBQI6IIHe+NL/9LagAQcEhN740v/0tqABCwXwn421Lkbe+NL/9LagAQAEYm9sZAR0cnVlxt740v/0tqABBd740v/0tqABBgRib2xkBG51bGwoAQRtZXRhAmJ5AXcHYmFja2VuZAHe+NL/9LagAQEIBA==',
];

test.each(ofYwasm)(
  '[YJS-1] a document of ywasm is stored, with the text that is typed into it (%#)',
  async (update) => {
    const { a, b } = await ring(2);
    const ada = await editorOf(a);
    applyUpdate(ada.doc, new Uint8Array(Buffer.from(update, 'base64')));
    await ada.type(' Rum.');
    await within(openSync(a).whenSynced());
    expect(ada.read()).toBe('Agenda: 🍵. Rum.');
    for (const store of [a, b]) expect(jsonOf((await editorOf(store)).doc)).toBe(jsonOf(ada.doc));
  },
);

test(
  '[YJS-1] one character of any client is stored and restored, and counts as no restore',
  withRealTimers(async () => {
    const [ada, bare] = [new Device(), new Doc()];
    for (const client of edgeClients) {
      const author = docBy(client);
      author.getText().insert(0, 'x');
      for (const doc of [ada.doc, bare]) applyUpdate(doc, encodeStateAsUpdate(author));
      await settled();
    }
    const elsewhere = new Device();
    await elsewhere.restore(ada.backup());
    for (const { doc } of [await ada.reopened(), elsewhere]) {
      expect(jsonOf(doc)).toBe(jsonOf(bare));
      expect(restoresOf(doc)).toEqual([]);
    }
  }),
);

test.each(Object.entries(editors))('[YJS-1] with %s, a reopened document equals a bare one', (_, editor) =>
  withRealTimers(async () => {
    const [first, seeds] = [Number(process.env.SEEDS_FROM || 1), Number(process.env.SEEDS || 15)];
    for (let seed = first; seed < first + seeds; seed++) {
      const [random, drawClient] = [new Random(seed), clientIds(seed)];
      drawClients(drawClient);
      const [ada, bare, authors] = [new Device(), new Doc(), [docBy(drawClient()), docBy(drawClient())]];
      const waiting: Uint8Array[] = [];
      for (const author of authors)
        author.on('update', (update, origin) => origin === 'synced' || waiting.push(update));
      const deliver = (update: Uint8Array): void => {
        applyUpdate(bare, update);
        applyUpdate(ada.doc, update, random.pick([null, 'another provider', ada.provider], 1)[0]);
      };
      for (let step = 0; step < 30; step++) {
        const [[author = ada.doc], kind] = [random.pick([ada.doc, ...authors], 1), random.below(6)];
        if (kind < 3) author.transact(() => editor(author, wordOf(step), random));
        else if (kind < 4) applyUpdate(author, encodeStateAsUpdate(ada.doc), 'synced');
        else if (kind < 5) waiting.splice(random.below(waiting.length + 1), 1).forEach(deliver);
        else await settled();
      }
      waiting.forEach(deliver);
      applyUpdate(bare, encodeStateAsUpdate(ada.doc));
      await settled();
      expect(jsonOf((await ada.reopened()).doc), `seed ${seed}`).toBe(jsonOf(bare));
      await closeDevices();
    }
  })(),
);

test('[YJS-4] no part of a long update is taken for a remnant', () => {
  const lookalike = asRemnant(new Uint8Array(limits.partBytes - asRemnant(new Uint8Array()).length));
  for (const update of [concatenated([lookalike, lookalike]), concatenated([new Uint8Array(5), lookalike])]) {
    const parts = partsOf(update, limits.partBytes);
    expect(remnantsIn(parts)).toEqual([]);
    expect(Buffer.compare(concatenated(parts), update)).toBe(0);
  }
});

/** An editor whose `Doc` has an earlier listener, which throws once when it is armed. */
async function withFaultyListener(event: 'update' | 'beforeTransaction') {
  const [disk, doc] = [newDisk(), newDoc()];
  const listener = vi.fn();
  doc.on(event, listener);
  const ada = await editorOf(await open(new MemoryHub(), disk), {}, doc);
  await ada.type('green tea');
  listener.mockImplementationOnce(nobody);
  expect(() => ada.text.insert(0, 'hot ')).toThrow();
  return { ada, disk };
}

test('after a listener has thrown, edits and deletions are stored without a flush', async () => {
  const { ada } = await withFaultyListener('update');
  const ben = await editorOf(ada.store);
  await until(() => ben.read() === 'hot green tea');
  ada.text.delete(3, 6);
  await until(() => ben.read() === 'hot tea');
});

test('an edit without an update event is not called saved while the disk refuses it', async () => {
  const { ada, disk } = await withFaultyListener('update');
  disk.fill();
  ada.text.insert(0, 'very ');
  await until(() => ada.errors.length > 0);
  expect([...openSync(ada.store).keys()]).toContain('yjs/notes/');
  await expect(within(ada.provider.flush())).rejects.toThrow(StorageError);
});

test.each(['flush', 'destroy'] as const)('%s stores a deletion for which Yjs has emitted nothing', async (end) => {
  const { ada } = await withFaultyListener('beforeTransaction');
  await vi.advanceTimersByTimeAsync(100);
  ada.text.delete(0, 6);
  await within(ada.provider[end]());
  expect((await editorOf(ada.store)).read()).toBe('tea');
});

test("an edit is stored although it is made in the store's transaction", async () => {
  const { a } = await ring(1);
  const [ada, ben] = [await editorOf(a), await editorOf(a)];
  ada.doc.once('beforeTransaction', () => ada.doc.getMap('seen').set('by', 'ada'));
  await ben.type('tea');
  await until(() => ben.doc.getMap('seen').get('by') === 'ada');
});

test('a provider that ends within a transaction stores no half of it', async () => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  await ada.type('tea');
  ada.doc.transact(() => {
    ada.text.delete(0, 3);
    void ada.provider.destroy();
    ada.text.insert(0, 'rum');
  });
  await expect(within(ada.provider.flush())).rejects.toThrow('destroyed');
  expect((await editorOf(a)).read()).toBe('tea');
});

test('an update that waits for an earlier one is stored without a flush', async () => {
  const { a } = await ring(1);
  const [ada, source, updates] = [await editorOf(a), newDoc(), [] as Uint8Array[]];
  source.on('update', (update) => updates.push(update));
  for (const word of ['tea', ' pot']) source.getText().insert(source.getText().length, word);
  applyUpdate(ada.doc, updates[1] ?? nobody());
  await vi.advanceTimersByTimeAsync(1000);
  const ben = await editorOf(a);
  applyUpdate(ben.doc, updates[0] ?? nobody());
  expect(ben.read()).toBe('tea pot');
});

test('a reader stores none of the deletions that Yjs derives from stored updates', async () => {
  const { a } = await ring(1);
  const put = vi.fn(a.bytes.put);
  const [ada, ben, reader] = [await editorOf(a), await editorOf(a), await editorOf(a, { put })];
  ada.doc.getMap('cards').set('tea', new Text('green'));
  await until(() => ben.doc.getMap('cards').has('tea'));
  ben.provider.disconnect();
  ada.doc.getMap('cards').set('tea', 'gone');
  ada.doc.getMap('cards').set('rum', 1);
  await until(() => reader.doc.getMap('cards').has('rum'));
  ben.doc.getMap<Text>('cards').get('tea')?.insert(0, 'hot ');
  ben.doc.getMap('cards').set('rum', 2);
  await until(() => reader.doc.getMap('cards').get('rum') === 2);
  await within(reader.provider.flush());
  await within(reader.provider.destroy());
  expect([put.mock.calls, reader.errors]).toEqual([[], []]);
});

test('flush reports text whose keys were deleted, unless the document was deleted', async () => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  await ada.type('tea');
  for (const key of await within(collect(a.keys()))) await within(a.delete(key));
  await vi.advanceTimersByTimeAsync(100);
  await within(ada.provider.flush());
  expect(ada.errors.map(String)).toEqual([expect.stringContaining('their text is not stored')]);
  await ada.type('!');
  expect((await editorOf(a)).read()).toBe('tea!');
  await within(deleteDocument(a, 'notes'));
  await vi.advanceTimersByTimeAsync(100);
  await within(ada.provider.flush());
  expect([ada.errors.length, (await editorOf(a)).read()]).toEqual([1, '']);
});

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

test.each([false, true])('a keystroke and its flush do not read a large document (no events: %s)', async (isStuck) => {
  const [{ a }, source, doc, listener] = [await ring(1), newDoc(), newDoc(), vi.fn()];
  for (let at = 0; at < 10_001; at++) source.getText('long').insert(0, 'x');
  doc.on('update', listener);
  const ada = await editorOf(a, {}, doc);
  applyUpdate(doc, encodeStateAsUpdate(source));
  await ada.type('t');
  if (isStuck) listener.mockImplementationOnce(nobody);
  const read = vi.spyOn(doc.store.clients.get(source.clientID)?.[0] ?? nobody(), 'deleted', 'get');
  await ada.type('e').catch(() => undefined);
  await ada.type('a');
  expect(read).not.toHaveBeenCalled();
  expect((await editorOf(a)).read()).toBe('tea');
});
