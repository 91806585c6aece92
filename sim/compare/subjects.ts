/** The things that a sequence reads and writes, each with its calls. All of this runs in a tab. */
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { exportRoom, importRoom, type KeyOutcome, type Receipt, type Versions } from '../../src/index.ts';
import { deleteDocument } from '../../src/yjs/index.ts';
import { type App, pause } from './app.ts';
import type { CallName, Kind, Sequence } from './program.ts';

/** The result and the quorum of a call. */
export interface Answer {
  readonly result?: string;
  readonly quorum?: string | undefined;
}

/** `mark` is a letter that no other call of the sequence writes. */
type Calls<K extends Kind> = Record<CallName<K>, (app: App, mark: string) => Promise<Answer>>;

export interface Subject {
  create(app: App): Promise<unknown>;
  /** Does what a page does that shows the subject. */
  show?(app: App): Promise<unknown>;
  read(app: App): Promise<string>;
  /** Whether the page was told of a deletion, and finds nothing when it opens the subject again. */
  isDeleted?(app: App): Promise<boolean>;
  readonly calls: Partial<Calls<Kind>>;
}

const sorted = (values: readonly string[]): string => `[${values.toSorted().join(' ')}]`;
const found = ({ values, found, quorum }: Versions<string>): Answer => ({
  result: found === 'value' ? sorted(values) : found,
  quorum,
});
const written = (receipt: Receipt | undefined): Answer => ({ quorum: receipt?.quorum });

async function first<T>(items: AsyncIterable<T>, isWanted = (_: T) => true): Promise<T> {
  for await (const item of items) if (isWanted(item)) return item;
  throw new Error('the call has ended without a result');
}

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const collected: T[] = [];
  for await (const item of items) collected.push(item);
  return collected;
}

function resultOf<T>(outcome: KeyOutcome<T> | PromiseSettledResult<T>): T {
  if (outcome.status === 'rejected') throw outcome.reason;
  return outcome.value;
}

function plainKey(key: string): Subject {
  const watched = new WeakMap<App, string>();
  let exported = '';
  const exportKey = async ({ store }: App): Promise<string> => (await all(exportRoom(store, { prefix: key }))).join('');
  const calls: Calls<'key' | 'batch'> = {
    get: ({ store }) => store.get(key).then(found),
    put: ({ store }, mark) => store.put(key, mark).then(written),
    update: ({ store }, mark) => store.update(key, (values) => values.toSorted().join('') + mark).then(written),
    delete: ({ store }) => store.delete(key).then(written),
    replace: async ({ store }, mark) =>
      written(await store.put(key, mark, { context: (await store.get(key)).context })),
    watch: ({ store }) => first(store.watch(key)).then(found),
    async watchPrefix({ store }) {
      let values: string[] = [];
      const { status } = await first(store.watchPrefix(key), ({ changes, status }) => {
        values = changes.get(key)?.values ?? values;
        return status !== 'loading';
      });
      return { result: sorted(values), quorum: status };
    },
    getMany: async ({ store }) => found(resultOf(await first(store.getMany([key])))),
    putMany: async ({ store }, mark) => written(resultOf(await first(store.putMany([[key, mark]])))),
    async keys({ store }) {
      const listing = store.keys({ prefix: key });
      return { result: `${(await all(listing)).length} keys`, quorum: listing.coverage === 1 ? 'met' : 'under' };
    },
    async copy({ store }) {
      const copy = await store.getCopy(key);
      return copy.found === 'never'
        ? { result: copy.found, quorum: copy.quorum }
        : written(await store.putCopy(key, copy));
    },
    export: async (app) => ({ result: (await exportKey(app)).includes(key) ? 'has the key' : 'lacks the key' }),
    async import({ store }, mark) {
      const file = exported || `${JSON.stringify({ key, value: mark })}\n`;
      return written(resultOf(await first(importRoom(store, file))));
    },
  };
  return {
    calls,
    async create(app) {
      await app.store.put(key, 'o');
      exported = await exportKey(app);
    },
    async show(app) {
      const follow = async (): Promise<void> => {
        for await (const { values } of app.store.watch(key)) watched.set(app, sorted(values));
      };
      if (app.tab.name === 'Ben') follow().catch(() => undefined);
    },
    async read(app) {
      const values = sorted((await app.store.get(key)).values);
      const last = watched.get(app) ?? values;
      return last === values ? values : `${values}, but its watch shows ${last}`;
    },
  };
}

function item(id: string): Subject {
  const calls: Calls<'item'> = {
    set: ({ list }, mark) => list.set(id, { title: mark }).then(written),
    patch: ({ list }, mark) => list.patch(id, { title: mark }).then(written),
    async typing({ list }, mark) {
      const patches = [];
      for (let length = 1; length <= 25; length++) {
        patches.push(Promise.allSettled([list.patch(id, { title: mark + length })]));
        await pause(200);
      }
      return written((await Promise.all(patches)).flat().map(resultOf).at(-1));
    },
    unset: ({ list }) => list.unset(id, 'note').then(written),
    increment: ({ list }) => list.increment(id, 'count').then(written),
    add: ({ list }, mark) => list.add(id, 'tags', mark).then(written),
    remove: ({ list }) => list.remove(id, 'tags', 'o').then(written),
    seed: ({ list }, mark) => list.seed(id, { title: mark, note: mark }).then(written),
    delete: ({ list }) => list.delete(id).then(written),
  };
  return {
    calls,
    create: ({ list }) => list.set(id, { title: 'o', note: 'o', count: 10, tags: ['o'] }),
    async read({ list }) {
      const shown = list.get(id);
      if (shown === undefined) return 'nothing';
      // Which of two concurrent values wins is chance.
      const titles = [...new Set([shown.title ?? [], list.conflicts(id).title ?? []].flat())];
      const fields = Object.entries({ ...shown, ...(titles.length > 0 && { title: titles }) });
      return sorted(fields.map(([field, value]) => `${field}=${[value].flat().toSorted().join()}`));
    },
  };
}

function file(name: string): Subject {
  let reference: FileReference | undefined;
  async function put({ store }: App, mark: string): Promise<Answer> {
    reference = await openFiles(store).put(new File([mark.repeat(5000)], name, { type: 'text/plain; charset=utf-8' }));
    return {};
  }
  async function get({ store }: App, signal?: AbortSignal): Promise<string> {
    if (reference === undefined) return 'nothing';
    const got = await openFiles(store).get(reference, { signal });
    const letters = new Set(Buffer.from(await got.arrayBuffer()).toString());
    return `${got.name} (${got.type}), ${got.size} × ${[...letters].join('')}`;
  }
  const calls: Calls<'file'> = {
    put,
    get: async (app) => ({ result: await get(app) }),
    cancelledGet: async (app) => ({ result: await get(app, AbortSignal.timeout(20)) }),
    async delete({ store }) {
      if (reference) await openFiles(store).delete(reference);
      return {};
    },
    async list({ store }) {
      const files = await openFiles(store).list();
      return { result: sorted(files.filter((listed) => listed.name === name).map(({ state }) => state)) };
    },
  };
  return { calls, create: (app) => put(app, 'o'), read: get };
}

function text(name: string): Subject {
  const textOf = async (app: App) => (await app.provider(name)).doc.getText();
  async function insert(app: App, mark: string): Promise<Answer> {
    (await textOf(app)).insert(0, mark);
    return {};
  }
  const calls: Calls<'text'> = {
    insert,
    async erase(app) {
      const shown = await textOf(app);
      if (shown.length > 0) shown.delete(shown.length - 1, 1);
      return {};
    },
    async flush(app) {
      const provider = await app.provider(name);
      await provider.flush();
      return { result: `${provider.status}, synced: ${provider.synced}` };
    },
    async insertAndClose(app, mark) {
      (await textOf(app)).insert(0, mark);
      await app.closeProvider(name);
      return {};
    },
    deleteDocument: ({ store }) => deleteDocument(store, name).then(() => ({})),
  };
  return {
    calls,
    create: (app) => insert(app, 'op'),
    show: textOf,
    async read(app) {
      const { synced, doc } = await app.provider(name);
      // The order of concurrent insertions is chance.
      return sorted([...doc.getText().toString()]) + (synced ? '' : ', not synced');
    },
    async isDeleted(app) {
      if (!app.deletedTexts.has(name)) return false;
      await app.closeProvider(name);
      const { whenSynced, doc } = await app.provider(name);
      await whenSynced;
      return doc.store.clients.size === 0;
    },
  };
}

/** `ada` is undefined if her device has not opened the room yet. */
export function subjectOf({ id, kind, isOwned }: Sequence, ada: App | undefined): Subject {
  if (kind === 'item') return item(`item-${id}`);
  if (kind === 'file') return file(`file-${id}`);
  if (kind === 'text') return text(`text-${id}`);
  const keys = Array.from({ length: 30 }, (_, at) => `key-${id}-${at}.`);
  const owns = (key: string): boolean | undefined =>
    ada?.store.explain(key).walk.some(({ node, role }) => role === 'primary' && node === ada.store.view().self.id);
  return plainKey(keys.find((key) => owns(key) === isOwned) ?? `key-${id}.`);
}
