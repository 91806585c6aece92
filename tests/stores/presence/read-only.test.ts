import { expect, test, vi } from 'vitest';
import { openPresence } from '../../../src/presence/open-presence.ts';
import { newDisk, open, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

test('a store that is read-only reads keys and presence, and writes neither', async () => {
  const hub = new MemoryHub();
  const writer = await open(hub, newDisk());
  const reader = await open(hub, newDisk(), { readOnly: true });
  await within(writer.put('list', ['tea']));
  await expect(reader.put('list', ['rum'])).rejects.toThrow('only for reading');
  await expect(within(reader.delete('list'))).rejects.toThrow('only for reading');
  expect((await within(reader.get('list'))).values).toEqual([['tea']]);

  const [ofWriter, ofReader] = [openPresence(writer), openPresence(reader)];
  ofWriter.set({ name: 'Ann' });
  ofReader.set({ name: 'Ben' });
  await vi.advanceTimersByTimeAsync(3000);
  expect(ofReader.snapshot().has(ofWriter.self)).toBe(true);
  expect(ofWriter.snapshot().has(ofReader.self)).toBe(false);
});
