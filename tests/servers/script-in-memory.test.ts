/** A script without a disk opens the data of a room, in simulated time. */
import { expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { openFiles } from '../../src/files/index.ts';
import { openCollection, UnreachableError } from '../../src/index.ts';
import { waitForPrefixes } from '../../src/node/script/loaded-prefixes.ts';
import { open, optionsOn, ring, within } from '../../src/store/store.fixture.ts';
import { MemoryHub } from '../../src/testing/memory-transport.ts';
import { TabringProvider } from '../../src/yjs/index.ts';

const items = new Map(Array.from({ length: 50 }, (_, at) => [`card ${at}`, { at }]));

async function scriptInRoom(patienceMs = 10_000) {
  const { hub, a: member } = await ring(1);
  const cards = await within(openCollection(member, 'card/'));
  await within(Promise.all([...items].map(([id, item]) => cards.set(id, item))));
  const notes = new TabringProvider(member, 'notes', new Doc());
  notes.doc.getText().insert(0, 'tea');
  await within(notes.destroy());
  const script = await open(hub, undefined, { join: 'visit' });
  waitForPrefixes(script, patienceMs);
  const read = async () => {
    await using collection = await openCollection(script, 'card/');
    return [collection.snapshot().status, new Map(collection.snapshot().items)];
  };
  return { script, read, members: [member.view().self.id] };
}

test("a collection and a document open with the room's content", async () => {
  const { script, read } = await scriptInRoom();
  expect(await within(read())).toEqual(['live', items]);
  const { doc } = new TabringProvider(script, 'notes', new Doc());
  expect(await within(doc.whenLoaded.then(() => doc.getText().toString()))).toBe('tea');
});

test('without a member in reach, only data that the script has loaded opens', async () => {
  using _ = vi.spyOn(console, 'warn').mockReturnValue();
  const { script, read, members } = await scriptInRoom();
  await within(read());
  script.faults.cut(members);
  const notes = new TabringProvider(script, 'notes', new Doc());
  notes.on('error', () => undefined);
  const openings = [openCollection(script, 'list/'), notes.whenSynced, openFiles(script).list()];
  await within(Promise.all(openings.map((opening) => expect(opening).rejects.toThrow(UnreachableError))));
  expect(await within(read())).toEqual(['offline', items]);
});

test.each([0, 1])('[INV-3] a script opens the %i items of a tab that has only an invitation', async (size) => {
  const hub = new MemoryHub();
  const cards = await within(openCollection(await open(hub, undefined, { invited: true }), 'card/'));
  if (size > 0) await within(cards.set('tea', {}));
  const script = await open(hub, undefined, { join: 'visit' });
  waitForPrefixes(script, 10_000);
  const { status, items } = (await within(openCollection(script, 'card/'))).snapshot();
  expect([status, items.size]).toEqual(['offline', size]);
});

test('an opening outlasts an outage that is shorter than its patience', async () => {
  const { script, read, members } = await scriptInRoom(Number.POSITIVE_INFINITY);
  script.faults.cut(members);
  const reading = read();
  await vi.advanceTimersByTimeAsync(40_000);
  script.faults.heal(members);
  expect(await within(reading)).toEqual(['live', items]);
});

test('in a kept room, a member that lacks items does not stand in for the keeper', async () => {
  const { hub, a: tab } = await ring(1);
  const keeper = await open(hub, undefined, { zone: keeperZone, join: 'now' });
  const transport = Object.assign(hub.transport(), {
    keeper: () => ({ state: 'kept' as const, ask: async () => ({}) }),
  });
  const script = await open(hub, undefined, { join: 'visit', ports: { ...optionsOn(hub).ports, transport } });
  waitForPrefixes(script, 10_000);
  await vi.advanceTimersByTimeAsync(5000);
  keeper.faults.cut([tab, script].map((store) => store.view().self.id));
  await within(openCollection(keeper, 'card/').then((cards) => cards.set('tea', {})));
  await expect(within(openCollection(script, 'card/'))).rejects.toThrow(UnreachableError);
});

test.each([
  [{ 'link-replaced': 'replaced' }, 'ask a member for the new link'],
  [{ signaling: 'log in again' }, 'log in again'],
])('a script that is refused with %o does not take its room for a new one', async (refusal, cause) => {
  using _ = vi.spyOn(console, 'warn').mockReturnValue();
  const { hub, a: tab } = await ring(1);
  await within(tab.close());
  let troubles = {};
  const transport = Object.assign(hub.transport(), { troubles: () => troubles });
  const script = await open(hub, undefined, { join: 'visit', ports: { ...optionsOn(hub).ports, transport } });
  waitForPrefixes(script, 10_000);
  expect((await within(openCollection(script, 'card/'))).snapshot().items.size).toBe(0);
  troubles = refusal;
  // A store reads its transport's troubles when a link changes.
  await within((await open(hub, undefined, { join: 'visit' })).close());
  await vi.advanceTimersByTimeAsync(2000);
  await expect(within(openCollection(script, 'list/'))).rejects.toThrow(cause);
  await expect(within(openFiles(script).list())).rejects.toThrow(UnreachableError);
});
