import { expect, onTestFinished, test, vi } from 'vitest';
import { forgetRoom } from '../../../src/browser/identity/room-notes.ts';
import { readItem } from '../../../src/collection/item/item-format.ts';
import { openCollection, openPresence, type Store } from '../../../src/index.ts';
import { attachmentsOf, forElementsOf } from '../../../src/store/internals.ts';
import { heal, idOf, isolate, newDisk, nobody, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { whyBack } from '../../../web/inspector/data/reasons.ts';
import { KnownDevices } from '../../../web/state/known-devices.ts';
import { nameByDevice } from '../../../web/words/animals.ts';

async function inspect<T>(store: Store<T>, signal = store.closed) {
  const cards = await within(openCollection<{ title: string }>(store, 'card/'));
  const [collection = nobody()] = attachmentsOf(store).collections();
  const devices = new KnownDevices(store, signal);
  const look = () => {
    devices.note(store.view(), new Map());
    return nameByDevice(devices);
  };
  const why = () => {
    const [item, names] = [readItem(collection.siblings('1')), look()];
    return (
      item &&
      whyBack('card/1', item, devices.introductions.values(), (storage) => names(devices.nodeWith(storage) ?? nobody()))
    );
  };
  return { store, cards, devices, look, why };
}

async function annAndBen(creator: 'ann' | 'ben') {
  const { opened } = await ring(2);
  const both = { ann: await inspect(opened[0] ?? nobody()), ben: await inspect(opened[1] ?? nobody()) };
  await within(both[creator].cards.set('1', { title: 'tea' }));
  await vi.advanceTimersByTimeAsync(1000);
  return { ...both, opened };
}

test.each(['ann', 'ben'] as const)(
  'both devices say whose edit has survived the deletion of an item of %s',
  async (creator) => {
    const { ann, ben, opened } = await annAndBen(creator);
    isolate(opened, ben.store);
    await within(ann.cards.delete('1'));
    await within(ben.cards.patch('1', { title: 'green' }));
    heal(opened);
    for (const { why, look } of [ann, ben]) {
      await until(() => why() !== undefined);
      const [deleter, editor] = [ann, ben].map(({ store }) => look()(idOf(store)).name);
      expect(why()).toContain(`${deleter} deleted this item. It now has changes by ${editor} that`);
    }
  },
);

test.each(['undo', 'set'])('an item that is back by %s is not blamed on an edit', async (way) => {
  const { ann, ben } = await annAndBen('ben');
  await within(ann.cards.delete('1'));
  await until(() => !ben.cards.get('1'));
  await within<unknown>(way === 'undo' ? ann.cards.undo() : ben.cards.set('1', { title: 'tea' }));
  await until(() => ben.cards.get('1') !== undefined);
  await within(ben.cards.patch('1', { title: 'green' }));
  await until(() => ann.cards.get('1')?.title === 'green');
  expect([ann.why(), ben.why()]).toEqual([undefined, undefined]);
});

test('if both devices delete an item and one undoes that, no edit is blamed', async () => {
  const { ann, ben, opened } = await annAndBen('ann');
  isolate(opened, ben.store);
  for (const { cards } of [ann, ben]) await within(cards.delete('1'));
  heal(opened);
  await vi.advanceTimersByTimeAsync(30_000);
  await within(ben.cards.undo());
  await until(() => ann.cards.get('1') !== undefined);
  expect([ann.why(), ben.why()]).toEqual([undefined, undefined]);
  await within(ben.cards.patch('1', { title: 'green' }));
  await until(() => ann.cards.get('1')?.title === 'green');
  expect([ann.why(), ben.why()]).toEqual([undefined, undefined]);
});

test('the explanation stays when the deleter starts again without its notes, as a new tab does', async () => {
  const { opened } = await ring(2);
  const firstTab = new AbortController();
  const [ann, ben] = [await inspect(opened[0] ?? nobody(), firstTab.signal), await inspect(opened[1] ?? nobody())];
  await within(ann.cards.set('1', { title: 'tea' }));
  await until(() => ben.cards.get('1') !== undefined);
  isolate(opened, ben.store);
  await within(ann.cards.delete('1'));
  await within(ben.cards.patch('1', { title: 'green' }));
  heal(opened);
  await until(() => ben.why() !== undefined);
  firstTab.abort();
  await inspect(ann.store);
  await vi.advanceTimersByTimeAsync(5000);
  expect(ben.why()).toContain('deleted this item');
});

test.each(['now', 'visit'] as const)('a closed device keeps its name and when it was seen (join: %s)', async (join) => {
  const { hub, a } = await ring(1);
  const { devices, look } = await inspect(a);
  const phone = await open(hub, newDisk(), { join, zone: 'phone' });
  const id = idOf(phone);
  await vi.advanceTimersByTimeAsync(3000);
  const [name, closedAt] = [look()(id), Date.now()];
  await within(phone.close());
  await vi.advanceTimersByTimeAsync(120_000);
  expect(look()(id)).toEqual(name);
  expect(devices.others).toMatchObject([{ nodes: [id], isReached: false, seenAt: expect.closeTo(closedAt, -4) }]);
});

function stubStorage(name: 'localStorage' | 'sessionStorage'): Map<string, string> {
  const notes = new Map<string, string>();
  vi.stubGlobal(name, {
    get length() {
      return notes.size;
    },
    key: (at: number) => [...notes.keys()][at],
    getItem: (key: string) => notes.get(key) ?? null,
    setItem: (key: string, text: string) => notes.set(key, text),
    removeItem: (key: string) => notes.delete(key),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  return notes;
}

test('names outlast the tab and a new secret, until their own room is erased', async () => {
  const notes = stubStorage('localStorage');
  stubStorage('sessionStorage');
  const { opened } = await ring(2);
  const [here = nobody(), phone = nobody()] = opened;
  const [firstTab, phoneId] = [new AbortController(), idOf(phone)];
  forElementsOf(here).prefixes = () => ['tabring:old/'];
  const first = await inspect(here, firstTab.signal);
  await inspect(phone);
  await until(() => first.devices.introductions.has(phoneId));
  const name = first.look()(phoneId);
  firstTab.abort();
  await within(phone.close());
  forgetRoom({ prefixes: ['tabring:another/'] });

  stubStorage('sessionStorage');
  const prefixes = ['tabring:new/', 'tabring:old/'];
  const nextTab = (await ring(1)).a;
  forElementsOf(nextTab).prefixes = () => prefixes;
  const { devices, look } = await inspect(nextTab);
  expect(devices.introductions.has(phoneId)).toBe(true);
  expect(look()(phoneId)).toEqual(name);
  await within(nextTab.close());
  forgetRoom({ prefixes });
  expect([...notes.keys()]).toEqual([]);
});

test('the tabs of a device share its name and colour', () => {
  const zones = new Map(Object.entries({ a: 'desk', b: 'phone', c: 'desk' }));
  const names = nameByDevice({ zones, userNames: new Map([['desk', 'Ann']]) });
  expect(['a', 'b', 'c'].map((id) => names(id).name)).toEqual([
    'Ann',
    expect.stringMatching(/^\w+ \d+$/),
    'Ann (tab 2)',
  ]);
  expect(names('c').slot).toBe(names('a').slot);
  expect(names('b').slot).not.toBe(names('a').slot);
});

test('an introduction takes no space from the presence of the application', async () => {
  const { ann, ben } = await annAndBen('ann');
  const [own, other] = [openPresence(ann.store), openPresence(ben.store)];
  own.set({ text: 'x'.repeat(4070) });
  await until(() => other.snapshot().has(own.self));
});
