/**
 * The code examples of README.md and docs/guide. The invariant: each example on these pages is, line for line, code that a
 * test runs. The examples of the API run here, in memory; those in tests/package/app, and the excerpts of
 * examples/, run in tests/package/*.spec.ts.
 */
import 'fake-indexeddb/auto';
import { readdirSync, readFileSync } from 'node:fs';
import * as v from 'valibot';
import { afterEach, expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { type FileReference, freeUnusedFiles, openFiles } from './files/index.ts';
import * as tabring from './index.ts';
import { MemoryDisk, MemoryHub, MemoryStorage } from './testing/index.ts';
import { TabringProvider } from './yjs/index.ts';

const { addWinsMap, createEditor, exportRoom, importRoom, json, lastWriteWins, openCollection, openPresence, union } =
  tabring;

afterEach(() => {
  vi.restoreAllMocks();
});

const textOf = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

const guide = readdirSync(new URL('../docs/guide', import.meta.url)).map((name) => `../docs/guide/${name}`);
const pages = ['../README.md', '../docs/GUIDE.md', '../docs/PROMISES.md', ...guide].map(textOf);

/** With edges in memory. */
function openAlone<T>(options: tabring.StoreOptions<T>): Promise<tabring.Store<T>> {
  const ports = { transport: new MemoryHub().transport(), storage: new MemoryStorage() };
  return tabring.openStore({ ...options, ports });
}

test('the example of the README runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const openStore = openAlone;
  const { pageInvitation } = tabring;
  const replaceState = vi.fn();
  vi.stubGlobal('location', new URL('https://list.example/'));
  vi.stubGlobal('history', { replaceState });

  // example begins
  const store = await openStore({ ...pageInvitation('list', { sealed: true }), keep: 'auto' }); // the URL invites others
  const todos = await openCollection<{ title: string; done: boolean }>(store, 'todo/');
  todos.subscribe(({ items }) => console.log([...items.values()])); // now, and after each change on any device
  await todos.set(todos.newId(), { title: 'Buy tea', done: false }); // shows at once, also offline
  // example ends

  vi.unstubAllGlobals();
  expect(log.mock.calls[0]).toEqual([[]]);
  expect(log.mock.calls).toContainEqual([[{ title: 'Buy tea', done: false }]]);
  expect(tabring.readInvitation(String(replaceState.mock.lastCall?.[2])).room).toBe('~list');
  await store.close();
});

test('the example of a collection in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });

  // example begins
  const schema = v.object({ title: v.string(), done: v.boolean(), likes: v.number() }); // Valibot, Zod, ArkType, …
  const todos = await openCollection(store, 'todo/', { schema }); // without a schema: openCollection<Todo>(store, 'todo/')

  const id = todos.newId(); // or any text; the item's key is 'todo/' + id
  const written = todos.set(id, { title: 'tea', done: false, likes: 0 });
  console.log(todos.get(id)?.title); // 'tea': an edit shows at once
  await written; // its receipt says which tabs have stored it

  await todos.patch(id, { done: true });
  await todos.increment(id, 'likes', 1);
  const { items, pending } = todos.snapshot();
  console.log(items.get(id), pending); // { title: 'tea', done: true, likes: 1 } 0
  await todos.delete(id);
  await todos.close();
  // example ends

  expect(log.mock.calls).toEqual([['tea'], [{ title: 'tea', done: true, likes: 1 }, 0]]);
  await store.close();
});

test('the example of the sync state in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const hub = new MemoryHub();
  const openDevice = () =>
    tabring.openStore({ room: 'kitchen', ports: { transport: hub.transport(), storage: new MemoryStorage() } });
  const store = await openDevice();
  const todos = await openCollection(store, 'todo/');
  const { openSync } = tabring;
  const other = vi.waitFor(() => expect(log.mock.calls).toContainEqual([expect.any(Set)])).then(openDevice);

  // example begins
  const sync = openSync(store);
  const words = { checking: '', device: 'On this device only', devices: 'Synced', server: 'Saved on the server' };
  sync.subscribe(({ stopped, lost, saving, saved }) => {
    if (stopped || lost) console.log('Changes may be lost');
    else console.log(saving ? 'Saving …' : words[saved]);
  }); // now, and after each change

  const id = todos.newId();
  await todos.set(id, { title: 'Buy tea' });
  console.log(todos.snapshot().unsynced); // has the id while only this device has the edit
  await sync.whenSynced({ signal: AbortSignal.timeout(30_000) }); // waits for the keeper or, without one, for another device
  // example ends

  expect([log.mock.calls[0], log.mock.lastCall]).toEqual([['On this device only'], ['Synced']]);
  await Promise.all([store.close(), (await other).close()]);
});

test('the example of an offline edit in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });
  const todos = await openCollection(store, 'todo/');

  // example begins
  const id = todos.newId();
  await todos.set(id, { title: 'Buy tea' }); // resolves once this device has stored the edit
  console.log(todos.snapshot().unsynced.has(id)); // true, until another device or the keeper has it
  // example ends

  expect(log.mock.calls).toEqual([[true]]);
  await store.close();
});

test('the example of a closed tab in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const options = { room: 'kitchen', codec: json<string[]>() };
  const [hub, disk] = [new MemoryHub(), new MemoryDisk()];
  const openStore = (given: typeof options) =>
    tabring.openStore({ ...given, ports: { transport: hub.transport(), storage: new MemoryStorage(disk) } });
  const store = await openStore(options);
  const { id } = store.view().self;

  // example begins
  await store.put('list', ['tea']);
  await store.close(); // like closing the tab

  const next = await openStore(options); // the same node, with its data
  console.log((await next.get('list')).values); // [['tea']]
  // example ends

  expect(log.mock.calls).toEqual([[[['tea']]]]);
  expect(next.view().self.id).toBe(id);
  await next.close();
});

test.each([true, false])('the example of a large room in the guide opens a store (teacher: %s)', async (isTeacher) => {
  const openStore = openAlone;
  const options = { room: 'class', codec: json<string>() };

  // example begins
  const store = await openStore({ ...options, join: isTeacher ? 'now' : 'auto' });
  // example ends

  expect((await store.put('question', 'Tea?')).quorum).toBe('met');
  await store.close();
});

test('the example of files in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });

  // example begins
  const files = openFiles(store);
  const bills = await openCollection<{ receipt: FileReference }>(store, 'bill/');

  const picked = new File(['2 × tea'], 'receipt.txt', { type: 'text/plain' }); // or input.files[0]
  const receipt = await files.put(picked); // works offline; { id, name, type, size }
  const id = bills.newId();
  await bills.set(id, { receipt });

  const file = await files.get(receipt); // in any tab; options: onProgress, signal
  console.log(file.name, await file.text()); // 'receipt.txt' '2 × tea'
  await bills.delete(id);
  await freeUnusedFiles(store, ['bill/']); // at each start: frees files that no bill has named for 30 days
  // example ends

  expect(log.mock.calls).toEqual([['receipt.txt', '2 × tea']]);
  await store.close();
});

test('the example of presence in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });

  // example begins
  const people = openPresence<{ name: string; x: number }>(store);
  people.set({ name: 'Ada', x: 0 }); // replaces the state of this tab; you may call it at each move of the pointer

  const unsubscribe = people.subscribe((states) => {
    for (const [id, { name }] of states) console.log(name, id === people.self); // Ada true
  });
  unsubscribe();
  people.close(); // the other tabs no longer see this one
  // example ends

  expect(log.mock.calls).toEqual([['Ada', true]]);
  await store.close();
});

test('the example of reads and writes in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const openStore = openAlone;

  // example begins
  const store = await openStore({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<string[]>() });

  await store.put('list', ['tea']);
  const { values, context } = await store.get('list'); // all versions that no other version has replaced
  await store.put('list', union.withItem(union.union(values), 'milk'), { context }); // replaces what was read

  await store.put('list', ['rum']); // without a context it replaces nothing: now there are two versions
  await store.update('list', (versions) => union.union(versions)); // reads, merges, and writes with the context

  const week = new Map([
    ['monday', ['rice']],
    ['tuesday', ['salt']],
  ]);
  await store.putMany(week); // rejects if an entry fails

  for await (const { values: lists } of store.watch('list')) {
    console.log(lists);
    break; // without the break, the loop continues with each new state
  }
  await store.close(); // the node stays in the ring; leave() removes it for good
  // example ends

  expect(log.mock.calls).toEqual([[[['milk', 'rum', 'tea']]]]);
});

test('[PUT-4] the example of receipts in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const hub = new MemoryHub();
  const open = (): Promise<tabring.Store<string[]>> => {
    const ports = { transport: hub.transport(), storage: new MemoryStorage() };
    return tabring.openStore({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<string[]>(), ports });
  };
  const [store, other] = [await open(), await open()];
  await other.close();

  // example begins
  const { quorum, acks } = await store.put('list', ['tea'], { w: 3 }); // this put waits for three nodes
  if (quorum === 'under') console.log(`stored on ${acks.length} so far`); // the rest follows by itself
  // example ends

  expect(log.mock.calls).toEqual([['stored on 1 so far']]);
  await store.close();
});

test('[MAP-1] the example of the add-wins map in the guide runs', async () => {
  const options = { room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<tabring.AddWinsMap>() };
  const carts = await openAlone(options);
  await carts.put('cart', addWinsMap.add(addWinsMap.emptyMap(), 'milk', 1, createEditor()()));

  // example begins
  const tag = createEditor(); // makes the tags; create one editor for each map at each page load
  await carts.update('cart', (versions) => addWinsMap.add(addWinsMap.addWins(versions), 'tea', 2, tag()));
  await carts.update('cart', (versions) => addWinsMap.remove(addWinsMap.addWins(versions), 'milk'));
  // example ends

  const { values } = await carts.get('cart');
  expect(values.map(addWinsMap.entries)).toEqual([[{ item: 'tea', quantity: 2 }]]);
  await carts.close();
});

test('[REPEAT-1] the example of a merge that is written back runs', async () => {
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<string[]>() });
  for (const item of ['tea', 'milk']) await store.put('list', [item]);

  // example begins
  for await (const { values, context } of store.watch('list')) {
    if (values.length < 2) break; // without the break, the loop also merges each later conflict
    await store.put('list', union.union(values), { context });
  }
  // example ends

  expect((await store.get('list')).values).toEqual([['milk', 'tea']]);
  await store.close();
});

test('the example of last write wins runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const openStore = openAlone;

  // example begins
  const codec = json<{ at: number; value: string }>();
  const settings = await openStore({ room: 'settings', signaling: 'ws://127.0.0.1:7420', codec });

  await settings.update('theme', (versions) => lastWriteWins.written(versions, 'dark', Date.now()));
  const { values } = await settings.get('theme');
  console.log(lastWriteWins.lastWriteWins(values)?.value); // 'dark'; undefined if the key has no value
  await settings.close();
  // example ends

  expect(log.mock.calls).toEqual([['dark']]);
});

test('[FILE-1] the example of an export in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', codec: json<string[]>() });
  await store.put('list', ['tea']);

  // example begins
  const lines: string[] = [];
  for await (const line of exportRoom(store)) lines.push(line);
  const file = new Blob(lines); // a page can offer it for download

  for await (const { line, key, status } of importRoom(store, file)) {
    console.log(line, key, status); // takes streams, too; a damaged line does not stop the others
  }
  // example ends

  expect(log.mock.calls).toEqual([[1, 'list', 'fulfilled']]);
  await store.close();
});

/** These imports stand at the top of this file in another form. */
const withoutImports = (code: string): string =>
  code.replace(/^(?:import .*? from '(?:tabring|tabring\/files|valibot)';\n)+\n/, '');

/** Each line without its indentation. */
const flush = (code: string): string => `\n${code.replaceAll(/^ +/gm, '')}`;

/** Whether the code is whole lines of a file in examples/ to which the paragraph links. */
function isExcerpt(code: string, paragraph: string): boolean {
  const links = [...paragraph.matchAll(/\]\((?:\.\.\/)*(examples\/[^)]+\.\w+)\)/g)];
  return links.some(([, path]) => flush(textOf(`../${path}`)).includes(flush(code)));
}

/** All but commands for a shell, and excerpts of the example that the paragraph before them names. */
const blocksIn = (page: string): string[] =>
  [...page.matchAll(/^```(\w*)\n(.*?)^```$/gms)].flatMap(({ 1: language, 2: block = '', index }) => {
    const paragraph = page.slice(0, index).trimEnd().split('\n\n').at(-1) ?? '';
    return language === 'sh' || isExcerpt(block, paragraph) ? [] : [block];
  });

test('a block of the guide counts as an excerpt only while its example has the same lines', () => {
  const pageWith = (code: string) => `See [it](../../examples/list/vite.config.js):\n\n\`\`\`js\n${code}\`\`\`\n`;
  expect(
    blocksIn(pageWith("export default { base: './', plugins: [tabring({ keep: true }), precache()] };\n")),
  ).toEqual([]);
  expect(blocksIn(pageWith('export default { plugins: [] };\n'))).toHaveLength(1);
});

test('the example of a held prefix in the guide begins with what is on the device', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const openStore = openAlone;
  const { holdPrefix, releasePrefix } = tabring;

  // example begins
  const store = await openStore({ room: 'cellar', signaling: 'ws://127.0.0.1:7420', codec: json<string>() });
  await holdPrefix(store, 'rack/'); // lasts through reloads
  await store.put('rack/1', 'rum');

  for await (const { changes } of store.watchPrefix('rack/', { hold: true })) {
    console.log([...changes.keys()]); // the first result has what is on this device
    break;
  }
  await releasePrefix(store, 'rack/'); // each key goes when its owners have it
  await store.close();
  // example ends

  expect(log.mock.calls).toEqual([[['rack/1']]]);
});

test('the example of a prefix watch in the guide ends with the whole list', async () => {
  const openStore = openAlone;

  // example begins
  const store = await openStore({ room: 'pantry', signaling: 'ws://127.0.0.1:7420', codec: json<string>() });
  await store.put('shelf/1', 'tea');

  const shelf = new Map<string, string[]>();
  for await (const { changes, status } of store.watchPrefix('shelf/')) {
    for (const [key, { values }] of changes) {
      // A deleted key has no value. Several values are siblings.
      if (values.length > 0) shelf.set(key, values);
      else shelf.delete(key);
    }
    if (status === 'live') break; // the watch has caught up; without the break, the loop goes on with each change
  }
  await store.close();
  // example ends

  expect([...shelf]).toEqual([['shelf/1', ['tea']]]);
});

test('the recipes for collections in the guide run, and print what they say', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });
  await (await openCollection(store, 'task/')).set('old', { name: 'tea' });

  // example begins
  const settings = await openCollection<{ theme: string }>(store, 'settings/');
  await settings.seed('main', { theme: 'light' }); // at each start, on each device, also offline
  await settings.patch('main', { theme: 'dark' }); // no seed ever changes this
  // example ends

  // example begins
  const notes = await openCollection<{ tags: string[] }>(store, 'note/');
  const id = notes.newId();
  await notes.set(id, { tags: ['hot'] });
  await notes.add(id, 'tags', 'green'); // a tag that another device adds meanwhile stays too
  await notes.remove(id, 'tags', 'hot');
  console.log(notes.get(id)?.tags); // ['green']
  // example ends

  // example begins
  await notes.delete(id);
  await notes.undo(); // the item is back
  console.log(notes.snapshot().canRedo); // true
  await notes.redo();
  // example ends

  // example begins
  const tasks = await openCollection(store, 'task/', {
    schema: v.object({ title: v.string(), priority: v.number() }),
    migrate: ({ name, ...rest }) => ({ title: name, priority: 0, ...rest }), // version 1 has `name`, and no priority
    version: 2,
  });
  // example ends

  await expect.poll(() => tasks.get('old'), { timeout: 20_000 }).toEqual({ title: 'tea', priority: 0 });
  expect([settings.get('main'), notes.get(id)]).toEqual([{ theme: 'dark' }, undefined]);
  expect(log.mock.calls).toEqual([[['green']], [true]]);
  await store.close();
});

test('the recipes for counting in the guide run, and print what they say', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await using store = await openAlone({ room: 'kitchen' });

  // example begins
  const lines = await openCollection<{ product: string; quantity: number }>(store, 'line/');
  const initial = { product: 'cola', quantity: 0 }; // the line before its first unit
  await lines.increment('table-4/cola', 'quantity', 1, { initial });
  console.log(lines.get('table-4/cola')?.quantity); // 1
  // example ends

  // example begins
  const products = await openCollection<{ stock: number }>(store, 'product/');
  await products.increment('cola', 'stock', 24, { initial: { stock: 0 } }); // a delivery
  await products.increment('cola', 'stock', -1); // a sale
  await products.patch('cola', { stock: 20 }); // counted on the shelf
  console.log(products.get('cola')?.stock); // 20
  // example ends

  expect(log.mock.calls).toEqual([[1], [20]]);
});

test('the examples of invitations in the guide run, and a guest waits', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const { createInvitation, formatInvitation, pageInvitation, readInvitation } = tabring;
  const openStore = (options: tabring.Invitation) => openAlone({ ...options, signaling: 'ws://127.0.0.1:7420' });

  // example begins
  const made = createInvitation('list'); // { room: '~list', secret, invited: false }
  const link = formatInvitation(made, 'https://list.example/');
  const read = readInvitation(`Join our list: <${link}>`); // { room: '~list', secret, invited: true }
  // example ends

  expect(read).toEqual({ ...made, invited: true });
  vi.stubGlobal('location', new URL(link));
  vi.stubGlobal('history', { replaceState: () => undefined });

  // example begins
  const options = pageInvitation('list', { sealed: true }); // the room of the address, else this browser's last room, else a new one
  const store = await openStore(options);
  if (store.view().waiting) console.log('Waiting for somebody who has this room');
  // example ends

  vi.unstubAllGlobals();
  expect(log).toHaveBeenCalledOnce();
  await store.close();
});

test('the example of a sealed room in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const { createSealedSecret, keeperSecretOf } = tabring;
  const openStore = openAlone;

  // example begins
  const secret = createSealedSecret(); // createInvitation and pageInvitation make such secrets too
  const store = await openStore({ room: '~diary', secret, signaling: 'ws://127.0.0.1:7420', codec: json<string>() });
  await store.put('monday', 'a surprise party'); // other nodes and all disks get ciphertext
  console.log((await store.get('monday')).values); // ['a surprise party']

  const forKeeper = `https://shop.example/#/r/~diary?s=${keeperSecretOf(secret)}`; // for `tabring keep`
  // example ends

  expect(log.mock.calls).toEqual([[['a surprise party']]]);
  expect(forKeeper).not.toContain(secret.slice(-43));
  await store.close();
});

test('the example of logging out in the guide asks before it loses writes', async () => {
  const { eraseRoom, listRooms, UnsyncedError } = tabring;
  const confirm = vi.fn((_: string) => true);
  const options = { room: 'kitchen', signaling: false as const, ports: { clock: tabring.timerClock() } };
  const store = await tabring.openStore(options);
  await store.put('tea', Uint8Array.of(1));

  // example begins
  try {
    await eraseRoom(options); // the options of openStore, or an entry of `await listRooms()`
  } catch (error) {
    if (!(error instanceof UnsyncedError)) throw error;
    if (confirm('Some changes are only on this device. Lose them?')) await eraseRoom(options, { force: true });
  }
  // example ends

  expect(confirm.mock.calls).toEqual([['Some changes are only on this device. Lose them?']]);
  expect([store.closed.aborted, await listRooms()]).toEqual([true, []]);
}, 30_000);

test('the recipe "who added this" in the guide names the author', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const { openUserName } = tabring;
  await using store = await openAlone({ room: 'kitchen' });

  // example begins
  const user = openUserName();
  await user.set('Ann'); // from your own field, or from the room's menu
  const wishes = await openCollection<{ title: string; addedBy: string }>(store, 'wish/');
  await wishes.set(wishes.newId(), { title: 'tea', addedBy: user.snapshot() });
  for (const { title, addedBy } of wishes.snapshot().items.values())
    console.log(`${title}, by ${addedBy || 'a guest'}`);
  // example ends

  expect(log.mock.calls).toEqual([['tea, by Ann']]);
});

test('the example of a login in the guide shows its button, and closes the store first', async () => {
  const transport = Object.assign(new MemoryHub().transport(), { server: () => ({ trouble: 'login' as const }) });
  const store = await tabring.openStore({ room: 'kitchen', ports: { transport, storage: new MemoryStorage() } });
  const loginButton = Object.assign(new EventTarget(), { hidden: true });
  const goToLogin = vi.fn(() => store.closed.aborted);
  const { openSync } = tabring;

  // example begins
  openSync(store).subscribe(({ server }) => {
    loginButton.hidden = server !== 'login';
  });
  loginButton.addEventListener('click', () => store.close().then(goToLogin));
  // example ends

  expect(loginButton.hidden).toBe(false);
  loginButton.dispatchEvent(new Event('click'));
  await vi.waitFor(() => expect(goToLogin).toHaveReturnedWith(true));
});

test('[YJS-15] the example of a new kind of block in the guide locks its editor for a later version', async () => {
  vi.spyOn(console, 'error').mockReturnValue();
  const store = await openAlone({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420' });
  const [doc, editor] = [new Doc(), { setEditable: vi.fn() }];

  // example begins
  const provider = new TabringProvider(store, 'notes', doc, { version: 2 });
  provider.on('outdated', () => editor.setEditable(false));
  // example ends

  new TabringProvider(store, 'notes', new Doc(), { version: 3 }).doc.getText().insert(0, 'tea');
  await vi.waitFor(() => expect(editor.setEditable).toHaveBeenCalledWith(false), { timeout: 20_000 });
  await store.close();
});

test('the examples of an editor in the guide run, and print what they say', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await using store = await openAlone({ room: 'kitchen', signaling: false });

  // example begins
  interface Shape {
    color: string;
    box: { x: number; y: number };
  }
  const shapes = await openCollection<Shape>(store, 'shape/');
  await shapes.set('a', { color: 'red', box: { x: 0, y: 0 } });

  const bases = new Map(shapes.snapshot().items); // what the editor has loaded
  function save(id: string, shape: Shape) {
    const base = bases.get(id);
    bases.set(id, structuredClone(shape)); // what you have saved is the next base
    return shapes.set(id, shape, { base });
  }

  await shapes.patch('a', { color: 'blue' }); // as if by another tab
  await save('a', { color: 'red', box: { x: 5, y: 5 } });
  console.log(shapes.get('a')?.color); // 'blue': the editor has changed only the box
  // example ends

  // example begins
  const end = shapes.beginStep(); // at pointerdown
  for (const x of [10, 20, 30]) await shapes.patch('a', { box: { x, y: 5 } });
  end(); // at pointerup and pointercancel
  await shapes.undo();
  console.log(shapes.get('a')?.box.x); // 5
  // example ends

  expect(log.mock.calls).toEqual([['blue'], [5]]);
});

test('the example without a server in the guide runs, and prints what it says', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const openStore = (options: tabring.StoreOptions<Uint8Array>) =>
    tabring.openStore({ ...options, ports: { clock: tabring.timerClock(), storage: new MemoryStorage() } });

  // example begins
  const store = await openStore({ room: 'kitchen', signaling: false });
  console.log(store.view().signaling); // 'off'
  // example ends

  expect(log.mock.calls).toEqual([['off']]);
  await store.close();
});

test('the example of a cut in the guide keeps both sides apart, and merges them', async () => {
  const { openStore } = tabring;

  // example begins
  const hub = new MemoryHub();
  const ports = () => ({ transport: hub.transport(), storage: new MemoryStorage() });
  const ada = await openStore({ room: 'kitchen', ports: ports() });
  const ben = await openStore({ room: 'kitchen', ports: ports() });
  const adas = await openCollection<{ jars: number }>(ada, 'stock/');
  await adas.set('honey', { jars: 1 });
  const bens = await openCollection<{ jars: number }>(ben, 'stock/');

  ada.faults.cut([ben.view().self.id]); // drops their messages in both directions
  await Promise.all([adas.increment('honey', 'jars', 2), bens.increment('honey', 'jars', 4)]);
  expect([adas.get('honey'), bens.get('honey')]).toEqual([{ jars: 3 }, { jars: 5 }]);

  ada.faults.heal();
  for (const stock of [adas, bens])
    await expect.poll(() => stock.get('honey'), { timeout: 20_000 }).toEqual({ jars: 7 });
  await Promise.all([ada.close(), ben.close()]);
  // example ends
}, 60_000);

test('the README and the guide show exactly the examples that tests run', () => {
  const marked = textOf('readme.test.ts').matchAll(/\n +\/\/ example begins\n(.*?\n) +\/\/ example ends\n/gs);
  const here = [...marked].map(([, code = '']) => code.replaceAll(/^ {2}/gm, ''));
  const consumers = [
    'in-react.tsx',
    'elements-in-react.tsx',
    'in-lit.ts',
    'todos-in-lit.ts',
    'in-vue.js',
    'cdn.html',
    'faults.txt',
    'import-map.html',
    'node.mjs',
    'play.txt',
    'policy.txt',
    'search-in-node.js',
    'search-in-vitest.js',
    'search-report.txt',
    'sim.mjs',
    'two-phones.txt',
  ];
  const run = [...here, ...consumers.map((name) => textOf(`../tests/package/app/${name}`))];

  const shown = pages.flatMap(blocksIn);
  const plain = shown.map((block) => (run.includes(block) ? block : withoutImports(block)));
  expect(plain.toSorted()).toEqual(run.toSorted());
});

test('the README and the guide import what the package has', () => {
  const imports = [...pages.join('\n').matchAll(/^import \{ (.*?) \} from 'tabring';$/gm)];
  expect(imports.length).toBeGreaterThan(10);
  for (const name of imports.flatMap(([, names = '']) => names.split(', '))) expect(tabring).toHaveProperty(name);
});
