/** The Write view of each tab, from the traces of real stores. */
import { describe, expect, test, vi } from 'vitest';
import type { Store, StoreOptions, TraceEvent } from '../../src/index.ts';
import {
  type CartItems,
  heal,
  idOf,
  isolate,
  nobody,
  primariesOf,
  ring,
  stranger,
  until,
  within,
} from '../../src/store/store.fixture.ts';
import { nameMembers } from '../words/animals.ts';
import { writesIn } from './seen-writes.ts';
import { timelineOf } from './timeline.ts';

type Tab = Store<CartItems>;
const key = 'cart/main';

/** Ann, Ben and Cy own the key, and Dee does not. */
async function room(options: Partial<StoreOptions<CartItems>> = {}, holds = false) {
  const { opened } = await ring(4, options);
  const dee = stranger(opened, key);
  const [ann = nobody(), ben = nobody(), cy = nobody()] = primariesOf(dee, key).map((id) =>
    opened.find((tab) => idOf(tab) === id),
  );
  const tabs = [ann, ben, cy, dee];
  const called = new Map(tabs.map((tab, at) => [idOf(tab), ['Ann', 'Ben', 'Cy', 'Dee'][at] ?? '']));
  const names = (id: string) => ({ ...nameMembers([])(id), name: called.get(id) ?? '' });
  const traces = new Map(tabs.map((tab): [Tab, TraceEvent[]] => [tab, []]));
  for (const [tab, events] of traces) {
    void (async () => {
      for await (const event of tab.trace()) events.push(event);
    })();
    if (holds) await within(tab.watchPrefix('cart/', { hold: true })[Symbol.asyncIterator]().next());
  }
  await rest();
  const writerOf = (actor: string) => tabs.find((tab) => tab.view().self.actor === actor)?.view().self.id;
  const seenBy = (tab: Tab) =>
    writesIn(traces.get(tab) ?? [], { writerOf, isTombstone: () => false }).map((write) => ({
      by: `${called.get(write.writer ?? '')}${write.isDelete ? ' deletes' : ''}`,
      steps: timelineOf(write, { names, isOwner: tab !== dee }).steps.map(({ text }) => text),
    }));
  const cutOff = async (tab: Tab): Promise<void> => {
    isolate(tabs, tab);
    await until(() => tab.view().members.filter(({ status }) => status === 'unreachable').length === 3);
    await rest();
  };
  return { tabs, ann, ben, cy, dee, seenBy, cutOff };
}

const rest = () => vi.advanceTimersByTimeAsync(15_000);

describe.each([false, true])('if all tabs hold the key: %s', (holds) => {
  test.each(['put', 'delete'])(
    '[HINT-1] a handed-over %s is listed once, under its writer, with each step once',
    async (kind) => {
      const { tabs, ann, ben, cy, dee, seenBy, cutOff } = await room({}, holds);
      const { context } = await within(ben.put(key, ['tea']));
      await rest();
      await cutOff(cy);
      await within(kind === 'put' ? ann.put(key, ['jam'], { context }) : ann.delete(key, { context }));
      await rest();
      heal(tabs);
      await until(() => dee.view().hints.held === 0);
      await rest();
      const by = kind === 'put' ? 'Ann' : 'Ann deletes';
      for (const tab of tabs) {
        const writes = seenBy(tab);
        expect(writes.map((write) => write.by)).toEqual(tab === dee && !holds ? [by] : ['Ben', by]);
        for (const { steps } of writes) expect(steps).toEqual([...new Set(steps)]);
      }
      expect(seenBy(dee).at(-1)?.steps).toEqual([
        kind === 'put' ? 'Ann sends a new version' : 'Ann sends a delete',
        `${kind === 'put' ? 'It' : 'The delete'} is on the disk of this tab, as a hint for Cy`,
        'This tab confirms it to Ann',
        'This tab hands the hint over to Cy',
        'Cy confirms it to this tab',
      ]);
      expect(seenBy(cy).at(-1)?.steps).toContainEqual(expect.stringMatching(/^Dee hands over/));
      const own = seenBy(ann).at(-1)?.steps;
      expect(own?.[0]).toBe(kind === 'put' ? 'This tab saves cart/main' : 'This tab deletes cart/main');
      expect(own).toContainEqual(
        expect.stringMatching(kind === 'put' ? /^Done: . copies saved/ : /^Done: . copies deleted/),
      );
    },
  );

  test('writes in quick succession keep their own steps', async () => {
    const { ann, ben, seenBy } = await room({}, holds);
    const { context } = await within(ann.put(key, ['tea']));
    await within(Promise.all([ann.put(key, ['jam'], { context }), ann.put(key, ['ham'], { context })]));
    for (const _ of ['once', 'again']) await within(ann.delete(key, await within(ann.get(key))));
    await rest();
    const writes = seenBy(ben);
    expect(writes.map(({ by }) => by)).toEqual(['Ann', 'Ann', 'Ann', 'Ann deletes', 'Ann deletes']);
    for (const { steps } of writes)
      expect(steps.slice(1)).toEqual([expect.stringContaining('on the disk'), 'This tab confirms it to Ann']);
  });
});

test('[HOLD-4] the outcome counts the copies of the receipt, and no extra copy', async () => {
  const { dee, seenBy } = await room({}, true);
  const { acks } = await within(dee.put(key, ['tea']));
  await rest();
  expect(acks).toHaveLength(2);
  expect(seenBy(dee)[0]?.steps).toEqual(
    expect.arrayContaining(['It is on the disk of this tab, as an extra copy', 'Done: 2 copies saved']),
  );
});

test('[PUT-4] a put that fails says why, and is not done', async () => {
  const { ann, seenBy, cutOff } = await room({ underQuorum: 'reject' });
  await cutOff(ann);
  await expect(within(ann.put(key, ['tea']))).rejects.toThrow();
  expect(seenBy(ann)[0]?.steps).toEqual([
    'This tab saves cart/main',
    'It is on the disk of this tab',
    'Failed: too few tabs have confirmed it. Those that have it keep it.',
  ]);
});
