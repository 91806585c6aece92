import { expect, test, vi } from 'vitest';
import { Awareness } from 'y-protocols/awareness';
import { openPresence } from '../index.ts';
import { heal, isolate, ring, until, within } from '../store/store.fixture.ts';
import { type Editor, editorOf, newDoc } from './provider.fixture.ts';
import { TabringProvider } from './provider.ts';

const seenBy = (reader: Editor, { doc }: Pick<Editor, 'doc'>) =>
  reader.provider.awareness.getStates().get(doc.clientID);

test('a state goes with its tab in a partition, and is back with it', async () => {
  const { a, b, opened } = await ring(2);
  const ada = await editorOf(a);
  ada.provider.awareness.setLocalStateField('user', { name: 'Åda 🫖', colour: undefined });
  const ben = await editorOf(b);
  const changes: unknown[] = [];
  await until(() => seenBy(ben, ada)?.user.name === 'Åda 🫖', 1000);
  ben.provider.awareness.on('change', (change: unknown) => changes.push(change));
  isolate(opened, a);
  await until(() => seenBy(ben, ada) === undefined, 5000);
  heal(opened);
  // The awareness itself renews a state only after 15 s.
  await until(() => seenBy(ben, ada) !== undefined, 5000);
  expect(changes).toMatchObject([{ removed: [ada.doc.clientID] }, { added: [ada.doc.clientID] }]);
  ada.provider.awareness.setLocalState(null);
  await until(() => seenBy(ben, ada) === undefined, 1000);
});

test('a state that is too large travels without its longest field, and the tab is told once', async () => {
  const { a, b } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  for (const cursor of [1, 2])
    ada.provider.awareness.setLocalState({ cursor, picture: 'x'.repeat(200_000), name: 'Ada' });
  await until(() => seenBy(ben, ada)?.cursor === 2);
  expect(seenBy(ben, ada)).toEqual({ cursor: 2, name: 'Ada' });
  expect(ada.errors.map(({ message }) => message)).toEqual([expect.stringContaining('without "picture":')]);
  ada.provider.awareness.setLocalState({ picture: 'x'.repeat(2980) });
  await until(() => seenBy(ben, ada)?.picture !== undefined);
});

test("destroy() takes the tab's state from the others, and leaves a given awareness alive", async () => {
  const { a, b } = await ring(2);
  const doc = newDoc();
  const awareness = new Awareness(doc);
  awareness.setLocalState({ name: 'Ada' });
  const provider = new TabringProvider(a, 'notes', doc, { awareness });
  const ben = await editorOf(b);
  ben.provider.awareness.setLocalState({ name: 'Ben' });
  await until(() => seenBy(ben, { doc }) !== undefined && awareness.getStates().size === 2);
  await within(provider.destroy());
  expect([...awareness.getStates().values()]).toEqual([{ name: 'Ada' }]);
  await until(() => seenBy(ben, { doc }) === undefined, 1000);
});

test('states of other documents, and unreadable ones, are left out', async () => {
  const { a, b } = await ring(2);
  const ben = await editorOf(b);
  new TabringProvider(a, 'other', newDoc()).awareness.setLocalState({ name: 'Ada' });
  openPresence(a, { name: ben.provider.prefix }).set({ client: 7, update: '?' });
  await vi.advanceTimersByTimeAsync(1000);
  expect(ben.provider.awareness.getStates().size).toBe(1);
  expect(ben.errors).toHaveLength(1);
});
