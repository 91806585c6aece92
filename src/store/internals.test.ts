import { expect, test } from 'vitest';
import { exportRoom, openCollection, openPresence, openSync } from '../index.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { internalsOf, internalsVersion } from './internals.ts';
import { open } from './store.fixture.ts';

test.each([undefined, internalsVersion + 1])(
  'a store whose internals have the version %s is refused',
  async (version) => {
    const store = await open(new MemoryHub());
    const other = { ...store, '~internals': { ...internalsOf(store), version } };
    const refusal = 'another version of Tabring has opened this store';
    await expect(openCollection(other, 'todo/')).rejects.toThrow(`openCollection: ${refusal}`);
    const uses: ((store: typeof other) => unknown)[] = [openSync, openPresence, exportRoom];
    for (const use of uses) expect(() => use(other)).toThrow(`${use.name}: ${refusal}`);
  },
);

test('an object with some methods of a store is no store', async () => {
  const { bytes, closed } = await open(new MemoryHub());
  await expect(openCollection({ bytes, closed }, 'todo/')).rejects.toThrow('the first argument is not a store');
});
