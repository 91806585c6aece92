import { afterEach, expect, test, vi } from 'vitest';
import { type AddWinsMap, addWinsMap, createEditor, json, openStore, type Store } from '../../src/index.ts';
import { MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import { linkCuts } from '../state/cut-control.ts';
import type { SplitCommand } from '../state/network-partition.ts';
import { roomModel } from '../state/room-model.ts';
import { nameMembers } from '../words/animals.ts';
import { pack, unpack } from './link-format.ts';
import { SplitRecorder } from './recorder.ts';
import type { Shelf } from './split-log.ts';
import { viewOfStep } from './step-view.ts';

const { add, addWins, isAddWinsMap, remove } = addWinsMap;
const patienceMs = 20_000;
let closing = new AbortController();

afterEach(() => {
  closing.abort();
  closing = new AbortController();
  vi.restoreAllMocks();
});

const idOf = (store: Store<unknown>) => store.view().self.id;
const until = (check: () => unknown) => vi.waitFor(check, patienceMs);

/** Two tabs with one item in their cart. The page of the first one records, and can be reloaded. */
async function room() {
  const hub = new MemoryHub();
  const open = async () => {
    const ports = { transport: hub.transport(), storage: new MemoryStorage() };
    const store = await openStore({ room: 'room', codec: json<unknown>(), ports, signal: closing.signal });
    const tag = createEditor(idOf(store));
    // With a quorum of one, no request waits for the tab behind the cut.
    const buy = async (item: string) => {
      const { values, context } = await store.get('cart', { r: 1 });
      await store.put('cart', add(addWins(values.filter(isAddWinsMap)), item, 1, tag()), { context, w: 1 });
    };
    return { store, buy };
  };
  const here = await open();
  const there = await open();
  await here.buy('milk');
  await until(async () => expect((await there.store.get('cart', { r: 1 })).values).toHaveLength(1));
  const page = {
    isMembershipLate: false,
    /** Whether the page has yet to follow the command to split, as just after a reload. */
    isWaiting: false,
    split: undefined as SplitCommand | undefined,
    stored: new Map<string, string>(),
    splits: 0,
    openings: 0,
    readings: 0,
  };
  here.store.addEventListener('membership', (event) => {
    if (page.isMembershipLate) event.stopImmediatePropagation();
  });
  const shelf: Shelf = () => ({
    getItem: (name) => page.stored.get(name) ?? null,
    setItem: (name, value) => void page.stored.set(name, value),
    removeItem: (name) => void page.stored.delete(name),
  });
  let recorder: SplitRecorder | undefined;
  const load = async () => {
    recorder?.dispose();
    const actor = `opening ${++page.openings}`;
    const readings = page.readings;
    const store: Store<unknown> = new Proxy(here.store, {
      get: (real, name) => Reflect.get({ view, watch }, name) ?? Reflect.get(real, name),
    });
    const view = () => ({ ...here.store.view(), self: { ...here.store.view().self, actor } });
    async function* watch(...args: Parameters<Store<unknown>['watch']>) {
      for await (const versions of here.store.watch(...args)) {
        yield versions;
        page.readings += 1;
      }
    }
    const cuts = () =>
      page.isWaiting
        ? { ...linkCuts(view()), cut: new Set<string>(), splitting: true }
        : { ...linkCuts(view()), split: page.split };
    recorder = new SplitRecorder(
      { store, key: 'cart', editor: idOf(here.store), cuts, model: (cuts) => roomModel(view(), { cuts }), shelf },
      () => undefined,
    );
    await until(() => expect(page.readings).toBeGreaterThan(readings));
  };
  closing.signal.addEventListener('abort', () => recorder?.dispose());
  await load();
  /** The kinds of the steps so far. */
  const logged = (): string[] =>
    JSON.parse([...page.stored.values()][0] ?? '{"steps":[]}').steps.map(({ kind }: { kind: string }) => kind);
  return {
    here,
    there,
    page,
    open,
    load,
    unload: () => recorder?.dispose(),
    look: () => recorder?.look(),
    noteSaving: (cart: AddWinsMap) => recorder?.noteSaving(cart),
    noted: (steps: number) => until(() => expect(logged()).toHaveLength(steps)),
    async cut() {
      const at = Date.now();
      page.split = {
        type: 'split',
        id: `split ${++page.splits}`,
        at,
        halves: [[idOf(here.store)], [idOf(there.store)]],
      };
      here.store.faults.cut([idOf(there.store)]);
      await until(() => expect(logged()).toEqual(['together', 'cut']));
    },
    heal() {
      page.split = undefined;
      here.store.faults.heal();
    },
    recording: () => recorder?.recording(nameMembers([])),
  };
}

type Room = Awaited<ReturnType<typeof room>>;

/** Waits for the merge. Returns each step as its kind and its items. */
async function story({ recording }: Room): Promise<string[] | undefined> {
  await until(() => expect(recording()?.steps.at(-1)?.kind).toBe('merged'));
  return recording()?.steps.map(({ kind, lines }) => `${kind}: ${lines.map(({ item }) => item).join(' ')}`);
}

const wholeStory = [
  'together: milk',
  'cut: milk',
  'changed: honey milk',
  'healed: honey milk',
  'merged: eggs honey milk',
];

/** A split in which each side has added an item. */
async function shopped(): Promise<Room> {
  const tabs = await room();
  await tabs.cut();
  await Promise.all([tabs.there.buy('eggs'), tabs.here.buy('honey')]);
  await tabs.noted(3);
  return tabs;
}

function skip(ms: number): void {
  const now = Date.now;
  vi.spyOn(Date, 'now').mockImplementation(() => now() + ms);
}

test('a split in which the cart stays the same is not offered, and neither is an edit after it', async () => {
  const { here, cut, heal, noted, recording } = await room();
  await cut();
  heal();
  await noted(3);
  await here.buy('honey');
  await here.buy('eggs');
  expect(recording()).toBeUndefined();
});

const cartIn = async (store: Store<unknown>) =>
  addWins((await store.get('cart', { r: 1 })).values.filter(isAddWinsMap));

/** Where the replay says that each line of the merged cart has changed. */
function origins({ recording }: Room): Record<string, string | undefined> {
  const made = recording();
  const lines = (made && viewOfStep(made, made.steps.length - 1).carts[0]?.lines) ?? [];
  return Object.fromEntries(lines.map(({ item, origin }) => [item, origin?.replace(/.*’s side/, 'this side')]));
}

/** A save that began during the cut ends after the heal, when its read has found the other side's cart. */
async function healAndSave({ here, heal }: Room, cart: AddWinsMap): Promise<void> {
  heal();
  await until(async () => expect(JSON.stringify(await cartIn(here.store))).toContain('eggs'));
  await here.store.update('cart', (siblings) => addWins([cart, ...siblings.filter(isAddWinsMap)]));
}

test('a click that is still being saved at the heal is a step of its own side', async () => {
  const tabs = await room();
  await tabs.cut();
  await tabs.there.buy('eggs');
  const cart = remove(await cartIn(tabs.here.store), 'milk');
  tabs.noteSaving(cart);
  await healAndSave(tabs, cart);
  expect(await story(tabs)).toEqual(['together: milk', 'cut: milk', 'changed: ', 'healed: ', 'merged: eggs']);
  expect(origins(tabs)).toEqual({ milk: 'this side', eggs: 'the other side' });
});

test.each(['alone', 'merged'])(
  'an addition of this side that arrives after the heal, %s, is not credited to the other side',
  async (way) => {
    const tabs = await room();
    const { here, there } = tabs;
    const near = add(await cartIn(here.store), 'honey', 1, createEditor(idOf(here.store))());
    const far = add(await cartIn(there.store), 'eggs', 1, createEditor(idOf(there.store))());
    await tabs.cut();
    tabs.heal();
    await tabs.noted(3);
    for (const cart of way === 'alone' ? [near, far] : [addWins([near, far])]) {
      const { readings } = tabs.page;
      await here.store.put('cart', cart);
      await until(() => expect(tabs.page.readings).toBeGreaterThan(readings));
    }
    expect((await story(tabs))?.at(-1)).toBe('merged: eggs honey milk');
    expect(origins(tabs)).toEqual({ honey: 'this side', eggs: 'the other side', milk: undefined });
  },
);

test('the replay has restored carts, before and during the cut', async () => {
  const tabs = await room();
  const { here, page } = tabs;
  const saved = await cartIn(here.store);
  const restore = async () => {
    await until(async () => expect(JSON.stringify(await cartIn(here.store))).toContain('honey'));
    const { readings } = page;
    const { context } = await here.store.get('cart', { r: 1 });
    await here.store.put('cart', saved, { context, w: 1 });
    await until(() => expect(page.readings).toBeGreaterThan(readings));
  };
  await here.buy('honey');
  await restore();
  await tabs.cut();
  await Promise.all([here.buy('honey'), tabs.there.buy('eggs')]);
  await tabs.noted(3);
  await restore();
  tabs.heal();
  expect(await story(tabs)).toEqual([...wholeStory.slice(0, 3), 'changed: milk', 'healed: milk', 'merged: eggs milk']);
});

test('a message that the cut has dropped is not shown as delivered at the heal', async () => {
  const tabs = await shopped();
  // The same cart again is no step, but it is sent to the other side.
  const { values, context } = await tabs.here.store.get('cart', { r: 1 });
  await tabs.here.store.put('cart', values[0], { context, w: 1 });
  tabs.heal();
  await story(tabs);
  const recording = tabs.recording();
  expect(recording && viewOfStep(recording, wholeStory.length - 2).flights).toEqual([]);
});

test('a split with more changes than fit still ends with its merge, in a link that can be read', async () => {
  const tabs = await shopped();
  const { here, noted, heal, recording, page } = tabs;
  await until(() => expect(here.store.view().members.map(({ status }) => status)).toContain('unreachable'));
  for (let more = 0; more < 44; more += 1) await here.buy('honey');
  await noted(38);
  await until(() => expect([...page.stored.values()].join()).toContain('"quantity":45'));
  expect(recording()).toBeUndefined();
  heal();
  await story(tabs);
  await until(() => expect(recording()?.steps.at(-1)?.messages).toContainEqual([1, 0]));
  const made = recording();
  const [eggs, milk] = ['eggs', 'milk'].map((item) => ({ item, quantity: 1 }));
  const honey = { item: 'honey', quantity: 45 };
  expect(made?.steps.at(-1)).toMatchObject({ kind: 'merged', theirs: [eggs, milk], lines: [eggs, honey, milk] });
  expect(made && (await unpack(await pack(made)))).toEqual({ recording: made });
});

test('a merge that arrives before the event of the heal is recorded as a merge', async () => {
  const tabs = await shopped();
  tabs.page.isMembershipLate = true;
  tabs.heal();
  expect(await story(tabs)).toEqual(wholeStory);
});

test('reloads during and after a split keep its beginning and its time; a second split replaces it', async () => {
  const tabs = await shopped();
  const { page, load, look, heal, recording } = tabs;
  skip(16_000);
  page.isWaiting = true;
  await load();
  expect(recording()).toBeUndefined();
  page.isWaiting = false;
  look();
  heal();
  expect(await story(tabs)).toEqual(wholeStory);
  expect(recording()?.steps[3]?.ms).toBeGreaterThanOrEqual(16_000);
  await load();
  expect(await story(tabs)).toEqual(wholeStory);
  await tabs.cut();
  expect(recording()).toBeUndefined();
});

test('if the split ends during a reload, the other side’s items are a merge, and the time is a bound', async () => {
  const tabs = await shopped();
  tabs.unload();
  tabs.heal();
  await until(async () => expect(JSON.stringify((await tabs.here.store.get('cart')).values)).toContain('eggs'));
  await tabs.load();
  expect(await story(tabs)).toEqual(wholeStory);
  const made = tabs.recording();
  expect(made && viewOfStep(made, 3).time).toMatch(/^At most \d+ s after the cut$/);
});

test('a page that opens during a split claims no cart and no time before that', async () => {
  const tabs = await shopped();
  const { page } = tabs;
  page.stored.clear();
  page.isWaiting = true;
  skip(1);
  await tabs.load();
  page.isWaiting = false;
  tabs.look();
  tabs.heal();
  expect(await story(tabs)).toEqual(['joined: honey milk', 'healed: honey milk', 'merged: eggs honey milk']);
  const made = tabs.recording();
  expect(made && viewOfStep(made, 1).time).toMatch(/^\d+ s into the recording$/);
});

test('a tab that joins during the split is in the picture from then on', async () => {
  const tabs = await shopped();
  await tabs.open();
  await until(() => expect(JSON.parse([...tabs.page.stored.values()].join()).tabs).toHaveLength(3));
  tabs.heal();
  await until(() => expect(tabs.recording()).toBeDefined());
  const made = tabs.recording();
  const counts = made?.steps.map((_, at) => viewOfStep(made, at).nodes.length);
  expect([counts?.[2], counts?.at(-1)]).toEqual([2, 3]);
});
