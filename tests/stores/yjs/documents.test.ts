/** The life of a document, and many documents in one store. */
import { expect, test, vi } from 'vitest';
import { applyUpdateV2, type Doc, decodeUpdateV2, Text } from 'yjs';
import { withBandwidth } from '../../../src/files/files.fixture.ts';
import { exportRoom, importRoom, openCollection, openPresence, type Store } from '../../../src/index.ts';
import {
  type CartItems,
  heal,
  isolate,
  newDisk,
  nobody,
  open,
  optionsOn,
  ring,
  until,
  within,
} from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { deleteDocument, TabringProvider } from '../../../src/yjs/index.ts';
import { type Editor, editorOf, longText, newDoc, textOn, valueBytesOn } from '../../../src/yjs/provider.fixture.ts';
import { seedUpdate } from '../../../src/yjs/seed.ts';

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

async function seeded(store: Store<CartItems>, greeting = 'Welcome.') {
  const seed = (doc: Doc): void => void doc.getArray().push([new Text(greeting)]);
  const { doc, whenSynced } = new TabringProvider(store, 'notes', newDoc(), { seed });
  await within(whenSynced);
  return () => doc.getArray<Text>().get(0) ?? nobody();
}

test('[YJS-13] devices that begin apart get a seed once, and store it with their first edit', async () => {
  const { a, b, c, opened, disks } = await ring(3);
  isolate(opened, a);
  const [ada, ben] = [await seeded(a), await seeded(b)];
  await pass(1000);
  expect(disks.map(({ keys }) => keys.size)).toEqual([0, 0, 0]);
  ada().insert(0, 'Ada. ');
  ben().insert(8, ' Ben.');
  await pass(1000);
  heal(opened);
  await until(() => [ada, ben].every((page) => `${page()}` === 'Ada. Welcome. Ben.'));
  expect(`${(await seeded(c, 'Willkommen.'))()}`).toBe('Ada. Welcome. Ben.');
});

test('[YJS-13] a seed with a shared type under a key is refused, and a stored document of that shape opens', async () => {
  const { a } = await ring(1);
  const seed = (doc: Doc): void => void doc.getMap('settings').set('page', new Text('Welcome.'));
  const ada = await editorOf(a, {}, newDoc(), { seed });
  expect(ada.errors).toMatchObject([{ name: 'TypeError', message: expect.stringContaining('doc.getArray("page")') }]);
  expect(ada.doc.getMap('settings').size).toBe(0);
  seed(ada.doc);
  await within(ada.provider.flush());
  const ben = await editorOf(a, {}, newDoc(), { seed });
  expect([ben.errors, ben.doc.getMap('settings').toJSON()]).toEqual([[], { page: 'Welcome.' }]);
});

const settingsSeed = (...keys: string[]) => ({
  seed(doc: Doc) {
    for (const key of keys) doc.getMap('settings').set(key, 'default');
  },
});

// The hashes of the seeds decide which of them Yjs prefers.
test.each(['icon', 'owner', 'colour', 'size'].flatMap((more) => [[more, true] as const, [more, false] as const]))(
  '[YJS-13] a seed with the new key %s hides no value of a user; its device edits first: %s',
  async (more, editsFirst) => {
    const { a, b, c, opened } = await ring(3);
    isolate(opened, b);
    const ada = await editorOf(a, {}, newDoc(), settingsSeed('title'));
    ada.doc.getMap('settings').set('title', 'Groceries');
    const ben = await editorOf(b, {}, newDoc(), settingsSeed('title', more));
    if (editsFirst) await ben.type('milk');
    heal(opened);
    await pass(30_000);
    const titles = (...editors: Editor[]) => editors.map(({ doc }) => doc.getMap('settings').get('title'));
    expect(titles(ada, ben)).toEqual(['Groceries', 'Groceries']);
    ada.doc.getMap('settings').set('title', 'Shopping');
    await pass(5000);
    await ben.type('!');
    await pass(5000);
    expect(titles(ada, ben, await editorOf(c))).toEqual(['Shopping', 'Shopping', 'Shopping']);
  },
);

/** A user has set a title. `others` are the seeds of other releases, each of which Yjs prefers to all before it. */
async function titled() {
  const { a } = await ring(1);
  const updateOf = (more: string) => seedUpdate(settingsSeed('title', more).seed);
  const clientOf = (more: string) => decodeUpdateV2(updateOf(more)).structs[0]?.id.client ?? 0;
  const [first = '', ...later] = ['icon', 'owner', 'colour'].sort((one, other) => clientOf(one) - clientOf(other));
  const { doc, provider } = await editorOf(a, {}, newDoc(), settingsSeed('title', first));
  doc.getMap('settings').set('title', 'Groceries');
  await within(provider.destroy());
  return { a, others: later.map(updateOf) };
}

test('[YJS-13] a value outlasts one changed seed after another', async () => {
  const { a, others } = await titled();
  const ada = await editorOf(a);
  for (const seed of others) {
    await within(a.bytes.put('yjs/notes/7', seed));
    await ada.type('!');
    await pass(5000);
    for (const { doc } of [ada, await editorOf(a)]) expect(doc.getMap('settings').get('title')).toBe('Groceries');
  }
});

test('[YJS-13] a value that a seed has beaten is written again once, however often the document is opened', async () => {
  const { a, others } = await titled();
  for (const seed of others) await within(a.bytes.put('yjs/notes/7', seed));
  const put = vi.fn(a.bytes.put);
  for (const _ of [1, 2, 3]) {
    const { doc, provider } = await editorOf(a, { put });
    await pass(5000);
    await within(provider.destroy());
    expect([doc.getMap('settings').get('title'), put.mock.calls.length]).toEqual(['Groceries', 1]);
  }
});

// One in 256 random client ids is as small as a seed's.
test.each([[['new']], [['draft', 'new']]])(
  '[YJS-13] a deleted value stays deleted if its successors %j have a small client id, and arrive before the deletion',
  async (titles) => {
    const [ben, cleo] = [newDoc(), Object.assign(newDoc(), { clientID: 5_000_000 })];
    const updates: Uint8Array[] = [];
    ben.on('updateV2', (update) => updates.push(update));
    ben.getMap('settings').set('title', 'old');
    ben.getMap('settings').delete('title');
    for (const update of updates) applyUpdateV2(cleo, update);
    const deletion = updates.splice(1);
    cleo.on('updateV2', (update) => updates.push(update));
    cleo.transact(() => {
      for (const title of titles) cleo.getMap('settings').set('title', title);
    });
    const { a } = await ring(1);
    const ada = await editorOf(a);
    for (const [slot, update] of [...updates, ...deletion].entries()) {
      await within(a.bytes.put(`yjs/notes/${slot}`, update));
      await pass(100);
    }
    for (const { doc } of [ada, await editorOf(a)]) expect(doc.getMap('settings').get('title')).toBe('new');
  },
);

test('[YJS-14] an open provider hears of a deletion, and only an edit brings the document back', async () => {
  const { a, b, disks } = await ring(2);
  const ben = await editorOf(b);
  const deleted = vi.fn();
  ben.provider.on('deleted', deleted);
  await ben.type('tea');
  await within(deleteDocument(a, 'notes'));
  await pass(5000);
  await within(ben.provider.flush());
  const { values } = await within(a.bytes.get('yjs/notes/deleted-1'));
  const noteBytes = values[0]?.length;
  expect(noteBytes).toBeLessThan(20);
  expect([deleted.mock.calls.length, ...disks.map(valueBytesOn)]).toEqual([1, noteBytes, noteBytes]);
  await ben.type('s');
  expect((await editorOf(a)).read()).toBe('teas');
});

test('[YJS-14] a provider that opens between the note of a deletion and its deletes emits `deleted`, once', async () => {
  const { a, b } = await ring(2);
  const ada = await editorOf(a);
  await ada.type('tea');
  await within(a.bytes.put('yjs/notes/deleted-1', new Uint8Array()));
  await pass(5000);
  const [ben, deleted] = [await editorOf(b), vi.fn()];
  for (const { provider } of [ada, ben]) provider.on('deleted', deleted);
  expect(ben.read()).toBe('tea');
  const removeUpdates = async (): Promise<void> => {
    for await (const key of a.keys({ prefix: 'yjs/notes/' })) if (!key.endsWith('deleted-1')) await a.delete(key);
  };
  await within(removeUpdates());
  await pass(5000);
  expect(deleted.mock.calls.map(([doc]) => doc === ben.doc)).toEqual([true]);
});

test('[YJS-14] a deletion takes the edits that build on it, frees the name, and can be restored', async () => {
  const { a, b, opened, disks } = await ring(2);
  const ben = await editorOf(b);
  await ben.type('tea');
  const lines: string[] = [];
  const backUp = async (): Promise<void> => {
    for await (const line of exportRoom(a)) lines.push(line);
  };
  await within(backUp());
  isolate(opened, a);
  await ben.type('s');
  await within(Promise.all([ben.provider.destroy(), deleteDocument(a, 'notes')]));
  heal(opened);
  await pass(10_000);
  const ada = await editorOf(a);
  expect(ada.read()).toBe('');
  await ada.type('rum');
  await within(ada.provider.destroy());
  const keysOfFirstGeneration = async (): Promise<string[]> => {
    const keys: string[] = [];
    for await (const key of a.keys({ prefix: ada.provider.prefix })) if (/\/\d{1,9}$/.test(key)) keys.push(key);
    return keys;
  };
  // A restore can use Ben's edit until the name has a new text.
  expect(await within(keysOfFirstGeneration())).toHaveLength(1);
  await within((await editorOf(a)).provider.destroy());
  expect(await within(keysOfFirstGeneration())).toEqual([]);
  const restore = async (): Promise<void> => {
    for await (const { status } of importRoom(a, lines, { restore: true })) expect(status).toBe('fulfilled');
  };
  await within(restore());
  await within(b.close());
  for (const _ of [1, 2]) expect(await textOn(disks[1] ?? nobody())).toBe('tea');
});

test('[YJS-12] [HOLD-11] 200 open documents cost as much at rest as one, and leave the application its budgets', async () => {
  const [hub, disk, traffic] = [new MemoryHub(), newDisk(), { bytes: 0 }];
  const ben = await editorOf(await open(hub));
  const store = await open(hub, disk, withBandwidth(hub, disk, 100, traffic));
  const ada = await editorOf(store);
  const bytesAtRest = async (): Promise<number> => {
    await pass(3000);
    traffic.bytes = 0;
    await pass(5000);
    return traffic.bytes;
  };
  const withOne = await bytesAtRest();
  const providers = Array.from({ length: 200 }, (_, at) => new TabringProvider(store, `${at}`, newDoc()));
  await within(Promise.all(providers.map(({ whenSynced }) => whenSynced)));
  expect(await bytesAtRest()).toBeLessThan(3 * withOne);
  for (const { doc, awareness } of [...providers, ada.provider]) {
    doc.getText().insert(0, 'tea');
    awareness.setLocalState({ user: 'Ada' });
  }
  await within(openCollection(store, 'todo/'));
  openPresence<{ name: string }>(store).set({ name: 'x'.repeat(1500) });
  await until(() => ben.read() === 'tea' && ben.provider.awareness.getStates().get(ada.doc.clientID)?.user === 'Ada');
  expect(ada.errors).toEqual([]);
});

test('[HOLD-11] on a new device, a document does not wait for all others', async () => {
  const [hub, disk, phone] = [new MemoryHub(), newDisk(), newDisk()];
  const store = await open(hub, disk, withBandwidth(hub, disk, 1));
  await (await editorOf(store)).type('tea');
  const book = new TabringProvider(store, 'book', newDoc());
  book.doc.getText().insert(0, longText(2_000_000));
  await within(book.destroy());
  expect((await editorOf(await open(hub, phone, { join: 'visit' }))).read()).toBe('tea');
  expect(valueBytesOn(phone)).toBeLessThan(1_000_000);
  await until(() => valueBytesOn(phone) > 2_000_000);
});

/** Three members, all closed. Only the first has the document. */
async function writtenApart(text: string) {
  const { hub, a, b, c, disks } = await ring(3);
  await within(Promise.all([b.close(), c.close()]));
  (await editorOf(a)).text.insert(0, text);
  await pass(3000);
  const writer = a.view().self.id;
  await within(a.close());
  const [written = nobody(), lacking = nobody(), third] = disks;
  return { hub, writer, written, lacking, third };
}

test('[YJS-1] beside an open document, another one is not synced while its text is on the way', async () => {
  const { hub, written, lacking, third } = await writtenApart(longText(200_000));
  await open(hub, third);
  const store = await open(hub, lacking);
  await within(new TabringProvider(store, 'other', newDoc()).whenSynced);
  await open(hub, written, withBandwidth(hub, written, 0.5));
  await pass(500);
  expect((await editorOf(store)).text.length).toBe(200_000);
});

test('[YJS-1] a document waits for the slow link to a member that is in the room', async () => {
  const { hub, writer, written, lacking } = await writtenApart('tea');
  const transport = hub.transport();
  Object.assign(transport, { unlinked: () => (transport.links().length > 0 ? [] : [writer]) });
  const start = transport.start.bind(transport);
  transport.start = (self, handlers) => {
    start(self, handlers);
    handlers.changed();
  };
  const store = await open(hub, lacking, { ports: { ...optionsOn(hub, lacking).ports, transport } });
  const provider = new TabringProvider(store, 'notes', newDoc());
  await pass(6000);
  expect(provider.synced).toBe(false);
  await open(hub, written);
  await within(provider.whenSynced);
  expect(provider.doc.getText().toString()).toBe('tea');
});
