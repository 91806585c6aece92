/** No tab answers another one here, so each takes the other for frozen, and would copy its database. */
import { expect, test, vi } from 'vitest';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { json, openStore } from '../../../src/index.ts';

test('a cut at one end keeps the other end from reading its database', { timeout: 30_000 }, async () => {
  const open = () => openStore({ room: 'cut', signaling, codec: json<string>() });
  await using cutter = await open();
  await cutter.configure({ heirAfterMs: 0 });
  const other = await open();
  const { id } = other.view().self;
  cutter.faults.cut([id]);
  await cutter.put('tea', 'green');
  await other.close();

  await using reloaded = await open();
  expect(reloaded.view().self.id).toBe(id);
  const keys = () => reloaded.view().keys;
  await expect(vi.waitUntil(keys, 2000)).rejects.toThrow();
  cutter.faults.heal();
  await expect.poll(keys, { timeout: 20_000 }).toBe(1);
});
