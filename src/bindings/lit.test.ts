// @vitest-environment happy-dom
import { html, LitElement } from 'lit';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Codec, Store } from '../api/api.ts';
import { json } from '../api/codec.ts';
import { ClosedError } from '../api/errors.ts';
import { nextTask } from '../async/next-task.ts';
import { union } from '../reconcile/union.ts';
import { openStore } from '../store/open-store.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { delayMessages } from './latency.fixture.ts';
import { CollectionController, KeyController, PresenceController, StoreController, SyncController } from './lit.ts';

const signaling = 'ws://127.0.0.1:7420';
const portsOf = (hub = new MemoryHub()) => ({ transport: hub.transport(), storage: new MemoryStorage() });
const until = (check: () => unknown) => vi.waitFor(check, { interval: 5 });

class List extends LitElement {
  room = 'kitchen';
  key = 'list';
  ports: () => ReturnType<typeof portsOf> = portsOf;
  codec: () => Codec<string[]> = json;
  readonly opening = new StoreController(this, () => ({
    room: this.room,
    signaling,
    codec: this.codec(),
    ports: this.ports(),
  }));
  readonly list = new KeyController(this, () => [this.opening.store, this.key], union);

  override render() {
    return html`<p>${`${this.opening.state} ${this.list.state} ${this.list.value.join()}`}</p>`;
  }
}
customElements.define('test-list', List);

afterEach(() => document.body.replaceChildren());

const shows = (element: List, text: string) => until(() => expect(element.shadowRoot?.textContent?.trim()).toBe(text));

/** Elements that share one store. */
function sharing(ports = portsOf()): () => List {
  return () => Object.assign(new List(), { ports: () => ports });
}

test('the controllers of a component follow the room and the key that it names', async () => {
  const component = new List();
  const { opening, list } = component;
  expect([opening.state, list.state, list.value]).toEqual(['opening', 'loading', []]);
  await expect(list.update(() => ['tea'])).rejects.toThrow('not open yet');
  document.body.append(component);
  await shows(component, 'ready ready');
  await list.update((siblings) => [...union(siblings), 'tea']);
  await shows(component, 'ready ready tea');
  const { value } = list;
  expect(list.value).toBe(value);

  // Lit moves a component by taking it out and putting it in again.
  const { store } = opening;
  component.remove();
  document.body.append(component);
  await nextTask();
  expect(opening.store === store).toBe(true);
  expect(list.value).toBe(value);

  component.key = 'other';
  component.requestUpdate();
  await shows(component, 'ready ready');
  component.room = 'garden';
  component.requestUpdate();
  await until(() => expect(opening.store !== store && list.state === 'ready').toBe(true));
  await until(() => expect(store?.closed.aborted).toBe(true));
  const last = opening.store;
  component.remove();
  await until(() => expect(last?.closed.aborted).toBe(true));
  await expect(last?.get('list')).rejects.toThrow(ClosedError);
});

test('an element that was detached while its store opened shows the store when it is back', async () => {
  const create = sharing();
  const [staying, leaving] = [create(), create()];
  document.body.append(staying, leaving);
  await leaving.updateComplete;
  expect(leaving.opening.state).toBe('opening');
  leaving.remove();
  await shows(staying, 'ready ready');
  await staying.list.update(() => ['tea']);
  document.body.append(leaving);
  await shows(leaving, 'ready ready tea');
});

test('an element whose store has closed meanwhile opens another when it is back', async () => {
  const element = new List();
  document.body.append(element);
  await shows(element, 'ready ready');
  const { store } = element.opening;
  element.remove();
  await until(() => expect(store?.closed.aborted).toBe(true));
  document.body.append(element);
  await until(() => expect(element.opening.state).toBe('ready'));
  await element.updateComplete;
  await element.list.update(() => ['tea']);
  await shows(element, 'ready ready tea');
});

test('the updates of an element that removes itself are stored', async () => {
  const hub = new MemoryHub();
  const other = await openStore({ room: 'kitchen', signaling, codec: json<string[]>(), ports: portsOf(hub) });
  onTestFinished(() => other.close());
  const ports = portsOf(hub);
  const element = sharing(ports)();
  document.body.append(element);
  await shows(element, 'ready ready');
  const { store } = element.opening;
  delayMessages(ports.transport);
  const items = Array.from({ length: 20 }, (_, at) => `item ${at}`);
  const updates = items.map((item) => element.list.update((siblings) => [...union(siblings), item]));
  element.remove();
  await Promise.all(updates);
  await until(() => expect(store?.closed.aborted).toBe(true));
  expect(union((await other.get('list')).values)).toEqual(items.toSorted());
});

test('elements read with their own codecs, also if one function made them', async () => {
  const marked = (mark: string): Codec<string[]> => ({
    encode: json<string[]>().encode,
    decode: (bytes) =>
      json<string[]>()
        .decode(bytes)
        .map((item) => mark + item),
  });
  const create = sharing();
  const [one, other] = [create(), create()];
  one.codec = () => marked('+');
  other.codec = () => marked('-');
  document.body.append(one, other);
  await shows(one, 'ready ready');
  await one.list.update(() => ['tea']);
  await shows(one, 'ready ready +tea');
  await shows(other, 'ready ready -tea');
  other.codec = () => marked('*');
  other.requestUpdate();
  await shows(other, 'ready ready *tea');
});

test('a key that is declared before its store is shown, also if the store is open already', async () => {
  const ports = portsOf();
  class Reversed extends LitElement {
    readonly list: KeyController<string[]> = new KeyController(this, () => [this.opening.store, 'list']);
    readonly opening = new StoreController(this, () => ({
      room: 'kitchen',
      signaling,
      codec: json<string[]>(),
      ports,
    }));
  }
  customElements.define('test-reversed', Reversed);
  const first = document.body.appendChild(sharing(ports)());
  await shows(first, 'ready ready');
  const reversed = document.body.appendChild(new Reversed());
  await until(() => expect(reversed.list.state).toBe('ready'));
});

class Board extends LitElement {
  name = 'Ada';
  readonly ports: ReturnType<typeof portsOf>;
  readonly opening = new StoreController(this, () => ({ room: 'kitchen', signaling, ports: this.ports }));
  readonly cards = new CollectionController<{ title: string; tags?: string[] }>(this, () => [this.opening, 'card/']);
  readonly people = new PresenceController(this, () => [this.opening.store, { name: this.name }]);
  readonly sync = new SyncController(this, () => this.opening.store);

  constructor(hub: MemoryHub) {
    super();
    this.ports = portsOf(hub);
  }

  override render() {
    const titles = [...this.cards.items.values()].map(({ title }) => title);
    const names = [...this.people.states.values()].map(({ name }) => name);
    return html`${`${this.cards.status} ${titles} ${names.sort()}`}`;
  }
}
customElements.define('test-board', Board);

test('controllers share items and presence, from before the opening until after a return', async () => {
  const hub = new MemoryHub();
  const boardShows = (board: Board, text: string) =>
    expect.poll(() => board.shadowRoot?.textContent, { timeout: 20_000 }).toBe(text);
  const [one, other] = [new Board(hub), Object.assign(new Board(hub), { name: 'Ben' })];
  document.body.append(one);
  await one.cards.set('a', { title: 'tea' });
  await boardShows(one, 'live tea Ada');
  document.body.append(other);
  await boardShows(other, 'live tea Ada,Ben');

  // Another element keeps the store open meanwhile.
  await shows(document.body.appendChild(sharing(other.ports)()), 'ready ready');
  other.remove();
  await boardShows(one, 'live tea Ada');
  const patched = one.cards.patch('a', { title: 'rum' });
  expect(one.cards.items.get('a')).toEqual({ title: 'rum' });
  await patched;
  document.body.append(other);
  for (const board of [one, other]) await boardShows(board, 'live rum Ada,Ben');
});

test('a collection controller has seeds, sets, undo and redo', async () => {
  const { cards } = document.body.appendChild(new Board(new MemoryHub()));
  await cards.seed('a', { title: 'tea', tags: ['hot'] });
  await cards.add('a', 'tags', 'green');
  await cards.remove('a', 'tags', 'hot');
  await cards.undo();
  expect([cards.items.get('a')?.tags, cards.canRedo]).toEqual([['hot', 'green'], true]);
  await cards.redo();
  expect(cards.items.get('a')?.tags).toEqual(['green']);
  expect(cards).toMatchObject({ canUndo: true, canRedo: false, leftOut: 0, outdated: false });
});

test('[COLL-40] an edit of a collection controller creates its item, also before the collection is open', async () => {
  const { cards } = document.body.appendChild(new Board(new MemoryHub()));
  const initial = { title: 'tea', tags: ['hot'] };
  const added = cards.add('a', 'tags', 'green', { initial });
  initial.title = 'changed by the caller';
  await Promise.all([added, cards.patch('b', { title: 'rum' }, { initial })]);
  expect([...cards.items.values()]).toEqual([
    { title: 'tea', tags: ['hot', 'green'] },
    { title: 'rum', tags: ['hot'] },
  ]);
});

test('controllers show what is unsynced, until another device has it', async () => {
  const hub = new MemoryHub();
  const board = new Board(hub);
  expect(board.sync.state.saved).toBe('checking');
  await document.body.appendChild(board).cards.set('a', { title: 'tea' });
  await until(() => expect([board.sync.state.unsynced, [...board.cards.unsynced]]).toEqual([1, ['a']]));
  document.body.append(new Board(hub));
  await until(() => expect([board.sync.state.saved, board.cards.unsynced.size]).toEqual(['devices', 0]));
});

test('a key controller has its own edit at once', async () => {
  const element = document.body.appendChild(sharing()());
  await shows(element, 'ready ready');
  const written = element.list.update(() => ['tea']);
  expect(element.list.value).toEqual(['tea']);
  await written;
  await expect(element.list.update(() => ['x'.repeat(2 ** 20)])).rejects.toMatchObject({ name: 'ValueTooLargeError' });
  expect(element.list).toMatchObject({ value: ['tea'], editError: { name: 'ValueTooLargeError' } });
});

/** Shows a list, and passes its prefix on to `depth` nested elements. */
class Folder extends LitElement {
  static override properties = { store: {}, path: {}, depth: {} };
  declare store: Store<unknown>;
  declare path: string;
  declare depth: number;
  readonly list = new CollectionController(this, () => [this.store, this.path]);

  override render() {
    const { store, path, depth } = this;
    return depth > 0 ? html`<test-folder .store=${store} .path=${path} .depth=${depth - 1}></test-folder>` : '';
  }
}
customElements.define('test-folder', Folder);

test('nested elements may change to an overlapping prefix, although they update one after the other', async () => {
  await using store = await openStore({ room: 'kitchen', signaling, ports: portsOf() });
  const folder = document.body.appendChild(Object.assign(new Folder(), { store, path: 'list/', depth: 3 }));
  await until(() => expect(folder.list.status).toBe('live'));
  folder.path = 'list/a/';
  await folder.list.set('tea', {});
  await until(() => expect(folder.list).toMatchObject({ status: 'live', error: undefined }));
  expect([...folder.list.items.keys()]).toEqual(['tea']);
});
