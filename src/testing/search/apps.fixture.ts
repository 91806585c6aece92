/** Small applications that count clicks, with and without a merge bug. Tests and the benchmark search them. */
import { Doc } from 'yjs';
import { addWinsMap, type Collection, createEditor, json, openCollection, type Store } from '../../index.ts';
import { TabringProvider } from '../../yjs/index.ts';
import type { SearchOptions } from './api.ts';

export interface Counter {
  click(id: number): unknown;
  /** The count, or a text or a list with an element for each click. */
  read(): unknown;
}

type Open = (store: Store<unknown>) => Counter | Promise<Counter>;
type Count = { readonly n: number; readonly at: number };

const byKey =
  (merge: (versions: Count[]) => Count | undefined): Open =>
  (store) => {
    const countIn = (versions: unknown[]): number => merge(versions.map(Object))?.n ?? 0;
    return {
      click: () => store.update('clicks', (versions) => ({ n: countIn(versions) + 1, at: Date.now() })),
      read: async () => countIn((await store.get('clicks')).values),
    };
  };

const byItem =
  (click: (list: Collection<{ n: number }>) => unknown): Open =>
  async (store) => {
    const list = await openCollection<{ n: number }>(store, 'item/');
    await list.seed('one', { n: 0 });
    return { click: () => click(list), read: () => list.get('one')?.n ?? 0 };
  };

export const wrongApps = {
  'first sibling wins': byKey(([first]) => first),
  'last write wins': byKey((versions) => versions.toSorted((one, other) => other.at - one.at)[0]),
  'read, add, patch': byItem((list) => list.patch('one', { n: (list.get('one')?.n ?? 0) + 1 })),
  'a list that is read well and written badly': (store) => ({
    click: (id) => store.update('list', ([first = []]) => [first, `item ${id}`].flat()),
    read: async () => [...new Set((await store.get('list')).values.flat())].sort(),
  }),
} satisfies Record<string, Open>;

export const rightApps = {
  cart(store) {
    const tag = createEditor();
    const merged = (versions: unknown[]) => addWinsMap.addWins(versions.map(Object));
    return {
      click: () => store.update('cart', (versions) => addWinsMap.add(merged(versions), 'tea', 1, tag())),
      read: async () => addWinsMap.entries(merged((await store.get('cart')).values))[0]?.quantity ?? 0,
    };
  },
  increment: byItem((list) => list.increment('one', 'n', 1)),
  async text(store) {
    const doc = new Doc();
    await new TabringProvider(store, 'notes', doc).whenSynced;
    const text = doc.getText();
    return {
      click: (id) => text.insert(Math.round(Math.random() * text.length), String.fromCharCode(64 + id)),
      read: () => text.toString(),
    };
  },
} satisfies Record<string, Open>;

export const counting = (open: Open): SearchOptions<Counter, unknown, unknown> => ({
  store: { codec: json() },
  open,
  actions: { click: (app, { id }) => app.click(id) },
  read: (app) => app.read(),
  check(state, { acknowledged, uncertain }) {
    const count: number = Object(state).length ?? state;
    if (count < acknowledged.length || count > acknowledged.length + uncertain.length)
      throw new Error(`${count} of ${acknowledged.length} clicks count, and ${uncertain.length} more may`);
  },
});
