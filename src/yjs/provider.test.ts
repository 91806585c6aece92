import { build } from 'esbuild';
import { expect, test, vi } from 'vitest';
import { applyUpdate, encodeStateAsUpdate, UndoManager, type Map as YMap } from 'yjs';
import {
  ClosedError,
  createSealedSecret,
  exportRoom,
  importRoom,
  OverloadedError,
  openSync,
  StorageError,
  ValueTooLargeError,
} from '../index.ts';
import { heal, isolate, newDisk, nobody, open, ring, until, within } from '../store/store.fixture.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { editorOf, longText, newDoc, textOn, valueBytesOn } from './provider.fixture.ts';
import { TabringProvider } from './provider.ts';

test('[YJS-1] edits from both sides of a partition merge, and each disk has them', async () => {
  const { a, b, opened, disks } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  await ada.type('tea');
  await until(() => ben.read() === 'tea');
  isolate(opened, a);
  await until(() => ada.provider.status === 'disconnected');
  await ada.type('green ', 0);
  await ben.type(' with milk');
  heal(opened);
  await until(() => ada.read() === 'green tea with milk' && ben.read() === ada.read());
  await within(Promise.all([a.close(), b.close()]));
  for (const disk of disks) expect(await textOn(disk)).toBe('green tea with milk');
  expect([ada.errors, ben.errors]).toEqual([[], []]);
});

test('[YJS-1] a provider tells its status, and ends with its store', async () => {
  const { a, opened } = await ring(2);
  const provider = new TabringProvider(a, 'notes', newDoc());
  const events: unknown[] = [];
  provider.on('status', ({ status, connected }) => events.push([status, connected]));
  provider.on('synced', ({ synced }) => events.push(synced));
  expect([provider.status, provider.synced]).toEqual(['connecting', false]);
  await within(provider.whenSynced);
  isolate(opened, a);
  await until(() => provider.status === 'disconnected');
  expect(events).toEqual([['connected', true], true, ['disconnected', false]]);
  expect(provider.synced).toBe(true);
  heal(opened);
  await until(() => provider.connected);
  await within(a.close());
  expect(events.slice(-2)).toEqual([['disconnected', false], false]);
  expect(() => new TabringProvider(a, 'notes', newDoc())).toThrow(ClosedError);
});

test('[YJS-1] two of five devices that meet are connected', async () => {
  const { a, b, opened } = await ring(5);
  await within(Promise.all(opened.slice(2).map((store) => store.close())));
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  await ada.type('tea');
  await until(() => ben.read() === 'tea');
  expect([ada.provider.status, ben.provider.status]).toEqual(['connected', 'connected']);
});

test('[YJS-1] destroy() stores the last edits, and takes no later ones', async () => {
  const disk = newDisk();
  const store = await open(new MemoryHub(), disk);
  const doc = newDoc();
  const provider = new TabringProvider(store, 'notes', doc);
  doc.getText().insert(0, 'tea');
  const destroyed = provider.destroy();
  doc.getText().insert(0, 'no ');
  await within(destroyed);
  await expect(provider.whenSynced).rejects.toThrow('the provider was destroyed');
  await within(store.close());
  expect(await textOn(disk)).toBe('tea');
});

test('[YJS-1] content from elsewhere is stored once', async () => {
  const { a } = await ring(1);
  const source = newDoc();
  source.getText().insert(0, 'tea');
  const put = vi.fn(a.bytes.put);
  for (const isBefore of [true, false, true]) {
    const doc = newDoc();
    if (isBefore) applyUpdate(doc, encodeStateAsUpdate(source));
    const opening = editorOf(a, { put }, doc);
    applyUpdate(doc, encodeStateAsUpdate(source), 'another provider');
    await within((await opening).provider.destroy());
  }
  expect(put).toHaveBeenCalledTimes(1);
  expect((await editorOf(a)).read()).toBe('tea');
});

test('[YJS-1] documents whose names begin alike stay apart', async () => {
  const { a } = await ring(1);
  const names = ['a', 'a/1', 'a%2F1', 'a/', '🫖'.repeat(128)];
  for (const name of names) {
    const provider = new TabringProvider(a, name, newDoc());
    provider.doc.getText().insert(0, name);
    await within(provider.flush());
  }
  for (const name of names) {
    const { doc, whenSynced } = new TabringProvider(a, name, newDoc());
    await within(whenSynced);
    expect(doc.getText().toString()).toBe(name);
  }
});

test('[YJS-1] undo takes back only the edits of its tab, also after compactions', async () => {
  const { a, b } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  await ben.type('tea');
  await until(() => ada.read() === 'tea');
  const undo = new UndoManager(ada.text);
  ada.text.delete(0, 3);
  await until(() => ben.read() === '');
  await ben.type('!'.repeat(50));
  await until(() => ada.text.length === 50);
  undo.undo();
  await until(() => ben.read().replaceAll('!', '') === 'tea' && ben.text.length === 53);
});

test('[YJS-1] wrong arguments are refused with the right ones named', async () => {
  const { a } = await ring(1);
  const make = (...given: unknown[]) => expect(() => Reflect.construct(TabringProvider, given));
  make('room', newDoc()).toThrow('the first argument is not a store');
  make(Promise.resolve(a), 'notes', newDoc()).toThrow('the first argument is not a store');
  for (const name of [newDoc(), '', 'x'.repeat(257)])
    make(a, name, newDoc()).toThrow('the second argument is not a name');
  make(a, 'notes', newDoc().getText()).toThrow('the third argument is not a Y.Doc');
});

test('[YJS-4] an update of 3 MB reaches the other tabs of a sealed room, and outlasts export and import', async () => {
  const { a, b, disks } = await ring(2, { secret: createSealedSecret() });
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  ada.text.insert(0, longText(3_000_000));
  ada.text.insert(3_000_000, 'the end');
  await until(() => ben.text.length === ada.text.length);
  expect(ben.read() === ada.read()).toBe(true);

  const values = disks.flatMap(({ keys }) => [...keys.values()].flatMap(({ values }) => [...values.values()]));
  expect(Buffer.concat(values).includes('the end')).toBe(false);

  const { a: other } = await ring(1, { secret: createSealedSecret() });
  const move = async (): Promise<void> => {
    const lines: string[] = [];
    for await (const line of exportRoom(b)) lines.push(line);
    for await (const { status } of importRoom(other, lines.join(''))) expect(status).toBe('fulfilled');
  };
  await within(move());
  expect((await editorOf(other)).read() === ada.read()).toBe(true);
});

test('a restore replaces an edited document, and brings a deleted one back', async () => {
  const { a } = await ring(1);
  const visit = async (typed = ''): Promise<string> => {
    const { type, read, provider } = await editorOf(a);
    await type(typed);
    await within(provider.destroy());
    return read();
  };
  const all = async <T>(items: AsyncIterable<T>): Promise<T[]> => {
    const list: T[] = [];
    for await (const item of items) list.push(item);
    return list;
  };
  await visit('tea');
  const file = (await within(all(exportRoom(a)))).join('');
  await visit(' with milk and honey');
  for (const effect of ['replaced', 'same']) {
    expect((await within(all(importRoom(a, file, { restore: true })))).at(0)).toMatchObject({ effect });
    expect(await visit()).toBe('tea');
  }
  for (const key of await within(all(a.keys()))) await within(a.delete(key));
  expect(await within(all(importRoom(a, file, { restore: true })))).toMatchObject([{ effect: 'added' }]);
  expect(await visit()).toBe('tea');
});

test('[YJS-1] initial content with a fixed client id is there once, though two devices give it apart', async () => {
  const { a, b, opened } = await ring(2);
  const fromTemplate = () => {
    const [doc, template] = [newDoc(), Object.assign(newDoc(), { clientID: 0 })];
    template.getText().insert(0, 'Welcome.');
    applyUpdate(doc, encodeStateAsUpdate(template));
    return doc;
  };
  isolate(opened, a);
  const [ada, ben] = [await editorOf(a, {}, fromTemplate()), await editorOf(b, {}, fromTemplate())];
  ada.text.delete(7, 1);
  await ben.type('!');
  heal(opened);
  await until(() => ada.read() === 'Welcome!' && ben.read() === 'Welcome!');
  expect((await editorOf(a, {}, fromTemplate())).read()).toBe('Welcome!');
});

test('[YJS-4] an update above the limit of a document is refused, and the stored text stays', async () => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  await ada.type('tea');
  ada.doc.getMap('files').set('film', new Uint8Array(50_000_001));
  await expect(within(ada.provider.flush())).rejects.toThrow(ValueTooLargeError);
  expect(ada.errors[0]?.message).toContain('the limit is 50000000');
  expect((await editorOf(a)).read()).toBe('tea');
});

test.each([
  ['an undo of the edit', 0, (_: unknown, history: UndoManager) => history.undo()],
  ['a delete of earlier content', 30_000_000, (map: YMap<Uint8Array>) => map.delete('old')],
])('[YJS-4] a document that is too large stores again after %s', async (_, oldBytes, makeRoom) => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  const map = ada.doc.getMap<Uint8Array>('files');
  map.set('old', new Uint8Array(oldBytes));
  await within(ada.provider.flush());
  const history = new UndoManager(map);
  map.set('film', new Uint8Array(50_000_001 - oldBytes));
  await until(() => openSync(a).snapshot().stopped === true);
  ada.text.insert(0, 'tea');
  makeRoom(map, history);
  await until(() => !openSync(a).snapshot().saving);
  expect(openSync(a).snapshot().stopped).toBeUndefined();
  const ben = await editorOf(a);
  expect([ben.read(), [...ben.doc.getMap('files').keys()]]).toEqual(['tea', [...map.keys()]]);
});

test('whenSynced waits for an edit of the same task', async () => {
  const { a, opened } = await ring(2);
  const ada = await editorOf(a);
  isolate(opened, a);
  ada.text.insert(0, 'tea');
  const done = vi.fn();
  void openSync(a).whenSynced().then(done);
  await vi.advanceTimersByTimeAsync(5000);
  expect(done).not.toHaveBeenCalled();
  heal(opened);
  await until(() => done.mock.calls.length > 0);
});

test('edits that a full disk refuses are stored when it has room', async () => {
  const disk = newDisk();
  const store = await open(new MemoryHub(), disk);
  const ada = await editorOf(store);
  disk.fill();
  ada.text.insert(0, 'tea');
  await expect(within(ada.provider.flush())).rejects.toThrow(StorageError);
  ada.text.insert(3, longText(600_000));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(ada.errors.length).toBeGreaterThan(1);
  expect(ada.errors.length).toBeLessThan(6);
  disk.free();
  await vi.advanceTimersByTimeAsync(30_000);
  await within(store.close());
  expect((await textOn(disk)) === ada.read()).toBe(true);
});

test('an edit that the store refuses is unsynced until it is stored', async () => {
  const { a } = await ring(2);
  const put = vi.fn(a.bytes.put).mockRejectedValueOnce(new OverloadedError('busy'));
  const ada = await editorOf(a, { put });
  ada.text.insert(0, 'tea');
  const writes = openSync(a)
    .whenSynced()
    .then(() => put.mock.calls.length);
  await until(() => ada.errors.length > 0);
  expect([...openSync(a).keys()]).toEqual(['yjs/notes/']);
  expect(await within(writes)).toBe(2);
});

test('after its watch was refused, a provider calls no edit stored or synced', async () => {
  const { a } = await ring(1);
  for (let at = 0; at < 500; at++)
    a.bytes.watchPrefix('yjs/other/', { hold: true, within: 'yjs/' })[Symbol.asyncIterator]();
  const provider = new TabringProvider(a, 'one too many', newDoc());
  provider.on('error', () => undefined);
  await expect(within(provider.whenSynced)).rejects.toThrow(OverloadedError);
  provider.doc.getText().insert(0, 'tea');
  await expect(provider.flush()).rejects.toThrow(OverloadedError);
  expect(openSync(a).snapshot().unsynced).toBe(1);
  await within(provider.destroy());
  expect(openSync(a).snapshot().unsynced).toBe(0);
});

test('a store that closes first stores the edits that wait', async () => {
  const disk = newDisk();
  const ada = await editorOf(await open(new MemoryHub(), disk));
  ada.text.insert(0, 'tea');
  await within(ada.store.close());
  expect(await textOn(disk)).toBe('tea');
});

test('[YJS-1] an update of another provider is stored though it waited for one from the room', async () => {
  const { a, b } = await ring(2);
  const [ada, ben, source] = [await editorOf(a), await editorOf(b), newDoc()];
  const updates: Uint8Array[] = [];
  source.on('update', (update) => updates.push(update));
  source.getText().insert(0, 'tea');
  source.getText().insert(3, ' pot');
  for (const { doc } of [ada, ben]) applyUpdate(doc, updates.pop() ?? nobody(), 'another provider');
  await until(() => ada.read() === 'tea pot' && ben.read() === 'tea pot');
});

test('[YJS-1] a provider that ends at once stores only the new part of its document', async () => {
  const { a, disks } = await ring(1);
  const { doc, text, provider } = await editorOf(a);
  text.insert(0, longText(10_000));
  await within(provider.destroy());
  text.insert(0, 'tea');
  await within(new TabringProvider(a, 'notes', doc).destroy());
  expect(valueBytesOn(disks[0] ?? nobody())).toBeLessThan(10_200);
  expect((await editorOf(a)).read()).toBe(text.toString());
});

test('a value that is no update is reported, and neither stops the document nor is deleted', async () => {
  const { a } = await ring(1);
  const ada = await editorOf(a);
  await within(a.put('yjs/notes/3', ['no update']));
  await within(a.put('yjs/notes/title', ['of the application']));
  await ada.type('x'.repeat(100));
  expect(ada.errors.map(({ message }) => message)).toEqual([expect.stringContaining('leaves out "yjs/notes/3"')]);
  expect((await editorOf(a)).read()).toBe(ada.read());
  for (const key of ['3', 'title']) expect((await within(a.get(`yjs/notes/${key}`))).values).toHaveLength(1);
});

test('an observer that throws stops no later update', async () => {
  const { a, b } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  ben.text.observe(nobody);
  await ada.type('tea');
  await until(() => ben.read() === 'tea');
  expect(ben.errors).not.toEqual([]);
});

test('a page that does not import the provider loads none of it, nor Yjs', async () => {
  const filesOf = async (entry: string): Promise<string[]> => {
    const { metafile } = await build({
      entryPoints: [`${import.meta.dirname}/${entry}`],
      bundle: true,
      format: 'esm',
      external: ['simple-peer'],
      write: false,
      metafile: true,
    });
    return Object.keys(metafile.inputs).filter((path) => /\/(yjs|y-protocols|lib0)\//.test(path));
  };
  expect(await filesOf('../index.ts')).toEqual([]);
  expect(await filesOf('index.ts')).not.toEqual([]);
});
