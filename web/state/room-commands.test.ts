import { expect, test, vi } from 'vitest';
import type { Store } from '../../src/index.ts';
import { attachmentsOf } from '../../src/store/internals.ts';
import { ring, within } from '../../src/store/store.fixture.ts';
import { type Command, RoomCommands } from './room-commands.ts';
import { peopleKey, watchStoredNames } from './stored-names.ts';

test('neither a command nor the removal of a name makes the page ask before it closes', async () => {
  const store: Store<unknown> = (await ring(1)).a;
  const { saving } = attachmentsOf(store).unsynced();
  const wouldAsk = vi.fn();
  saving.listen(() => saving.hasWritesOfApplication && wouldAsk());
  await within(store.put(peopleKey, [[store.view().self.id, 'Before', 1]]));
  expect(wouldAsk).toHaveBeenCalled();
  wouldAsk.mockClear();

  const commands = new RoomCommands(store, '~control/test', (value): value is Command => Boolean(value), vi.fn());
  await within(commands.tell({}));
  commands.dispose();
  const removed = new Promise<void>((resolve) => {
    const heard = (names: ReadonlyMap<string, string>) => [...names.values()].includes('') && resolve();
    watchStoredNames(store, store.closed, heard).catch(() => undefined);
  });
  await within(removed);
  expect(wouldAsk).not.toHaveBeenCalled();
});
