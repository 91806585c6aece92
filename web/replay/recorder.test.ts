import { afterEach, expect, test, vi } from 'vitest';
import { addWinsMap, createEditor, json, openStore } from '../../src/index.ts';
import { MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import { nameMembers } from '../animals.ts';
import { pack, unpack } from './link-format.ts';
import { SplitRecorder } from './recorder.ts';

const { add, addWins, isAddWinsMap } = addWinsMap;
let closing = new AbortController();

afterEach(() => {
  closing.abort();
  closing = new AbortController();
});

async function split() {
  const hub = new MemoryHub();
  const open = async () => {
    const ports = { transport: hub.transport(), storage: new MemoryStorage() };
    const store = await openStore({ room: 'room', codec: json<unknown>(), ports, signal: closing.signal });
    const tag = createEditor(store.view().self.id);
    const buy = (item: string) =>
      store.update('cart', (carts) => add(addWins(carts.filter(isAddWinsMap)), item, 1, tag()));
    return { store, buy };
  };
  const here = await open();
  const there = await open();
  let isMembershipLate = false;
  here.store.addEventListener('membership', (event) => {
    if (isMembershipLate) event.stopImmediatePropagation();
  });
  const holdMembershipEvents = () => {
    isMembershipLate = true;
  };
  const changed = vi.fn();
  const recorder = new SplitRecorder(here.store, 'cart', changed);
  closing.signal.addEventListener('abort', () => recorder.dispose());
  const noted = (steps: number) => vi.waitFor(() => expect(changed).toHaveBeenCalledTimes(steps), 10_000);
  here.store.faults.cut([there.store.view().self.id]);
  await noted(2);
  return { here, there, noted, holdMembershipEvents, recording: () => recorder.recording(nameMembers([])) };
}

test('a split in which the cart stays the same is not offered, and neither is an edit after it', async () => {
  const { here, noted, recording } = await split();
  here.store.faults.heal();
  await noted(3);
  await here.buy('honey');
  await here.buy('eggs');
  expect(recording()).toBeUndefined();
});

test('a split with more changes than fit still ends with its merge, in a link that can be read', async () => {
  const { here, there, noted, recording } = await split();
  await Promise.all([there.buy('eggs'), here.buy('honey')]);
  await vi.waitFor(
    () => expect(here.store.view().members.map(({ status }) => status)).toContain('unreachable'),
    20_000,
  );
  for (let more = 0; more < 44; more += 1) await here.buy('honey');
  await noted(47);
  expect(recording()).toBeUndefined();
  here.store.faults.heal();
  await noted(49);
  await vi.waitFor(() => expect(recording()?.steps.at(-1)?.messages).toContainEqual([1, 0]), 10_000);
  const made = recording();
  const eggs = { item: 'eggs', quantity: 1 };
  const honey = { item: 'honey', quantity: 45 };
  expect(made?.steps.at(-1)).toMatchObject({ kind: 'merged', theirs: [eggs], lines: [eggs, honey] });
  expect(made && (await unpack(await pack(made)))).toEqual({ recording: made });
});

test('a merge that arrives before the event of the heal is recorded as a merge', async () => {
  const { here, there, noted, holdMembershipEvents, recording } = await split();
  await Promise.all([there.buy('eggs'), here.buy('honey')]);
  await noted(3);
  holdMembershipEvents();
  here.store.faults.heal();
  const kinds = () => recording()?.steps.map(({ kind }) => kind);
  await vi.waitFor(() => expect(kinds()).toEqual(['together', 'cut', 'changed', 'healed', 'merged']), 15_000);
});
