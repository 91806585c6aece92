import { expect, test, vi } from 'vitest';
import { exportRoom, importRoom, openSync } from '../../index.ts';
import { ring, within } from '../store.fixture.ts';
import { pass, stateOf } from './sync.fixture.ts';

test('`whenSynced` waits for an import that reads its file, unless the loop of that import calls it', async () => {
  const [from, { a }] = [await ring(1), await ring(2)];
  await within(from.a.put('tea', ['tea']));
  async function* slowFile() {
    yield* exportRoom(from.a);
    await new Promise((resolve) => setTimeout(resolve, 10_000));
  }
  const { whenSynced } = openSync(a);
  const [inside, outside] = [vi.fn(), vi.fn()];
  const importAll = async (): Promise<void> => {
    for await (const _ of importRoom(a, slowFile())) await whenSynced().then(inside);
  };
  const all = Promise.all([importAll(), whenSynced().then(outside)]);
  await pass(9000);
  expect(stateOf(a)).toMatchObject({ saving: true, saved: 'device', unsynced: 0 });
  expect(outside).not.toHaveBeenCalled();
  await within(all);
  expect(inside).toHaveBeenCalledOnce();
  expect(stateOf(a)).toMatchObject({ saving: false, saved: 'devices' });
});
