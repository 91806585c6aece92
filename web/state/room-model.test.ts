/** Compares the model of each tab with the truth, in rings of real stores in memory. Time is simulated, and ids are counted. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keptZone } from '../../src/core/dynamo/ring/kept.ts';
import { json, type NodeId, openStore, type Store, type StoreOptions } from '../../src/index.ts';
import { MemoryDisk, MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import { CutControl } from './cut-control.ts';
import { health } from './health.ts';
import { commandKey } from './network-partition.ts';
import { Outages } from './outages.ts';
import { People } from './people.ts';
import type { Authority } from './room-commands.ts';
import { type NodeSet, type RoomModel, roomModel } from './room-model.ts';
import { sceneLinks, sceneNodes } from './room-scene.ts';
import { counted, named, untilText } from './room-words.ts';

interface Page {
  readonly id: NodeId;
  readonly store: Store<unknown>;
  readonly disk: MemoryDisk;
  readonly people: People;
  readonly cutControl: CutControl;
  readonly outages: Outages;
  model(): RoomModel;
}

let hub: MemoryHub;
let pages: Page[];
let closing: AbortController;
let seed: number;
/** Stands in for the signaling server's answer. */
let isCrowd: boolean;

beforeEach(() => {
  vi.useFakeTimers({ now: 1_800_000_000_000 });
  hub = new MemoryHub();
  pages = [];
  closing = new AbortController();
  seed = 1;
  isCrowd = false;
});

afterEach(() => {
  closing.abort();
  vi.useRealTimers();
});

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(1000 * seconds);

async function within<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const settled = promise.finally(() => (isSettled = true));
  for (let step = 0; step < 1000 && !isSettled; step++) await pass(0.02);
  return settled;
}

/** A store id has 12 letters. */
const newDisk = () =>
  new MemoryDisk(() => `${seed++}`.padStart(12, '0').replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit))));

function openNode(disk: MemoryDisk, more: Partial<StoreOptions<unknown>> = {}): Promise<Store<unknown>> {
  const transport = Object.assign(hub.transport(), { isCrowd: () => isCrowd });
  const ports = { transport, storage: new MemoryStorage(disk), random: () => seed++ };
  return within(openStore({ room: 'test', codec: json<unknown>(), signal: closing.signal, ports, ...more }));
}

async function openPage(disk = newDisk(), authority?: Authority): Promise<Page> {
  const store = await openNode(disk);
  const people = new People(store, () => undefined);
  const present = () => people.company().present;
  const cutControl = new CutControl(store, () => undefined, authority, present);
  const outages = new Outages(store, new Set(), () => undefined);
  store.closed.addEventListener('abort', () => {
    for (const part of [people, cutControl, outages]) part.dispose();
  });
  const model = (): RoomModel => {
    const view = store.view();
    people.note(view);
    return roomModel(view, {
      cuts: cutControl.state(view),
      company: people.company(),
      typed: people.names(view),
      outage: outages.latest,
      writerOf: (actor) => people.writerOf(actor),
      now: performance.now(),
    });
  };
  const page = { id: store.view().self.id, store, disk, people, cutControl, outages, model };
  pages.push(page);
  return page;
}

async function openRoom(size: number): Promise<void> {
  while (pages.length < size) {
    isCrowd = pages.length >= 12;
    await openPage();
  }
  await pass(isCrowd ? 8 : 2);
}

async function close(page: Page): Promise<void> {
  pages = pages.filter((other) => other !== page);
  await within(page.store.close());
}

async function reload(page: Page): Promise<Page> {
  await close(page);
  return openPage(page.disk);
}

function found<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the room has no such tab');
  return value;
}

const nth = (at: number): Page => found(pages.at(at));

const idsOf = (tabs: readonly { readonly id: NodeId }[]) => tabs.map(({ id }) => id).toSorted();

const shown = (group: NodeSet | undefined) =>
  group && { ids: idsOf(group.tabs), count: group.count, isExact: group.isExact };
const truly = (tabs: readonly Page[]) => ({ ids: idsOf(tabs), count: tabs.length, isExact: true });

function expectConnected(): void {
  for (const page of pages) {
    const { open, reached, cut } = page.model();
    expect([shown(open), shown(reached), cut]).toEqual([truly(pages), truly(pages), undefined]);
  }
}

/** The true sides: which tabs see a write of the first tab, and which do not. */
async function sides(): Promise<readonly [Page[], Page[]]> {
  const key = `probe ${seed++}`;
  await within(nth(0).store.put(key, true));
  await pass(1);
  const read = await within(Promise.all(pages.map(({ store }) => store.get(key))));
  const having = pages.filter((_, at) => read[at]?.found === 'value');
  return [having, pages.filter((page) => !having.includes(page))];
}

function expectSides([one, other]: readonly [Page[], Page[]]): void {
  for (const page of pages) {
    const [here, there] = one.includes(page) ? [one, other] : [other, one];
    const model = page.model();
    expect([shown(model.cut?.here), shown(model.cut?.there)]).toEqual([truly(here), truly(there)]);
    expect(shown(model.open)).toEqual(truly(pages));
    // Side A is on the left, whichever side a page is on.
    const onRight = model.cut?.side === 1 ? here : there;
    expect(idsOf(sceneNodes(model).filter(({ side }) => side === 1))).toEqual(idsOf(onRight));
  }
}

async function split(giver = nth(-1)): Promise<readonly [Page[], Page[]]> {
  await within(giver.cutControl.split(undefined));
  await pass(isCrowd ? 12 : 4);
  return sides();
}

test.each([2, 7, 20])('each of %i tabs knows who is on each side of a split, also after a reload', async (size) => {
  await openRoom(size);
  expect(nth(-1).model().you.role).toBe(size > 5 ? 'visitor' : 'member');
  expect(nth(-1).store.view().crowd !== undefined).toBe(size > 12);
  expectConnected();
  const halves = await split();
  expect(Math.abs(halves[0].length - halves[1].length)).toBeLessThanOrEqual(1);
  expectSides(halves);
  for (const page of [nth(0), nth(-1)]) await reload(page);
  await pass(isCrowd ? 12 : 4);
  expectSides(await sides());
  nth(0).cutControl.heal();
  await pass(isCrowd ? 12 : 4);
  expectConnected();
});

test('a tab that reloads finds the split, also if halving by ids would put all owners of the command on the other side', async () => {
  const ownersOf = ({ store }: Page) =>
    store.explain(commandKey).walk.flatMap(({ node, role }) => (role === 'primary' ? node : []));
  const isOneSided = () => String(ownersOf(nth(0)).toSorted()) === String(idsOf(pages).slice(0, 3));
  // One room in ten is like that. This is the first one.
  seed = 31;
  await openRoom(5);
  for (let attempt = 0; attempt < 60 && !isOneSided(); attempt++) {
    for (const page of pages) await close(page);
    hub = new MemoryHub();
    await openRoom(5);
  }
  expect(isOneSided()).toBe(true);
  await split();
  await reload(found(pages.find(({ id }) => id === idsOf(pages).at(-1))));
  await pass(8);
  expectSides(await sides());
});

test('closed tabs are on no side, and the other side stays when the ring has replaced its members', async () => {
  await openRoom(7);
  const [member, visitor] = [nth(1), nth(6)];
  for (const page of [member, visitor]) await close(page);
  await pass(2);
  expectConnected();
  expect(idsOf(nth(0).model().missing.tabs)).toEqual([member.id]);
  const halves = await split();
  expectSides(halves);
  await within(nth(0).store.configure({ outAfterMs: 10_000 }));
  await pass(20);
  expect(
    nth(0)
      .model()
      .cut?.there.tabs.map((tab) => tab.member?.status),
  ).toContain('out');
  expectSides(halves);
});

test('the visitors of a large group are a number on the keeper', async () => {
  await openRoom(2);
  await openNode(newDisk(), { zone: keptZone('keeper'), join: 'now' });
  await pass(2);
  const visitors = Array.from({ length: 40 }, (_, at) => `visitor${at}`);
  const nodes = sceneNodes(roomModel({ ...nth(0).store.view(), visitors }));
  expect(nodes).toHaveLength(3);
  expect(nodes.find(({ isKept }) => isKept)?.visitors).toBe(40);
});

test('a kept node is marked and is no tab, also when the ring has replaced it', async () => {
  await openRoom(2);
  const kept = await openNode(newDisk(), { zone: keptZone('server'), join: 'now' });
  const drawn = (model: RoomModel) => sceneNodes(model).filter(({ isKept }) => isKept);
  await pass(2);
  for (const model of [nth(0).model(), nth(1).model(), roomModel(nth(0).store.view())]) {
    expect(counted(model.reached)).toBe('2 tabs and 1 kept node');
    expect(drawn(model)).toMatchObject([{ id: kept.view().self.id, name: 'Kept node' }]);
  }
  await split();
  expect(pages.map((page) => counted(found(page.model().cut).there)).toSorted()).toEqual([
    '1 tab',
    '1 tab and 1 kept node',
  ]);
  nth(0).cutControl.heal();
  await within(nth(0).store.configure({ outAfterMs: 10_000 }));
  await within(kept.close());
  await pass(20);
  expect(drawn(nth(0).model())).toMatchObject([{ name: 'Kept node', state: 'out' }]);
});

test('a member that the ring has replaced counts as a visitor when it is back', async () => {
  await openRoom(7);
  const member = nth(1);
  await within(nth(0).store.configure({ outAfterMs: 10_000 }));
  await close(member);
  await pass(20);
  await openPage(member.disk);
  await pass(2);
  expect(
    nth(0)
      .model()
      .tabs.find(({ id }) => id === member.id),
  ).toMatchObject({ role: 'visitor', member: { status: 'out' } });
  expectConnected();
});

test('a tab that has left the members and goes on as a visitor is counted, and does not say that it has left', async () => {
  await openRoom(7);
  const former = nth(1);
  await within(nth(0).store.remove(former.id));
  await pass(0.5);
  expect(former.model().you).toMatchObject({ role: 'visitor', member: { status: 'left' } });
  expect(health(former.model()).sentence).toBe('7 tabs connected');
  expectConnected();
  expectSides(await split());
});

test('among helpers, the twin of this tab has its name', async () => {
  await openRoom(2);
  const { names, you } = roomModel(nth(0).store.view(), {
    simulated: [nth(1).id],
    realSelf: 'real',
    typed: new Map([['real', 'Ada']]),
  });
  expect([you.name, names('real').name, names(nth(1).id).name]).toEqual(['Ada', 'Ada', 'Helper 1']);
});

test('in a crowd, a view alone counts all tabs, and says "at least" of those behind a cut', async () => {
  await openRoom(14);
  for (const { store } of pages) expect(counted(roomModel(store.view()).open)).toBe('14 tabs');
  const { store, cutControl, model } = nth(-1);
  cutControl.isolate();
  await pass(6);
  expect(named(found(roomModel(store.view()).cut).there)).toBe('at least 5 tabs');
  expect([shown(model().cut?.here), shown(model().cut?.there)]).toEqual([truly([nth(-1)]), truly(pages.slice(0, -1))]);
});

test('one cut link makes no sides in the picture, and its other end sees a silent tab', async () => {
  await openRoom(6);
  const visitor = nth(-1);
  visitor.cutControl.setCut(nth(0).id, 'both');
  await pass(4);
  expect(sceneNodes(visitor.model()).filter(({ side }) => side === 1)).toEqual([]);
  expect(sceneLinks(visitor.model())).toEqual([{ from: visitor.id, to: nth(0).id, state: 'cut' }]);
  expect(idsOf(nth(0).model().missing.tabs)).toEqual([visitor.id]);
});

const authority = (mayCommand: boolean): Authority => ({
  mayCommand,
  sign: async (_, command) => command,
  accepts: async () => true,
  configure: async () => undefined,
  dispose: () => undefined,
});

test('teacher and pupil read the same end of a split: the teacher’s word, and at last the time limit', async () => {
  const teacher = await openPage(newDisk(), authority(true));
  await openPage(newDisk(), authority(false));
  const ends = () => pages.map((page) => page.model().cut).map((cut) => cut && untilText(cut.end));
  await pass(1);
  await within(teacher.cutControl.split(undefined));
  await pass(1.3);
  expect(ends()).toEqual(['until you reconnect', 'until the teacher reconnects']);
  await pass(570);
  expect(ends()).toEqual(['for another 30 s', 'for another 30 s']);
  await pass(30);
  expect(ends()).toEqual([undefined, undefined]);
});

test('paused tabs are an outage with an end, until they answer again', async () => {
  await openRoom(3);
  await within(nth(0).outages.begin('pause', [nth(1).id]));
  await pass(5.3);
  const { outage } = nth(2).model();
  expect([outage?.kind, shown(outage?.stopped), outage?.seconds]).toEqual(['pause', truly([nth(1)]), 11]);
  await pass(13);
  expect(nth(2).model().outage).toBeUndefined();
});

test('tabs with the same name are told apart in the same way by all', async () => {
  await openRoom(3);
  for (const { people } of [nth(0), nth(1)]) people.rename('Ben');
  await pass(1);
  const lists = pages.map((page) => sceneNodes(page.model()).map(({ name }) => name));
  expect(new Set(lists[0]).size).toBe(3);
  expect(lists[0]?.filter((name) => name.startsWith('Ben ('))).toHaveLength(2);
  expect(lists).toEqual([lists[0], lists[0], lists[0]]);
});
